package barnabas.bench.load;

import barnabas.bench.figures.Histograms;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * The output of {@link Probe}.
 *
 * @param fault which records are missing or out of order; empty if there are none
 * @param histogram the latencies in microseconds, see {@link Histograms}
 */
public record ProbeOutput(String fault, String histogram) {
    /** Reads the last line. */
    public static ProbeOutput parse(List<String> lines) throws JsonProcessingException {
        return new ObjectMapper().readValue(lines.getLast(), ProbeOutput.class);
    }

    public Histogram latencies() {
        return Histograms.decoded(histogram);
    }
}
