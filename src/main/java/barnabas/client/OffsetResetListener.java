package barnabas.client;

import org.apache.kafka.common.TopicPartition;

/** Learns that a source could not continue at its offset, as after retention has deleted records that it had not read. */
@FunctionalInterface
public interface OffsetResetListener {
    /**
     * Called on a thread of the client, and must not block.
     *
     * @param from the offset that the partition does not have
     * @param to where the source continues. If this is greater, the records in between were not emitted
     */
    void onReset(TopicPartition partition, long from, long to);
}
