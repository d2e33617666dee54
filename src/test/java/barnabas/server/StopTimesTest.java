package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StopTimesTest {
    @Test
    void aBrokerWithFewReplicasEndsWithinFiveSeconds() {
        StopTimes times = StopTimes.forReplicas(300);
        assertThat(times.handOver()).isEqualTo(Duration.ofSeconds(1));
        assertThat(times.process()).isLessThan(Duration.ofSeconds(5));
    }

    @Test
    void aBrokerWithThousandsOfReplicasHasMoreTimeToHandThemOver() {
        assertThat(StopTimes.forReplicas(3_000).handOver()).isEqualTo(Duration.ofSeconds(7));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000, 3_000, 200_000})
    void theLogsGetTheirTimeAndTheProcessEndsBeforeDockerKillsIt(int replicas) {
        StopTimes times = StopTimes.forReplicas(replicas);
        // Only a broker with thousands of busy partitions needs all the time of its hand-over.
        assertThat(times.actors().minus(times.handOver()))
                .isGreaterThanOrEqualTo(Duration.ofMillis(replicas <= 300 ? 3500 : 1500));
        assertThat(times.process()).isGreaterThan(times.actors()).isLessThan(Duration.ofSeconds(9));
    }
}
