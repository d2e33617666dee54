package barnabas.cli.certs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Removes what a failed command has created, so that the corrected command can run. */
public final class AllOrNothing {
    /** Creates files and folders. */
    public interface Creation<T> {
        T run() throws IOException;
    }

    private AllOrNothing() {}

    public static <T> T runIn(Path folder, Creation<T> creation) throws IOException {
        List<Path> before = content(folder);
        try {
            return creation.run();
        } catch (IOException | RuntimeException failure) {
            for (Path each : content(folder)) {
                if (!before.contains(each)) {
                    Files.delete(each);
                }
            }
            throw failure;
        }
    }

    /** The folder and what a CA can have in it. Each folder follows its files. */
    private static List<Path> content(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(folder, 2)) {
            return all.sorted(Comparator.reverseOrder()).toList();
        }
    }
}
