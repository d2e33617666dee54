package barnabas.bench.figures;

import java.util.List;
import java.util.Map;

/**
 * The result of one trial, as it is saved.
 *
 * @param build the build that was measured, see {@link Results}
 * @param session the run of the program to which the trial belongs. Only trials of the same session form a pair
 * @param begun when the trial began, in ISO 8601
 * @param fault which records are missing or were not acknowledged; empty if there are none
 * @param notes reasons why the trial may not be reliable, such as a busy machine
 * @param raw the output of the load's programs
 * @param histogram the latencies in microseconds, in HdrHistogram's compressed form in Base64; empty if there are none
 */
public record Trial(
        String row,
        int pair,
        Contender contender,
        String build,
        Origin origin,
        String session,
        String begun,
        Map<Figure, Double> figures,
        String fault,
        List<String> notes,
        List<String> raw,
        String histogram) {
    public Trial {
        figures = Map.copyOf(figures);
        notes = List.copyOf(notes);
        raw = List.copyOf(raw);
    }
}
