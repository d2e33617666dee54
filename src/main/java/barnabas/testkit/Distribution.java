package barnabas.testkit;

import barnabas.testkit.process.LocalBroker;
import barnabas.testkit.process.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The broker's files. The jar of the test kit contains them as a zip file, so that they are not on the class path. They
 * are unpacked once for all projects of a user.
 */
final class Distribution {
    private static final String INSTALLED_PROPERTY = "barnabas.distribution";
    private static final String CACHE_PROPERTY = "barnabas.testkit.cache";
    private static final String ZIP = "distribution.zip";
    private static final int CHECKSUM_DIGITS = 16;
    private static final Duration ARCHIVING_MAX = Duration.ofMinutes(3);

    /** These variables are for the tests' JVM. An agent or a collector in them can keep a broker from starting. */
    private static final Set<String> JAVA_VARIABLES = Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private static @Nullable Distribution unpacked;

    private final Path folder;

    private Distribution(Path folder) {
        this.folder = folder.toAbsolutePath();
    }

    /** The one that the system property names, or else the one of this jar. */
    static synchronized Distribution find() {
        String installed = System.getProperty(INSTALLED_PROPERTY);
        if (installed != null) {
            if (!Files.isExecutable(Path.of(installed, "bin", "barnabas"))) {
                throw new IllegalStateException(INSTALLED_PROPERTY + "=" + installed + " has no program bin/barnabas.");
            }
            return new Distribution(Path.of(installed));
        }
        if (unpacked == null) {
            unpacked = unpackInto(cache());
        }
        return unpacked;
    }

    /** Not the temporary folder, where other users could place programs under the same name. */
    private static Path cache() {
        String chosen = System.getProperty(CACHE_PROPERTY);
        if (chosen != null) {
            return Path.of(chosen);
        }
        String caches = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        return (caches.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(caches))
                .resolve("barnabas-testkit");
    }

    private static Distribution unpackInto(Path cache) {
        try {
            Distribution distribution = new Distribution(cache.resolve(folderName()));
            new UnpackedFolder(distribution.folder, () -> resource(ZIP)).complete();
            distribution.archiveClasses();
            return distribution;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The broker cannot be unpacked into " + cache + ": " + e + ". The system property " + CACHE_PROPERTY
                            + " chooses another folder.",
                    e);
        }
    }

    /** Each Java has a folder, because the archive of classes fits only one. */
    private static String folderName() throws IOException {
        try (InputStream checksum = resource(ZIP + ".sha256")) {
            return new String(checksum.readNBytes(CHECKSUM_DIGITS), StandardCharsets.US_ASCII) + "-java-"
                    + Runtime.version();
        }
    }

    private static InputStream resource(String name) {
        InputStream content = Distribution.class.getResourceAsStream(name);
        if (content == null) {
            throw new IllegalStateException("The class path lacks " + name + " of the jar barnabas-testkit.");
        }
        return content;
    }

    /** The script ends at once if the archive is up to date. If it fails, brokers only start more slowly. */
    private void archiveClasses() throws IOException {
        Process script = program("archive-classes")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (!Waiting.forExit(script, ARCHIVING_MAX)) {
            script.destroy();
        }
    }

    /** A broker that is not launched yet. */
    LocalBroker brokerIn(Path brokerFolder) {
        return new LocalBroker(brokerFolder) {
            @Override
            protected ProcessBuilder command() {
                return program("barnabas");
            }
        };
    }

    /** The program runs with the Java of the tests. No variable of their environment changes its settings. */
    private ProcessBuilder program(String name) {
        ProcessBuilder builder =
                new ProcessBuilder(folder.resolve("bin").resolve(name).toString());
        Map<String, String> environment = builder.environment();
        environment
                .keySet()
                .removeIf(variable -> variable.startsWith("BARNABAS_") || JAVA_VARIABLES.contains(variable));
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("BARNABAS_HEAP_OPTS", "-Xmx384m");
        // Most tests end before the optimizing compiler has paid for its work.
        environment.put("JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        return builder;
    }
}
