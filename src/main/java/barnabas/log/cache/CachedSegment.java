package barnabas.log.cache;

import barnabas.log.file.ChannelCopy;
import barnabas.log.file.ReadableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A segment whose end may be in the {@link WriteCache}. Readers see the file and the cache as one, and get copies (rule
 * V2). One thread appends, and any thread may read and write out.
 *
 * <p>Its monitor is held only while memory is copied, so neither cached appends nor reads wait for a write.
 */
public final class CachedSegment implements ReadableFile {
    /** Writes to the segment's file. */
    @FunctionalInterface
    public interface Writer {
        /** Lets the log fail before it throws (rule V6). */
        void write(ByteBuffer[] bytes, long position) throws IOException;
    }

    /** A consumer that keeps up often lacks a batch or two that were just written out. */
    private static final int NEAR_BYTES = 32 << 10;

    private final WriteCache cache;
    private final ReadableFile file;
    private final Writer writer;
    /** The file has all bytes before these. */
    private final Chunks cached;
    /** Held during a write, and taken BEFORE the monitor. */
    private final Object writing = new Object();

    /** Set when a write has failed or the log was closed. Nothing is written afterwards (rule L7). */
    private @Nullable IOException refusal;

    private boolean queued;
    private int quietTicks;

    public CachedSegment(WriteCache cache, ReadableFile file, Writer writer) {
        this.cache = cache;
        this.file = file;
        this.writer = writer;
        this.cached = new Chunks(cache.pool());
    }

    /** Copies bytes to the end of the segment. Returns false, and takes none, if the cache is full (rule V4). */
    public synchronized boolean append(ByteBuffer[] buffers, int bytes, long position) {
        if (!cached.append(buffers, bytes, position)) {
            return false;
        }
        quietTicks = 0;
        if (cached.size() == bytes) {
            cache.add(this);
        }
        if (!queued && cached.endOfFullChunks() > cached.start() && cache.shouldWriteOut(cached.size())) {
            queued = true;
            cache.queue(this);
        }
        return true;
    }

    public synchronized long cachedBytes() {
        return cached.size();
    }

    /** Counts a tick of the cache, and returns how many there were since the last append. */
    synchronized int tick() {
        return ++quietTicks;
    }

    // writing out

    /** Returns when the file has all that was appended before the call (rule V3). */
    public void writeOut() throws IOException {
        writeOutBelow(cached::end);
    }

    void writeOutFullChunks() throws IOException {
        try {
            writeOutBelow(cached::endOfFullChunks);
        } finally {
            synchronized (this) {
                queued = false;
            }
        }
    }

    private void writeOutBelow(LongSupplier limit) throws IOException {
        synchronized (writing) {
            long from;
            long to;
            ByteBuffer[] bytes;
            synchronized (this) {
                from = cached.start();
                to = limit.getAsLong();
                bytes = cached.below(to);
            }
            if (to > from) {
                write(bytes, from);
                dropBelow(to);
            }
        }
    }

    private void write(ByteBuffer[] bytes, long position) throws IOException {
        if (refusal != null) {
            throw new IOException(refusal.getMessage(), refusal);
        }
        try {
            writer.write(bytes, position);
        } catch (IOException e) {
            refusal = e;
            throw e;
        }
    }

    private synchronized void dropBelow(long position) {
        cached.dropBelow(position);
        if (cached.size() == 0) {
            cache.remove(this);
        }
    }

    /**
     * The log is closed, so its file must not be written any more. Only a log that has failed still has bytes here.
     * Its readers continue until it is opened again, and would take a shorter segment for damage. Call this once.
     */
    public void close() {
        synchronized (writing) {
            refusal = new IOException("segment=" + path() + " is closed");
            synchronized (this) {
                cached.moveToHeap();
                cache.remove(this);
            }
        }
    }

    // reading

    @Override
    public Path path() {
        return file.path();
    }

    @Override
    public void read(ByteBuffer into, long position) throws IOException {
        int inFile;
        int length = into.limit();
        synchronized (this) {
            inFile = (int) bytesInFile(position, length);
            if (inFile < length) {
                length = (int) Math.max(0, Math.min(length, cached.end() - position));
                cached.copy(position + inFile, position + length, into, inFile);
            }
        }
        if (inFile > 0) {
            ByteBuffer before = into.slice(0, inFile);
            file.read(before, position);
            length = before.limit() < inFile ? before.limit() : length;
        }
        into.limit(length);
    }

    @Override
    public synchronized boolean isMostlyCached(long position) {
        return cached.size() > 0 && position >= cached.start() - NEAR_BYTES;
    }

    @Override
    public long transferTo(WritableByteChannel to, long position, long count) throws IOException {
        long inFile = bytesInFile(position, count);
        long sent = inFile > 0 ? file.transferTo(to, position, inFile) : 0;
        return sent < inFile || sent == count
                ? sent
                : sent + ChannelCopy.copy(this::read, to, position + sent, count - sent);
    }

    /** How many of these bytes come before the cached ones. */
    private synchronized long bytesInFile(long position, long count) {
        return cached.size() == 0 ? count : Math.max(0, Math.min(count, cached.start() - position));
    }
}
