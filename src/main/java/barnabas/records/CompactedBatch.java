package barnabas.records;

import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.function.Predicate;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Removes records from a batch when a log is compacted. The result has the same form as in Kafka: base offset, last
 * offset, epoch, producer and sequence number stay, so that offsets do not change and the producer's state can still be
 * read. Records keep their offsets and timestamps. If a batch has lost all its records but must stay, only its header
 * remains.
 */
public final class CompactedBatch {
    private CompactedBatch() {}

    /**
     * Removes records from the data batch at the buffer's position. If tombstones stay and the batch has no delete
     * horizon yet, it gets one (KIP-534).
     *
     * @param kept whether a record stays
     * @param keptEmpty whether the header stays if no record does
     * @param deleteHorizonMs when the tombstones may be removed
     * @return {@code batch} itself if nothing changes, null if nothing is left
     * @throws CorruptBatchException if the records take more than {@link RecordBatches#DECOMPRESSED_MAX}, cannot be
     *     read, or have impossible offsets or timestamps
     */
    public static @Nullable ByteBuffer of(
            ByteBuffer batch, Predicate<LogRecord> kept, boolean keptEmpty, long deleteHorizonMs) {
        BatchHeader header = RecordBatches.requireWholeBatch(batch);
        RecordWalk records = RecordBatches.walk(batch, header);
        // Remember the places of records, not the records. A small batch may contain millions, and as objects they take
        // a hundred times as much memory.
        BitSet retained = new BitSet();
        boolean tombstones = false;
        for (int index = 0; index < header.recordCount(); index++) {
            LogRecord record = records.next(header);
            if (kept.test(record)) {
                retained.set(index);
                tombstones |= record.value() == null;
            }
        }
        if (retained.isEmpty()) {
            if (!keptEmpty) {
                return null;
            }
            return header.recordCount() == 0 ? batch : empty(header);
        }
        boolean addsHorizon = !header.hasDeleteHorizon() && tombstones;
        if (retained.cardinality() == header.recordCount() && !addsHorizon) {
            return batch;
        }
        long horizon = header.hasDeleteHorizon() ? header.baseTimestamp() : deleteHorizonMs;
        records.restart();
        return rebuilt(
                header,
                records,
                retained,
                header.hasDeleteHorizon() || addsHorizon ? horizon : RecordBatch.NO_TIMESTAMP);
    }

    /**
     * Removes all records, also if they cannot be read.
     *
     * @param kept whether the header stays
     * @return {@code batch} itself if nothing changes, null if nothing is left
     */
    public static @Nullable ByteBuffer withoutRecords(ByteBuffer batch, boolean kept) {
        BatchHeader header = RecordBatches.requireWholeBatch(batch);
        if (!kept) {
            return null;
        }
        return header.recordCount() == 0 ? batch : empty(header);
    }

    /** Stores in a batch when it may be removed. Its records stay the same. */
    public static ByteBuffer withDeleteHorizon(ByteBuffer batch, long deleteHorizonMs) {
        BatchHeader header = RecordBatches.requireWholeBatch(batch);
        BitSet all = new BitSet();
        all.set(0, header.recordCount());
        return rebuilt(header, RecordBatches.walk(batch, header), all, deleteHorizonMs);
    }

    private static ByteBuffer empty(BatchHeader header) {
        ByteBuffer bytes = ByteBuffer.allocate(BatchHeader.SIZE);
        DefaultRecordBatch.writeEmptyHeader(
                bytes,
                header.magic(),
                header.producerId(),
                header.producerEpoch(),
                header.baseSequence(),
                header.baseOffset(),
                header.lastOffset(),
                header.leaderEpoch(),
                timestampType(header),
                header.maxTimestamp(),
                header.isTransactional(),
                header.isControl());
        return bytes.clear();
    }

    private static ByteBuffer rebuilt(BatchHeader header, RecordWalk records, BitSet retained, long deleteHorizonMs) {
        // The builder accepts no producer without a sequence, but coordinators write such batches.
        boolean sequenceIsMissing = header.hasProducerId() && header.baseSequence() < 0;
        try (MemoryRecordsBuilder builder = new MemoryRecordsBuilder(
                new ByteBufferOutputStream(header.sizeInBytes()),
                header.magic(),
                Compression.of(CompressionType.forId(header.codec())).build(),
                timestampType(header),
                header.baseOffset(),
                header.isLogAppendTime() ? header.maxTimestamp() : RecordBatch.NO_TIMESTAMP,
                header.producerId(),
                header.producerEpoch(),
                sequenceIsMissing ? 0 : header.baseSequence(),
                header.isTransactional(),
                header.isControl(),
                header.leaderEpoch(),
                Integer.MAX_VALUE,
                deleteHorizonMs)) {
            for (int index = 0; index < retained.length(); index++) {
                LogRecord record = records.next(header);
                if (retained.get(index)) {
                    append(builder, header.isControl(), record);
                }
            }
            builder.overrideLastOffset(header.lastOffset());
            ByteBuffer rebuilt = builder.build().buffer();
            if (sequenceIsMissing) {
                BatchHeader.stampProducer(
                        rebuilt,
                        rebuilt.position(),
                        header.producerId(),
                        header.producerEpoch(),
                        header.baseSequence());
            }
            return rebuilt;
        } catch (IllegalArgumentException | KafkaException refused) {
            // Compressed records are checked on arrival only if the topic is compacted.
            throw new CorruptBatchException("records cannot be rewritten: " + refused.getMessage(), refused);
        }
    }

    private static void append(MemoryRecordsBuilder builder, boolean control, LogRecord record) {
        Header[] headers = record.headers().toArray(Header[]::new);
        if (control) {
            builder.appendControlRecordWithOffset(
                    record.offset(), new SimpleRecord(record.timestamp(), record.key(), record.value(), headers));
        } else {
            builder.appendWithOffset(record.offset(), record.timestamp(), record.key(), record.value(), headers);
        }
    }

    private static TimestampType timestampType(BatchHeader header) {
        return header.isLogAppendTime() ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME;
    }
}
