package barnabas.partition;

import barnabas.log.LogView;
import barnabas.records.BatchHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Calculates where clients see a log begin and end. Elections and membership changes write control batches, which take
 * offsets (rules L2, L3). Apache Kafka's topics have none, and a consumer that has read every record would seem to lag
 * behind for ever. So if nothing but such batches lies directly before the high watermark, clients see the log end
 * before them. The same holds for the last stable offset and the log start. Used by the replica's actor only.
 */
final class ClientOffsets {
    /** Control batches that follow each other directly. */
    private record Run(long from, long to) {}

    /**
     * Most logs have one run at most. Only runs at the log start, or at the last stable offset and above, are
     * remembered.
     */
    private final List<Run> runs = new ArrayList<>(1);

    /**
     * Creates the offsets of a log that is being opened.
     *
     * @param stable the last stable offset, {@code committed} at most
     * @param control the offsets of all control batches at or above {@code committed}, in order; lower ones are ignored
     */
    static ClientOffsets of(LogView log, long stable, long committed, List<Long> control) throws IOException {
        ClientOffsets offsets = new ClientOffsets();
        offsets.addRunBefore(log, stable);
        if (stable < committed) {
            offsets.addRunBefore(log, committed);
        }
        control.stream().filter(offset -> offset >= committed).forEach(offset -> offsets.addRun(offset, offset + 1));
        return offsets;
    }

    private void addRunBefore(LogView log, long end) throws IOException {
        long before = log.controlBefore(end);
        if (before < end) {
            runs.add(new Run(before, end));
        }
    }

    void appended(BatchHeader header) {
        if (header.isRaftControl()) {
            addRun(header.baseOffset(), header.nextOffset());
        }
    }

    private void addRun(long from, long to) {
        int last = runs.size() - 1;
        if (last >= 0 && runs.get(last).to() == from) {
            runs.set(last, new Run(runs.get(last).from(), to));
        } else {
            runs.add(new Run(from, to));
        }
    }

    /** The log has been truncated to this offset. */
    void cut(long endOffset) {
        runs.removeIf(run -> run.from() >= endOffset);
        int last = runs.size() - 1;
        if (last >= 0 && runs.get(last).to() > endOffset) {
            runs.set(last, new Run(runs.get(last).from(), endOffset));
        }
    }

    void reset() {
        runs.clear();
    }

    /** Forgets the runs between the log start and the last stable offset, which are no longer needed. */
    void prune(long logStart, long lastStableOffset) {
        if (runs.size() > 1) {
            runs.removeIf(run -> run.to() < lastStableOffset && !(run.from() < logStart && logStart <= run.to()));
        }
    }

    /** The offset that clients see for a log that begins or ends at the given one. */
    long visibleOffset(long offset) {
        for (Run run : runs) {
            if (run.from() < offset && offset <= run.to()) {
                return run.from();
            }
        }
        return offset;
    }
}
