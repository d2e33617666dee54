package barnabas.log;

import barnabas.log.file.DurableFiles;
import barnabas.log.file.LogFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file {@code log-reset}, with which a follower discards its log and begins at the leader's log start (rule M6).
 * Once the file exists, everything else in the folder is void, and the log is empty and begins at the position in this
 * file. So a single rename resets the log. If the rest is interrupted, the next opening completes it. The format is
 * that of {@link StartFile}.
 */
final class ResetFile {
    static final String NAME = "log-reset";

    private ResetFile() {}

    /** Returns when the file is on disk. */
    static void write(Path directory, LogOrigin start) throws IOException {
        StartFile.write(directory, NAME, start);
    }

    /** Carries out the reset if the file exists. */
    static void applyIfPresent(Path directory) throws IOException {
        if (!DurableFiles.exists(directory.resolve(NAME))) {
            return;
        }
        DurableFiles.syncFolder(directory); // a killed process may have left the file's name only in the page cache
        LogOrigin start = StartFile.read(directory, NAME);
        LogFolder.deleteFiles(directory, NAME);
        StartFile.write(directory, start);
        Files.delete(directory.resolve(NAME));
        DurableFiles.syncFolder(directory);
    }
}
