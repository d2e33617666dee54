package barnabas.broker.queue;

import barnabas.broker.LinkCalls;
import barnabas.broker.MetadataCache;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.replication.NoResponseException;
import barnabas.replication.ReplicationLinks;
import barnabas.replication.RequestKind;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Carries the requests for queues between brokers. Thread-safe.
 */
public final class ShareRequests {

    private final BrokerId self;
    private final MetadataCache metadata;
    private final ReplicationLinks links;
    private final Map<BrokerId, RequestWindow> windows = new ConcurrentHashMap<>();

    public ShareRequests(BrokerId self, MetadataCache metadata, ReplicationLinks links) {
        this.self = self;
        this.metadata = metadata;
        this.links = links;
    }

    /** Answers the requests of a kind that other brokers send, at any feature level. */
    void serve(RequestKind kind, Function<ByteBuffer, CompletionStage<ByteBuffer>> handler) {
        links.registerHandler(kind.number(), handler);
    }

    /** Sends requests with this timeout. */
    LinkCalls callsWithTimeout(Duration timeout) {
        return new LinkCalls(self, this::ask, timeout);
    }

    private CompletionStage<ByteBuffer> ask(BrokerId to, byte kind, ByteBuffer body, Duration timeout) {
        if (metadata.image().featureLevel() < FeatureLevel.QUEUES) {
            return CompletableFuture.failedFuture(
                    new NoResponseException("the cluster has not reached feature level " + FeatureLevel.QUEUES));
        }
        return windows.computeIfAbsent(to, broker -> new RequestWindow(links, broker))
                .ask(kind, body, timeout);
    }
}
