package barnabas.log;

import barnabas.log.file.DurableFiles;
import barnabas.log.file.LogFolder;
import barnabas.log.flush.ClosedLog;
import barnabas.log.flush.Entry;
import barnabas.log.flush.FlushLog;
import barnabas.log.flush.TokenFile;
import barnabas.records.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writes the entries of the flush log back into the segments of one log. */
final class ReplayedLog implements ClosedLog {
    /** What is done with the bytes of adjacent entries. */
    @FunctionalInterface
    private interface Step {
        void apply(ReplayedSegment segment, int position, ByteBuffer[] copies) throws IOException;
    }

    private final Path folder;
    private final List<TokenFile> tokens;
    private final SegmentFiles files;
    private final Map<Long, ReplayedSegment> segments = new TreeMap<>();
    /** The base offsets of segments that have entries, and were deleted by retention. */
    private final Set<Long> deletedSegments = new HashSet<>();

    private @Nullable IOException failure;
    private OptionalLong conflictingOffset = OptionalLong.empty();
    private long lastSkippedOffset;
    private long entries;
    private long bytes;
    private long restoredBytes;

    private ReplayedLog(Path folder, List<TokenFile> tokens, SegmentFiles files) {
        this.folder = folder;
        this.tokens = tokens;
        this.files = files;
    }

    /** Its logs share a limit on open files. */
    static ClosedLog.Factory factory() {
        SegmentFiles files = new SegmentFiles(SegmentFiles.OPEN_MAX);
        return (folder, tokens) -> new ReplayedLog(folder, tokens, files);
    }

    @Override
    public boolean isMarkedAsFailed() throws IOException {
        return DurableFiles.exists(folder.resolve(FailedLogs.MARK));
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public List<TokenFile> tokens() {
        return tokens;
    }

    @Override
    public void compare(List<Entry> inOrder) {
        forEachRun(inOrder, ReplayedSegment::compare);
    }

    @Override
    public void findConflict() {
        try {
            for (ReplayedSegment segment : segments.values()) {
                if (conflictingOffset.isEmpty()) {
                    conflictingOffset = segment.conflictingOffset();
                }
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    /**
     * Writes even if the segments seem to have these bytes, because after a failed flush only the page cache has them.
     */
    @Override
    public void write(List<Entry> inOrder) {
        if (conflictingOffset.isPresent()) {
            inOrder.forEach(this::skip);
            return;
        }
        entries += inOrder.size();
        forEachRun(inOrder, (segment, position, copies) -> {
            for (ByteBuffer copy : copies) {
                bytes += copy.remaining();
            }
            segment.write(position, copies);
        });
    }

    private void skip(Entry entry) {
        RecordBatches.forEachHeader(
                entry.bytes().duplicate(),
                (header, position) -> lastSkippedOffset = Math.max(lastSkippedOffset, header.lastOffset()));
    }

    /** Joins adjacent entries, because a system call for each small one would take most of a replay's time. */
    private void forEachRun(List<Entry> inOrder, Step step) {
        int from = 0;
        for (int to = 1; to <= inOrder.size() && failure == null; to++) {
            if (to == inOrder.size() || !inOrder.get(to).continues(inOrder.get(to - 1))) {
                apply(step, inOrder.subList(from, to));
                from = to;
            }
        }
    }

    private void apply(Step step, List<Entry> adjacent) {
        ByteBuffer[] copies = new ByteBuffer[adjacent.size()];
        Arrays.setAll(copies, i -> adjacent.get(i).bytes().duplicate());
        Entry first = adjacent.get(0);
        try {
            ReplayedSegment segment = segment(first.baseOffset());
            if (segment != null) {
                step.apply(segment, first.position(), copies);
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    /** Null if the log begins with a later segment. Its recovery then checks that the log's start has moved. */
    private @Nullable ReplayedSegment segment(long baseOffset) throws IOException {
        if (!segments.containsKey(baseOffset) && !deletedSegments.contains(baseOffset)) {
            try {
                segments.put(baseOffset, new ReplayedSegment(files, folder, baseOffset));
            } catch (NoSuchFileException missing) {
                requireBelowFirstSegment(Segment.fileName(baseOffset, Segment.LOG));
                deletedSegments.add(baseOffset);
            }
        }
        return segments.get(baseOffset);
    }

    private void requireBelowFirstSegment(String missing) throws IOException {
        Optional<String> first =
                LogFolder.names(folder).stream().filter(Segment::isLogFile).min(String::compareTo);
        if (first.isEmpty() || first.get().compareTo(missing) < 0) {
            throw new DamagedLogException(
                    "segment=" + folder.resolve(missing) + " is missing, but has entries in the flush log");
        }
    }

    @Override
    public void fail(IOException cause) {
        if (failure == null) {
            failure = cause;
        }
    }

    @Override
    public void finish() {
        try {
            if (failure == null) {
                flush();
            }
        } catch (IOException e) {
            fail(e);
        } finally {
            segments.values().forEach(ReplayedSegment::close);
        }
    }

    private void flush() throws IOException {
        try {
            for (ReplayedSegment segment : segments.values()) {
                restoredBytes += segment.flush();
            }
        } catch (IOException e) {
            files.failedLogs().add(folder, 0); // the flush also covered batches that have no entries (rule L7)
            throw e;
        }
        for (TokenFile token : tokens) {
            token.delete();
        }
    }

    @Override
    public Optional<IOException> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public Optional<FlushLog.Conflict> conflict() {
        return failure != null || conflictingOffset.isEmpty()
                ? Optional.empty()
                : Optional.of(new FlushLog.Conflict(folder, conflictingOffset.getAsLong(), lastSkippedOffset));
    }

    @Override
    public long entries() {
        return entries;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public long restoredBytes() {
        return restoredBytes;
    }
}
