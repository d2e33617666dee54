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
        assertThat(silenceTimeout.ms(18_999)).isEqualTo(5000);
        assertThat(silenceTimeout.ms(19_000)).isEqualTo(1000);
    }
}
