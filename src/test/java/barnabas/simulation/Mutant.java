package barnabas.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Loads all classes once more, with their tests, and with one class compiled from a changed copy of its source. So the
 * main code needs no switches that break its rules.
 */
public final class Mutant extends ClassLoader {
    private static final String PACKAGE = "barnabas.";
    private static final Path SOURCES = Path.of("src/main/java");

    private final Path compiled;

    private Mutant(Path compiled) {
        super(Mutant.class.getClassLoader());
        this.compiled = compiled;
    }

    /**
     * Replaces a text in a method.
     *
     * @param method the beginning of the method's declaration, as far as needed to find it
     * @param scratch an empty folder
     */
    public static Mutant of(Class<?> type, String method, String text, String replacement, Path scratch)
            throws IOException {
        Path changed = scratch.resolve(type.getSimpleName() + ".java");
        Files.writeString(changed, changedSource(type, method, text, replacement));
        ByteArrayOutputStream complaints = new ByteArrayOutputStream();
        String[] arguments = {
            "-proc:none", "-XDstringConcat=inline", "-cp", classPath(type), "-d", scratch.toString(), changed.toString()
        };
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, complaints, arguments);
        assertThat(status).as(complaints.toString(UTF_8)).isZero();
        return new Mutant(scratch);
    }

    /** Fails if the method or the text is not in the source, as after a renaming. The check needs no compiler. */
    public static String changedSource(Class<?> type, String method, String text, String replacement)
            throws IOException {
        String name = type.getSimpleName() + ".java";
        String source = Files.readString(SOURCES.resolve(type.getName().replace('.', '/') + ".java"));
        assertThat(source).as(name).containsOnlyOnce(method);
        int begin = source.indexOf(method);
        assertThat(source.substring(begin, source.indexOf("\n    }\n", begin)))
                .as("the mutation no longer fits " + name)
                .containsOnlyOnce(text);
        int at = source.indexOf(text, begin);
        return source.substring(0, at) + replacement + source.substring(at + text.length());
    }

    /**
     * Runs a simulation with one seed after the other, and returns the first finding. Null if all seeds pass.
     *
     * @param method static, and takes the seed
     */
    public @Nullable String firstFinding(Class<?> simulation, String method, long seeds)
            throws ReflectiveOperationException {
        Method play = loadClass(simulation.getName()).getDeclaredMethod(method, long.class);
        play.setAccessible(true);
        for (long seed = 1; seed <= seeds; seed++) {
            try {
                play.invoke(null, seed);
            } catch (InvocationTargetException failure) {
                assertThat(failure.getCause()).isInstanceOf(AssertionError.class);
                return "seed=" + seed + " "
                        + failure.getCause().getMessage().lines().findFirst().orElseThrow();
            }
        }
        return null;
    }

    /** Only what the changed classes need, because the compiler opens each archive. */
    private static String classPath(Class<?> changed) {
        return Stream.of(changed, Logger.class, Nullable.class, Uuid.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .map(location -> Path.of(URI.create(location.toString())).toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(PACKAGE)) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        String file = name.replace('.', '/') + ".class";
        Path changed = compiled.resolve(file);
        try (InputStream in = Files.exists(changed) ? Files.newInputStream(changed) : getResourceAsStream(file)) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
