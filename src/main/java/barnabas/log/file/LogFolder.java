package barnabas.log.file;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists and deletes the files of a log. The subfolders do not belong to the log: they keep damaged files for
 * inspection.
 */
public final class LogFolder {
    private LogFolder() {}

    public static List<String> files(Path directory) throws IOException {
        List<String> files = new ArrayList<>();
        for (String name : names(directory)) {
            if (!Files.readAttributes(directory.resolve(name), BasicFileAttributes.class)
                    .isDirectory()) {
                files.add(name);
            }
        }
        return files;
    }

    /**
     * The names of all files and subfolders. Empty if there is no such folder. Throws if the disk fails, so that a
     * failure does not look like an empty folder.
     */
    public static List<String> names(Path directory) throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            entries.forEach(entry -> names.add(entry.getFileName().toString()));
        } catch (DirectoryIteratorException failed) {
            throw failed.getCause();
        } catch (NoSuchFileException missing) {
            return List.of();
        }
        return names;
    }

    public static void deleteFiles(Path directory, String butFor) throws IOException {
        for (String name : files(directory)) {
            if (!name.equals(butFor)) {
                Files.deleteIfExists(directory.resolve(name));
            }
        }
    }
}
