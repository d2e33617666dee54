package barnabas.log.flush;

import barnabas.log.file.DurableFiles;
import barnabas.log.file.LogFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The empty file {@code shared-<token>} in a log's folder. The entries of the {@link FlushLog} with this token count
 * only while it exists (rule B4).
 */
public record TokenFile(Path folder, long token) {
    private static final String PREFIX = "shared-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "[0-9a-f]{16}");

    /** The token files in a folder. None if there is no such folder. */
    public static List<TokenFile> in(Path folder) throws IOException {
        return LogFolder.names(folder).stream()
                .filter(name -> name.startsWith(PREFIX) && NAME.matcher(name).matches())
                .map(name -> new TokenFile(folder, HexFormat.fromHexDigitsToLong(name.substring(PREFIX.length()))))
                .toList();
    }

    private Path path() {
        return folder.resolve(PREFIX + HexFormat.of().toHexDigits(token));
    }

    /** Creates and flushes the file. The caller flushes the folder. */
    public void create() throws IOException {
        try (FileChannel file =
                DurableFiles.open(path(), Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE))) {
            file.force(true);
        }
    }

    public boolean exists() throws IOException {
        return DurableFiles.exists(path());
    }

    /** Returns when the deletion is on disk. */
    public void delete() throws IOException {
        Files.deleteIfExists(path());
        DurableFiles.syncFolder(folder);
    }
}
