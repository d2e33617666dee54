package barnabas.log.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The file {@code log-damaged}, which marks all other files of a log as damaged (rule L8). When the log is opened next,
 * they are moved to the subfolder that this file names, where people can inspect them. If it names none, they are
 * deleted. Then the log is empty. If this is interrupted, the opening after that completes it.
 */
public final class DamageFile {
    public static final String NAME = "log-damaged";

    private static final String ASIDE = "damaged-";
    private static final Pattern FOLDER = Pattern.compile(ASIDE + "\\d{1,19}");

    private DamageFile() {}

    /**
     * Writes the file. Returns when it is on disk.
     *
     * @param kept whether to keep the log's files
     */
    public static void write(Path directory, boolean kept, long nowMs) throws IOException {
        if (DurableFiles.exists(directory.resolve(NAME))) {
            return;
        }
        DurableFiles.createFolders(directory);
        String folder = kept ? ASIDE + nowMs : "";
        DurableFiles.replace(directory.resolve(NAME), ByteBuffer.wrap(folder.getBytes(StandardCharsets.US_ASCII)));
    }

    /** Whether the folder has files that were set aside earlier. */
    public static boolean keptAnything(Path directory) throws IOException {
        if (!DurableFiles.exists(directory)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.anyMatch(
                    entry -> FOLDER.matcher(entry.getFileName().toString()).matches());
        }
    }

    /** Carries out what the file says. Returns whether there was one. */
    public static boolean applyIfPresent(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        if (!DurableFiles.exists(file)) {
            return false;
        }
        DurableFiles.syncFolder(directory); // a killed process may have left the file's name only in the page cache
        String folder = Files.readString(file, StandardCharsets.US_ASCII);
        if (FOLDER.matcher(folder).matches()) {
            moveAside(directory, directory.resolve(folder));
        } else {
            LogFolder.deleteFiles(directory, NAME);
        }
        DurableFiles.syncFolder(directory); // no damaged file may outlast the mark
        Files.delete(file);
        DurableFiles.syncFolder(directory);
        return true;
    }

    private static void moveAside(Path directory, Path aside) throws IOException {
        DurableFiles.createFolders(aside);
        for (String name : LogFolder.files(directory)) {
            if (!name.equals(NAME)) {
                Files.move(directory.resolve(name), aside.resolve(name));
            }
        }
        DurableFiles.syncFolder(aside);
    }
}
