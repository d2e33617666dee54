package barnabas.client.consume;

import org.apache.kafka.common.TopicPartition;

/**
 * How records are fetched.
 *
 * @param minBytes how much data a fetch waits for on the broker
 * @param maxWaitMs how long it waits
 * @param maxBytes size limit of a response
 * @param partitionBytesMax size limit of one partition in a response; a single larger batch is returned anyway
 * @param bufferBytes how much all partitions together may fetch ahead of demand
 * @param readCommitted whether records of open and aborted transactions are skipped
 * @param reset where to start without an offset
 * @param rack the client's rack, to read from a replica nearby (KIP-392); empty for none
 * @param checkCrcs whether the checksums of batches are verified
 * @param requestTimeoutMs how long a response may take in addition to the wait
 * @param waitsForTopics whether a topic that does not exist is waited for; otherwise the consumer fails
 * @param jumps learns when a partition continues elsewhere than at its offset
 */
public record ConsumeOptions(
        int minBytes,
        int maxWaitMs,
        int maxBytes,
        int partitionBytesMax,
        long bufferBytes,
        boolean readCommitted,
        Reset reset,
        String rack,
        boolean checkCrcs,
        long requestTimeoutMs,
        boolean waitsForTopics,
        Jumps jumps) {
    private static final int PARTITION_BYTES_MIN = 64 << 10;

    /** Where to start in a partition without an offset. {@code NONE} fails the consumer. */
    public enum Reset {
        EARLIEST,
        LATEST,
        NONE,
        /**
         * A new partition begins at its end, as in Kafka. One whose offset is gone continues at its start, where Kafka's
         * consumer would skip all records that are left.
         */
        NOT_SET
    }

    /** Called in the loop. */
    public interface Jumps {
        Jumps IGNORED = (partition, from, to) -> {};

        void onJump(TopicPartition partition, long from, long to);
    }

    /** How many bytes each of this many partitions may fetch ahead of demand. */
    int partitionBufferBytes(int partitions) {
        long share = bufferBytes / Math.max(1, partitions);
        return (int) Math.min(2L * partitionBytesMax, Math.max(PARTITION_BYTES_MIN, share));
    }
}
