package barnabas.log;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Repairs a log after a failed flush: it writes the unflushed end again, with the same bytes at the same place. Without
 * this, the next flush would report success although these bytes never reached the disk (rule L7).
 */
final class TailRewrite {
    private static final int CHUNK_BYTES = 1 << 20;

    private TailRewrite() {}

    /** Rewrites everything from an offset on. Nothing may be appended meanwhile. */
    static void rewrite(LogView log, long fromOffset) throws IOException {
        for (int i = log.segmentOf(fromOffset); i < log.segments().length; i++) {
            int bytes = log.bytes(i);
            if (bytes > 0) {
                Segment segment = log.segments()[i];
                rewrite(segment, segment.positionOf(fromOffset, bytes), bytes);
            }
        }
    }

    private static void rewrite(Segment segment, int from, int to) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate(Math.min(CHUNK_BYTES, to - from));
        try (OpenFile lease = segment.writing().lease()) {
            int position = from;
            while (position < to) {
                chunk.clear().limit(Math.min(chunk.capacity(), to - position));
                segment.read(chunk, position);
                if (!chunk.hasRemaining()) {
                    throw new EOFException("segment=" + segment.path() + " ends before position=" + to);
                }
                lease.file().writeFully(chunk, position);
                position += chunk.limit();
            }
        }
    }
}
