package barnabas.server;

import barnabas.broker.Leaders;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Whether a broker has caught up since it started: there was a moment when all its replicas were in sync. Until then it
 * is not ready. Otherwise, a rolling update or a node drain could stop the next broker now, and leave partitions with
 * one in-sync replica.
 *
 * <p>A broker that falls behind later stays ready, because that is no reason to keep clients away from it.
 */
final class CatchUp {
    /**
     * After this time the broker is ready anyway. An update must continue even if a replica cannot catch up, for lack
     * of disk space or of a replica to copy from.
     */
    static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(10);

    /**
     * Elections are over by then. A partition that still has no leader has lost its majority, and this broker cannot
     * help.
     */
    static final Duration LEADERLESS_MAX = Duration.ofSeconds(30);

    private final BrokerId self;
    private final Supplier<MetadataImage> metadata;
    private final Leaders leaders;
    private final LongSupplier nanoTime;
    private final long startedNanos;
    private volatile boolean done;

    CatchUp(BrokerId self, Supplier<MetadataImage> metadata, Leaders leaders, LongSupplier nanoTime) {
        this.self = self;
        this.metadata = metadata;
        this.leaders = leaders;
        this.nanoTime = nanoTime;
        this.startedNanos = nanoTime.getAsLong();
    }

    boolean isDone() {
        if (!done) {
            long sinceStart = nanoTime.getAsLong() - startedNanos;
            done = sinceStart > CATCH_UP_TIMEOUT.toNanos() || isInSync(sinceStart > LEADERLESS_MAX.toNanos());
        }
        return done;
    }

    private boolean isInSync(boolean passOverLeaderless) {
        for (TopicImage topic : metadata.get().topics().values()) {
            for (PartitionImage partition : topic.partitions()) {
                // A replica that is moving to this broker does not count yet.
                if (partition.replicas().contains(self) && !partition.adding().contains(self)) {
                    Leaders.Leader leader = leaders.leader(topic, partition.partition());
                    boolean inSync = leader == null
                            ? passOverLeaderless
                            : leader.inSync().contains(self);
                    if (!inSync) {
                        return false;
                    }
                }
            }
        }
        return true;
    }
}
