package barnabas.records;

import barnabas.records.ControlBatches.EndMarker;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.message.LeaderChangeMessage;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Reads the batches in a buffer, and creates single batches. Thread-safe. No method changes the position of a buffer
 * that it reads.
 */
public final class RecordBatches {
    /** How much memory the broker spends at most on the decompressed records of one batch. */
    public static final int DECOMPRESSED_MAX = 64 * 1024 * 1024;

    /** A record with more headers is refused. */
    public static final int HEADERS_MAX = RecordWalk.HEADERS_MAX;

    private static final int CONTROL_BATCH_BYTES = 512;

    private RecordBatches() {}

    /**
     * Calls the visitor with each header and the absolute position of its batch. An incomplete batch at the end is left
     * out, as Kafka's own readers do.
     *
     * @return the position after the last complete batch
     * @throws CorruptBatchException if there is no valid header where a batch must begin
     */
    public static int forEachHeader(ByteBuffer batches, ObjIntConsumer<BatchHeader> visitor) {
        int position = batches.position();
        BatchHeader header = headerAt(batches, position);
        while (header != null) {
            visitor.accept(header, position);
            position += header.sizeInBytes();
            header = headerAt(batches, position);
        }
        return position;
    }

    /**
     * The header of the batch at an absolute position, or null if there is no complete one. Throws the same exceptions
     * as {@link #forEachHeader}.
     */
    static @Nullable BatchHeader headerAt(ByteBuffer batches, int position) {
        if (batches.limit() - position < BatchHeader.SIZE) {
            return null;
        }
        BatchHeader header = BatchHeader.read(batches, position);
        if (!header.isPlausible()) {
            throw new CorruptBatchException("invalid batch at position=" + position + " header=" + header);
        }
        return header.sizeInBytes() > batches.limit() - position ? null : header;
    }

    /** The number of records according to the headers. Throws the same exceptions as {@link #forEachHeader}. */
    public static long recordCount(ByteBuffer batches) {
        long[] count = {0};
        forEachHeader(batches, (header, position) -> count[0] += header.recordCount());
        return count[0];
    }

    /**
     * Calls the visitor with the records of all complete data batches, in order, beginning at offset {@code from}. It
     * keeps none of them. Throws the same exceptions as {@link #forEachHeader} and {@link #records(ByteBuffer)}; the
     * visitor may already have received earlier records then.
     *
     * @return the offset after the last batch, or {@code from} if there is none
     */
    public static long forEachRecord(ByteBuffer batches, long from, Consumer<LogRecord> visitor) {
        return visit(batches, from, (batch, record) -> visitor.accept(record));
    }

    /** Like {@link #forEachRecord}, but the visitor also gets the headers, and the markers that end transactions. */
    public static long visit(ByteBuffer batches, long from, LogVisitor visitor) {
        long[] reached = {from};
        forEachHeader(batches, (header, position) -> {
            if (!header.isControl()) {
                RecordWalk walk = walk(batches.duplicate().position(position), header);
                for (int i = 0; i < header.recordCount(); i++) {
                    LogRecord record = walk.next(header);
                    if (record.offset() >= from) {
                        visitor.record(header, record);
                    }
                }
            } else if (header.isEndMarker() && header.baseOffset() >= from) {
                EndMarker marker =
                        ControlBatches.readEndMarker(batches.duplicate().position(position));
                if (marker != null) {
                    visitor.end(header, marker);
                }
            }
            reached[0] = header.nextOffset();
        });
        return reached[0];
    }

    /** Creates an uncompressed batch of at least one record. */
    public static ByteBuffer build(BatchFields fields, List<LogRecord> records) {
        return build(fields, Compression.NONE, records);
    }

    /** Creates a batch of at least one record, compressed with this codec: none, gzip, snappy, lz4 or zstd. */
    public static ByteBuffer build(BatchFields fields, String codec, List<LogRecord> records) {
        return build(fields, Compression.of(codec).build(), records);
    }

