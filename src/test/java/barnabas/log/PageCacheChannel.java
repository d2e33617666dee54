package barnabas.log;

import barnabas.log.PageCacheDisk.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/** An open file or folder of a {@link PageCacheDisk}. */
final class PageCacheChannel extends FileChannel {
    private final PageCacheDisk disk;
    private final Path path;
    private final PageCacheDisk.Node node;
    private int position;

    PageCacheChannel(PageCacheDisk disk, Path path, PageCacheDisk.Node node) {
        this.disk = disk;
        this.path = path;
        this.node = node;
    }

    private PageCacheFile file() {
        return (PageCacheFile) node;
    }

    @Override
    public int read(ByteBuffer into, long at) throws IOException {
        int[] read = {0};
        disk.call(Kind.READ, path, () -> read[0] = file().read(into, (int) at), () -> {});
        return read[0];
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        int read = read(into, position);
        position += Math.max(0, read);
        return read;
    }

    @Override
    public int write(ByteBuffer from, long at) throws IOException {
        int bytes = from.remaining();
        disk.call(
                Kind.WRITE,
                path,
                () -> file().write(from, (int) at, bytes),
                () -> file().write(from.duplicate(), (int) at, bytes / 2));
        return bytes;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int written = write(from, position);
        position += written;
        return written;
    }

    @Override
    public long write(ByteBuffer[] from, int first, int count) throws IOException {
        return write(from[first]);
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        disk.call(Kind.WRITE, path, () -> file().truncate((int) size), () -> {});
        position = Math.min(position, (int) size);
        return this;
    }

    @Override
    public void force(boolean metadata) throws IOException {
        if (node instanceof PageCacheFile) {
            disk.call(Kind.FLUSH, path, node::flush, this::flushFailed);
        } else {
            disk.call(Kind.FLUSH_FOLDER, path, node::flush, () -> {});
        }
    }

    private void flushFailed() {
        file().flushFailed();
        if (disk.dropsFailedPages) {
            file().dropFailedPages();
        }
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public FileChannel position(long newPosition) {
        position = (int) newPosition;
        return this;
    }

    @Override
    public long size() {
        synchronized (disk) {
            return file().size();
        }
    }

    @Override
    protected void implCloseChannel() {}

    @Override
    public long read(ByteBuffer[] into, int first, int count) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferTo(long at, long count, WritableByteChannel to) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferFrom(ReadableByteChannel from, long at, long count) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long at, long size) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock lock(long at, long size, boolean shared) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock tryLock(long at, long size, boolean shared) {
        throw new UnsupportedOperationException();
    }
}
