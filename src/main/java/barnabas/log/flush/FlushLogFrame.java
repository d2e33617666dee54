package barnabas.log.flush;

import static barnabas.log.flush.FlushLogFormat.ENTRY_HEAD_BYTES;
import static barnabas.log.flush.FlushLogFormat.FRAME_BYTES_MAX;
import static barnabas.log.flush.FlushLogFormat.FRAME_HEAD_BYTES;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Builds one frame of the {@link FlushLog} after the other, in a buffer that grows on demand. For one thread. */
final class FlushLogFrame {
    /** Outside the heap, so that neither the reads nor the write need another copy. */
    private ByteBuffer buffer = FlushLogFormat.alignedBuffer(FlushLogFormat.BLOCK_BYTES);

    private int bytesMax;

    /** Begins a frame for a file with this much space. */
    void begin(long freeBytes) {
        bytesMax = (int) Math.min(freeBytes, FRAME_BYTES_MAX);
        buffer.clear().position(FRAME_HEAD_BYTES);
    }

    /** The space that a frame with one entry of this length needs. */
    static int bytesFor(int length) {
        return FlushLogFormat.padded(FRAME_HEAD_BYTES + ENTRY_HEAD_BYTES + length);
    }

    boolean fits(int length) {
        return buffer.position() + ENTRY_HEAD_BYTES + length <= bytesMax;
    }

    /**
     * Adds a copy of these bytes.
     *
     * @return false if the token has changed while they were read. Then nothing was added (rule B5)
     */
    boolean add(UnsafeEnd end) throws IOException {
        int length = end.length();
        int bytesAt = buffer.position() + ENTRY_HEAD_BYTES;
        growTo(bytesAt + length);
        if (!end.copyTo(buffer.slice(bytesAt, length))) {
            return false;
        }
        FlushLogFormat.putEntryHead(buffer, end.token(), end.baseOffset(), end.position(), length);
        buffer.position(bytesAt + length);
        return true;
    }

    private void growTo(int bytes) {
        if (bytes > buffer.capacity()) {
            buffer = FlushLogFormat.alignedBuffer(Integer.highestOneBit(bytes - 1) * 2)
                    .put(buffer.flip());
        }
    }

    /** The entries end at its position. */
    ByteBuffer buffer() {
        return buffer;
    }
}
