package barnabas.broker.queue;

import barnabas.queue.OffsetRange;
import barnabas.queue.Read;
import barnabas.records.BatchHeader;
import barnabas.records.OpenedBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;

/** Reads the locked records of one partition for a response, as whole batches or as copies (rules Q14, Q15). */
final class PartitionRead {
    /** A smaller batch is not worth a copy. */
    private static final int COPY_BYTES_MIN = 4 << 10;

    private final BatchSource source;
    private final List<OffsetRange> inResponse = new ArrayList<>();
    private final List<OffsetRange> gone = new ArrayList<>();
    private final List<ByteBuffer> batches = new ArrayList<>();
    private final List<BatchHeader> usedUp = new ArrayList<>();
    private int size;
    private boolean lackedRoom;

    PartitionRead(BatchSource source) {
        this.source = source;
    }

    /**
     * Reads until the ranges end, or the bytes. The result is worthless if the source would have blocked.
     *
     * @param atLeastOne whether the first batch may exceed {@code maxBytes}
     */
    void run(List<OffsetRange> ranges, int maxBytes, boolean atLeastOne) {
        read(ranges, maxBytes, atLeastOne);
        // A response may have small copies from hundreds of large batches. Only the cache may keep those (rule Q33).
        source.release();
    }

    private void read(List<OffsetRange> ranges, int maxBytes, boolean atLeastOne) {
        RangeCursor cursor = new RangeCursor(ranges);
        while (cursor.hasNext() && (size < maxBytes || (atLeastOne && size == 0)) && !source.wouldBlock()) {
            StoredBatch batch = source.at(cursor.offset(), cursor.leftInRange(), IsolationLevel.READ_UNCOMMITTED);
            if (batch == null) {
                return;
            }
            BatchHeader header = batch.header();
            gone.addAll(cursor.takeBelow(batch.hasRecords() ? header.baseOffset() : header.nextOffset()));
            List<OffsetRange> locked = cursor.takeBelow(header.nextOffset());
            if (!locked.isEmpty()
                    && !add(batch, locked, atLeastOne && size == 0 ? Integer.MAX_VALUE : maxBytes - size)) {
                return;
            }
        }
    }

    /** Returns false if there is no room. */
    private boolean add(StoredBatch batch, List<OffsetRange> locked, int room) {
        BatchHeader header = batch.header();
        long count = locked.stream().mapToLong(OffsetRange::size).sum();
        boolean isWorthACopy = 4 * count < header.recordCount() && header.sizeInBytes() >= COPY_BYTES_MIN;
        OpenedBatch opened = isWorthACopy || header.hasGaps() ? source.open(batch) : null;
        int[] indexes = opened == null ? new int[0] : indexes(opened, locked);
        if (opened != null && indexes.length == 0) {
            gone.addAll(locked);
            return true;
        }
        ByteBuffer copy = isWorthACopy && opened != null ? opened.copy(indexes) : null;
        ByteBuffer bytes = copy != null ? copy : batch.bytes();
        if (bytes.remaining() > room) {
            lackedRoom = true;
            return false;
        }
        batches.add(bytes);
        size += bytes.remaining();
        if (opened != null && indexes.length < count) {
            separateGone(opened, locked);
        } else {
            locked.forEach(range -> OffsetRange.append(inResponse, range.first(), range.last()));
        }
        if (copy == null && locked.getLast().last() == header.lastOffset()) {
            usedUp.add(header);
        }
        return true;
    }

    private static int[] indexes(OpenedBatch opened, List<OffsetRange> ranges) {
        return ranges.stream()
                .flatMapToInt(range -> IntStream.range(opened.indexOf(range.first()), opened.indexOf(range.last() + 1)))
                .toArray();
    }

    /** Compaction has removed records since they were taken in. */
    private void separateGone(OpenedBatch opened, List<OffsetRange> locked) {
        for (OffsetRange range : locked) {
            for (long offset = range.first(); offset <= range.last(); offset++) {
                boolean exists = opened.indexOf(offset) < opened.indexOf(offset + 1);
                OffsetRange.append(exists ? inResponse : gone, offset, offset);
            }
        }
    }

    boolean wouldBlock() {
        return source.wouldBlock();
    }

    /** Whether it has ended at a batch that did not fit. */
    boolean lackedRoom() {
        return lackedRoom;
    }

    int size() {
        return size;
    }

    Read.Found found() {
        return new Read.Found(source.hasFailed(), inResponse, gone);
    }

    /** The batches for the response. Those that are used up leave the cache. */
    ByteBuffer takeBytes() {
        usedUp.forEach(source::forget);
        if (batches.size() == 1) {
            return batches.get(0).duplicate();
        }
        ByteBuffer all = ByteBuffer.allocate(size);
        batches.forEach(batch -> all.put(batch.duplicate()));
        return all.flip();
    }
}
