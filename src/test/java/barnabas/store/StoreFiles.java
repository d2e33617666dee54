package barnabas.store;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.stream.Stream;

/** Looks into a store that is a directory, while brokers upload and delete. */
public final class StoreFiles {
    private StoreFiles() {}

    /** All files. Unlike {@link Files#walk}, it does not fail if one is renamed or deleted meanwhile. */
    public static Stream<Path> in(Path store) throws IOException {
        Stream.Builder<Path> files = Stream.builder();
        Files.walkFileTree(store, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                files.add(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
        return files.build();
    }
}
