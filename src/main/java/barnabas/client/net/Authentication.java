package barnabas.client.net;

import java.util.OptionalInt;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Authenticates a connection with SASL. It sends SaslHandshake, then SaslAuthenticate until the mechanism is complete
 * (KIP-43, KIP-152).
 */
final class Authentication {
    /**
     * The connection to authenticate. Exactly one of {@link #accepted}, {@link #refused} and {@link #closed} is called,
     * once.
     */
    interface Owner {
        void write(Call call, short version);

        /**
         * The broker has accepted the client.
         *
         * @param sessionMs time until the broker requires another authentication (KIP-368); 0 for never
         */
        void accepted(long sessionMs);

        /** Authentication has failed, and would fail again. */
        void refused(String reason);

        void closed(String reason);
    }

    private static final int HANDSHAKE_VERSION = 1;
    private static final int AUTHENTICATE_VERSION_MAX = 2;

    private final SaslExchange exchange;
    private final Versions versions;
    private final long timeoutMs;
    private final Owner owner;

    /** @throws SaslException if this client does not support the mechanism */
    Authentication(Security.Proof proof, Versions versions, long timeoutMs, Owner owner) throws SaslException {
        this.exchange = SaslExchange.of(proof);
        this.versions = versions;
        this.timeoutMs = timeoutMs;
        this.owner = owner;
    }

    void begin() {
        SaslHandshakeRequestData request = new SaslHandshakeRequestData().setMechanism(exchange.mechanism());
        ask(ApiKeys.SASL_HANDSHAKE, HANDSHAKE_VERSION, request, answer -> {
            SaslHandshakeResponseData response = (SaslHandshakeResponseData) answer;
            Errors error = Errors.forCode(response.errorCode());
            if (error == Errors.NONE) {
                sendToken(exchange.first());
            } else {
                owner.refused("the broker does not support sasl.mechanism=" + exchange.mechanism() + ", only "
                        + response.mechanisms() + " (" + error + ")");
            }
        });
    }

    private void sendToken(byte[] bytes) {
        SaslAuthenticateRequestData request = new SaslAuthenticateRequestData().setAuthBytes(bytes);
        ask(ApiKeys.SASL_AUTHENTICATE, AUTHENTICATE_VERSION_MAX, request, answer -> {
            SaslAuthenticateResponseData response = (SaslAuthenticateResponseData) answer;
            Errors error = Errors.forCode(response.errorCode());
            if (error != Errors.NONE) {
                owner.refused(response.errorMessage() == null ? error.message() : response.errorMessage());
                return;
            }
            byte[] next = exchange.next(response.authBytes());
            if (next == null) {
                owner.accepted(response.sessionLifetimeMs());
            } else {
                sendToken(next);
            }
        });
    }

    private interface Answer {
        void on(ApiMessage answer) throws SaslException;
    }

    private void ask(ApiKeys api, int versionMax, ApiMessage request, Answer then) {
        OptionalInt version = versions.highestCommon(api, versionMax);
        if (version.isEmpty()) {
            owner.refused("the broker does not support " + api.name + ": its listener does not use SASL");
            return;
        }
        Call call = Call.of(api, versionMax, any -> request, timeoutMs, new Call.Reply() {
            @Override
            public void on(ApiMessage response, short answered) {
                try {
                    then.on(response);
                } catch (SaslException nonsense) {
                    owner.refused(String.valueOf(nonsense.getMessage()));
                }
            }

            @Override
            public void onFailure(RequestFailure failure) {
                owner.closed(String.valueOf(failure.getMessage()));
            }
        });
        owner.write(call, (short) version.getAsInt());
    }
}
