package barnabas.log;

import barnabas.log.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The compaction state of one log: its checkpoint, the running pass, and the segments that were replaced. Thread-safe.
 */
final class CleanerState {
    /** Kafka's default for file.delete.delay.ms. Readers that began with the old files have finished by then. */
    static final Duration DELETE_DELAY = Duration.ofMinutes(1);

    /** A replaced segment. Its files have been renamed. */
    private static final class ReplacedSegment {
        final Segment segment;
        /** Time at which it was first known that readers see the new segment instead; -1 before that. */
        long sinceMs = -1;

        ReplacedSegment(Segment segment) {
            this.segment = segment;
        }
    }

    private final Path directory;
    private final List<ReplacedSegment> aside = new ArrayList<>();
    private volatile CleanerCheckpoint checkpoint;
    private @Nullable CleaningPass pass;

    CleanerState(Path directory, CleanerCheckpoint checkpoint) {
        this.directory = directory;
        this.checkpoint = checkpoint;
    }

    CleanerCheckpoint checkpoint() {
        return checkpoint;
    }

    /**
     * Raises the bounds of the checkpoint. Returns when they are on disk. Does nothing if they are high enough already.
     */
    synchronized void raiseBounds(long gapsBelow, long tombstonesBelow) throws IOException {
        store(checkpoint.allowing(gapsBelow, tombstonesBelow));
    }

    /** Records that the log is clean below an offset. Returns when that is on disk. */
    synchronized void cleanedTo(long offset) throws IOException {
        store(checkpoint.cleanedTo(offset));
    }

    private void store(CleanerCheckpoint next) throws IOException {
        if (!next.equals(checkpoint)) {
            DurableFiles.createFolders(directory);
            CleanerCheckpointFile.write(directory, next);
            checkpoint = next;
        }
    }

    /** Begins a pass. Empty if one is running already. */
    synchronized Optional<CleaningPass> begin() {
        if (pass != null) {
            return Optional.empty();
        }
        pass = new CleaningPass();
        return Optional.of(pass);
    }

    synchronized void end(CleaningPass ended) {
        if (ended.equals(pass)) {
            pass = null;
        }
    }

    /** Cancels the running pass. It creates no more files once this has returned. */
    void cancel() {
        CleaningPass cancelled;
        synchronized (this) {
            cancelled = pass;
            pass = null;
        }
        if (cancelled != null) {
            cancelled.cancel();
        }
    }

    /** Forgets everything, because the log's folder was emptied. */
    synchronized void forget() {
        checkpoint = CleanerCheckpoint.NONE;
        aside.forEach(old -> old.segment.abandon());
        aside.clear();
    }

    synchronized void replaced(List<Segment> segments) {
        segments.forEach(segment -> aside.add(new ReplacedSegment(segment)));
    }

    /**
     * Deletes segments that were replaced long enough ago. Call this from time to time, when readers already see the
     * newest view.
     */
    synchronized void deleteReplaced(long nowMs) throws IOException {
        for (Iterator<ReplacedSegment> each = aside.iterator(); each.hasNext(); ) {
            ReplacedSegment old = each.next();
            if (old.sinceMs < 0) {
                old.sinceMs = nowMs;
            } else if (nowMs - old.sinceMs >= DELETE_DELAY.toMillis()) {
                old.segment.delete();
                each.remove();
            }
        }
    }

    /** Closes the replaced segments. The next opening of the log deletes their files. */
    synchronized void closeReplaced() {
        aside.forEach(old -> old.segment.releaseFiles());
    }
}
