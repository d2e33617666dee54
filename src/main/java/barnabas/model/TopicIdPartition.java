package barnabas.model;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.apache.kafka.common.Uuid;

/**
 * A partition, identified by the topic's id and its number, without the topic's name. If a topic is deleted and created
 * again under the same name, the new topic has another id.
 */
public record TopicIdPartition(Uuid topicId, int partition) {
    /**
     * Groups partitions by their topics, and calls {@code mapper} for each topic. Topics and partitions are in order.
     */
    public static <T> List<T> byTopic(
            Collection<TopicIdPartition> partitions, BiFunction<Uuid, List<Integer>, T> mapper) {
        Map<Uuid, TreeSet<Integer>> topics = new TreeMap<>();
        partitions.forEach(each ->
                topics.computeIfAbsent(each.topicId(), id -> new TreeSet<>()).add(each.partition()));
        return topics.entrySet().stream()
                .map(topic -> mapper.apply(topic.getKey(), List.copyOf(topic.getValue())))
                .toList();
    }

    @Override
    public String toString() {
        return topicId + "-" + partition;
    }
}
