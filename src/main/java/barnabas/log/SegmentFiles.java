package barnabas.log;

import barnabas.log.file.ChannelFile;
import barnabas.log.file.DurableFiles;
import barnabas.log.file.LogFile;
import barnabas.log.file.SpareSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the files of all logs of a broker open, up to a limit. When there are more, it closes some that are not in use
 * at the moment, roughly the least recently used first, and opens them again when they are needed. Thread-safe. Using
 * an open file takes no lock.
 *
 * <p>Linux reports a failed write-back to the next fdatasync, even through a descriptor that was opened later. But it
 * may forget the failure while no descriptor is open. So {@link LogToken} keeps a segment open whose flush is late.
 */
public final class SegmentFiles {
    /** Enough for a thousand busy logs. The usual limit of a process is many times as high. */
    public static final int OPEN_MAX = 4096;

    private final int openMax;
    private final LogFile.Disk disk;
    private final ArrayDeque<OpenFile> open = new ArrayDeque<>();
    private final FailedLogs failedLogs = new FailedLogs();
    private final @Nullable SpareSpace spare;

    public SegmentFiles(int openMax) {
        this(openMax, ChannelFile::open, null);
    }

    /** Keeps space for the operations that delete records when the disk is full. */
    public SegmentFiles(int openMax, SpareSpace spare) {
        this(openMax, ChannelFile::open, spare);
    }

    /** For tests with a disk that can fail. */
    SegmentFiles(int openMax, LogFile.Disk disk) {
        this(openMax, disk, null);
    }

    private SegmentFiles(int openMax, LogFile.Disk disk, @Nullable SpareSpace spare) {
        this.openMax = openMax;
        this.disk = disk;
        this.spare = spare;
    }

    /** Runs a step that frees space on the disk. It works on a full disk too. */
    void runWithReserve(SpareSpace.Step step) throws IOException {
        if (spare == null) {
            step.run();
        } else {
            spare.runWithReserve(step);
        }
    }

    /** Call this while the disk has space. */
    void reserveSpareSpace() {
        if (spare != null) {
            spare.reserve();
        }
    }

    /** The logs that have failed. */
    FailedLogs failedLogs() {
        return failedLogs;
    }

    /** A log's folder was deleted. A new log in its place must not be expected to have the old records. */
    public void deleted(Path folder) {
        failedLogs.deleted(folder);
    }

    /** The number of open files. */
    public synchronized int openCount() {
        open.removeIf(OpenFile::isRetired);
        return open.size();
    }

    /** Opens a file, with one lease for the caller. */
    synchronized OpenFile open(LazyFile lazy) throws IOException {
        OpenFile existing = lazy.current();
        if (existing != null && existing.tryLease()) {
            return existing;
        }
        OpenFile opened = new OpenFile(disk.open(lazy.path(), lazy.writable()));
        lazy.opened(opened);
        open.add(opened);
        closeUnused();
        return opened;
    }

    /** Opens a file that does not count for the limit. The caller closes it. */
    LogFile openUncached(Path path) throws IOException {
        return disk.open(path, true);
    }

    /**
     * Renames a file while others read and write it. They find it under its new name. If the file is missing, they find
     * that out under its new name too.
     */
    synchronized void rename(LazyFile reading, LazyFile writing, String newSuffix) throws IOException {
        Path from = reading.path();
        reading.renamed(newSuffix);
        writing.renamed(newSuffix);
        if (DurableFiles.exists(from)) {
            Files.move(from, reading.path(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private void closeUnused() {
        // Look at each file at most twice: first take away its second chance, then close it.
        for (int looks = 2 * open.size(); looks > 0 && open.size() > openMax; looks--) {
            OpenFile oldest = open.remove();
            if (!oldest.isRetired() && (oldest.takeRecentlyUsed() || !oldest.retireIfUnused())) {
                open.add(oldest);
            }
        }
    }
}
