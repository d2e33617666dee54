package barnabas.client.net;

import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SaslExtensionsCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClient;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.jspecify.annotations.Nullable;

/** The client's side of a SASL mechanism, message by message. No I/O. */
final class SaslExchange {
    /**
     * Limit of the SCRAM iterations that a broker may request. Without it, a broker could keep the client's processor
     * busy.
     */
    private static final int ITERATIONS_MAX = 100_000;

    private static final Pattern ITERATIONS = Pattern.compile("(?:^|,)i=(\\d+)");
    private static final String PLAIN = "PLAIN";

    private final String mechanism;
    private final SaslClient client;

    private SaslExchange(String mechanism, SaslClient client) {
        this.mechanism = mechanism;
        this.client = client;
    }

    /** @throws SaslException if this client does not support the mechanism */
    static SaslExchange of(Security.Proof proof) throws SaslException {
        return new SaslExchange(
                proof.mechanism(),
                proof instanceof Security.Token token
                        ? new OAuthBearerSaslClient(new TokenCallbacks(token))
                        : client((Security.Credentials) proof));
    }

    private static SaslClient client(Security.Credentials credentials) throws SaslException {
        ScramMechanism scram = ScramMechanism.forMechanismName(credentials.mechanism());
        try {
            if (scram != null) {
                return new ScramSaslClient(scram, callbacks -> answer(credentials, callbacks));
            }
        } catch (NoSuchAlgorithmException missing) {
            throw new SaslException("this Java runtime does not support " + credentials.mechanism(), missing);
        }
        SaslClient plain = credentials.mechanism().equals(PLAIN)
                ? Sasl.createSaslClient(
                        new String[] {PLAIN}, null, "kafka", "", Map.of(), callbacks -> answer(credentials, callbacks))
                : null;
        if (plain == null) {
            throw new SaslException("mechanism=" + credentials.mechanism() + " is not supported");
        }
        return plain;
    }

    private static void answer(Security.Credentials credentials, Callback[] callbacks)
            throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                name.setName(credentials.username());
            } else if (callback instanceof PasswordCallback password) {
                password.setPassword(credentials.password().value().toCharArray());
            } else if (!(callback instanceof ScramExtensionsCallback)) {
                throw new UnsupportedCallbackException(callback);
            }
        }
    }

    /** Passes on a token that was fetched before. */
    private record TokenCallbacks(Security.Token token) implements AuthenticateCallbackHandler {
        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> jaas) {}

        @Override
        public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
            for (Callback callback : callbacks) {
                if (callback instanceof OAuthBearerTokenCallback wanted) {
                    wanted.token(token.token());
                } else if (callback instanceof SaslExtensionsCallback wanted) {
                    wanted.extensions(token.extensions());
                } else {
                    throw new UnsupportedCallbackException(callback);
                }
            }
        }

        @Override
        public void close() {}
    }

    String mechanism() {
        return mechanism;
    }

    /** The first message to the broker. */
    byte[] first() throws SaslException {
        byte[] message = client.evaluateChallenge(new byte[0]);
        return message == null ? new byte[0] : message;
    }

    /**
     * The next message, after a response without an error; null if the exchange is complete.
     *
     * @throws SaslException if the response is invalid, as from a broker that does not know the password
     */
    byte @Nullable [] next(byte[] challenge) throws SaslException {
        if (client.isComplete()) {
            return null;
        }
        Matcher iterations = ITERATIONS.matcher(new String(challenge, StandardCharsets.UTF_8));
        if (iterations.find()
                && (iterations.group(1).length() > 9 || Integer.parseInt(iterations.group(1)) > ITERATIONS_MAX)) {
            throw new SaslException(
                    "the broker asks for iterations=" + iterations.group(1) + ", which is more than " + ITERATIONS_MAX);
        }
        byte[] message = client.evaluateChallenge(challenge);
        if (message == null && !client.isComplete()) {
            throw new SaslException("the SASL exchange ended before it was complete");
        }
        return client.isComplete() ? null : message;
    }
}
