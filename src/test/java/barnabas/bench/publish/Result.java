package barnabas.bench.publish;

import barnabas.bench.figures.Cells;
import barnabas.bench.figures.Contender;
import barnabas.bench.figures.Figure;
import barnabas.bench.figures.Judged;
import barnabas.bench.figures.Spread;
import barnabas.bench.figures.Trial;
import java.util.List;
import java.util.Locale;

/**
 * One figure of one row, for both contenders.
 *
 * @param ratio of Barnabas's figure to Apache Kafka's in the same pair
 */
record Result(Subject.Line line, Figure figure, double ours, double theirs, Contender kafka, Spread ratio) {
    /** All trials must have the figure. */
    static Result of(Subject.Line line, Figure figure, List<Trial> trials) {
        Contender kafka = Judged.better(figure, trials).orElseThrow();
        return new Result(
                line,
                figure,
                Judged.median(trials, Contender.BARNABAS, figure).orElseThrow(),
                Judged.median(trials, kafka, figure).orElseThrow(),
                kafka,
                Spread.of(Judged.ratios(figure, trials, kafka)));
    }

    /** Above 1 if Barnabas is better. */
    double lead() {
        return figure.moreIsBetter() ? ratio.median() : 1 / ratio.median();
    }

    boolean isBehind() {
        return lead() < 1;
    }

    String oursText() {
        return Cells.number(ours);
    }

    String theirsText() {
        return Cells.number(theirs) + (kafka == Contender.KAFKA_TUNED ? " (tuned)" : "");
    }

    String ratioText() {
        String median = Cells.number(ratio.median());
        if (isBehind() && median.equals("1")) {
            median = String.format(Locale.ROOT, "%.3f", ratio.median()); // otherwise a tie would be bold
        }
        return (isBehind() ? "**" + median + "**" : median) + " " + Cells.interval(ratio);
    }
}
