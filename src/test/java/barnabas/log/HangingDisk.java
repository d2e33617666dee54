package barnabas.log;

import barnabas.log.file.ChannelFile;
import barnabas.log.file.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A disk with real files whose writes or flushes can hang until they are released. Thread-safe. */
public final class HangingDisk implements LogFile.Disk {
    private final CompletableFuture<Boolean> hanging = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private volatile boolean writesHang;
    private volatile boolean flushesHang;
    private volatile String lastWriter = "";

    public SegmentFiles files() {
        return new SegmentFiles(SegmentFiles.OPEN_MAX, this);
    }

    public void hangWrites() {
        writesHang = true;
    }

    public void hangFlushes() {
        flushesHang = true;
    }

    public void awaitHanging() {
        hanging.orTimeout(1, TimeUnit.MINUTES).join();
    }

    public void release() {
        released.complete(true);
    }

    /** The name of the thread that has written last. */
    public String lastWriter() {
        return lastWriter;
    }

    private void hangIf(boolean hangs) {
        if (hangs) {
            hanging.complete(true);
            released.orTimeout(1, TimeUnit.MINUTES).join();
        }
    }

    @Override
    public LogFile open(Path path, boolean writable) throws IOException {
        return new ForwardingFile(ChannelFile.open(path, writable)) {
            @Override
            public long write(ByteBuffer[] from, int first, int count, long position) throws IOException {
                lastWriter = Thread.currentThread().getName();
                hangIf(writesHang);
                return file.write(from, first, count, position);
            }

            @Override
            public void force() throws IOException {
                hangIf(flushesHang);
                file.force();
            }
        };
    }
}
