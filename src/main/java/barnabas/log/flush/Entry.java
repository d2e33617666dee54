package barnabas.log.flush;

import java.nio.ByteBuffer;

/** A copy of the bytes at a position of a segment, in the {@link FlushLog}. */
public record Entry(long token, long baseOffset, int position, ByteBuffer bytes) {
    public boolean continues(Entry before) {
        return baseOffset == before.baseOffset && position == before.position + before.bytes.remaining();
    }
}
