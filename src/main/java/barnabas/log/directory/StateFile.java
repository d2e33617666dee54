package barnabas.log.directory;

import barnabas.log.file.DiskFullException;
import barnabas.log.file.DurableFiles;
import barnabas.log.file.SpareSpace;
import barnabas.model.TopicIdPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file of a {@link StateLog}: reads it, appends frames to it, and compacts it. All methods block on the disk. Not
 * thread-safe.
 */
final class StateFile {
    static final String NAME = "state.log";

    private static final Logger LOG = LoggerFactory.getLogger(StateFile.class);
    private static final long REWRITE_BYTES_MIN = 1 << 20;
    private static final int REWRITE_GARBAGE_FACTOR = 4;

    /** The content of the file. A damaged file has none that can be used. */
    record Found(Map<TopicIdPartition, ReplicaRecord> states, Optional<String> damage) {
        static Found damaged(String how) {
            return new Found(Map.of(), Optional.of(how));
        }
    }

    private record Rewrite(FileChannel channel, long frames) {}

    private final Path file;
    private final UnaryOperator<FileChannel> disk;
    private final SpareSpace spare;
    private @Nullable FileChannel channel;
    private long frameNumber;
    /** If a rewrite has failed, it is tried again when the file has reached this size. */
    private long rewriteAgainAt;

    StateFile(Path root, UnaryOperator<FileChannel> disk) {
        this.file = root.resolve(NAME);
        this.disk = disk;
        this.spare = new SpareSpace(root, NAME + ".spare");
    }

    /** Creates an empty file in a new data directory. Does not change an existing file. */
    static void create(Path root) throws IOException {
        Path file = root.resolve(NAME);
        if (!DurableFiles.exists(file)) {
            DurableFiles.replace(file, StateLogFormat.frame(0, Collections.emptyIterator(), 0));
        }
    }

    /** Renames the file, and creates an empty one in its place. Returns the new path. */
    static Path setAside(Path root, long nowMs) throws IOException {
        Path aside = root.resolve(NAME + ".damaged-" + nowMs);
        if (DurableFiles.exists(root.resolve(NAME))) {
            DurableFiles.rename(root.resolve(NAME), aside);
        }
        create(root);
        return aside;
    }

    /**
     * Writes and flushes one frame, so that only the last frame can be torn. This must work on a full disk too.
     * Otherwise no log start could be recorded, and without that nothing is deleted.
     */
    void append(Map<TopicIdPartition, Optional<ReplicaRecord>> changed) throws IOException {
        ByteBuffer frame = StateLogFormat.frame(frameNumber, changed.entrySet().iterator(), changed.size());
        spare.runWithReserve(() -> write(frame.duplicate()));
        frameNumber++;
        spare.reserve();
    }

    private void write(ByteBuffer frame) throws IOException {
        FileChannel open = requireOpen();
        long end = open.position();
        try {
            DurableFiles.writeFully(open, frame);
            open.force(false);
        } catch (IOException e) {
            if (!DiskFullException.isCauseOf(e, file.toFile(), frame.limit())) {
                throw e;
            }
            open.truncate(end);
            open.position(end);
            throw new DiskFullException("file=" + file + " is on a full disk", e);
        }
    }

    void rewriteIfMostlyGarbage(Map<TopicIdPartition, ReplicaRecord> states) throws IOException {
        FileChannel old = requireOpen();
        long live = (long) states.size() * StateLogFormat.ENTRY;
        if (old.position() < Math.max(rewriteAgainAt, Math.max(REWRITE_BYTES_MIN, REWRITE_GARBAGE_FACTOR * live))) {
            return;
        }
        Path rewritten = file.resolveSibling(NAME + ".new");
        Rewrite next;
        try {
            next = rewrite(rewritten, states);
        } catch (IOException e) {
            // The old file is still complete.
            LOG.warn("file={} cannot be compacted and continues to grow: {}", file, e.toString());
            rewriteAgainAt = old.position() + REWRITE_BYTES_MIN;
            Files.deleteIfExists(rewritten);
            return;
        }
        try {
            DurableFiles.rename(rewritten, file);
        } catch (IOException e) {
            next.channel().close();
            throw e;
        }
        rewriteAgainAt = 0;
        frameNumber = next.frames();
        channel = next.channel();
        old.close();
    }

    private Rewrite rewrite(Path to, Map<TopicIdPartition, ReplicaRecord> states) throws IOException {
        FileChannel next = disk.apply(DurableFiles.open(
                to, Set.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)));
        try {
            long frames = writeAll(next, states);
            next.force(true);
            return new Rewrite(next, frames);
        } catch (IOException e) {
            next.close();
            throw e;
        }
    }

    private static long writeAll(FileChannel target, Map<TopicIdPartition, ReplicaRecord> states) throws IOException {
        long number = 0;
        int left = states.size();
        Iterator<Map.Entry<TopicIdPartition, Optional<ReplicaRecord>>> entries = states.entrySet().stream()
                .map(entry -> Map.entry(entry.getKey(), Optional.of(entry.getValue())))
                .iterator();
        do {
            int count = Math.min(left, StateLogFormat.ENTRIES_MAX);
            DurableFiles.writeFully(target, StateLogFormat.frame(number++, entries, count));
            left -= count;
        } while (left > 0);
        return number;
    }

    /**
     * Reads the file, then writes and flushes the same content in its place. There are two reasons: the previous
     * process may have ended between a write and its flush, and after a failed flush the page cache has content that is
     * not on disk.
     */
    Found load() throws IOException {
        Files.deleteIfExists(file.resolveSibling(NAME + ".new"));
        if (!DurableFiles.exists(file)) {
            return Found.damaged("it is missing");
        }
        ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file));
        Map<TopicIdPartition, ReplicaRecord> states = new HashMap<>();
        long frames = StateLogFormat.replayFrames(content, states);
        int end = content.position();
        if (end == 0) {
            return Found.damaged("its first frame is incomplete");
        }
        if (end < content.limit() && StateLogFormat.hasFrameBehind(content, end, frames)) {
            return Found.damaged(
                    "there is no valid frame at position=" + end + ", but there are valid frames after it");
        }
        FileChannel opened = disk.apply(FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
        try {
            if (end < content.limit()) {
                opened.truncate(end);
            }
            opened.position(0);
            DurableFiles.writeFully(opened, content.slice(0, end));
            opened.force(true);
        } catch (IOException e) {
            opened.close();
            throw e;
        }
        FileChannel old = channel;
        frameNumber = frames;
        channel = opened;
        if (old != null) {
            closeFailed(old);
        }
        return new Found(states, Optional.empty());
    }

    private FileChannel requireOpen() throws IOException {
        if (channel == null) {
            throw new IOException("file is closed");
        }
        return channel;
    }

    /** An error here belongs to the failure that is over: the new channel works. */
    private void closeFailed(FileChannel old) {
        try {
            old.close();
        } catch (IOException e) {
            LOG.warn("file={} could not be closed after its failure: {}", file, e.toString());
        }
    }

    void close() throws IOException {
        FileChannel open = channel;
        channel = null;
        if (open != null) {
            open.close();
        }
    }
}
