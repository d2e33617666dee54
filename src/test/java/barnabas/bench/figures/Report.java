package barnabas.bench.figures;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The results of all rows beside our goals, as a page with plots for developers.
 *
 * @param trials the trials that count, for each row in the order of the report
 */
public record Report(Map<Entry, List<Trial>> trials) {
    /** A trial counts as noisy if other programs used more cores than this. */
    private static final double FOREIGN_MAX = 0.1;

    private static final String RATIOS = "ratios.svg";

    private static final String HEAD = """
            # Barnabas beside Apache Kafka, and our goals

            A ratio is Barnabas's figure divided by Apache Kafka's in the same pair. The brackets contain its 95 % interval
            (bootstrap of the median). A goal is reached if the worse end of the interval reaches it. In the rows
            `defaults-…`, for the ratios of `queue-…` and for the p99 of `produce`, the median decides. Each trial is a line in the
            file of its row, beside this page.
            """;

    private static final String GOALS = """
            | row | figure | Barnabas | Apache Kafka | ratio | minimum | aim | |
            | --- | --- | --- | --- | --- | --- | --- | --- |
            """;

    /** Writes the page and its plots, and replaces earlier ones. */
    public void write(Path folder) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("README.md"), text());
        if (trials.values().stream().anyMatch(ofRow -> !ofRow.isEmpty())) {
            Files.writeString(folder.resolve(RATIOS), RatioPlot.of(trials));
        }
        for (Map.Entry<Entry, List<Trial>> row : trials.entrySet()) {
            if (hasLatencies(row.getValue())) {
                Entry entry = row.getKey();
                Files.writeString(folder.resolve(latencies(entry)), LatencyPlot.of(entry.title(), row.getValue()));
            }
        }
    }

    private static boolean hasLatencies(List<Trial> ofRow) {
        return ofRow.stream().anyMatch(trial -> !trial.histogram().isEmpty());
    }

    private static String latencies(Entry entry) {
        return entry.name() + ".svg";
    }

    /** The page. */
    public String text() {
        StringBuilder text = new StringBuilder(HEAD);
        text.append('\n').append(GOALS);
        trials.forEach((entry, ofRow) ->
                entry.goals().forEach(goal -> text.append(line(entry, Judged.of(goal, ofRow)))));
        if (trials.values().stream().anyMatch(ofRow -> !ofRow.isEmpty())) {
            text.append("\n![Ratios of all rows](").append(RATIOS).append(")\n");
        }
        trials.forEach((entry, ofRow) -> {
            if (!ofRow.isEmpty()) {
                text.append(details(entry, ofRow));
            }
        });
        return text.toString();
    }

    private String line(Entry entry, Judged judged) {
        Goal goal = judged.goal();
        List<Trial> ofRow = trials.get(entry);
        Optional<Double> ours = Judged.median(ofRow, Contender.BARNABAS, goal.figure());
        Optional<Double> theirs = judged.peer().flatMap(peer -> Judged.median(ofRow, peer, goal.figure()));
        return Cells.line(
                "`" + entry.name() + "`",
                Cells.name(goal.figure()),
                ours.map(Cells::number).orElse(""),
                theirs.map(Cells::number).orElse("")
                        + judged.peer().map(Report::remark).orElse(""),
                judged.spread().map(spread -> told(spread, goal)).orElse(""),
                Cells.number(goal.must()),
                Cells.number(goal.aim()),
                judged.verdict().label());
    }

    private static String remark(Contender peer) {
        return switch (peer) {
            case KAFKA_TUNED -> " (tuned)";
            case RELEASE -> " (" + peer.label() + ")";
            case BARNABAS, KAFKA -> "";
        };
    }

    private static String told(Spread spread, Goal goal) {
        return (goal.isRatio() ? "**" + Cells.number(spread.median()) + "** " : "") + Cells.interval(spread);
    }

    private static String details(Entry entry, List<Trial> ofRow) {
        List<Contender> contenders =
                ofRow.stream().map(Trial::contender).distinct().sorted().toList();
        List<Figure> figures = ofRow.stream()
                .flatMap(trial -> trial.figures().keySet().stream())
                .distinct()
                .sorted()
                .toList();
        StringBuilder text = new StringBuilder("\n## " + entry.name() + "\n\n");
        long pairs = ofRow.stream().map(Trial::pair).distinct().count();
        text.append(capitalized(entry.title()))
                .append(". Medians of ")
                .append(pairs(pairs))
                .append(".\n\n");
        List<String> head = new ArrayList<>(List.of(""));
        contenders.forEach(contender -> head.add(contender.label()));
        text.append(Cells.line(head.toArray(new String[0])));
        text.append(Cells.line(head.stream().map(cell -> "---").toArray(String[]::new)));
        for (Figure figure : figures) {
            List<String> cells = new ArrayList<>(List.of(Cells.name(figure)));
            contenders.forEach(contender -> cells.add(
                    Judged.median(ofRow, contender, figure).map(Cells::number).orElse("")));
            text.append(Cells.line(cells.toArray(new String[0])));
        }
        if (hasLatencies(ofRow)) {
            text.append("\n![Latencies](").append(latencies(entry)).append(")\n");
        }
        return text + warnings(ofRow);
    }

    private static String warnings(List<Trial> ofRow) {
        StringBuilder text = new StringBuilder();
        List<String> faults = ofRow.stream()
                .filter(trial -> !trial.fault().isEmpty())
                .map(trial -> trial.contender().label() + ": " + trial.fault())
                .toList();
        if (!faults.isEmpty()) {
            text.append("\n**Void**: ").append(String.join("; ", faults)).append(".\n");
        }
        long noisy = ofRow.stream()
                .filter(trial -> trial.figures().getOrDefault(Figure.FOREIGN_CPU, 0.0) > FOREIGN_MAX
                        || !trial.notes().isEmpty())
                .count();
        if (noisy > 0) {
            text.append("\nThe machine was not quiet in ").append(noisy);
            text.append(" of these ").append(ofRow.size()).append(" trials, so the figures may not be reliable.\n");
        }
        return text.toString();
    }

    private static String pairs(long count) {
        return count == 1 ? "1 pair" : count + " pairs";
    }

    private static String capitalized(String title) {
        return title.substring(0, 1).toUpperCase(Locale.ROOT) + title.substring(1);
    }
}
