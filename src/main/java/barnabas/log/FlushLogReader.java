package barnabas.log;

import static barnabas.log.FlushLogFormat.BLOCK_BYTES;
import static barnabas.log.FlushLogFormat.FRAME_BYTES_MAX;

import barnabas.log.FlushLogFormat.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the valid frames of a file of the {@link FlushLog}, and tells a torn end from damage (rule B8). */
final class FlushLogReader {
    private final LogFile file;
    private final long size;
    private final ByteBuffer window;
    private long windowAt;

    FlushLogReader(LogFile file) throws IOException {
        this.file = file;
        this.size = file.size();
        this.window =
                ByteBuffer.allocate((int) Math.min(size, 2L * FRAME_BYTES_MAX)).limit(0);
    }

    /**
     * Passes on all valid entries, also those behind damage. Their bytes change when the consumer returns.
     *
     * @return how the file is damaged, if it is
     */
    Optional<String> read(Consumer<Entry> entries) throws IOException {
        if (size < BLOCK_BYTES) {
            return Optional.of("it has no header");
        }
        ByteBuffer header = at(0, BLOCK_BYTES);
        long salt = FlushLogFormat.salt(header);
        Optional<String> damage =
                FlushLogFormat.isValidHeader(header) ? Optional.empty() : Optional.of("its header is not valid");
        long expectedAt = BLOCK_BYTES;
        for (long position = BLOCK_BYTES; size - position >= FlushLogFormat.FRAME_HEAD_BYTES; ) {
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
            found.forEach(entries);
            position += FlushLogFormat.padded(bytes);
            expectedAt = position;
        }
        return damage;
    }

    private ByteBuffer at(long position, int bytes) throws IOException {
        if (position + bytes > windowAt + window.limit()) {
            windowAt = position;
            file.read(window.clear(), position);
            window.flip();
        }
        return window.slice((int) (position - windowAt), bytes);
    }
}
