package barnabas.records;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/** Bytes to send, in memory or in a file. */
public sealed interface WireBytes {
    WireBytes NOTHING = new InMemory(ByteBuffer.allocate(0));

    int size();

    /** From the buffer's position to its limit. */
    record InMemory(ByteBuffer bytes) implements WireBytes {
        @Override
        public int size() {
            return bytes.remaining();
        }
    }

    /**
     * Bytes in a file. They never change. Once the file is deleted, reads fail. Keeps nothing open. Thread-safe.
     */
    non-sealed interface InFile extends WireBytes {
        /**
         * Lets the operating system copy the bytes (sendfile).
         *
         * @return how many of the {@code count} bytes the channel has taken; also 0 if the file has become too short
         */
        long transferTo(WritableByteChannel to, int from, int count) throws IOException;

        /** Whether the bytes from here on are better read and sent with others than transferred. */
        boolean isBetterCopied(int from);

        /**
         * Fills a buffer from its beginning to its limit. Throws a {@link java.io.EOFException} if the file is too
         * short.
         */
        void read(ByteBuffer into, int from) throws IOException;

        /** Reads {@code count} bytes into a new buffer. */
        default ByteBuffer read(int from, int count) throws IOException {
            ByteBuffer bytes = ByteBuffer.allocate(count);
            read(bytes, from);
            return bytes;
        }
    }
}
