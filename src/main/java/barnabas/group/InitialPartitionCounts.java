package barnabas.group;

import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** Tells the partitions that were added to a topic from those that it had when a share group began (rule Q41). */
final class InitialPartitionCounts {
    private final String group;
    private final Map<Uuid, Integer> counts = new HashMap<>();

    InitialPartitionCounts(String group) {
        this.group = group;
    }

    void apply(PartitionCountRecord record) {
        counts.compute(record.topicId(), (topic, before) -> record.partitions());
    }

    Set<Uuid> topicIds() {
        return Set.copyOf(counts.keySet());
    }

    boolean wasAdded(TopicIdPartition partition) {
        return partition.partition() >= counts.getOrDefault(partition.topicId(), Integer.MAX_VALUE);
    }

    List<TopicIdPartition> addedPartitions(Topics topics) {
        List<TopicIdPartition> added = new ArrayList<>();
        counts.forEach((id, count) -> {
            Topics.Topic topic = topics.of(id);
            for (int number = count; topic != null && number < topic.partitions(); number++) {
                added.add(new TopicIdPartition(id, number));
            }
        });
        return added;
    }

    /** The records for the topics without a count, to which the group subscribes or in which it has a state. */
    List<GroupRecord> missingRecords(Set<String> subscribed, Set<TopicIdPartition> stored, Topics topics) {
        return Stream.concat(
                        subscribed.stream().map(topics::named),
                        stored.stream()
                                .map(TopicIdPartition::topicId)
                                .distinct()
                                .map(topics::of))
                .filter(Objects::nonNull)
                .filter(topic -> !counts.containsKey(topic.id()))
                .<GroupRecord>map(topic -> new PartitionCountRecord(group, topic.id(), topic.partitions()))
                .distinct()
                .toList();
    }

    /** Empty if the topic has no count. */
    List<GroupRecord> tombstone(Uuid topicId) {
        return counts.containsKey(topicId) ? List.of(new PartitionCountRecord(group, topicId, null)) : List.of();
    }
}
