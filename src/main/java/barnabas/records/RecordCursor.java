package barnabas.records;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of fetched batches, one at a time. A batch is decompressed only when its first record is requested.
 * Control batches and the records of aborted transactions are skipped. An incomplete batch at the end is left out.
 */
public final class RecordCursor {
    /** An aborted transaction. Its producer's records from this offset on are skipped. */
    public record Aborted(long producerId, long firstOffset) {}

    private final ByteBuffer batches;
    private final boolean checkCrc;
    private final int decompressedMax;
    private final PriorityQueue<Aborted> aborted;
    private final Set<Long> aborting = new HashSet<>();
    private int position;
    private long nextOffset;
    private @Nullable BatchHeader header;
    private @Nullable RecordWalk walk;
    private int left;

    /**
     * @param from the first offset to read; the first batch may begin before it
     * @param aborted the aborted transactions that the broker has named; empty to read everything
     */
    public RecordCursor(ByteBuffer batches, long from, List<Aborted> aborted, boolean checkCrc) {
        this(batches, from, aborted, checkCrc, RecordBatches.DECOMPRESSED_MAX);
    }

    /** @param decompressedMax size limit of the records of one batch, which are in memory together */
    public RecordCursor(ByteBuffer batches, long from, List<Aborted> aborted, boolean checkCrc, int decompressedMax) {
        this.decompressedMax = decompressedMax;
        this.batches = batches;
        this.position = batches.position();
        this.nextOffset = from;
        this.checkCrc = checkCrc;
        this.aborted = new PriorityQueue<>(Comparator.comparingLong(Aborted::firstOffset));
        this.aborted.addAll(aborted);
    }

    /**
     * The next record, or null at the end.
     *
     * @throws CorruptBatchException if the next batch is invalid, does not match its checksum or cannot be read. The
     *     next call continues after that batch
     */
    public @Nullable LogRecord next() {
        while (true) {
            while (left > 0 && walk != null && header != null) {
                int leftBehind = left - 1;
                left = 0; // after an unreadable record, the next one cannot be found
                LogRecord record = walk.next(header);
                left = leftBehind;
                if (record.offset() >= nextOffset) {
                    nextOffset = record.offset() + 1;
                    return record;
                }
            }
            if (header != null) {
                // Records that compaction has removed from the batch's end count, too.
                nextOffset = Math.max(nextOffset, header.nextOffset());
                header = null;
            }
            if (!openNext()) {
                return null;
            }
        }
    }

    /** The offset after everything that {@link #next} has read or skipped. */
    public long nextOffset() {
        return nextOffset;
    }

    /** The epoch of the batch that contains the last returned record. */
    public int leaderEpoch() {
        return header == null ? -1 : header.leaderEpoch();
    }

    /** The producer of the last returned record if that belongs to a transaction; otherwise null. */
    public @Nullable Long transactionalProducer() {
        return header != null && header.isTransactional() ? header.producerId() : null;
    }

    /** Whether the broker's clock gave the timestamp of the last returned record. */
    public boolean isLogAppendTime() {
        return header != null && header.isLogAppendTime();
    }

    private boolean openNext() {
        int start = position;
        position = batches.limit(); // if this is not a batch, the next one cannot be found
        BatchHeader next = RecordBatches.headerAt(batches, start);
        if (next == null) {
            return false;
        }
        position = start + next.sizeInBytes();
        header = next;
        if (checkCrc && !BatchHeader.hasValidCrc(batches, start)) {
            throw new CorruptBatchException("batch offset=" + next.baseOffset() + " does not match its checksum");
        }
        ByteBuffer batch = batches.duplicate().position(start).limit(position);
        boolean seen = trackAndFilter(next, batch) && next.lastOffset() >= nextOffset;
        walk = seen
                ? RecordBatches.walk(batch, next, decompressedMax)
                : null; // may throw, and then the batch is skipped
        left = seen ? next.recordCount() : 0;
        return true;
    }

    /**
     * Whether readers see the records of this batch. Also keeps track of the beginnings and ends of aborted
     * transactions (KIP-98).
     */
    private boolean trackAndFilter(BatchHeader batch, ByteBuffer bytes) {
        for (Aborted next = aborted.peek(); next != null; next = aborted.peek()) {
            if (next.firstOffset() > batch.lastOffset()) {
                break;
            }
            aborting.add(next.producerId());
            aborted.remove();
        }
        if (batch.isControl()) {
            if (batch.isTransactional() && isAbort(bytes)) {
                aborting.remove(batch.producerId());
            }
            return false;
        }
        return !(batch.isTransactional() && aborting.contains(batch.producerId()));
    }

    private static boolean isAbort(ByteBuffer batch) {
        List<LogRecord> records = RecordBatches.records(batch);
        ByteBuffer key = records.isEmpty() ? null : records.get(0).key();
        return key != null && ControlRecordType.parse(key.duplicate()) == ControlRecordType.ABORT;
    }
}
