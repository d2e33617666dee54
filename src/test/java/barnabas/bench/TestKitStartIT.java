package barnabas.bench;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.bench.figures.Spread;
import barnabas.it.OtherProjects;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares how soon a new JVM has one broker with one topic: from the test kit, and Spring's embedded Kafka. */
@Tag("bench")
class TestKitStartIT {
    private static final int PAIRS = 5;

    /** Milliseconds since the JVM was launched. */
    private record Start(long ready, long acknowledged) {}

    private OtherProjects projects;
    private String classPath;

    @Test
    @Timeout(1200)
    void theTestKitIsReadySooner(@TempDir Path folder) throws Exception {
        projects = new OtherProjects(folder, folder.resolve("caches"));
        Path project = projects.copy("testkit-projects/spring");
        Path jars = project.resolve("class-path");
        projects.maven(project, "test-compile", "dependency:build-classpath", "-Dmdep.outputFile=" + jars);
        classPath = project.resolve("target/test-classes") + File.pathSeparator + Files.readString(jars);
        System.out.println("the kit's first start, which unpacks it: " + start("barnabas"));
        start("spring"); // so that its files are in the page cache too

        List<Start> ours = new ArrayList<>();
        List<Start> theirs = new ArrayList<>();
        for (int pair = 0; pair < PAIRS; pair++) {
            ours.add(start("barnabas"));
            theirs.add(start("spring"));
        }

        compare("first record acknowledged", ours, theirs, Start::acknowledged);
        assertThat(compare("ready", ours, theirs, Start::ready)).isLessThan(1);
    }

    private Start start(String broker) throws Exception {
        long launched = System.currentTimeMillis();
        String output = projects.java(classPath, "shop.FirstRecord", broker);
        return new Start(time("ready", output) - launched, time("acknowledged", output) - launched);
    }

    private static long time(String event, String output) {
        Matcher printed = Pattern.compile(event + "-at=(\\d+)").matcher(output);
        assertThat(printed.find()).as(output).isTrue();
        return Long.parseLong(printed.group(1));
    }

    /** Prints the medians, and returns that of the ratios. */
    private static double compare(String title, List<Start> ours, List<Start> theirs, ToLongFunction<Start> millis) {
        Spread ratio = Spread.of(IntStream.range(0, PAIRS)
                .mapToObj(pair -> (double) millis.applyAsLong(ours.get(pair)) / millis.applyAsLong(theirs.get(pair)))
                .toList());
        System.out.printf(
                Locale.ROOT,
                "%s: test kit %.0f ms, Spring's embedded Kafka %.0f ms, ratio %.2f [%.2f, %.2f]%n",
                title,
                median(ours, millis),
                median(theirs, millis),
                ratio.median(),
                ratio.low(),
                ratio.high());
        return ratio.median();
    }

    private static double median(List<Start> starts, ToLongFunction<Start> millis) {
        return Spread.median(
                starts.stream().map(start -> (double) millis.applyAsLong(start)).toList());
    }
}
