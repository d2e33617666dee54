package barnabas.it.cluster;

import barnabas.testkit.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** Backups of the data directories of stopped brokers. */
final class DataCopies {
    private DataCopies() {}

    static void copy(Path from, Path to) throws IOException {
        Path source = from.toRealPath();
        try (Stream<Path> all = Files.walk(source)) {
            for (Path each : all.toList()) {
                Files.copy(each, to.resolve(source.relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    static void putBack(Path copy, Path dataDir) throws IOException {
        Folders.delete(dataDir);
        copy(copy, dataDir);
    }
}
