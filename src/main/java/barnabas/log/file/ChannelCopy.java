package barnabas.log.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/** Sends bytes that the operating system cannot send by itself, through a buffer of the calling thread. */
public final class ChannelCopy {
    /** Where the bytes come from. */
    @FunctionalInterface
    public interface Source {
        /** Like {@link ReadableFile#read}, but may read less. */
        void read(ByteBuffer into, long position) throws IOException;
    }

    /** A multiple of the size of a TLS record. Java would copy only 8 KiB at a time. */
    private static final int BUFFER_BYTES = 128 * 1024;

    private static final ThreadLocal<ByteBuffer> BUFFER =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(BUFFER_BYTES));

    private ChannelCopy() {}

    /** Returns how many bytes the target took. */
    public static long copy(Source from, WritableByteChannel to, long position, long count) throws IOException {
        ByteBuffer buffer = BUFFER.get();
        long copied = 0;
        while (copied < count) {
            from.read(buffer.clear().limit((int) Math.min(buffer.capacity(), count - copied)), position + copied);
            if (!buffer.hasRemaining()) {
                return copied;
            }
            copied += to.write(buffer);
            if (buffer.hasRemaining()) {
                return copied;
            }
        }
        return copied;
    }
}
