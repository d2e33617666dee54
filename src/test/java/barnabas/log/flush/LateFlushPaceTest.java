package barnabas.log.flush;

import static barnabas.log.flush.LateFlushPace.endOfRound;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LateFlushPaceTest {
    @Test
    void aLateFlushThatIsAheadTakesFewLogs() {
        assertThat(endOfRound(100, 50, 0.1)).isEqualTo(51);
        assertThat(endOfRound(1000, 500, 0.1)).isEqualTo(515);
    }

    @Test
    void aLateFlushThatIsBehindCatchesUp() {
        assertThat(endOfRound(100, 10, 0.4)).isEqualTo(50);
    }

    @Test
    void theLastRoundBeginsBeforeTheOtherFileIsFull() {
        assertThat(endOfRound(100, 10, 0.9)).isEqualTo(100);
    }
}
