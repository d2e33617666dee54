package barnabas.log;

import barnabas.log.file.DurableFiles;
import barnabas.log.file.LogFolder;
import barnabas.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a log of the {@link FlushLogSimulation} must have, and what it may have. A change that takes batches away makes
 * them optional BEFORE it begins, and forbids them when it has ended.
 */
final class ExpectedLog {
    /** A batch with one record, and its place. {@code segment} is a base offset, or {@link #NOWHERE}. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Batch(long offset, byte[] bytes, long segment, int position) {
        int end() {
            return position + bytes.length;
        }

        boolean isIn(byte[] file, int at) {
            return file.length >= at + bytes.length
                    && Arrays.equals(bytes, 0, bytes.length, file, at, at + bytes.length);
        }
    }

    /** The segment of a batch whose append has not returned. */
    private static final long NOWHERE = -1;

    private final Path folder;
    private final NavigableMap<Long, Batch> batches = new TreeMap<>();
    /** The offsets that a compaction under way removes. */
    private final Set<Long> compacted = new HashSet<>();

    private long start;
    private long safe;
    /** A compaction under way moves the batches below this offset to other files. */
    private long movingBelow;

    ExpectedLog(Path folder) {
        this.folder = folder;
    }

    Path folder() {
        return folder;
    }

    long safe() {
        return safe;
    }

    Collection<Batch> between(long from, long to) {
        return batches.subMap(from, Math.max(from, to)).values();
    }

    /** The safe batches whose place is known. */
    Collection<Batch> safeInPlace() {
        return between(Math.max(start, movingBelow), safe);
    }

    void safeUpTo(long offset) {
        if (offset > Math.max(start, safe)) {
            require(batches.containsKey(offset - 1), "is called safe up to=" + offset + ", behind its end");
        }
        safe = Math.max(safe, offset);
    }

    void appending(long offset, byte[] bytes) {
        batches.put(offset, new Batch(offset, bytes, NOWHERE, 0));
    }

    void appended(LogView view) {
        Batch last = batches.lastEntry().getValue();
        int position = view.active().bytes() - last.bytes().length;
        batches.put(
                last.offset(),
                new Batch(last.offset(), last.bytes(), view.activeSegment().baseOffset(), position));
    }

    void truncating(long to) {
        safe = Math.min(safe, to);
    }

    void truncated(long to) {
        batches.tailMap(to).clear();
    }

    void movingStart(long to) {
        start = Math.max(start, to);
    }

    void deletedBelow(long offset) {
        batches.headMap(offset).clear();
    }

    void compacting(long below, List<Long> removed) {
        movingBelow = below;
        compacted.addAll(removed);
    }

    void compacted(long segment, List<Batch> kept) {
        compacted.forEach(batches::remove);
        compacted.clear();
        movingBelow = 0;
        int position = 0;
        for (Batch batch : kept) {
            batches.put(batch.offset(), new Batch(batch.offset(), batch.bytes(), segment, position));
            position += batch.bytes().length;
        }
    }

    /** Invariant 3: a log that was just opened has all that was safe, and nothing that was cut. All it has is safe. */
    void opened(LogView view) throws IOException {
        require(view.startOffset() <= start, "starts at=" + view.startOffset() + " above=" + start);
        require(view.endOffset() >= safe, "ends at=" + view.endOffset() + " but was safe up to=" + safe);
        NavigableMap<Long, Batch> found = new TreeMap<>();
        for (int i = 0; i < view.segments().length; i++) {
            // The deletion of segments below the start is not flushed, so they may come back.
            boolean deleted = view.endOf(i) <= view.startOffset()
                    && between(view.segments()[i].baseOffset(), view.endOf(i)).isEmpty();
            if (view.bytes(i) > 0 && !deleted) {
                read(view.segments()[i], view.endOf(i), found);
            }
        }
        for (Batch batch : between(start, safe)) {
            require(
                    found.containsKey(batch.offset()) || compacted.contains(batch.offset()),
                    "has lost the safe batch at offset=" + batch.offset());
        }
        batches.clear();
        batches.putAll(found);
        compacted.clear();
        movingBelow = 0;
        start = view.startOffset();
        safe = view.endOffset();
    }

    private void read(Segment segment, long endOffset, NavigableMap<Long, Batch> found) throws IOException {
        byte[] file = Files.readAllBytes(segment.path());
        for (int at = 0; at < file.length; ) {
            long offset = BatchHeader.read(ByteBuffer.wrap(file), at).baseOffset();
            Batch batch = batches.get(offset);
            require(
                    batch != null && batch.isIn(file, at) && offset < endOffset,
                    "has bytes that were cut or never appended, in segment=" + segment.baseOffset() + " at=" + at);
            found.put(offset, new Batch(offset, batch.bytes(), segment.baseOffset(), at));
            at += batch.bytes().length;
        }
    }

    /**
     * Rule L8 takes a hole with a valid batch behind it for damage, also above the safe end. So above it the disk keeps
     * only a prefix of the log, as ext4 does in its ordered mode. Below it, any block may be missing.
     */
    void keepPrefixOfUnsafeEnd(PageCacheDisk disk) throws IOException {
        boolean torn = false;
        long segment = NOWHERE;
        byte[] file = {};
        for (Batch batch : batches.tailMap(safe).values()) {
            if (batch.segment() == NOWHERE) {
                continue;
            }
            Path path = folder.resolve(Segment.fileName(batch.segment(), Segment.LOG));
            if (batch.segment() != segment) {
                segment = batch.segment();
                file = DurableFiles.exists(path) ? Files.readAllBytes(path) : new byte[0];
            }
            if (!batch.isIn(file, batch.position())) {
                int from = Math.min(file.length, batch.position());
                int same = Arrays.mismatch(file, from, file.length, batch.bytes(), 0, batch.bytes().length);
                disk.shorten(path, batch.position() + same);
                torn = true;
                break;
            }
        }
        for (String name : torn ? LogFolder.names(folder) : List.<String>of()) {
            if (name.endsWith(Segment.LOG) && name.compareTo(Segment.fileName(segment, Segment.LOG)) > 0) {
                disk.shorten(folder.resolve(name), 0);
            }
        }
    }

    void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError("log=" + folder.getFileName() + " " + otherwise);
        }
    }
}
