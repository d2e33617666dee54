package barnabas.log;

import barnabas.log.AbortedIndex.Written;
import barnabas.log.producer.Checkpoint;
import barnabas.log.producer.ProducerStates;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.ControlBatches.EndMarker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the aborted transactions of a log in its batches, and records each in the {@link AbortedIndex} of the segment
 * that has its marker. Leaders, followers and recovery all pass the same batches, so they get the same rows.
 *
 * <p>If a row were missing, the records of an aborted transaction would look committed (rule X30). So the rows below a
 * checkpoint are on disk BEFORE the checkpoint is. Opening the log compares them with their CRC, and the replay adds the
 * rows above the checkpoint. If the rows below it are not intact, they are built again from the headers of all batches.
 *
 * <p>Used by the thread that changes the log. Only {@link #write} may run during an append.
 */
final class TransactionIndex {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionIndex.class);

    private final Path directory;
    /** Where the open transaction of each producer begins. */
    private final Map<Long, Long> open = new HashMap<>(1);
    /** The content of {@link AbortedIndexFile}. */
    private Map<Long, Written> recorded = Map.of();

    private boolean loaded;
    private long writtenTo;

    TransactionIndex(Path directory) {
        this.directory = directory;
    }

    /** Begins a replay. {@link #add} must get all batches above the checkpoint next. */
    void restore(LogView log, Checkpoint checkpoint) throws IOException {
        if (!loaded) {
            load(log, checkpoint.endOffset());
            loaded = true;
        }
        open.clear();
        for (ProducerStates.Active producer : checkpoint.producers().inTransaction()) {
            open.put(producer.producerId(), producer.transactionStart());
        }
    }

    private void load(LogView log, long endOffset) throws IOException {
        recorded = AbortedIndexFile.read(directory);
        writtenTo = endOffset;
        boolean intact = true;
        for (Segment segment : log.segments()) {
            Written expected = recorded.getOrDefault(segment.baseOffset(), Written.NONE);
            if (segment.baseOffset() >= endOffset) {
                expected = Written.NONE; // the replay adds all rows of this segment
            }
            if (expected.rows() > 0 || segment.aborted() != null) {
                intact &= segment.ensureAbortedIndex().load(expected, endOffset);
            }
        }
        if (!intact) {
            LOG.warn(
                    "log={} has a damaged index of aborted transactions, which is built again from all batches",
                    directory);
            rebuild(log, endOffset);
        }
    }

    private void rebuild(LogView log, long endOffset) throws IOException {
        for (Segment segment : log.segments()) {
            AbortedIndex index = segment.aborted();
            if (index != null) {
                index.clear();
            }
        }
        open.clear();
        log.forEachBatch(log.segments()[0].baseOffset(), (header, batch) -> {
            if (header.baseOffset() < endOffset) {
                add(log, header, header.isEndMarker() ? ControlBatches.readEndMarker(batch.read()) : null);
            }
            return header.baseOffset() < endOffset;
        });
        try {
            write(log, endOffset);
        } catch (IOException e) {
            LOG.warn("log={} cannot write its index of aborted transactions yet: {}", directory, e.toString());
        }
    }

    /**
     * Adds the next batch of the log.
     *
     * @param marker the end of a transaction that the batch contains; null for all other batches
     */
    void add(LogView log, BatchHeader header, @Nullable EndMarker marker) {
        if (header.isPromotion() || header.isPurge()) {
            open.clear(); // rules Y18 and Y11
        }
        if (!header.isTransactional() || !header.hasProducerId()) {
            return;
        }
        if (!header.isControl()) {
            open.putIfAbsent(header.producerId(), header.baseOffset());
        } else if (marker != null) {
            Long start = open.remove(header.producerId());
            if (start != null && !marker.commit()) {
                long undecided = open.isEmpty() ? header.nextOffset() : Collections.min(open.values());
                log.segments()[log.segmentOf(header.baseOffset())]
                        .ensureAbortedIndex()
                        .add(new AbortedTransaction(header.producerId(), start, header.baseOffset(), undecided));
            }
        }
    }

    /** Writes the rows below an offset. They are on disk when this returns. Does nothing if they are already. */
    void write(LogView log, long endOffset) throws IOException {
        Map<Long, Written> now = new TreeMap<>();
        for (Segment segment : log.segments()) {
            AbortedIndex index = segment.aborted();
            if (index != null) {
                index.write(endOffset);
                if (index.written().rows() > 0) {
                    now.put(segment.baseOffset(), index.written());
                }
            }
        }
        if (!now.equals(recorded)) {
            AbortedIndexFile.write(directory, now);
            recorded = now;
        }
        writtenTo = endOffset;
    }

    /** Call this AFTER segments were replaced. If it fails, the next opening builds the rows again. */
    void replaced(LogView log) throws IOException {
        write(log, writtenTo);
    }

    /** Forgets the batches at or above an offset. They are replayed before the next append. */
    void cut(Segment active, long endOffset) throws IOException {
        AbortedIndex index = active.aborted();
        if (index != null && !index.keepBelow(endOffset)) {
            loaded = false;
        }
    }

    /** The log was emptied, and so was its folder. */
    void forget() {
        recorded = Map.of();
        open.clear();
    }
}
