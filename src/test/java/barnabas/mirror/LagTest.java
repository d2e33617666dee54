package barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Rule Y24. */
class LagTest {
    private final Lag lag = new Lag();

    private long lagMs(long highWatermark, long nowMs) {
        lag.onCommitted(highWatermark, nowMs);
        return lag.status(null, nowMs, 77_000).lagMs();
    }

    @Test
    void theLagCountsFromTheNewestFetchWhoseEndIsCommitted() {
        lag.onResponse(1000, 1100, 0, 50);
        lag.onResponse(2000, 2100, 0, 60);

        assertThat(lagMs(40, 2500)).as("the age of the last record").isEqualTo(77_000);
        assertThat(lagMs(55, 2500)).isEqualTo(1500);
        assertThat(lagMs(60, 2500)).isEqualTo(500);
        assertThat(lagMs(60, 9000)).as("while the source is away").isEqualTo(7000);
    }

    @Test
    void aLongCopyNeverSeemsCloserThanItIs() {
        for (int fetch = 1; fetch <= 1000; fetch++) {
            lag.onResponse(fetch, fetch, 0, fetch);
        }

        assertThat(lagMs(990, 1000)).isBetween(10L, 100L);
    }

    @Test
    void theTrendIsThatOfTheLagAndNotOfTheCopy() {
        lag.onResponse(0, 0, 0, 1000);
        lag.onCommitted(0, 0);
        lag.onResponse(2000, 2000, 0, 1100);
        lag.onCommitted(300, 2000);

        assertThat(lag.status(null, 2000, -1).offsetsPerSecond()).isEqualTo(100);
    }

    @Test
    void aLongPauseDoesNotCountForTheTrend() {
        lag.onResponse(0, 0, 0, 1000);
        lag.onCommitted(0, 0);
        lag.onCommitted(0, 3_600_000);
        lag.onCommitted(200, 3_602_000);
        assertThat(lag.status(null, 3_602_000, -1).offsetsPerSecond()).isEqualTo(100);
    }
}
