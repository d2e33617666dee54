package barnabas.bench;

import barnabas.bench.figures.Entry;
import barnabas.bench.figures.Origin;
import barnabas.bench.figures.Report;
import barnabas.bench.figures.Results;
import barnabas.bench.figures.Trial;
import barnabas.bench.machine.Machine;
import barnabas.bench.publish.Publication;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/**
 * Compares Barnabas with Apache Kafka: {@code mvn -Pbench verify}, with the properties of {@link Options}. It skips
 * rows that were measured before, so a repeated run continues where the last one stopped. At the end it writes all
 * results as a {@link Report}, and the {@link PublishedRows} as a {@link Publication}.
 */
public final class Compare {
    private static final Path JAR = Path.of("lib/barnabas.jar");

    private final Options options;
    private final PrintStream out;
    private final Brokers brokers = new Brokers();

    private Compare(Options options, PrintStream out) {
        this.options = options;
        this.out = out;
    }

    /**
     * The exit code is 0 if all requested rows have been measured, 1 if they could not be measured or published, and 2 if
     * there is no such row.
     */
    public static void main(String[] args) throws Exception {
        Compare compare = new Compare(Options.of(System.getProperties()), System.out);
        Runtime.getRuntime().addShutdownHook(new Thread(compare::leaveNothing));
        System.exit(compare.run());
    }

    /** Ends the brokers together with this program, and deletes their data, which may be gigabytes. */
    private void leaveNothing() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        brokers.close();
    }

    private int run() throws Exception {
        List<Row> rows;
        try {
            rows = Rows.named(options.publishes() ? String.join(",", PublishedRows.names()) : options.rows());
        } catch (IllegalArgumentException unknown) {
            out.println(unknown.getMessage());
            return 2;
        }
        Path jar = Path.of(System.getProperty("barnabas.distribution", "target/barnabas"))
                .resolve(JAR);
        String build = Build.of(jar);
        Origin origin = new Origin(Build.commit(jar), Machine.describe(), options.asArguments());
        out.println("build " + build + " " + origin);
        if (options.publishes() && origin.commit().isEmpty()) {
            out.println("A published comparison names its commit. Commit your changes, and build them first.");
            return 1;
        }
        int failed = 0;
        for (Row wanted : rows) {
            Row row = wanted.among(options.contenders());
            failed += measured(row, build, origin) ? 0 : 1;
            // After each row, because the whole table may take hours, and may be interrupted.
            report().write(options.results());
        }
        out.println(report().text());
        return failed == 0 && (!options.publishes() || published(rows)) ? 0 : 1;
    }

    private boolean published(List<Row> rows) throws IOException {
        Results results = new Results(options.results());
        Map<String, List<Trial>> trials = new LinkedHashMap<>();
        for (Row row : rows) {
            trials.put(row.name(), results.counting(row.name(), row.contenders()));
        }
        try {
            new Publication("Apache Kafka " + AppInfoParser.getVersion(), PublishedRows.subjects(), trials)
                    .write(Path.of("docs/comparison"), Path.of("README.md"));
            return true;
        } catch (IllegalArgumentException refused) {
            out.println(refused.getMessage());
            return false;
        }
    }

    private boolean measured(Row row, String build, Origin origin) throws IOException {
        out.println(row.name() + ": " + row.entry().title());
        long begun = System.nanoTime();
        Path scratch = Files.createTempDirectory("barnabas-bench-");
        try {
            new Session(row, options, build, origin, brokers, scratch, out).run();
            out.printf(Locale.ROOT, "  done after %.0f s%n", (System.nanoTime() - begun) / 1e9);
            return true;
        } catch (Exception | AssertionError failure) {
            out.println("  could not be measured:");
            failure.printStackTrace(out);
            brokers.close();
            return false;
        } finally {
            delete(scratch);
        }
    }

    private Report report() throws IOException {
        Results results = new Results(options.results());
        Map<Entry, List<Trial>> trials = new LinkedHashMap<>();
        for (Row row : Rows.all()) {
            trials.put(
                    row.entry(),
                    results.counting(row.name(), row.among(options.contenders()).contenders()));
        }
        return new Report(trials);
    }

    private static void delete(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
