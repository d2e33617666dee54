package barnabas.bench.publish;

import barnabas.bench.figures.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Finds the reasons why trials may not be published. */
final class Obstacles {
    static final int PAIRS = 5;

    private Obstacles() {}

    /** @param trials those that count, by row */
    static List<String> of(List<Subject.Line> lines, Map<String, List<Trial>> trials) {
        List<String> found = new ArrayList<>();
        lines.forEach(line -> found.addAll(ofRow(line, trials.getOrDefault(line.row(), List.of()))));
        found.addAll(mixture("builds", trials, Trial::build));
        found.addAll(mixture(
                "commits, machines or options", trials, trial -> trial.origin().toString()));
        return found;
    }

    private static List<String> ofRow(Subject.Line line, List<Trial> trials) {
        String row = "row " + line.row();
        long pairs =
                trials.stream().filter(trial -> trial.contender().isKafka()).count();
        if (pairs < PAIRS) {
            return List.of(row + " has " + pairs + " of " + PAIRS + " pairs");
        }
        if (trials.stream().anyMatch(trial -> !trial.fault().isEmpty())) {
            return List.of(row + " is void, because records are missing");
        }
        if (trials.stream().anyMatch(trial -> trial.origin().commit().isEmpty())) {
            return List.of(row + " was measured with changes that were not committed");
        }
        if (!trials.stream().allMatch(trial -> trial.figures().keySet().containsAll(line.figures()))) {
            return List.of(row + " lacks one of the figures " + line.figures());
        }
        boolean isBehind = line.figures().stream()
                .anyMatch(figure -> Result.of(line, figure, trials).isBehind());
        return isBehind && line.limit().isEmpty()
                ? List.of(row + " is behind Apache Kafka, and no sentence says what limits it")
                : List.of();
    }

    private static List<String> mixture(String kind, Map<String, List<Trial>> trials, Function<Trial, String> of) {
        Map<String, Set<String>> rows = new TreeMap<>();
        trials.forEach((row, ofRow) -> ofRow.forEach(trial ->
                rows.computeIfAbsent(of.apply(trial), first -> new TreeSet<>()).add(row)));
        return rows.size() > 1 ? List.of("the rows are from several " + kind + ": " + rows) : List.of();
    }
}
