package barnabas.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule Q25. */
class RecordFactsTest {
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final long RETENTION_MS = 60_000;

    private static String problem(String name, String value) {
        return RecordFacts.delayProblem(
                NOW_MS,
                List.of(new RecordHeader("barnabas.deliver." + name, value.getBytes(StandardCharsets.UTF_8))),
                RETENTION_MS);
    }

    @ParameterizedTest
    @CsvSource({
        "after, 10000.0, plain digits",
        "after, +10000, plain digits",
        "after, 10s, plain digits",
        "after, PT10S, plain digits",
        "at, 2027-01-15T08:00:00Z, plain digits",
        "at, 1800000010, not seconds",
        "at, 1800000010000000, ten years",
        "at, 1800000060001, retention.ms=60000",
        "after, 60001, retention.ms=60000"
    })
    void aSuspectDelayIsNamedWithItsValue(String name, String value, String cause) {
        assertThat(problem(name, value)).contains(name + "='" + value + "'", cause);
    }

    @ParameterizedTest
    @CsvSource({"after, 0", "after, 60000", "at, 0", "at, 1799999990000", "at, 1800000060000", "other, 10s"})
    void otherHeadersAreNoProblem(String name, String value) {
        assertThat(problem(name, value)).isNull();
    }
}
