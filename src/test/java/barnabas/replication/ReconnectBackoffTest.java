package barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReconnectBackoffTest {
    private final ReconnectBackoff backoff = new ReconnectBackoff();

    /** Rule T4: the port of a killed process may accept the first attempt. */
    @Test
    void afterASessionOnlyTheThirdAttemptWaits() {
        backoff.onOpened(0);
        backoff.onLost(5000);
        assertThat(backoff.waitMs(5000)).isZero();

        backoff.onFailed(5010);
        assertThat(backoff.waitMs(5010)).isZero();

        backoff.onFailed(5020);
        assertThat(backoff.waitMs(5020)).isEqualTo(50);
    }

    @Test
    void aSessionThatEndsAtOnceCountsAsAFailedAttempt() {
        backoff.onOpened(0);
        backoff.onLost(10);
        assertThat(backoff.waitMs(10)).isEqualTo(50);

        backoff.onFailed(60);
        assertThat(backoff.waitMs(60)).isEqualTo(100);
    }
}
