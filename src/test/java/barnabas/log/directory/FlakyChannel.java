package barnabas.log.directory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** A file on a disk that counts flushes and can be made to fail. */
final class FlakyChannel extends FileChannel {
    /** Wraps the files that are opened. All of them fail together. */
    static final class Disk implements UnaryOperator<FileChannel> {
        private final AtomicInteger forces = new AtomicInteger();
        private final AtomicBoolean failing = new AtomicBoolean();
        private final AtomicBoolean closesFail = new AtomicBoolean();
        private final AtomicBoolean fullWhenFlushed = new AtomicBoolean();
        private final AtomicInteger written = new AtomicInteger();
        private final AtomicInteger flushed = new AtomicInteger();
        private volatile Path inTheWay = Path.of("nothing is in the way");
        private final AtomicInteger room = new AtomicInteger(Integer.MAX_VALUE);
        private final AtomicInteger refused = new AtomicInteger();

        @Override
        public FileChannel apply(FileChannel file) {
            return new FlakyChannel(file, this);
        }

        int forces() {
            return forces.get();
        }

        void failForces() {
            failing.set(true);
        }

        void failCloses() {
            closesFail.set(true);
        }

        void findNoRoomWhenFlushed() {
            fullWhenFlushed.set(true);
        }

        /** Bytes that were written and then flushed. */
        int flushedBytes() {
            return flushed.get();
        }

        /** The disk is full until this file is deleted. */
        void fillBut(Path file) {
            inTheWay = file;
        }

        /** The disk has room for only this many more bytes. */
        void fillBut(int bytes) {
            room.set(bytes);
        }

        /** Writes that failed because the disk was full. */
        int refusedWrites() {
            return refused.get();
        }

        void heal() {
            failing.set(false);
            fullWhenFlushed.set(false);
            room.set(Integer.MAX_VALUE);
        }
    }

    private final FileChannel file;
    private final Disk disk;

    private FlakyChannel(FileChannel file, Disk disk) {
        this.file = file;
        this.disk = disk;
    }

    @Override
    public void force(boolean metaData) throws IOException {
        if (disk.failing.get()) {
            throw new IOException("Input/output error");
        }
        if (disk.fullWhenFlushed.get()) {
            throw new IOException("No space left on device");
        }
        disk.forces.incrementAndGet();
        file.force(metaData);
        disk.flushed.set(disk.written.get());
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        return file.read(target);
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
        return file.read(targets, offset, length);
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        int room = Files.exists(disk.inTheWay) ? 0 : disk.room.get();
        if (source.remaining() > room) {
            file.write(source.slice(source.position(), room));
            disk.refused.incrementAndGet();
            throw new IOException("No space left on device");
        }
        int written = file.write(source);
        disk.written.addAndGet(written);
        if (room < Integer.MAX_VALUE) {
            disk.room.addAndGet(-written);
        }
        return written;
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        return file.write(sources, offset, length);
    }

    @Override
    public long position() throws IOException {
        return file.position();
    }

    @Override
    public FileChannel position(long newPosition) throws IOException {
        file.position(newPosition);
        return this;
    }

    @Override
    public long size() throws IOException {
        return file.size();
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        file.truncate(size);
        return this;
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return file.transferTo(position, count, target);
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count) throws IOException {
        return file.transferFrom(source, position, count);
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        return file.read(target, position);
    }

    @Override
    public int write(ByteBuffer source, long position) throws IOException {
        return file.write(source, position);
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) throws IOException {
        return file.map(mode, position, size);
    }

    @Override
    public FileLock lock(long position, long size, boolean shared) throws IOException {
        return file.lock(position, size, shared);
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
        return file.tryLock(position, size, shared);
    }

    @Override
    protected void implCloseChannel() throws IOException {
        file.close();
        if (disk.closesFail.get()) {
            throw new IOException("Input/output error");
        }
    }
}
