package barnabas;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds classes of the product by their names. ArchUnit would take seconds, because it reads all their code. */
public final class MainClasses {
    private static final Path FOLDER = Path.of("target/classes");

    private MainClasses() {}

    /** The classes whose full name matches this regular expression, in the order of their names. */
    public static List<Class<?>> named(String pattern) {
        try (Stream<Path> files = Files.walk(FOLDER)) {
            return files.map(file -> FOLDER.relativize(file).toString())
                    .filter(file -> file.endsWith(".class"))
                    .map(file -> file.substring(0, file.lastIndexOf('.')).replace('/', '.'))
                    .filter(name -> name.matches(pattern))
                    .sorted()
                    .<Class<?>>map(MainClasses::load)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, MainClasses.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }
}
