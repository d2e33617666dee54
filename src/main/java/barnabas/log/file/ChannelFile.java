package barnabas.log.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/** A {@link LogFile} in the file system. */
public final class ChannelFile implements LogFile {
    private static final Set<StandardOpenOption> READ = Set.of(StandardOpenOption.READ);
    private static final Set<StandardOpenOption> WRITE = Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE);

    /**
     * The most bytes of the heap for one system call. Java copies heap buffers into direct buffers of the same size,
     * and each thread caches direct buffers of up to {@code jdk.nio.maxCachedBufferSize} bytes. {@code bin/barnabas}
     * sets that property to this value.
     */
    static final int PIECE_BYTES = 256 * 1024;

    /** A thread caches as many direct buffers as one call has had heap buffers, and they grow over time. */
    private static final int PIECE_BUFFERS = 64;

    private final FileChannel channel;
    /** The channel's position, tracked by its only writer. This saves a system call for each write. */
    private long position;

    private ChannelFile(FileChannel channel) {
        this.channel = channel;
    }

    public static LogFile open(Path path, boolean writable) throws IOException {
        return new ChannelFile(DurableFiles.open(path, writable ? WRITE : READ));
    }

    /**
     * Opens a file for writes that bypass the page cache (O_DIRECT), which spares the kernel a copy and the write-back. They still
     * need {@link #force}. A file system that cannot do this for such blocks gets ordinary writes.
     *
     * @param blockBytes divides the position and the length of each write, and the address of each buffer. Use no buffer of the
     *     heap: Java would copy it into an aligned one, and never free an unaligned one that it finds in its cache
     */
    public static LogFile openForBlocks(Path path, int blockBytes) throws IOException {
        try {
            if (blockBytes % Files.getFileStore(path.getParent()).getBlockSize() == 0) {
                // The option is in the module jdk.unsupported, which a runtime may lack, and which the compiler warns
                // of.
                OpenOption direct = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                        .getField("DIRECT")
                        .get(null);
                return new ChannelFile(
                        DurableFiles.open(path, Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE, direct)));
            }
        } catch (IOException | UnsupportedOperationException | ReflectiveOperationException refused) {
            // If the disk is at fault, the next line says so.
        }
        return open(path, true);
    }

    @Override
    public long write(ByteBuffer[] from, int first, int count, long at) throws IOException {
        if (position != at) {
            channel.position(at);
            position = at;
        }
        long written = writePiece(from, first, count);
        position += written;
        return written;
    }

    /** Writes as many whole buffers as fit into one piece, or a part of the first buffer if it is larger. */
    private long writePiece(ByteBuffer[] from, int first, int count) throws IOException {
        int whole = 0;
        long bytes = heapBytes(from[first]);
        while (whole < Math.min(count, PIECE_BUFFERS) && bytes <= PIECE_BYTES) {
            whole++;
            bytes += whole < count ? heapBytes(from[first + whole]) : 0;
        }
        if (whole > 0) {
            return channel.write(from, first, whole);
        }
        ByteBuffer large = from[first];
        int limit = large.limit();
        try {
            return channel.write(large.limit(large.position() + PIECE_BYTES));
        } finally {
            large.limit(limit);
        }
    }

    private static int heapBytes(ByteBuffer buffer) {
        return buffer.isDirect() ? 0 : buffer.remaining();
    }

    @Override
    public void read(ByteBuffer into, long at) throws IOException {
        int limit = into.limit();
        long next = at;
        try {
            while (into.position() < limit) {
                into.limit(Math.min(limit, into.position() + PIECE_BYTES));
                int read = channel.read(into, next);
                if (read < 0) {
                    return;
                }
                next += read;
            }
        } finally {
            into.limit(limit);
        }
    }

    @Override
    public long transferTo(WritableByteChannel to, long at, long count) throws IOException {
        boolean direct = to instanceof SelectableChannel || to instanceof FileChannel;
        return direct ? channel.transferTo(at, count, to) : ChannelCopy.copy(this::readOnce, to, at, count);
    }

    private void readOnce(ByteBuffer into, long at) throws IOException {
        channel.read(into, at);
        into.flip();
    }

    @Override
    public void force() throws IOException {
        channel.force(false);
    }

    @Override
    public void truncate(long size) throws IOException {
        channel.truncate(size);
        position = channel.position();
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
