package barnabas.it;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The default {@code data-dir} is relative, and operators use symbolic links. So fixtures name a data directory by a
 * relative path behind a link, and every test notices if a broker confuses that name with the real path.
 */
public final class DataDirs {
    private DataDirs() {}

    /** Another path to this folder, through a link beside it. The folder need not exist, but its parent must. */
    public static Path behindLink(Path folder) {
        Path link = folder.resolveSibling("link");
        try {
            if (!Files.isSymbolicLink(link)) {
                Files.createSymbolicLink(link, Path.of("."));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return link.resolve(folder.getFileName());
    }
}
