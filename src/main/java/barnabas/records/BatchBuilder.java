package barnabas.records;

import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.AbstractRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/** Builds one batch record by record, as a producer does. Not thread-safe. */
public final class BatchBuilder {
    private final MemoryRecordsBuilder builder;

    private BatchBuilder(MemoryRecordsBuilder builder) {
        this.builder = builder;
    }

    /**
     * Creates a batch without records and without a producer id.
     *
     * @param codec none, gzip, snappy, lz4 or zstd
     * @param bytesExpected initial size of the buffer. If the batch gets larger, it is copied
     * @param bytesMax size of a full batch; the first record may be larger
     * @throws IllegalArgumentException if the codec is unknown
     */
    public static BatchBuilder create(String codec, int bytesExpected, int bytesMax) {
        return new BatchBuilder(new MemoryRecordsBuilder(
                ByteBuffer.allocate(bytesExpected),
                RecordBatch.CURRENT_MAGIC_VALUE,
                Compression.of(CompressionType.forName(codec)).build(),
                TimestampType.CREATE_TIME,
                0,
                RecordBatch.NO_TIMESTAMP,
                RecordBatch.NO_PRODUCER_ID,
                RecordBatch.NO_PRODUCER_EPOCH,
                RecordBatch.NO_SEQUENCE,
                false,
                false,
                RecordBatch.NO_PARTITION_LEADER_EPOCH,
                bytesMax));
    }

    /** Upper estimate of the size of a batch with only this record, uncompressed. */
    public static int sizeAtMost(byte @Nullable [] key, byte @Nullable [] value, Header[] headers) {
        return AbstractRecords.estimateSizeInBytesUpperBound(
                RecordBatch.CURRENT_MAGIC_VALUE, CompressionType.NONE, key, value, headers);
    }

    public boolean hasRoomFor(long timestamp, byte @Nullable [] key, byte @Nullable [] value, Header[] headers) {
        return builder.hasRoomFor(timestamp, key, value, headers);
    }

    /** Adds a record, even if there is no room. */
    public void append(long timestamp, byte @Nullable [] key, byte @Nullable [] value, Header[] headers) {
        builder.append(timestamp, key, value, headers);
    }

    public boolean isFull() {
        return builder.isFull();
    }

    /** Estimated size of the batch if it ended now, compressed. */
    public int sizeInBytes() {
        return builder.estimatedSizeInBytes();
    }

    /** Completes the batch and returns it. It must contain a record. No more records can be added. */
    public ByteBuffer build() {
        return builder.build().buffer();
    }
}
