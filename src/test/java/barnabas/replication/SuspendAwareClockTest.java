package barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SuspendAwareClockTest {
    private long monotonicMs = 700_000;
    private long wallMs = 1_700_000_000_000L;
    private long uptimeMs = 5_000_000;
    private final SuspendAwareClock clock = new SuspendAwareClock(() -> monotonicMs, () -> wallMs, () -> uptimeMs);

    private void pass(long ms) {
        monotonicMs += ms;
        wallMs += ms;
        uptimeMs += ms;
    }

    @Test
    void theTimeOfASuspensionCountsAsSoonAsTheClockIsRead() {
        long before = clock.getAsLong();
        pass(30);
        wallMs += 5000;
        uptimeMs += 5000;
        assertThat(clock.getAsLong() - before).isEqualTo(5030);
        pass(10);
        assertThat(clock.getAsLong() - before).isEqualTo(5040);
    }

    @Test
    void aSuspensionThatTheWallClockMissesCountsAfterTheNextComparison() {
        long before = clock.getAsLong();
        uptimeMs += 5000;
        clock.detectSuspend();
        assertThat(clock.getAsLong() - before).isEqualTo(5000);
    }

    @Test
    void changesOfTheWallClockDoNotMoveIt() {
        long before = clock.getAsLong();
        wallMs += 3_600_000;
        pass(20);
        wallMs -= 7_200_000;
        assertThat(clock.getAsLong() - before).isEqualTo(20);
    }

    @Test
    void withoutAnUptimeItEqualsTheMonotonicClock() {
        uptimeMs = SuspendAwareClock.UNKNOWN;
        SuspendAwareClock elsewhere =
                new SuspendAwareClock(() -> monotonicMs, () -> wallMs, () -> SuspendAwareClock.UNKNOWN);
        wallMs += 5000;
        assertThat(elsewhere.getAsLong()).isEqualTo(monotonicMs);
    }
}
