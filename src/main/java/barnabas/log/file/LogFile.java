package barnabas.log.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/**
 * The operations on an open file of a log. Tests replace them to simulate a disk that fails. Any number of threads may
 * read while one writes.
 */
public interface LogFile extends Closeable {
    /** Opens files. Outside tests this is {@link ChannelFile#open}. */
    @FunctionalInterface
    interface Disk {
        /**
         * Opens one file.
         *
         * @param writable if true, the file is opened for writing only, and created if it is missing. Otherwise it is
         *     opened for reading only
         * @throws java.nio.file.NoSuchFileException if a file to be read is missing
         */
        LogFile open(Path path, boolean writable) throws IOException;
    }

    /**
     * Writes several buffers to a position with one system call. May write only a part, and returns the number of bytes
     * written.
     */
    long write(ByteBuffer[] from, int first, int count, long position) throws IOException;

    /** Writes until the buffer is empty. */
    default void writeFully(ByteBuffer from, long position) throws IOException {
        writeFully(new ByteBuffer[] {from}, position);
    }

    /** Writes until all buffers are empty. After a failure, nothing is written again (rule L7). */
    default void writeFully(ByteBuffer[] from, long position) throws IOException {
        long next = position;
        for (int first = 0; first < from.length; first++) {
            while (from[first].hasRemaining()) {
                next += write(from, first, from.length - first, next);
            }
        }
    }

    /** Reads until the buffer is full or the file ends. */
    void read(ByteBuffer into, long position) throws IOException;

    /** Lets the operating system send bytes from a position (sendfile). Returns how many bytes the target took. */
    long transferTo(WritableByteChannel to, long position, long count) throws IOException;

    /** Returns when data and size are on disk (fdatasync). */
    void force() throws IOException;

    void truncate(long size) throws IOException;

    long size() throws IOException;
}
