package barnabas.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ByteMeterTest {
    private long nanos = -5;
    private final ByteMeter meter = new ByteMeter(() -> nanos);

    private void flow(int seconds, long bytesPerSecond) {
        for (int second = 0; second < seconds; second++) {
            meter.add(bytesPerSecond);
            nanos += TimeUnit.SECONDS.toNanos(1);
        }
    }

    @Test
    void aSteadyFlowHasItsRateAtEveryMomentAfterTenSeconds() {
        flow(10, 1000);
        for (int second = 0; second < 25; second++) {
            assertThat(meter.perSecond()).isEqualTo(1000);
            flow(1, 1000);
        }
        assertThat(meter.total()).isEqualTo(35_000);
    }

    @Test
    void theRateFallsToZeroWithoutFurtherBytes() {
        flow(10, 1000);
        nanos += TimeUnit.SECONDS.toNanos(5);
        assertThat(meter.perSecond()).isEqualTo(500);
        nanos += TimeUnit.SECONDS.toNanos(5);
        assertThat(meter.perSecond()).isZero();
    }

    @Test
    void bytesBeforeALongPauseDoNotCountForTheRate() {
        flow(5, 1000);
        nanos += TimeUnit.HOURS.toNanos(1);
        assertThat(meter.perSecond()).isZero();
        assertThat(meter.total()).isEqualTo(5000);
    }
}
