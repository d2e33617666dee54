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

/** Reads the valid frames of a file of the {@link FlushLog}, and tells a torn end from damage (rule B8). */
final class FlushLogReader {
    private final LogFile file;
    private final long size;
    private final ByteBuffer window;
    private final Consumer<List<Entry>> consumer;
    /** Their bytes are in the window. */
    private final List<Entry> entries = new ArrayList<>();

    private long windowAt;

    /** @param consumer gets some MiB of entries at a time, whose bytes change when it returns */
    FlushLogReader(LogFile file, Consumer<List<Entry>> consumer) throws IOException {
        this.file = file;
        this.consumer = consumer;
        this.size = file.size();
        this.window =
                ByteBuffer.allocate((int) Math.min(size, 2L * FRAME_BYTES_MAX)).limit(0);
    }

    /**
     * Passes on all valid entries, also those behind damage.
     *
     * @return how the file is damaged, if it is
     */
    Optional<String> read() throws IOException {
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
            entries.addAll(found);
            position += FlushLogFormat.padded(bytes);
            expectedAt = position;
        }
        passOn();
        return damage;
    }

    private void passOn() {
        consumer.accept(entries);
        entries.clear();
    }

    private ByteBuffer at(long position, int bytes) throws IOException {
        if (position + bytes > windowAt + window.limit()) {
            passOn();
            windowAt = position;
            file.read(window.clear(), position);
            window.flip();
        }
        return window.slice((int) (position - windowAt), bytes);
    }
}
