package barnabas.journal;

import barnabas.log.file.FolderLock;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The folder {@code dir/events}, which has a subfolder for each persistent actor. From the first use on, it is locked
 * for one plugin in one process. The methods block.
 */
final class EventFolder {
    private final Path folder;
    private final PersistenceIdFolders subfolders;
    private @Nullable FolderLock lock;

    EventFolder(Path dir) {
        this.folder = dir.resolve("events");
        this.subfolders = new PersistenceIdFolders(folder);
    }

    /**
     * The folders of the persistence ids. Throws {@link barnabas.log.file.DataDirectoryException} if another plugin or
     * process has locked {@code dir/events}.
     */
    synchronized PersistenceIdFolders lockSubfolders() throws IOException {
        if (lock == null) {
            lock = FolderLock.acquire(folder);
        }
        return subfolders;
    }

    synchronized void close() {
        FolderLock held = lock;
        lock = null;
        if (held != null) {
            held.close();
        }
    }
}