    private static ByteBuffer build(BatchFields fields, Compression compression, List<LogRecord> records) {
        if (records.isEmpty()) {
            throw new IllegalArgumentException("a batch has at least one record");
        }
        int estimate = BatchHeader.SIZE
                + records.stream().mapToInt(RecordBatches::sizeAtMost).sum();
        try (MemoryRecordsBuilder builder = new MemoryRecordsBuilder(
                ByteBuffer.allocate(estimate),
                RecordBatch.CURRENT_MAGIC_VALUE,
                compression,
                TimestampType.CREATE_TIME,
                fields.baseOffset(),
                RecordBatch.NO_TIMESTAMP,
                fields.producerId(),
                fields.producerEpoch(),
                fields.baseSequence(),
                fields.transactional(),
                fields.control(),
                fields.leaderEpoch(),
                Integer.MAX_VALUE)) {
            for (LogRecord record : records) {
                builder.append(
                        record.timestamp(),
                        record.key(),
                        record.value(),
                        record.headers().toArray(Header[]::new));
            }
            return builder.build().buffer();
        }
    }

    private static int sizeAtMost(LogRecord record) {
        ByteBuffer key = record.key();
        ByteBuffer value = record.value();
        return 32 + (key == null ? 0 : key.remaining()) + (value == null ? 0 : value.remaining());
    }

    /**
     * Creates the control batch with which a new leader commits the records of earlier epochs (rule L2), in the format
     * of KRaft. It takes one offset.
     *
     * @param voters broker ids of the partition's voters
     */
    public static ByteBuffer leaderChange(
            long baseOffset, int leaderEpoch, long timestamp, int leaderId, Set<Integer> voters) {
        LeaderChangeMessage message = new LeaderChangeMessage()
                .setLeaderId(leaderId)
                .setVoters(voters.stream()
                        .sorted()
                        .map(id -> new LeaderChangeMessage.Voter().setVoterId(id))
                        .toList());
        int bytes = CONTROL_BATCH_BYTES + 32 * voters.size();
        return MemoryRecords.withLeaderChangeMessage(
                        baseOffset, timestamp, leaderEpoch, ByteBuffer.allocate(bytes), message)
                .buffer();
    }

    /** Reads the records of the batch at the buffer's position, up to {@link #DECOMPRESSED_MAX}. */
    public static List<LogRecord> records(ByteBuffer batch) {
        return records(batch, DECOMPRESSED_MAX);
    }

    /**
     * Reads the records of the batch at the buffer's position, and decompresses them if necessary. Use this only for
     * batches that the broker or client itself has created, because small records take many times their size as
     * objects.
     *
     * @param bytesMax size limit of the decompressed records
     * @throws CorruptBatchException if they take more, or cannot be read
     */
    public static List<LogRecord> records(ByteBuffer batch, int bytesMax) {
        BatchHeader header = requireWholeBatch(batch);
        RecordWalk walk = walk(batch, header, bytesMax);
        List<LogRecord> records = new ArrayList<>();
        for (int i = 0; i < header.recordCount(); i++) {
            records.add(walk.next(header));
        }
        return records;
    }

    /**
     * The first record of the batch with this timestamp or a later one, at this offset or a higher one. Limits and
     * exceptions are those of {@link #records}.
     */
    public static Optional<OffsetAtTime> firstAtOrAfter(ByteBuffer batch, long timestamp, long offsetMin) {
        BatchHeader header = requireWholeBatch(batch);
        if (header.isLogAppendTime()) {
            return header.newestRecordTime() < timestamp || header.lastOffset() < offsetMin
                    ? Optional.empty()
                    : Optional.of(new OffsetAtTime(Math.max(header.baseOffset(), offsetMin), header.maxTimestamp()));
        }
        return RecordTimes.firstAtOrAfter(batch, header, timestamp, offsetMin);
    }

