package barnabas.coordinator;

import barnabas.partition.FetchResult;
import barnabas.partition.Replica;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches.EndMarker;
import barnabas.records.LogRecord;
import barnabas.records.LogVisitor;
import barnabas.records.RecordBatches;
import org.apache.kafka.common.protocol.Errors;

/** Replays a partition of an internal topic into a state machine, one chunk at a time. Used by one actor. */
final class Loading implements LogVisitor {
    /** Between two chunks, other messages and other actors get their turn. Each step of a request can wait for one. */
    static final int CHUNK_BYTES = 32 * 1024;

    private final Replica replica;
    private final StateMachine<?, ?, ?> machine;
    private final long endOffset;
    private long nextOffset;
    private long records;

    /** @param endOffset the end of the log at the election */
    Loading(Replica replica, StateMachine<?, ?, ?> machine, long endOffset) {
        this.replica = replica;
        this.machine = machine;
        this.endOffset = endOffset;
        this.nextOffset = replica.snapshot().logStartOffset();
    }

    /** The number of replayed records whose type this version knows. */
    long records() {
        return records;
    }

    boolean isComplete() {
        return nextOffset >= endOffset;
    }

    /** Replays the next chunk of the committed records. Returns false if there was none. */
    boolean replayChunk() {
        FetchResult chunk = replica.fetch(nextOffset, -1, CHUNK_BYTES, true);
        if (chunk.error() == Errors.OFFSET_OUT_OF_RANGE) {
            nextOffset = Math.max(nextOffset, replica.snapshot().logStartOffset());
        }
        if (chunk.error() != Errors.NONE || !chunk.records().hasRemaining()) {
            return false;
        }
        long before = nextOffset;
        nextOffset = RecordBatches.visit(chunk.records(), nextOffset, this);
        return nextOffset > before;
    }

    @Override
    public void record(BatchHeader batch, LogRecord record) {
        if (machine.replay(batch, record)) {
            records++;
        }
    }

    @Override
    public void end(BatchHeader batch, EndMarker marker) {
        machine.replayEnd(batch, marker);
    }
}
