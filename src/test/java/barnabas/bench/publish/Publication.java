package barnabas.bench.publish;

import static java.util.stream.Collectors.joining;

import barnabas.bench.figures.Cells;
import barnabas.bench.figures.Origin;
import barnabas.bench.figures.Results;
import barnabas.bench.figures.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The comparison for users, from the trials of one build on one machine. */
public final class Publication {
    static final String README_BEGIN = "<!-- mvn -Pbench verify writes from here -->\n";
    static final String README_END = "<!-- to here -->\n";

    private static final String LEGEND = """
            Each figure is the median of at least five turns. *Flushing* says who puts a record on disk before it
            acknowledges it. A *tuned* Apache Kafka has fewer threads, and `broker.session.timeout.ms=3000`.""";

    private final String kafka;
    private final List<Subject> subjects;
    private final Map<String, List<Trial>> trials;

    /**
     * Checks the trials.
     *
     * @param kafka its name and version
     * @param trials those that count, for each row of the subjects
     * @throws IllegalArgumentException with all reasons why they may not be published
     */
    public Publication(String kafka, List<Subject> subjects, Map<String, List<Trial>> trials) {
        this.kafka = kafka;
        this.subjects = subjects;
        this.trials = trials;
        List<String> obstacles = Obstacles.of(lines().toList(), trials);
        if (!obstacles.isEmpty()) {
            throw new IllegalArgumentException("nothing is published:\n  " + String.join("\n  ", obstacles));
        }
    }

    /** Replaces the page and the trials in the folder, and the table in the README. */
    public void write(Path folder, Path readme) throws IOException {
        Files.writeString(readme, withTable(Files.readString(readme)));
        Files.createDirectories(folder);
        try (Stream<Path> superseded = Files.list(folder)) {
            for (Path file : superseded.toList()) {
                Files.delete(file);
            }
        }
        Results kept = new Results(folder);
        for (Trial trial : allTrials().toList()) {
            kept.append(trial);
        }
        Files.writeString(folder.resolve("README.md"), page());
    }

    String page() {
        return head() + subjects.stream().map(this::section).collect(joining());
    }

    private String head() {
        return """
                # Barnabas beside %s

                All rows are from commit `%s`, measured on %s.
                Brokers and clients share one machine: %s.
                The speed of such a machine can change twofold between rows, and even between turns. So trust the ratios and
                their intervals more than the figures, and measure your own load before you decide.

                %s
                A ratio is Barnabas's figure divided by Apache Kafka's in the same pair of turns, with its 95 %% interval. It
                is **bold** where Barnabas is behind.

                This command measures all rows and writes this page. [Benchmarks](../internals/benchmarks.md) has the method
                and all settings. Each turn is a line of JSON in the file that its row links to.

                    mvn -Pbench verify %s
                """.formatted(kafka, origin().commit(), dates(), origin().machine(), LEGEND, origin().options());
    }

    private Origin origin() {
        return allTrials().findFirst().orElseThrow().origin();
    }

    private String dates() {
        List<String> days = allTrials()
                .map(trial -> trial.begun().substring(0, "yyyy-mm-dd".length()))
                .distinct()
                .toList();
        return String.join(" and ", days);
    }

    private String section(Subject subject) {
        StringBuilder table = new StringBuilder(Cells.line("", "flushing", "", "Barnabas", "Apache Kafka", "ratio"))
                .append(Cells.line("---", "---", "---", "---", "---", "---"));
        StringBuilder limits = new StringBuilder();
        for (Subject.Line line : subject.lines()) {
            List<Result> results = results(line).toList();
            for (Result result : results) {
                boolean isFirst = result.equals(results.get(0));
                table.append(Cells.line(
                        isFirst ? "[" + line.title() + "](" + line.row() + ".jsonl)" : "",
                        isFirst ? line.flushing() : "",
                        Cells.name(result.figure()),
                        result.oursText(),
                        result.theirsText(),
                        result.ratioText()));
            }
            if (results.stream().anyMatch(Result::isBehind)) {
                limits.append("* *" + line.title() + ".* " + line.limit() + "\n");
            }
        }
        return "\n## " + subject.title() + "\n\n" + subject.text() + "\n\n" + table + (limits.isEmpty() ? "" : "\n")
                + limits;
    }

    String withTable(String readme) {
        int begin = readme.indexOf(README_BEGIN);
        int end = readme.indexOf(README_END);
        if (begin < 0 || end < begin) {
            throw new IllegalArgumentException("the README lacks these lines:\n" + README_BEGIN + README_END);
        }
        return readme.substring(0, begin + README_BEGIN.length()) + table() + readme.substring(end);
    }

    /** The chosen rows, from the largest gain on. The last row is the figure in which Barnabas does worst. */
    private String table() {
        Result worst = lines().flatMap(this::results)
                .min(Comparator.comparingDouble(Result::lead))
                .orElseThrow();
        List<Result> shown = new ArrayList<>();
        lines().forEach(line -> results(line)
                .filter(result -> result.equals(worst)
                        || (line.isInReadme()
                                && result.figure() == line.figures().get(0)))
                .forEach(shown::add));
        shown.sort(Comparator.comparingDouble(Result::lead).reversed());
        StringBuilder text = new StringBuilder("\n")
                .append(Cells.line("", "flushing", "Barnabas", kafka))
                .append(Cells.line("---", "---", "---", "---"));
        for (Result result : shown) {
            text.append(Cells.line(
                    result.line().title() + ": " + Cells.name(result.figure())
                            + (result.equals(worst) ? " (our worst result)" : ""),
                    result.line().flushing(),
                    result.oursText(),
                    result.theirsText()));
        }
        return text + "\n" + LEGEND + "\nBrokers and clients share one machine: " + origin().machine() + ".\n\n";
    }

    private Stream<Subject.Line> lines() {
        return subjects.stream().flatMap(subject -> subject.lines().stream());
    }

    private Stream<Result> results(Subject.Line line) {
        return line.figures().stream().map(figure -> Result.of(line, figure, trials.get(line.row())));
    }

    /** In the order in which they began. */
    private Stream<Trial> allTrials() {
        return lines().flatMap(line -> trials.get(line.row()).stream()).sorted(Comparator.comparing(Trial::begun));
    }
}
