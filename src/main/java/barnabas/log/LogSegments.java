package barnabas.log;

import barnabas.model.Position;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The segments of one log, as its newest {@link LogView} lists them. The thread that changes the log publishes each
 * view, and any thread may read it.
 */
final class LogSegments {
    private final Path directory;
    private final SegmentFiles files;
    private final LogChanges changes;
    private LogOptions options;
    private volatile LogView view;

    LogSegments(
            Path directory,
            LogOptions options,
            SegmentFiles files,
            LogChanges changes,
            LogRecovery.Recovered recovered) {
        this.directory = directory;
        this.options = options;
        this.files = files;
        this.changes = changes;
        this.view = viewOf(
                recovered.segments().toArray(Segment[]::new),
                recovered.startOffset(),
                recovered.end(),
                recovered.active());
    }

    Path directory() {
        return directory;
    }

    SegmentFiles files() {
        return files;
    }

    LogChanges changes() {
        return changes;
    }

    LogOptions options() {
        return options;
    }

    void reconfigure(LogOptions newOptions) {
        options = newOptions;
    }

    LogView view() {
        return view;
    }

    /** An empty segment. It has no file yet, and is in no view. */
    Segment newSegment(long baseOffset) {
        return new Segment(directory, files, baseOffset, 0, options.indexIntervalBytes());
    }

    /** Publishes batches that were appended to the active segment of {@code before}. */
    void publishAppend(LogView before, Position end, LogView.Active active) {
        publish(new LogView(before.segments(), before.startOffset(), end, active, before.sealedBytes(), changes));
    }

    /** Publishes another list of segments. All but the last one must be sealed. */
    LogView publish(Segment[] segments, long startOffset, Position end, LogView.Active active) {
        return publish(viewOf(segments, startOffset, end, active));
    }

    private LogView publish(LogView next) {
        view = next;
        changes.published(next);
        return next;
    }

    private LogView viewOf(Segment[] segments, long startOffset, Position end, LogView.Active active) {
        long sealedBytes = Arrays.stream(segments, 0, segments.length - 1)
                .mapToLong(Segment::size)
                .sum();
        return new LogView(segments, startOffset, end, active, sealedBytes, changes);
    }

    /** Writes the index rows in memory to their files, and closes all files until they are needed again. */
    void releaseFiles() {
        for (Segment segment : view.segments()) {
            segment.releaseFiles();
        }
    }
}
