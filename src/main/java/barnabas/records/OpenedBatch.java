package barnabas.records;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A decompressed batch whose records can be read in any order, and copied into a smaller batch without being encoded
 * again. Immutable.
 */
public final class OpenedBatch {
    /** Length, attributes, timestamp, offset, key, value and headers take at least one byte each. */
    private static final int RECORD_BYTES_MIN = 7;

    private static final int RECORD_COUNT_AT = 57;

    private final BatchHeader header;
    private final ByteBuffer batch;
    private final ByteBuffer records;
    private final int[] offsetDeltas;

    /** Where each record begins, and where the last one ends. */
    private final int[] positions;

    /**
     * Opens the batch at the buffer's position. It keeps the buffer.
     *
     * @throws CorruptBatchException if the records take more than {@code decompressedMax}, cannot be read, or have
     *     impossible offsets
     */
    public OpenedBatch(ByteBuffer batch, int decompressedMax) {
        this.header = RecordBatches.requireWholeBatch(batch);
        this.batch = batch;
        RecordWalk walk = RecordBatches.walk(batch, header, decompressedMax);
        this.records = walk.buffer();
        int count = header.recordCount();
        if (count < 0 || count > records.limit() / RECORD_BYTES_MIN) {
            throw new CorruptBatchException("record count=" + count + " does not fit into the batch");
        }
        this.offsetDeltas = new int[count];
        this.positions = new int[count + 1];
        positions[0] = walk.position();
        for (int index = 0; index < count; index++) {
            int delta = walk.skipRecord();
            if (delta <= (index == 0 ? -1 : offsetDeltas[index - 1]) || delta > header.lastOffsetDelta()) {
                throw new CorruptBatchException("record index=" + index + " has a wrong offset delta");
            }
            offsetDeltas[index] = delta;
            positions[index + 1] = walk.position();
        }
    }

    public int count() {
        return offsetDeltas.length;
    }

    /** What it takes besides the batch. */
    public long memoryBytes() {
        return 2L * Integer.BYTES * count() + (header.isCompressed() ? records.capacity() : 0);
    }

    /** The index of the first record at this offset or a higher one; {@link #count} if there is none. */
    public int indexOf(long offset) {
        if (offset > header.lastOffset()) {
            return count();
        }
        int found = Arrays.binarySearch(offsetDeltas, (int) Math.max(0, offset - header.baseOffset()));
        return found >= 0 ? found : -1 - found;
    }

    public long offset(int index) {
        return header.baseOffset() + offsetDeltas[index];
    }

    public LogRecord record(int index) {
        return new RecordWalk(records, positions[index], positions[index + 1]).next(header);
    }

    /**
     * An uncompressed batch with only the records at these indexes. Like a compacted batch, it keeps the offsets and the
     * producer of the whole one.
     *
     * @return null if it would not be smaller than the whole batch
     */
    public @Nullable ByteBuffer copy(int[] indexes) {
        long size = BatchHeader.SIZE;
        for (int index : indexes) {
            size += positions[index + 1] - positions[index];
        }
        if (size >= header.sizeInBytes()) {
            return null;
        }
        ByteBuffer copy = ByteBuffer.allocate((int) size).put(batch.slice(batch.position(), BatchHeader.SIZE));
        for (int index : indexes) {
            copy.put(records.slice(positions[index], positions[index + 1] - positions[index]));
        }
        copy.flip().putInt(RECORD_COUNT_AT, indexes.length);
        BatchHeader.stampCodec(copy, 0, 0);
        return copy;
    }
}
