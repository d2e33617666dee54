package barnabas.metadata;

import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * What an image keeps about the partitions of all topics, so that nobody has to search them. A move under way counts
 * as finished.
 *
 * @param replicas how many replicas each broker has
 * @param leaders of how many partitions each broker is the preferred leader
 */
record ReplicaIndex(PSet<PartitionId> moving, PMap<BrokerId, Integer> replicas, PMap<BrokerId, Integer> leaders) {
    static final ReplicaIndex EMPTY =
            new ReplicaIndex(HashTreePSet.empty(), HashTreePMap.empty(), HashTreePMap.empty());

    ReplicaIndex plus(TopicImage topic, List<PartitionImage> partitions) {
        return changed(topic, partitions, 1);
    }

    ReplicaIndex minus(TopicImage topic, List<PartitionImage> partitions) {
        return changed(topic, partitions, -1);
    }

    private ReplicaIndex changed(TopicImage topic, List<PartitionImage> partitions, int sign) {
        PSet<PartitionId> nowMoving = moving;
        Map<BrokerId, Integer> moreReplicas = new HashMap<>();
        Map<BrokerId, Integer> moreLeaders = new HashMap<>();
        for (PartitionImage partition : partitions) {
            List<BrokerId> target = partition.target();
            target.forEach(broker -> moreReplicas.merge(broker, sign, Integer::sum));
            if (!target.isEmpty()) {
                moreLeaders.merge(target.get(0), sign, Integer::sum);
            }
            if (partition.isMoving()) {
                PartitionId id = new PartitionId(topic.name(), partition.partition(), topic.id());
                nowMoving = sign > 0 ? nowMoving.plus(id) : nowMoving.minus(id);
            }
        }
        return new ReplicaIndex(nowMoving, sum(replicas, moreReplicas), sum(leaders, moreLeaders));
    }

    private static PMap<BrokerId, Integer> sum(PMap<BrokerId, Integer> counts, Map<BrokerId, Integer> more) {
        PMap<BrokerId, Integer> sum = counts;
        for (Map.Entry<BrokerId, Integer> entry : more.entrySet()) {
            int count = counts.getOrDefault(entry.getKey(), 0) + entry.getValue();
            sum = count == 0 ? sum.minus(entry.getKey()) : sum.plus(entry.getKey(), count);
        }
        return sum;
    }
}
