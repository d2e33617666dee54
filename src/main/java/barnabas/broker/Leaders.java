package barnabas.broker;

import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The partitions' leaders and the brokers that are online, as far as this broker knows. Thread-safe. */
public interface Leaders {
    /**
     * An elected leader and its epoch, never a candidate and the epoch of its attempt (rule C1).
     *
     * @param inSync the brokers with in-sync replicas, including the leader's own, as the leader announced them last
     *     (rule C4)
     */
    record Leader(BrokerId broker, int epoch, Set<BrokerId> inSync) {
        public Leader {
            inSync = Set.copyOf(inSync);
        }
    }

    /** The partition's leader. Null if none is known; Kafka's answer is then LEADER_NOT_AVAILABLE and leader -1. */
    @Nullable Leader leader(PartitionId partition);

    /** The leader of a topic's partition, by the partition's number. */
    default @Nullable Leader leader(TopicImage topic, int partition) {
        return leader(new PartitionId(topic.name(), partition, topic.id()));
    }

    /**
     * The in-sync replicas. Without a leader, those of the last leader. Empty if this broker has not heard of any
     * leader since it started.
     */
    Set<BrokerId> lastInSync(PartitionId partition);

    /**
     * Whether clients may be referred to a broker. It must be this broker, or be connected to this broker or to a third
     * one that is connected to this broker. Kafka calls such a broker "not fenced".
     */
    boolean isAlive(BrokerId broker);

    /** Whether this broker reaches another one only through a third one. */
    default boolean isRelayed(BrokerId broker) {
        return false;
    }

    /** The brokers whose links have ended within the last second. Their partitions may be electing leaders. */
    default Set<BrokerId> justLost() {
        return Set.of();
    }

    /** Completes when a broker has echoed a recent ping, or has no link. That takes seconds if it is silent. */
    default CompletionStage<Void> ping(BrokerId broker) {
        return CompletableFuture.completedFuture(null);
    }

    /** Whether a broker is online, or has been until a few seconds ago. */
    default boolean wasAliveLately(BrokerId broker) {
        return isAlive(broker);
    }
}
