package barnabas.log.flush;

import static barnabas.log.flush.FlushLogFormat.BLOCK_BYTES;
import static barnabas.log.flush.FlushLogFormat.FRAME_BYTES_MAX;

import barnabas.log.file.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Reads the valid frames of files of the {@link FlushLog}, and tells a torn end from damage (rule B8). For one thread.
 */
final class FlushLogReader {
    private final IntFunction<ByteBuffer> allocator;
    private final int windowBytesMax;

    /** Their bytes are in the window. */
    private final List<Entry> entries = new ArrayList<>();

    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowAt;

    private FlushLogReader(IntFunction<ByteBuffer> allocator, int windowBytesMax) {
        this.allocator = allocator;
        this.windowBytesMax = windowBytesMax;
    }

    /** A large window saves system calls for each log, and memory outside the heap saves two copies of each byte. */
    static FlushLogReader forStart() {
        return new FlushLogReader(ByteBuffer::allocateDirect, 8 * FRAME_BYTES_MAX);
    }

    /** Such a replay can be repeated often, while links and the write cache need the memory outside the heap. */
    static FlushLogReader forRunningBroker() {
        return new FlushLogReader(ByteBuffer::allocate, 2 * FRAME_BYTES_MAX);
    }

    /**
     * Passes on all valid entries, also those behind damage.
     *
     * @param consumer gets some MiB of entries at a time, whose bytes change when it returns
     * @return how the file is damaged, if it is
     */
    Optional<String> read(LogFile file, Consumer<List<Entry>> consumer) throws IOException {
        long size = file.size();
        if (size < BLOCK_BYTES) {
            return Optional.of("it has no header");
        }
        int windowBytes = (int) Math.min(size, windowBytesMax);
        if (window.capacity() < windowBytes) {
            window = allocator.apply(windowBytes);
        }
        moveWindow(file, 0);
        ByteBuffer header = at(0, BLOCK_BYTES);
        long salt = FlushLogFormat.salt(header);
        Optional<String> damage =
                FlushLogFormat.isValidHeader(header) ? Optional.empty() : Optional.of("its header is not valid");
        long expectedAt = BLOCK_BYTES;
        for (long position = BLOCK_BYTES; size - position >= FlushLogFormat.FRAME_HEAD_BYTES; ) {
            if (Math.min(position + FRAME_BYTES_MAX, size) > windowAt + window.limit()) {
                consumer.accept(entries);
                moveWindow(file, position);
            }
            int bytes = FlushLogFormat.frameBytes(at(position, FlushLogFormat.FRAME_HEAD_BYTES));
            List<Entry> found = bytes < 0 || bytes > size - position
                    ? List.of()
                    : FlushLogFormat.entries(at(position, bytes), salt);
            if (found.isEmpty()) {
                position += BLOCK_BYTES;
                continue;
            }
            if (position != expectedAt && damage.isEmpty()) {
                damage = Optional.of("it has no valid frame at position=" + expectedAt + " but one at=" + position);
            }
            entries.addAll(found);
            position += FlushLogFormat.padded(bytes);
            expectedAt = position;
        }
        consumer.accept(entries);
        return damage;
    }

    private void moveWindow(LogFile file, long position) throws IOException {
        entries.clear();
        windowAt = position;
        file.read(window.clear(), position);
        window.flip();
    }

    private ByteBuffer at(long position, int bytes) {
        return window.slice((int) (position - windowAt), bytes);
    }
}
