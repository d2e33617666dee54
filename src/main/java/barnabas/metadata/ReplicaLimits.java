package barnabas.metadata;

import barnabas.config.LimitRows;
import barnabas.model.BrokerId;
import barnabas.model.InternalTopicNames;
import barnabas.model.Outcome;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.protocol.Errors;

/**
 * Refuses new partitions for which a broker lacks the heap. Internal topics are never refused, because groups and
 * transactions need them. Moves do not pass here, because a repair matters more than the limit.
 */
final class ReplicaLimits {
    /** A record of the metadata has up to 900 KiB, and each replica takes 17 bytes or more for its broker and its directory. */
    private static final int TOPIC_REPLICAS_MAX = 900 * 1024 / 17;

    private final ToIntFunction<BrokerId> replicasMax;
    private final Map<BrokerId, Integer> replicas;

    /** One instance serves all topics of a request, because the image does not contain them yet. */
    ReplicaLimits(MetadataImage image, Placement placement) {
        this.replicasMax = placement.replicasMax();
        this.replicas = new HashMap<>(image.index().replicas());
    }

    /**
     * Compares only counts, so that a refusal costs no placement. Returns POLICY_VIOLATION if these brokers cannot take the
     * partitions, however they are placed.
     */
    Outcome validateRoom(String topic, int partitions, int replicationFactor, List<BrokerId> brokers) {
        long wanted = (long) partitions * replicationFactor;
        if (wanted > TOPIC_REPLICAS_MAX) {
            return Outcome.refused(
                    Errors.POLICY_VIOLATION,
                    "The topic would get " + wanted
                            + " replicas at once, and its record in the metadata has room for at most "
                            + TOPIC_REPLICAS_MAX + ".");
        }
        ToLongFunction<BrokerId> roomOf = broker ->
                Math.clamp((long) replicasMax.applyAsInt(broker) - replicas.getOrDefault(broker, 0), 0, partitions);
        long lacking = wanted - brokers.stream().mapToLong(roomOf).sum();
        if (lacking <= 0 || InternalTopicNames.isInternal(topic)) {
            return Outcome.DONE;
        }
        BrokerId fullest =
                brokers.stream().sorted().min(Comparator.comparingLong(roomOf)).orElseThrow();
        return refused(fullest, Math.min(partitions, roomOf.applyAsLong(fullest) + lacking));
    }

    private Outcome refused(BrokerId broker, long added) {
        return Outcome.refused(
                Errors.POLICY_VIOLATION,
                "Broker " + broker.value() + " has " + replicas.getOrDefault(broker, 0) + " replicas and would get "
                        + added
                        + " more, but its limit is " + replicasMax.applyAsInt(broker) + ". Add brokers, give them a"
                        + " larger heap, or raise barnabas." + LimitRows.REPLICAS.name() + ".");
    }

    /** Counts the replicas of new partitions, or returns POLICY_VIOLATION and counts none of them. */
    Outcome reserve(String topic, List<PartitionImage> partitions) {
        Map<BrokerId, Integer> added = new TreeMap<>();
        partitions.forEach(partition -> partition.target().forEach(broker -> added.merge(broker, 1, Integer::sum)));
        for (Map.Entry<BrokerId, Integer> entry : added.entrySet()) {
            int present = replicas.getOrDefault(entry.getKey(), 0);
            int limit = replicasMax.applyAsInt(entry.getKey());
            if (entry.getValue() > limit - present && !InternalTopicNames.isInternal(topic)) {
                return refused(entry.getKey(), entry.getValue());
            }
        }
        added.forEach((broker, count) -> replicas.merge(broker, count, Integer::sum));
        return Outcome.DONE;
    }
}
