package barnabas.log;

import barnabas.log.FlushLogFormat.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A closed log during a {@link FlushLogReplay}. It keeps a failure to itself, so that the replay of the others goes on.
 * For one thread at a time.
 */
final class ReplayedLog {
    /** A segment that has entries. */
    private record Target(CachedFile file, long sizeBefore) {}

    private final Path folder;
    private final List<TokenFile> tokens;
    private final SegmentFiles files;
    private final Map<Long, Target> targets = new TreeMap<>();
    private @Nullable IOException failure;
    private long entries;
    private long bytes;
    private long restoredBytes;

    ReplayedLog(Path folder, List<TokenFile> tokens, SegmentFiles files) {
        this.folder = folder;
        this.tokens = tokens;
        this.files = files;
    }

    Path folder() {
        return folder;
    }

    List<TokenFile> tokens() {
        return tokens;
    }

    /**
     * Writes even if the segments seem to have these bytes, because after a failed flush only the page cache has them.
     */
    void write(List<Entry> inOrder) {
        int from = 0;
        for (int to = 1; to <= inOrder.size() && failure == null; to++) {
            if (to == inOrder.size() || !inOrder.get(to).continues(inOrder.get(to - 1))) {
                writeTogether(inOrder.subList(from, to));
                from = to;
            }
        }
    }

    /** A system call for each small entry would take most of a replay's time. */
    private void writeTogether(List<Entry> adjacent) {
        ByteBuffer all = ByteBuffer.allocate(
                adjacent.stream().mapToInt(entry -> entry.bytes().remaining()).sum());
        adjacent.forEach(entry -> all.put(entry.bytes().duplicate()));
        entries += adjacent.size();
        bytes += all.capacity();
        Entry first = adjacent.get(0);
        try (OpenFile lease = target(first.baseOffset()).file().lease()) {
            lease.file().writeFully(all.flip(), first.position());
        } catch (IOException e) {
            fail(e);
        }
    }

    private Target target(long baseOffset) throws IOException {
        Target target = targets.get(baseOffset);
        if (target == null) {
            CachedFile file = new CachedFile(files, folder, baseOffset, Segment.LOG, true);
            try {
                target = new Target(file, Files.size(file.path()));
            } catch (NoSuchFileException missing) {
                throw new DamagedLogException(
                        "segment=" + file.path() + " is missing, but has entries in the flush log");
            }
            targets.put(baseOffset, target);
        }
        return target;
    }

    void fail(IOException cause) {
        if (failure == null) {
            failure = cause;
        }
    }

    /** Flushes the segments, and then deletes the token files. */
    void finish() {
        try {
            if (failure == null) {
                flush();
            }
        } catch (IOException e) {
            fail(e);
        } finally {
            targets.values().forEach(target -> target.file().close());
        }
    }

    Optional<IOException> failure() {
        return Optional.ofNullable(failure);
    }

    private void flush() throws IOException {
        for (Target target : targets.values()) {
            try (OpenFile lease = target.file().lease()) {
                lease.file().force();
                restoredBytes += lease.file().size() - target.sizeBefore();
            } catch (IOException e) {
                files.failedLogs().add(folder, 0); // the flush also covered batches that have no entries (rule L7)
                throw e;
            }
        }
        for (TokenFile token : tokens) {
            token.delete();
        }
    }

    long entries() {
        return entries;
    }

    long bytes() {
        return bytes;
    }

    long restoredBytes() {
        return restoredBytes;
    }
}
