package barnabas.bench.load;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;

/**
 * The output of a {@link SendersProgram}.
 *
 * @param acked all acknowledged records, including those of the warm-up
 * @param perSecond acknowledged records per second, without the warm-up
 * @param because why the first record failed; empty if none has
 */
public record SendersOutput(long acked, long failed, double perSecond, String because) {
    /** Reads the last line. */
    public static SendersOutput parse(List<String> lines) throws JsonProcessingException {
        return new ObjectMapper().readValue(lines.getLast(), SendersOutput.class);
    }
}