    /**
     * The newest timestamp of the batch's records at this offset or a higher one, or {@link BatchHeader#NO_TIMESTAMP}
     * if there is no such record. Limits and exceptions are those of {@link #records}.
     */
    public static long newestFrom(ByteBuffer batch, long offsetMin) {
        return RecordTimes.newestFrom(batch, requireWholeBatch(batch), offsetMin);
    }

    /**
     * The header of the batch at the buffer's position. Throws a {@link CorruptBatchException} if the batch is not
     * complete.
     */
    static BatchHeader requireWholeBatch(ByteBuffer batch) {
        if (batch.remaining() < BatchHeader.SIZE) {
            throw new CorruptBatchException("bytes=" + batch.remaining() + " are too few for a batch");
        }
        BatchHeader header = BatchHeader.read(batch, batch.position());
        if (!header.isPlausible() || header.sizeInBytes() > batch.remaining()) {
            throw new CorruptBatchException(
                    "invalid or incomplete batch in bytes=" + batch.remaining() + " header=" + header);
        }
        return header;
    }

    /** A cursor over the records of the batch at the buffer's position, up to {@link #DECOMPRESSED_MAX}. */
    static RecordWalk walk(ByteBuffer batch, BatchHeader header) {
        return walk(batch, header, DECOMPRESSED_MAX);
    }

    /** The same with another limit. */
    static RecordWalk walk(ByteBuffer batch, BatchHeader header, int bytesMax) {
        if (!header.isCompressed()) {
            int start = batch.position();
            return new RecordWalk(batch, start + BatchHeader.SIZE, start + header.sizeInBytes());
        }
        ByteBuffer records = decompress(batch.slice(batch.position(), header.sizeInBytes()), bytesMax);
        return new RecordWalk(records, 0, records.limit());
    }

    private static ByteBuffer decompress(ByteBuffer batch, int bytesMax) {
        try (InputStream in = DecompressedRecords.of(batch)) {
            byte[] records = new byte[(int) Math.min(bytesMax, 4L * batch.limit())];
            int size = in.readNBytes(records, 0, records.length);
            while (size == records.length) {
                int next = in.read();
                if (next < 0) {
                    break;
                }
                if (size == bytesMax) {
                    throw new CorruptBatchException("records take more than bytes=" + bytesMax);
                }
                records = Arrays.copyOf(records, (int) Math.min(bytesMax, 3L * size / 2));
                records[size++] = (byte) next;
                size += in.readNBytes(records, size, records.length - size);
            }
            return ByteBuffer.wrap(records, 0, size);
        } catch (IOException e) {
            throw new CorruptBatchException("records cannot be decompressed: " + e.getMessage(), e);
        }
    }

    /** Wraps batches for the records field of one of Kafka's generated messages. The bytes are not copied. */
    public static BaseRecords asRecords(ByteBuffer batches) {
        return batches.hasRemaining() ? MemoryRecords.readableRecords(batches) : MemoryRecords.EMPTY;
    }

    /** The same for bytes that may be in a file. */
    public static BaseRecords asRecords(WireBytes batches) {
        return batches instanceof WireBytes.InFile inFile
                ? new InFileRecords(inFile)
                : asRecords(((WireBytes.InMemory) batches).bytes());
    }

    /** The bytes of the records field of a message to send. */
    static WireBytes bytes(@Nullable BaseRecords records) {
        return records instanceof InFileRecords inFile ? inFile.bytes() : new WireBytes.InMemory(buffer(records));
    }

    /** The bytes of the records field of a received message. Empty if the field is null. */
    public static ByteBuffer buffer(@Nullable BaseRecords records) {
        if (records == null) {
            return ByteBuffer.allocate(0);
        }
        if (records instanceof MemoryRecords memory) {
            return memory.buffer().duplicate();
        }
        throw new IllegalArgumentException("records of " + records.getClass() + " have no buffer");
    }
}
