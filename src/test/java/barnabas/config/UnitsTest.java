package barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitsTest {
    @ParameterizedTest
    @CsvSource({
        "retention.ms, 7d, 604800000",
        "retention.ms, 1.5 hours, 5400000",
        "retention.ms, 30m, 1800000",
        "retention.ms, 30\u00a0min, 1800000",
        "retention.ms, -1, -1",
        "retention.ms, 5000, 5000",
        "max.compaction.lag.ms, max, 9223372036854775807",
        "retention.bytes, 1 GiB, 1073741824",
        "retention.bytes, 1gb, 1000000000",
        "segment.bytes, 0.5GiB, 536870912",
        "barnabas.leader.racks, 7d, 7d"
    })
    void timesAndSizesBecomeKafkasNumbers(String key, String given, String expected) {
        assertThat(Units.toKafka(key, given)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "retention.ms | 1 GiB | is not a time",
                "retention.ms | 1M | is not a time",
                "retention.ms | -7d | is not a time",
                "retention.ms | 1,5h | is not a time",
                "retention.ms | 1.5 | is not a time",
                "retention.ms | 0.5ms | no whole number of milliseconds",
                "retention.ms | 999999999999d | too large",
                "retention.bytes | 7d | is not a size",
                "retention.bytes | 1G | is not a size"
            })
    void whatCouldMeanSomethingElseIsRefused(String key, String given, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Units.toKafka(key, given))
                .withMessageContainingAll(given, message);
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms, 604800000, 7d",
        "retention.ms, 90000, 90s",
        "retention.ms, 7, 7ms",
        "retention.ms, -1, -1",
        "retention.ms, 0, 0",
        "flush.ms, 9223372036854775807, max",
        "segment.bytes, 1073741824, 1 GiB",
        "max.message.bytes, 1048588, 1048588 B",
        "min.insync.replicas, 1000, 1000"
    })
    void aNumberIsShownInAUnitThatKeepsItExact(String key, String number, String shown) {
        assertThat(Units.withUnit(key, number)).isEqualTo(shown);
        assertThat(Units.toKafka(key, shown)).isEqualTo(number);
    }
}
