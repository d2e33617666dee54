package barnabas.metadata;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A topic. Its partitions are in the order of their numbers. {@code configs} has the configuration values that were set
 * for it, without defaults.
 */
public record TopicImage(Uuid id, String name, List<PartitionImage> partitions, Map<String, String> configs) {
    public TopicImage {
        partitions = PartitionList.copyOf(partitions);
        configs = Map.copyOf(configs);
    }

    /** Null if there is no partition with this number. */
    public @Nullable PartitionImage partition(int number) {
        return number < 0 || number >= partitions.size() ? null : partitions.get(number);
    }

    TopicImage withPartition(int number, PartitionImage changed) {
        return new TopicImage(id, name, PartitionList.copyOf(partitions).with(number, changed), configs);
    }
}
