package barnabas.log;

import barnabas.log.SparseIndex.Hint;
import barnabas.records.BatchHeader;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The offset index and the time index of a segment. They are filled from its batches in order, by Kafka's rule: a batch
 * that comes more than the interval after the last row adds a row to the offset index (its last offset, its position),
 * and the newest timestamp so far to the time index. Rows are hints, so their users check that the batch is there.
 */
final class SegmentIndex {
    private final long baseOffset;
    private final SparseIndex offsets;
    private final SparseIndex times;

    private int bytesSinceRow;
    private long maxTimestamp = BatchHeader.NO_TIMESTAMP;
    private int maxTimestampOffset;
    /** Set by the appender after it has written rows to the files. Reset by the thread that flushes them. */
    private volatile boolean unforced;

    SegmentIndex(long baseOffset, SparseIndex offsets, SparseIndex times) {
        this.baseOffset = baseOffset;
        this.offsets = offsets;
        this.times = times;
    }

    /** Loads the files. Returns false if they cannot be right. */
    boolean load() throws IOException {
        if (!offsets.load() || !times.load()) {
            return false;
        }
        takeMaxTimestamp();
        return true;
    }

    private void takeMaxTimestamp() throws IOException {
        Hint newest = times.last();
        maxTimestamp = newest == null ? BatchHeader.NO_TIMESTAMP : newest.key();
        maxTimestampOffset = newest == null ? 0 : newest.value();
        bytesSinceRow = 0;
    }

    void clear() throws IOException {
        offsets.clear();
        times.clear();
        takeMaxTimestamp();
    }

    /**
     * Forgets the batches whose last offset is at or above this one. The caller then continues with the batch of
     * {@link #last()}.
     */
    void keepBelow(long offset) throws IOException {
        offsets.keepKeysBelow(Math.max(0, offset - baseOffset));
        Hint last = offsets.last();
        times.keepValuesUpTo(last == null ? -1 : (int) last.key());
        takeMaxTimestamp();
    }

    /** Whether adding so many batches may write the files. */
    boolean maySpill(int batches) {
        return !offsets.hasRoomFor(batches);
    }

    /** Adds a batch. Each batch must be added once, in order. */
    void onBatch(BatchHeader header, int position, int intervalBytes) {
        int relative = (int) (header.lastOffset() - baseOffset);
        if (header.newestRecordTime() > maxTimestamp) {
            maxTimestamp = header.maxTimestamp();
            maxTimestampOffset = relative;
        }
        if (bytesSinceRow > intervalBytes) {
            offsets.append(relative, position);
            times.append(maxTimestamp, maxTimestampOffset);
            bytesSinceRow = 0;
            if (offsets.isFull()) {
                spill();
            }
        }
        bytesSinceRow += header.sizeInBytes();
    }

    /**
     * Writes the rows in memory of both indexes. With the rows of one index only, a crash could hide the newest
     * timestamp.
     */
    void spill() {
        if (!times.hasRowsInMemory() && !offsets.hasRowsInMemory()) {
            return; // spilling nothing would make the next flush create two empty files
        }
        // Timestamps first, because a row of offsets implies that the timestamps up to it are there.
        if (times.spillIfPossible()) {
            offsets.spillIfPossible();
        }
        unforced = true;
    }

    /** Called when the segment is closed. Its newest timestamp becomes the last row, as in Kafka. */
    void seal() {
        if (maxTimestamp >= 0) {
            times.append(maxTimestamp, maxTimestampOffset);
        }
        spill();
    }

    void force() throws IOException {
        if (unforced) {
            unforced = false;
            offsets.force();
            times.force();
        }
    }

    /** The newest timestamp of all added batches. For the appender, or for a sealed segment. */
    long maxTimestamp() {
        return maxTimestamp;
    }

    /** The last row up to an offset: (last offset of a batch, its position). */
    @Nullable Hint floorOffset(long offset) throws IOException {
        return resolve(offsets.floor(Math.min(Integer.MAX_VALUE, offset - baseOffset)));
    }

    /** The last row up to a position: (last offset of a batch, its position). */
    @Nullable Hint floorPosition(int position) throws IOException {
        return resolve(offsets.floorValue(position));
    }

    int rows() {
        return offsets.count();
    }

    /** The row with this number: (last offset of a batch, its position). */
    Hint row(int index) throws IOException {
        Hint relative = offsets.get(index);
        return new Hint(baseOffset + relative.key(), relative.value());
    }

    @Nullable Hint last() throws IOException {
        return resolve(offsets.last());
    }

    private @Nullable Hint resolve(@Nullable Hint relative) {
        return relative == null ? null : new Hint(baseOffset + relative.key(), relative.value());
    }

    /**
     * The last row up to a time: (newest timestamp so far, last offset of the batch that has it, relative to the base
     * offset).
     */
    @Nullable Hint floorTime(long timestamp) throws IOException {
        return times.floor(timestamp);
    }

    /** The last row of the time index. */
    @Nullable Hint newestTime() throws IOException {
        return times.last();
    }

    /** Changes the suffix of both files. */
    void rename(SegmentFiles files, String ending) throws IOException {
        offsets.rename(files, Segment.OFFSET_INDEX + ending);
        times.rename(files, Segment.TIME_INDEX + ending);
    }

    void close() {
        offsets.close();
        times.close();
    }
}
