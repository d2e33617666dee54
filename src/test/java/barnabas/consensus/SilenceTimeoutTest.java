package barnabas.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SilenceTimeoutTest {
    private final SilenceTimeout silenceTimeout = new SilenceTimeout(1000);

    private void late(long... times) {
        for (long time : times) {
            silenceTimeout.onLocalPause(time);
        }
    }

    @Test
    void aSilentBrokerCountsAsDeadAfterOneElectionTimeout() {
        assertThat(silenceTimeout.ms(0)).isEqualTo(1000);
    }

    @Test
    void aPauseOfThisBrokerChangesNothing() {
        late(0, 9000, 15_000);
        assertThat(silenceTimeout.ms(15_000)).isEqualTo(1000);
    }

    @Test
    void aBrokerWithTooLittleProcessorTimeWaitsLonger() {
        late(0, 4000, 9000);
        assertThat(silenceTimeout.ms(9000)).isEqualTo(5000);
    }

    /** A broker that was short of processor time while it started must not delay the next failover. */
    @Test
    void theLongerWaitEndsWhenTheTimerHasBeenOnTimeForTwoSeconds() {
        late(0, 500, 1000);

        assertThat(silenceTimeout.ms(2999)).isEqualTo(5000);
        assertThat(silenceTimeout.ms(3000)).isEqualTo(1000);
    }

    @Test
    void oneMoreLateTimerBringsTheLongerWaitBack() {
        late(0, 500, 1000, 8000);

        assertThat(silenceTimeout.ms(8000)).isEqualTo(5000);
    }
}
