package barnabas.log;

import barnabas.log.file.DurableFiles;
import barnabas.log.file.LogFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces segments by the compacted segment that was made from them, in steps that a crash may interrupt: the next
 * opening of the log finds either the old segments or the new one. Readers that have begun continue in the old files.
 *
 * <pre>
 * base.log.cleaned   being written; the next opening deletes it
 * base.log.swap      complete and flushed; it replaces all segments within its offsets
 * base.log.deleted   a replaced segment, kept for a while for readers that began before
 * </pre>
 */
final class SegmentSwap {
    /** One change of the folder, or a flush of it. */
    @FunctionalInterface
    interface Step {
        void run() throws IOException;
    }

    static final String CLEANED = ".cleaned";
    static final String DELETED = ".deleted";
    private static final String SWAP = ".swap";
    private static final int DIGITS = 20;
    private static final Pattern OF_A_SEGMENT = Pattern.compile("\\d{20}\\.(log|index|timeindex|txnindex)");
    private static final Logger LOG = LoggerFactory.getLogger(SegmentSwap.class);

    private SegmentSwap() {}

    /** The steps in their order. {@code cleaned} must be flushed, and have the offsets of all {@code replaced}. */
    static List<Step> steps(Path directory, List<Segment> replaced, Segment cleaned) {
        List<Step> steps = new ArrayList<>();
        steps.add(() -> cleaned.renameBatches(SWAP));
        steps.add(() -> DurableFiles.syncFolder(directory)); // from here on the new segment counts
        for (Segment old : replaced) {
            steps.add(() -> old.renameIndex(DELETED));
            steps.add(() -> old.renameBatches(DELETED));
        }
        steps.add(() -> cleaned.renameIndex(""));
        // All old files must be gone BEFORE the new segment loses its suffix.
        steps.add(() -> DurableFiles.syncFolder(directory));
        steps.add(() -> cleaned.renameBatches(""));
        steps.add(() -> DurableFiles.syncFolder(directory));
        return steps;
    }

    /** Completes an interrupted replacement when a log is opened. */
    static void recover(Path directory, SegmentFiles files) throws IOException {
        List<String> names = LogFolder.names(directory);
        List<String> swapped =
                names.stream().filter(name -> name.endsWith(Segment.LOG + SWAP)).toList();
        List<String> leftovers = names.stream()
                .filter(name -> name.endsWith(CLEANED) || name.endsWith(DELETED))
                .toList();
        if (swapped.isEmpty() && leftovers.isEmpty()) {
            return;
        }
        // A killed process may not have flushed its last rename, and the old segments must not be gone before that.
        DurableFiles.syncFolder(directory);
        for (String name : swapped) {
            finish(directory, files, Long.parseLong(name.substring(0, DIGITS)));
        }
        // These go last: if this process is killed too, they make the next one flush the folder.
        for (String name : leftovers) {
            Files.deleteIfExists(directory.resolve(name));
        }
    }

    private static void finish(Path directory, SegmentFiles files, long baseOffset) throws IOException {
        int size = Math.toIntExact(Files.size(directory.resolve(Segment.fileName(baseOffset, Segment.LOG + SWAP))));
        Segment swapped = new Segment(directory, files, baseOffset, size, 0, SWAP);
        long endOffset = endOf(swapped, size);
        for (String name : LogFolder.files(directory)) {
            if (OF_A_SEGMENT.matcher(name).matches()
                    && isWithin(Long.parseLong(name.substring(0, DIGITS)), baseOffset, endOffset)) {
                Files.delete(directory.resolve(name));
            }
        }
        DurableFiles.syncFolder(directory);
        swapped.renameBatches("");
        DurableFiles.syncFolder(directory);
        swapped.close();
        LOG.info(
                "completed an interrupted compaction: segment={} replaces the old segments up to offset={}",
                swapped.path().getFileName(),
                endOffset);
    }

    private static boolean isWithin(long offset, long from, long to) {
        return offset >= from && offset < to;
    }

    /** Compaction keeps the last batch of a segment, so a cleaned segment ends where the next one begins. */
    private static long endOf(Segment segment, int size) throws IOException {
        long endOffset = segment.baseOffset();
        BatchCursor batches = segment.cursor(0, size);
        try {
            while (batches.next()) {
                endOffset = batches.header().nextOffset();
            }
            segment.requireEnd(batches, size);
        } catch (NoSuchFileException gone) {
            throw new IOException("segment=" + segment.path() + " was deleted while its log was opened", gone);
        }
        return endOffset;
    }
}
