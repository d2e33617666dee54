package barnabas.log;

import barnabas.log.file.ReadableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.WritableByteChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A file of a log that is opened when somebody needs it. {@link SegmentFiles} may close it whenever it is not in use.
 * Thread-safe.
 */
final class LazyFile implements ReadableFile {

    private final SegmentFiles files;
    private final Path directory;
    private final long baseOffset;
    private volatile String suffix;
    private final boolean writable;
    private volatile @Nullable OpenFile open;
    private volatile boolean abandoned;

    LazyFile(SegmentFiles files, Path directory, long baseOffset, String suffix, boolean writable) {
        this.files = files;
        this.directory = directory;
        this.baseOffset = baseOffset;
        this.suffix = suffix;
        this.writable = writable;
    }

    /** The path, for example {@code 00000000000000000042.log} in the log's folder. */
    @Override
    public Path path() {
        return directory.resolve(Segment.fileName(baseOffset, suffix));
    }

    boolean writable() {
        return writable;
    }

    @Nullable OpenFile current() {
        return open;
    }

    /** Opens the file if necessary. The caller closes the lease. */
    OpenFile lease() throws IOException {
        OpenFile seen = open;
        OpenFile lease = seen != null && seen.tryLease() ? seen : files.open(this);
        if (abandoned) { // AFTER opening: while it is false, no other file has taken this name
            lease.close();
            throw new NoSuchFileException(path().toString());
        }
        return lease;
    }

    /** Called by {@link SegmentFiles#rename} under its lock. */
    void renamed(String newSuffix) {
        suffix = newSuffix;
    }

    /** Closes the file and never opens it again, because another file may take its name. */
    void abandon() {
        abandoned = true;
        close();
    }

    /** Called by {@link SegmentFiles} under its lock, so that the file is open only once. */
    void opened(OpenFile file) {
        open = file;
    }

    @Override
    public void read(ByteBuffer into, long position) throws IOException {
        try (OpenFile lease = lease()) {
            lease.file().read(into, position);
        } catch (ClosedChannelException interrupted) {
            // Interrupting one reader closes the channel for all readers, so open the file again.
            close();
            into.clear();
            try (OpenFile lease = lease()) {
                lease.file().read(into, position);
            }
        }
        into.flip();
    }

    @Override
    public long transferTo(WritableByteChannel to, long position, long count) throws IOException {
        try (OpenFile lease = lease()) {
            return lease.file().transferTo(to, position, count);
        } catch (ClosedChannelException interrupted) {
            // Either this file or the target was closed. The next user opens the file again.
            close();
            throw interrupted;
        }
    }

    /** Closes the file once all its leases have been returned. */
    void close() {
        OpenFile seen = open;
        open = null;
        if (seen != null) {
            seen.retire();
        }
    }
}
