package barnabas.log;

import barnabas.model.Position;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.ControlBatches.EndMarker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Validates the batches of one append BEFORE anything is written, and adds them to the segment's index afterwards. The
 * log reuses one instance.
 */
final class AppendBatches {
    private final List<BatchHeader> headers = new ArrayList<>();
    /** The ends of transactions, by offset. */
    private final Map<Long, EndMarker> markers = new HashMap<>(1);

    private Position end = Position.START;
    private long gapsBelow;
    private boolean first;
    private int bytes;

    /**
     * Reads and validates the headers. Throws if offsets are not contiguous, if epochs go back, or if the bytes are not
     * whole batches.
     *
     * @param gaps see {@link CleanerCheckpoint#gapsBelow}
     * @param empty whether the log has no batch yet. Its start may then lie within the first batch (DeleteRecords),
     *     which is appended as a whole
     */
    void prepare(ByteBuffer[] buffers, Position before, long gaps, boolean empty) {
        clear();
        end = before;
        gapsBelow = gaps;
        first = empty;
        for (ByteBuffer buffer : buffers) {
            int at = buffer.position();
            while (at < buffer.limit()) {
                at += add(buffer, at);
            }
        }
        if (headers.isEmpty()) {
            throw new IllegalArgumentException("an append needs at least one batch");
        }
    }

    private int add(ByteBuffer buffer, int at) {
        int left = buffer.limit() - at;
        if (left < BatchHeader.SIZE) {
            throw new IllegalArgumentException("bytes=" + left + " are not a batch");
        }
        BatchHeader header = BatchHeader.read(buffer, at);
        if (!header.isPlausible() || header.sizeInBytes() > left) {
            throw new IllegalArgumentException("bytes=" + left + " are not a complete batch: " + header);
        }
        if (!followsOn(header) || header.leaderEpoch() < end.epoch()) {
            throw new IllegalArgumentException("batch epoch=" + header.leaderEpoch() + " offset=" + header.baseOffset()
                    + " does not follow on " + end);
        }
        first = false;
        headers.add(header);
        if (header.isEndMarker()) {
            EndMarker marker = ControlBatches.readEndMarker(buffer.duplicate().position(at));
            if (marker != null) {
                markers.put(header.baseOffset(), marker);
            }
        }
        end = new Position(header.leaderEpoch(), header.nextOffset());
        bytes = Math.addExact(bytes, header.sizeInBytes());
        return header.sizeInBytes();
    }

    private boolean followsOn(BatchHeader header) {
        if (header.baseOffset() < end.endOffset()) {
            return first && header.nextOffset() > end.endOffset();
        }
        return header.baseOffset() == end.endOffset() || header.baseOffset() <= gapsBelow;
    }

    /** Epoch and end offset of the log after these batches. */
    Position end() {
        return end;
    }

    int bytes() {
        return bytes;
    }

    /** Adds the batches to the index of the active segment, after they were written to its end. */
    LogView.Active index(LogView before, int intervalBytes) {
        SegmentIndex index = before.activeSegment().activeIndex();
        int position = before.active().bytes();
        boolean hasRaftControl = false;
        for (int i = 0; i < headers.size(); i++) {
            index.onBatch(headers.get(i), position, intervalBytes);
            position += headers.get(i).sizeInBytes();
            hasRaftControl |= headers.get(i).isRaftControl();
        }
        before.activeSegment().appended(end.endOffset(), position, hasRaftControl);
        return new LogView.Active(position, index.maxTimestamp());
    }

    /** Adds the batches to the index of aborted transactions, after they were written. */
    void index(LogView before, TransactionIndex transactions) {
        for (BatchHeader header : headers) {
            transactions.add(before, header, markers.get(header.baseOffset()));
        }
    }

    void clear() {
        headers.clear();
        markers.clear();
        bytes = 0;
    }
}
