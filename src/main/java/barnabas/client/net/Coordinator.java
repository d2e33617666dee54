package barnabas.client.net;

import barnabas.client.net.Brokers.Lane;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the coordinator of a group or of a transactional id. It finds this broker when it has a request to
 * send, and looks for it again after a failure or when another broker has become the coordinator.
 */
public final class Coordinator {
    private static final int FIND_VERSION_MAX = 6;
    private static final int FIND_BATCHED_VERSION = 4;

    /** What is coordinated. */
    public enum Kind {
        GROUP("group", (byte) 0),
        TRANSACTION("transactional.id", (byte) 1);

        private final String label;
        private final byte code;

        Kind(String label, byte code) {
            this.label = label;
            this.code = code;
        }
    }

    /**
     * Receives the result of a request to the coordinator. Exactly one of {@link #on} and {@link #failed} is called,
     * once.
     */
    public interface Reply {
        /** False if the requester has stopped waiting. A request that was not sent by then is dropped. */
        default boolean isAwaited() {
            return true;
        }

        void on(ApiMessage response, short version);

        /**
         * There is no response, or no coordinator.
         *
         * @param error {@link Errors#NONE} if there was no response at all
         */
        void failed(RequestFailure failure, Errors error);
    }

    private final Brokers brokers;
    private final Kind kind;
    private final String key;
    private final long timeoutMs;
    private final Supplier<Backoff> backoffs;
    private int node = -1;

    /** @param key the id of the group, or the transactional id */
    public Coordinator(Brokers brokers, Kind kind, String key, long timeoutMs, Supplier<Backoff> backoffs) {
        this.brokers = brokers;
        this.kind = kind;
        this.key = key;
        this.timeoutMs = timeoutMs;
        this.backoffs = backoffs;
    }

    /** The id of the group, or the transactional id. */
    public String key() {
        return key;
    }

    public Backoff newRetryBackoff() {
        return backoffs.get();
    }

    /**
     * The known broker is no longer the coordinator, or does not respond. The next request looks for the coordinator
     * again.
     */
    public void markUnknown() {
        node = -1;
    }

    /**
     * Whether the error is temporary. If it means that the broker is not the coordinator, the next request looks for
     * another one.
     */
    public boolean checkTransient(Errors error) {
        boolean moved = error == Errors.NOT_COORDINATOR || error == Errors.COORDINATOR_NOT_AVAILABLE;
        if (moved) {
            markUnknown();
        }
        return moved || error == Errors.COORDINATOR_LOAD_IN_PROGRESS || error == Errors.REQUEST_TIMED_OUT;
    }

    /** Whether a retry is of no use. */
    public boolean checkFatal(Errors error) {
        return error != Errors.NONE && !checkTransient(error) && !(error.exception() instanceof RetriableException);
    }

    /** Sends a request to the coordinator, and finds it first if necessary. */
    public void send(ApiKeys api, int versionMax, Call.Body body, Reply reply) {
        if (node < 0) {
            find(() -> send(api, versionMax, body, reply), reply);
            return;
        }
        brokers.send(node, Lane.CONTROL, Call.of(api, versionMax, body, timeoutMs, new Call.Reply() {
            @Override
            public void on(ApiMessage response, short version) {
                reply.on(response, version);
            }

            @Override
            public void onFailure(RequestFailure failure) {
                markUnknown();
                reply.failed(failure, Errors.NONE);
            }
        }));
    }

    /**
     * The version of a feature that the cluster has finalized (KIP-584), as far as the coordinator has announced it. 0 if
     * the coordinator is not connected.
     */
    public int finalizedVersion(String feature) {
        Channel channel = brokers.channel(node, Lane.CONTROL);
        return channel == null ? 0 : channel.finalizedVersion(feature);
    }

    @Override
    public String toString() {
        return kind.label + "=" + key;
    }

    private void find(Runnable then, Reply reply) {
        brokers.sendToAny(Call.of(
                ApiKeys.FIND_COORDINATOR,
                FIND_VERSION_MAX,
                version -> version >= FIND_BATCHED_VERSION
                        ? new FindCoordinatorRequestData().setKeyType(kind.code).setCoordinatorKeys(List.of(key))
                        : new FindCoordinatorRequestData().setKeyType(kind.code).setKey(key),
                timeoutMs,
                new Call.Reply() {
                    @Override
                    public void on(ApiMessage response, short version) {
                        onFindResponse((FindCoordinatorResponseData) response, then, reply);
                    }

                    @Override
                    public void onFailure(RequestFailure failure) {
                        reply.failed(failure, Errors.NONE);
                    }
                }));
    }

    private void onFindResponse(FindCoordinatorResponseData response, Runnable then, Reply reply) {
        boolean batched = !response.coordinators().isEmpty();
        var first = batched ? response.coordinators().get(0) : null;
        Errors error = Errors.forCode(first == null ? response.errorCode() : first.errorCode());
        if (error == Errors.NONE) {
            node = first == null ? response.nodeId() : first.nodeId();
            if (brokers.metadata().node(node) == null) {
                brokers.refreshSoon();
            }
            if (reply.isAwaited()) {
                then.run();
            }
        } else {
            @Nullable String message = first == null ? response.errorMessage() : first.errorMessage();
            reply.failed(
                    new RequestFailure(
                            RequestFailure.Kind.NOT_SENT,
                            "the coordinator of " + this + " was not found: error=" + error
                                    + (message == null ? "" : " " + message)),
                    error);
        }
    }
}
