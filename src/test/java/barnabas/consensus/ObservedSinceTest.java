package barnabas.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ObservedSinceTest {
    private final ObservedSince uptime = new ObservedSince(1000, 50_000);

    @Test
    void aPauseShortlyAfterTheStartRestartsTheWaitBeforeVoting() {
        uptime.onLocalPause(50_900, 53_000);
        assertThat(uptime.sinceMs()).isEqualTo(53_000);
        uptime.onLocalPause(53_900, 54_300);
        assertThat(uptime.sinceMs()).isEqualTo(54_300);
    }

    @Test
    void aBrokerWhoseTimerIsAlwaysLateVotesEventually() {
        for (long nowMs = 50_300; nowMs < 60_000; nowMs += 300) {
            uptime.onLocalPause(nowMs - 300, nowMs);
        }
        assertThat(uptime.sinceMs()).isEqualTo(50_900);
    }

    @Test
    void aLaterPauseDoesNotRestartTheWaitBeforeVoting() {
        uptime.onLocalPause(51_000, 3_651_000);
        assertThat(uptime.sinceMs()).isEqualTo(50_000);
    }
}
