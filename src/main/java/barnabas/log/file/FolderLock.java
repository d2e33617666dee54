package barnabas.log.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Exclusive access to a folder. Until it is closed, neither another process nor another part of this one can lock the
 * folder.
 */
public final class FolderLock implements AutoCloseable {
    /** The name of the file. */
    public static final String LOCK_FILE = "lock";

    /**
     * The folders that this process has locked. A file lock alone is not enough: closing any channel of a locked file
     * releases the lock of the whole process. So a second attempt must fail before it opens the file.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path folder;
    private final FileChannel file;

    private FolderLock(Path folder, FileChannel file) {
        this.folder = folder;
        this.file = file;
    }

    /**
     * Locks a folder with the file {@code lock} in it. Creates the folder if it is missing. Waits for the disk, but
     * never for another holder.
     *
     * @throws DataDirectoryException if the folder is locked already
     */
    public static FolderLock acquire(Path path) throws IOException {
        DurableFiles.createFolders(path);
        Path folder = path.toRealPath();
        if (!HELD.add(folder)) {
            throw inUse(folder);
        }
        try {
            return lock(folder);
        } catch (IOException | RuntimeException e) {
            HELD.remove(folder);
            throw e;
        }
    }

    private static FolderLock lock(Path folder) throws IOException {
        FileChannel file = DurableFiles.open(
                folder.resolve(LOCK_FILE), Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        // Closing the channel releases the lock.
        FileLock lock = file.tryLock();
        if (lock == null) {
            file.close();
            throw inUse(folder);
        }
        return new FolderLock(folder, file);
    }

    private static DataDirectoryException inUse(Path folder) {
        return new DataDirectoryException(
                "folder=" + folder + " is in use by a running process: stop that process first");
    }

    /** The real path of the folder. */
    public Path folder() {
        return folder;
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new StorageException("folder=" + folder + " cannot be unlocked: " + e, e);
        } finally {
            HELD.remove(folder);
        }
    }
}
