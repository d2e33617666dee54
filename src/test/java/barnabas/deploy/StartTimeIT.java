package barnabas.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** How long brokers take to start from a copy of the distribution, with each version of Java on this machine. */
@Tag("cluster")
class StartTimeIT {
    private static final Path JAVA = Path.of(System.getProperty("java.home"));
    private static final Pattern VERSION = Pattern.compile("JAVA_VERSION=\"(\\d+)");
    private static final int JAVA_MIN = 25;
    private static final double RATIO_MAX = 1.15;

    /** Other processes only ever prolong a start. So the fastest one counts, and this many are tried. */
    private static final int STARTS_MAX = 8;

    @TempDir
    private Path folder;

    /** The Java of this test, and one of each other version that is installed beside it. */
    static Stream<Path> javas() throws IOException {
        SortedMap<Integer, Path> found = new TreeMap<>();
        try (Stream<Path> beside = Files.list(JAVA.toRealPath().getParent())) {
            for (Path java : beside.toList()) {
                Path release = java.resolve("release");
                if (Files.isExecutable(java.resolve("bin/java")) && Files.isReadable(release)) {
                    Matcher version = VERSION.matcher(Files.readString(release));
                    if (version.find() && Integer.parseInt(version.group(1)) >= JAVA_MIN) {
                        found.put(Integer.parseInt(version.group(1)), java);
                    }
                }
            }
        }
        found.put(Runtime.version().feature(), JAVA);
        return found.values().stream();
    }

    @ParameterizedTest
    @MethodSource("javas")
    void aCopyStartsWithoutWarningsAndAsFastAsInTheBuildDirectory(Path java) throws Exception {
        Path copy = copy();
        // The first start from a copy does the same in the background.
        run("env", "JAVA_HOME=" + java, copy.resolve("bin/archive-classes").toString());

        try (BrokerProcess original = BrokerProcess.create().through(List.of("env", "JAVA_HOME=" + JAVA));
                BrokerProcess copied = BrokerProcess.create().from(copy).through(List.of("env", "JAVA_HOME=" + java))) {
            Duration fastest = startTime(original);
            Duration fastestCopy = startTime(copied);
            assertThat(copied.log().lines()).allMatch(line -> line.contains(" INFO "));
            for (int i = 1; i < STARTS_MAX && ratio(fastestCopy, fastest) > RATIO_MAX; i++) {
                fastest = min(fastest, startTime(original));
                fastestCopy = min(fastestCopy, startTime(copied));
            }
            assertThat(ratio(fastestCopy, fastest))
                    .as("%s from a copy, %s from the build directory", fastestCopy, fastest)
                    .isLessThanOrEqualTo(RATIO_MAX);
        }
    }

    @Test
    @Tag("system") // The archive is created with the lowest priority, which takes long beside other tests.
    void theFirstStartCreatesTheArchiveForTheNextOne() throws Exception {
        Path copy = copy();
        try (BrokerProcess broker =
                BrokerProcess.create().from(copy).through(List.of("env", "BARNABAS_ARCHIVE_CLASSES="))) {
            broker.start();
            Path archive = broker.dataDir().resolve("barnabas.jsa");
            await().until(() -> Files.exists(archive.resolveSibling("barnabas.jsa.for")));
            broker.terminate();
            broker.awaitEnd();
            broker.start();
            assertThat(Path.of("/proc", Long.toString(broker.pid()), "maps"))
                    .content()
                    .contains(archive.toString());
        }
    }

    /** The distribution without its archive of classes, in another folder. */
    private Path copy() throws Exception {
        Path copy = folder.resolve("copy");
        run("cp", "-r", BrokerProcess.DISTRIBUTION.toString(), copy.toString());
        Files.deleteIfExists(copy.resolve("lib/barnabas.jsa"));
        return copy;
    }

    /** The processor time that a broker uses until it serves. It depends less on other processes than the time does. */
    private static Duration startTime(BrokerProcess broker) throws Exception {
        broker.start();
        Duration used = ProcessHandle.of(broker.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
        broker.terminate();
        broker.awaitEnd();
        return used;
    }

    private static double ratio(Duration a, Duration b) {
        return (double) a.toMillis() / b.toMillis();
    }

    private static Duration min(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    private static void run(String... command) throws Exception {
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor())
                .as(String.join(" ", command))
                .isZero();
    }
}
