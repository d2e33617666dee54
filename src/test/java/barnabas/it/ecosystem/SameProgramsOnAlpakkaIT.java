package barnabas.it.ecosystem;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the integration tests of {@code barnabas.it.streams} on Alpakka Kafka, each class in a process of its own. {@code
 * -Dstreams.test=CLASS} or {@code CLASS#BEGINNING} selects some. The tests get all properties that begin with {@code
 * streams.}.
 */
@Tag("ecosystem")
class SameProgramsOnAlpakkaIT {
    private static final int CLASS_MINUTES_MAX = 15;
    private static final String[] SELECTED = (System.getProperty("streams.test", "") + "#").split("#", -1);

    @TempDir
    private static Path folder;

    private static AlpakkaBuild build;

    @BeforeAll
    static void compile() throws Exception {
        build = AlpakkaBuild.compile(folder);
    }

    static Stream<String> classes() throws IOException {
        return AlpakkaBuild.sources().stream()
                .map(source -> AlpakkaBuild.TESTS.relativize(source).toString())
                .filter(file -> file.endsWith("IT.java"))
                .map(file -> file.replace(".java", "").replace('/', '.'))
                .filter(name -> SELECTED[0].isEmpty() || name.endsWith("." + SELECTED[0]));
    }

    @ParameterizedTest
    @MethodSource("classes")
    @Timeout(value = CLASS_MINUTES_MAX + 1, unit = TimeUnit.MINUTES)
    void theClassPassesWithOnlyItsImportsChanged(String name) throws Exception {
        List<String> command = new ArrayList<>(build.command(javaOptions(), "barnabas.ecosystem.RunTests"));
        command.addAll(List.of(name, SELECTED[1]));
        // The class starts its own brokers, which need these options.
        Map<String, String> environment = Map.of("JAVA_OPTS", System.getenv().getOrDefault("JAVA_OPTS", ""));
        try (Program tests = Program.start(folder.resolve(name + ".out"), environment, command)) {
            try {
                assertThat(tests.awaitEnd(Duration.ofMinutes(CLASS_MINUTES_MAX)))
                        .as("the exit code")
                        .isZero();
            } finally {
                // With the reasons for skipped cases, and the anomalies that src/test/run-all looks for.
                tests.lines().forEach(System.out::println);
            }
            assertThat(results(tests, "FAILED "))
                    .as("cases of %s that fail", name)
                    .isEmpty();
            assertThat(results(tests, "(PASSED|SKIPPED) "))
                    .as("cases of %s", name)
                    .isNotEmpty();
        }
    }

    private static List<String> javaOptions() {
        List<String> options = new ArrayList<>(List.of("-ea", "-Xmx1g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        System.getProperties().stringPropertyNames().stream()
                .filter(key -> key.startsWith("barnabas.") || key.startsWith("streams."))
                .forEach(key -> options.add("-D" + key + "=" + System.getProperty(key)));
        return options;
    }

    private static List<String> results(Program tests, String beginning) {
        return tests.lines().stream()
                .filter(line -> line.matches(beginning + ".*"))
                .toList();
    }
}
