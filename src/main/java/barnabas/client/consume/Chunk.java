package barnabas.client.consume;

import barnabas.records.RecordCursor;
import org.apache.kafka.common.TopicPartition;

/**
 * The records of one partition in one fetch response. Its owner may read them in any thread.
 *
 * @param bytes size that the chunk takes up in the partition's buffer until it is released
 * @param lastTimestamp the largest timestamp in the last batch
 */
public record Chunk(
        TopicPartition partition, RecordCursor records, int bytes, long highWatermark, long lastTimestamp) {}
