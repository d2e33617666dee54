package barnabas.client.consume;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PrefetchTest {
    @Test
    void theLastRecordsAreLeftToAFetchThatCanBringThemAll() {
        Prefetch prefetch = new Prefetch(new ShareOptions(500, 2, Duration.ofMinutes(5)));
        prefetch.onDemand();
        assertThat(prefetch.needsRecordBeyond(1)).isTrue();
        assertThat(prefetch.needsRecordBeyond(2)).isFalse();
        prefetch.onTaken(0);
        prefetch.onTaken(0);
        prefetch.onDemand();
        assertThat(prefetch.needsRecordBeyond(0)).as("a stream that goes on").isTrue();
    }

    @Test
    void aStreamWithAKnownEndHasAWholeBufferUntilThatEndIsNear() {
        Prefetch prefetch = new Prefetch(new ShareOptions(500, 10_000, Duration.ofMinutes(5)));
        for (int left = 9_999; left >= 0; left--) {
            prefetch.onTaken(0);
            assertThat(prefetch.perBroker(1, 0)).as("left=%d", left).isLessThanOrEqualTo(Math.max(0, left - 500));
            if (left == 5_000) {
                assertThat(prefetch.perBroker(1, 0)).isEqualTo(500);
            }
        }
    }
}
