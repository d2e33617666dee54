package barnabas.client.consume;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * What a consumer reads: topics, by name or by regular expression, whose partitions a group distributes among its
 * members; or partitions that the consumer has chosen itself.
 *
 * @param until the offset of each partition before which reading ends; null to read for ever
 */
public record Subscribed(
        @Nullable Set<String> topics,
        @Nullable String regex,
        Map<TopicPartition, Start> assigned,
        @Nullable Map<TopicPartition, Long> until) {
    public Subscribed until(Map<TopicPartition, Long> ends) {
        return new Subscribed(topics, regex, assigned, Map.copyOf(ends));
    }

    public boolean isGroupManaged() {
        return topics != null || regex != null;
    }
}
