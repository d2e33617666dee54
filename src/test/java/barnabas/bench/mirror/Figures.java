package barnabas.bench.mirror;

import barnabas.bench.figures.Spread;
import barnabas.bench.mirror.Copy.Copier;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The figures of one row, for each copier. Less is better. */
final class Figures {
    private final String row;
    private final Map<Copier, List<Double>> turns = new EnumMap<>(Copier.class);

    Figures(String row) {
        this.row = row;
    }

    void add(Copier copier, double figure) {
        System.out.printf(Locale.ROOT, "%s, %s: %.2f%n", row, copier, figure);
        turns.computeIfAbsent(copier, first -> new ArrayList<>()).add(figure);
    }

    double median(Copier copier) {
        return Spread.median(turns.get(copier));
    }

    double ratioToTheBetterMirrorMaker() {
        double better = turns.keySet().stream()
                .filter(copier -> copier != Copier.MIRROR)
                .mapToDouble(this::median)
                .min()
                .orElseThrow();
        double mirror = median(Copier.MIRROR);
        System.out.printf(Locale.ROOT, "%s: medians %.2f and %.2f, ratio %.2f%n", row, mirror, better, mirror / better);
        return mirror / better;
    }
}
