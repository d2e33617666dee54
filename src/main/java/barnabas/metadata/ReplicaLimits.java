package barnabas.metadata;

import barnabas.config.LimitRows;
import barnabas.model.BrokerId;
import barnabas.model.InternalTopicNames;
import barnabas.model.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.protocol.Errors;

/**
 * Refuses new partitions for which a broker lacks the heap. Internal topics are never refused, because groups and
 * transactions need them. Moves do not pass here, because a repair matters more than the limit.
 */
final class ReplicaLimits {
    private final ToIntFunction<BrokerId> replicasMax;
    private final Map<BrokerId, Integer> replicas;

    /** One instance serves all topics of a request, because the image does not contain them yet. */
    ReplicaLimits(MetadataImage image, Placement placement) {
        this.replicasMax = placement.replicasMax();
        this.replicas = new HashMap<>(image.index().replicas());
    }

    /** Counts the replicas of new partitions, or returns POLICY_VIOLATION and counts none of them. */
    Outcome reserve(String topic, List<PartitionImage> partitions) {
        Map<BrokerId, Integer> added = new TreeMap<>();
        partitions.forEach(partition -> partition.target().forEach(broker -> added.merge(broker, 1, Integer::sum)));
        for (Map.Entry<BrokerId, Integer> entry : added.entrySet()) {
            int present = replicas.getOrDefault(entry.getKey(), 0);
            int limit = replicasMax.applyAsInt(entry.getKey());
            if (entry.getValue() > limit - present && !InternalTopicNames.isInternal(topic)) {
                return Outcome.refused(
                        Errors.POLICY_VIOLATION,
                        "Broker " + entry.getKey().value() + " has " + present + " replicas and would get "
                                + entry.getValue() + " more, but its limit is " + limit + ". Add brokers, give them a"
                                + " larger heap, or raise barnabas." + LimitRows.REPLICAS.name() + ".");
            }
        }
        added.forEach((broker, count) -> replicas.merge(broker, count, Integer::sum));
        return Outcome.DONE;
    }
}
