package barnabas.client.net;

import akka.actor.Cancellable;
import akka.util.ByteString;
import barnabas.records.WireBytes;
import barnabas.records.WireMessage;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One connection to one broker. It negotiates the API versions and authenticates. Then it sends requests and matches
 * them with their responses, which arrive in the same order.
 *
 * <p>negotiating --ApiVersions response--> ready, or with SASL authenticating; authenticating --accepted--> ready;
 * ready --the SASL session expires soon--> authenticating; any --the link ends, a response is late or malformed, the
 * broker refuses the client, {@link #close}--> closed.
 *
 * <p>Requests wait until the channel is ready. When it closes, every request without a response fails.
 */
public final class Channel implements Link.Listener {
    /** Is notified of the channel's state. */
    interface Owner {
        void onReady(Channel channel);

        /** The broker owes a further response. */
        void onSent();

        void onClosed(Channel channel, String reason);

        /** TLS or SASL has failed, and would fail again with these settings. {@link #onClosed} follows. */
        void onRefused(Channel channel, String reason, RuntimeException cause);
    }

    /** @param waitMs how long the broker may hold the request before it responds */
    private record Sent(Call call, short version, int correlationId, long sentMs, int waitMs) {}

    private static final String SOFTWARE = "barnabas-client";
    private static final int API_VERSIONS_MAX = 3;
    /** Part of the SASL session's lifetime after which the client authenticates again. */
    private static final double REAUTHENTICATE_AFTER = 0.85;
    /** Apache Kafka refuses clients that authenticate again sooner. */
    private static final long REAUTHENTICATE_MIN_MS = 1000;

    private final Loop loop;
    private final ConnectionOptions options;
    private final String name;
    private final Owner owner;
    private final ArrayDeque<Call> waiting = new ArrayDeque<>();
    private final ArrayDeque<Sent> sent = new ArrayDeque<>();
    private @Nullable Link link;
    private @Nullable Versions versions;
    private boolean ready;
    private @Nullable Cancellable timeoutTimer;
    private long timeoutAtMs;
    /** The broker reads no request of this connection before this time, because of a quota (KIP-219). */
    private long throttledUntilMs = Long.MIN_VALUE;

    private long respondedMs = Long.MIN_VALUE;
    private int correlationId;
    private boolean closed;

    Channel(Loop loop, ConnectionOptions options, String name, Owner owner) {
        this.loop = loop;
        this.options = options;
        this.name = name;
        this.owner = owner;
    }

    void open(Link.Opener opener, ConnectionOptions.Address address) {
        link = opener.open(address.host(), address.port(), this);
        negotiate(API_VERSIONS_MAX);
    }

    /** Sends a request as soon as the channel is ready. On a closed channel, the request fails at once. */
    public void send(Call call) {
        if (closed) {
            fail(call, RequestFailure.Kind.NOT_SENT, "the connection is closed");
        } else if (versions == null || !ready) {
            waiting.add(call);
        } else {
            OptionalInt version = versions.highestCommon(call.api(), call.versionMax());
            if (version.isEmpty()) {
                fail(call, RequestFailure.Kind.FATAL, "the broker does not support " + call.api().name);
            } else {
                write(call, (short) version.getAsInt());
            }
        }
    }

    /** From when the broker owes the oldest response that is missing; {@link Long#MAX_VALUE} if none is missing. */
    long responseDueMs() {
        Sent oldest = sent.peekFirst();
        return oldest == null ? Long.MAX_VALUE : Math.max(timeoutStartMs(oldest), respondedMs) + oldest.waitMs();
    }

    private long timeoutStartMs(Sent request) {
        return Math.max(request.sentMs(), throttledUntilMs);
    }

    private long deadlineMs(Sent request) {
        return timeoutStartMs(request) + request.call().timeoutMs();
    }

    public boolean isReady() {
        return ready && !closed;
    }

    /** The version of a feature that the cluster has finalized (KIP-584). 0 if there is none or it is not known yet. */
    public int finalizedVersion(String feature) {
        return versions == null ? 0 : versions.finalizedVersion(feature);
    }

    /** Closes the connection. Every request without a response fails. Idempotent. */
    public void close(String reason) {
        if (closed) {
            return;
        }
        closed = true;
        if (link != null) {
            link.close();
        }
        if (timeoutTimer != null) {
            timeoutTimer.cancel();
        }
        List<Call> unsent = new ArrayList<>(waiting);
        List<Sent> unknown = new ArrayList<>(sent);
        waiting.clear();
        sent.clear();
        owner.onClosed(this, reason);
        unknown.forEach(each -> fail(each.call(), RequestFailure.Kind.UNKNOWN_OUTCOME, reason));
        unsent.forEach(call -> fail(call, RequestFailure.Kind.NOT_SENT, reason));
    }

    private void fail(Call call, RequestFailure.Kind kind, String reason) {
        call.reply().onFailure(new RequestFailure(kind, call.api().name + " to broker=" + name + ": " + reason));
    }

    private void negotiate(int version) {
        Call call = Call.of(
                ApiKeys.API_VERSIONS,
                version,
                any -> new ApiVersionsRequestData()
                        .setClientSoftwareName(SOFTWARE)
                        .setClientSoftwareVersion("1"),
                Math.min(
                        options.connectTimeout().toMillis(),
                        options.requestTimeout().toMillis()),
                new Call.Reply() {
                    @Override
                    public void on(ApiMessage response, short answered) {
                        onVersions((ApiVersionsResponseData) response, answered);
                    }

                    @Override
                    public void onFailure(RequestFailure failure) {
                        close(String.valueOf(failure.getMessage()));
                    }
                });
        write(call, (short) version);
    }

    private void onVersions(ApiVersionsResponseData response, short version) {
        Errors error = Errors.forCode(response.errorCode());
        if (error == Errors.UNSUPPORTED_VERSION && version > 0) {
            negotiate(0);
        } else if (error != Errors.NONE) {
            close("ApiVersions failed: error=" + error);
        } else {
            Versions supported = new Versions(response);
            versions = supported;
            Security.Login login = options.security().sasl();
            if (login == null) {
                onReady();
            } else {
                authenticate(login, supported);
            }
        }
    }

    private void onReady() {
        ready = true;
        owner.onReady(this);
        List<Call> calls = new ArrayList<>(waiting);
        waiting.clear();
        calls.forEach(this::send);
    }

    /** A channel that is ready remains so until it has the proof, because a provider of tokens may be slow. */
    private void authenticate(Security.Login login, Versions supported) {
        login.proof()
                .whenComplete((proof, failure) -> loop.execute(() -> {
                    if (closed) {
                        return;
                    }
                    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                    if (proof != null) {
                        authenticate(login, proof, supported);
                    } else if (cause instanceof SaslAuthenticationException hopeless) {
                        closeRefused(String.valueOf(hopeless.getMessage()), hopeless);
                    } else {
                        close(String.valueOf(cause == null || cause.getMessage() == null ? cause : cause.getMessage()));
                    }
                }));
    }

    private void authenticate(Security.Login login, Security.Proof proof, Versions supported) {
        ready = false;
        long timeoutMs = options.requestTimeout().toMillis();
        try {
            new Authentication(proof, supported, timeoutMs, new Authentication.Owner() {
                        @Override
                        public void write(Call call, short version) {
                            Channel.this.write(call, version);
                        }

                        @Override
                        public void accepted(long sessionMs) {
                            onReady();
                            if (sessionMs > 0) {
                                // KIP-368: authenticate again well before the broker would close the connection.
                                long wellMs =
                                        Math.max(REAUTHENTICATE_MIN_MS, (long) (sessionMs * REAUTHENTICATE_AFTER));
                                loop.after(Duration.ofMillis(wellMs), () -> reauthenticate(login, supported));
                            }
                        }

                        @Override
                        public void refused(String reason) {
                            Channel.this.closeRefused(reason, new SaslAuthenticationException(reason));
                        }

                        @Override
                        public void closed(String reason) {
                            close(reason);
                        }
                    })
                    .begin();
        } catch (SaslException unknown) {
            String reason = String.valueOf(unknown.getMessage());
            closeRefused(reason, new SaslAuthenticationException(reason, unknown));
        }
    }

    /** New requests wait until this is done. Responses to earlier ones arrive first. */
    private void reauthenticate(Security.Login login, Versions supported) {
        if (!closed) {
            authenticate(login, supported);
        }
    }

    private void closeRefused(String reason, RuntimeException cause) {
        if (!closed) {
            owner.onRefused(this, reason, cause);
            close(reason);
        }
    }

    private void write(Call call, short version) {
        int id = correlationId++;
        RequestHeaderData header = new RequestHeaderData()
                .setRequestApiKey(call.api().id)
                .setRequestApiVersion(version)
                .setCorrelationId(id)
                .setClientId(options.clientId());
        ApiMessage body = call.body().of(version);
        List<WireBytes> pieces = WireMessage.frame(header, call.api().requestHeaderVersion(version), body, version);
        Sent request = new Sent(call, version, id, loop.nowMs(), waitMs(body));
        sent.add(request);
        owner.onSent();
        scheduleTimeout(deadlineMs(request));
        if (link != null) {
            link.send(bytes(pieces));
            if (!call.answered()) {
                link.whenSent(() -> onTaken(request));
            }
        }
    }

    private static int waitMs(ApiMessage request) {
        if (request instanceof ShareFetchRequestData shared) {
            return shared.maxWaitMs();
        }
        return request instanceof FetchRequestData fetch ? fetch.maxWaitMs() : 0;
    }

    private void onTaken(Sent request) {
        if (sent.remove(request)) {
            request.call().reply().on(request.call().api().messageType.newResponse(), request.version());
        }
    }

    private static ByteString bytes(List<WireBytes> pieces) {
        ByteString all = ByteString.emptyByteString();
        for (WireBytes piece : pieces) {
            ByteBuffer buffer = ((WireBytes.InMemory) piece).bytes();
            all = all.concat(
                    buffer.hasArray()
                            ? ByteString.fromArrayUnsafe(
                                    buffer.array(), buffer.arrayOffset() + buffer.position(), buffer.remaining())
                            : ByteString.fromByteBuffer(buffer.duplicate()));
        }
        return all;
    }

    @Override
    public void onFrames(List<ByteBuffer> frames) {
        for (ByteBuffer frame : frames) {
            if (closed) {
                return;
            }
            onFrame(frame);
        }
    }

    private void onFrame(ByteBuffer frame) {
        Sent request = sent.peekFirst();
        if (request == null) {
            close("the broker sent a response without a request");
            return;
        }
        ApiMessage response = request.call().api().messageType.newResponse();
        short version = request.version();
        try {
            ApiKeys api = request.call().api();
            short headerVersion = api.responseHeaderVersion(version);
            ByteBufferAccessor readable = new ByteBufferAccessor(frame);
            int id = new ResponseHeaderData(readable, headerVersion).correlationId();
            if (id != request.correlationId()) {
                close("the response has correlation id=" + id + ", expected=" + request.correlationId());
                return;
            }
            boolean older = api == ApiKeys.API_VERSIONS
                    && frame.getShort(frame.position()) == Errors.UNSUPPORTED_VERSION.code();
            // KIP-511: a broker that does not know the version responds in version 0.
            response.read(readable, older ? 0 : version);
        } catch (RuntimeException malformed) {
            close("the response cannot be parsed: " + malformed.getMessage());
            return;
        }
        sent.removeFirst();
        respondedMs = loop.nowMs();
        int throttleMs = throttleMs(response);
        if (throttleMs > 0) {
            throttledUntilMs = loop.nowMs() + throttleMs;
        }
        request.call().reply().on(response, version);
    }

    /** Only the quotas for bytes cause waits that can exceed the timeout of a request. */
    private static int throttleMs(ApiMessage response) {
        if (response instanceof ProduceResponseData produced) {
            return produced.throttleTimeMs();
        }
        if (response instanceof ShareFetchResponseData shared) {
            return shared.throttleTimeMs();
        }
        return response instanceof FetchResponseData fetched ? fetched.throttleTimeMs() : 0;
    }

    /**
     * Keeps one timer, for the earliest deadline. A response does not move it, because most responses arrive long
     * before.
     */
    private void scheduleTimeout(long deadlineMs) {
        if (timeoutTimer != null && timeoutAtMs <= deadlineMs) {
            return;
        }
        if (timeoutTimer != null) {
            timeoutTimer.cancel();
        }
        timeoutAtMs = deadlineMs;
        timeoutTimer = loop.after(Duration.ofMillis(Math.max(1, deadlineMs - loop.nowMs())), this::onTimeout);
    }

    private void onTimeout() {
        timeoutTimer = null;
        long now = loop.nowMs();
        for (Sent request : sent) {
            if (now >= deadlineMs(request)) {
                close("no response within ms=" + request.call().timeoutMs());
                return;
            }
        }
        sent.stream().mapToLong(this::deadlineMs).min().ifPresent(this::scheduleTimeout);
    }

    @Override
    public void onClosed(String reason) {
        close(reason);
    }

    @Override
    public void onRefused(String reason, Throwable cause) {
        closeRefused(reason, new SslAuthenticationException(reason, cause));
    }

    @Override
    public String toString() {
        return name;
    }
}
