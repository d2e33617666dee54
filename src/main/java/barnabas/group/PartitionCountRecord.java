package barnabas.group;

import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * How many partitions a topic had when a share group began to use it (rule Q41).
 *
 * @param partitions null in a tombstone
 */
public record PartitionCountRecord(
        String group, Uuid topicId, @Nullable Integer partitions) implements GroupRecord {}
