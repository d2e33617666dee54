package barnabas.bench.publish;

import barnabas.bench.figures.Figure;
import java.util.List;

/**
 * A section of the comparison.
 *
 * @param text what its rows have in common
 */
public record Subject(String title, String text, List<Line> lines) {
    /**
     * How a row is shown.
     *
     * @param row the row's name in commands and files
     * @param title understandable without the subject's text, because the README shows it too
     * @param flushing who flushes before an acknowledgement
     * @param figures the README shows the first one
     * @param limit one sentence on what holds Barnabas back. It is shown, and required, if a figure is worse than Apache
     *     Kafka's
     */
    public record Line(
            String row, String title, String flushing, List<Figure> figures, String limit, boolean isInReadme) {
        public Line limitedBy(String sentence) {
            return new Line(row, title, flushing, figures, sentence, isInReadme);
        }

        public Line inReadme() {
            return new Line(row, title, flushing, figures, limit, true);
        }
    }
}
