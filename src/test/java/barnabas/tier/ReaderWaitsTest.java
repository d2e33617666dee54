package barnabas.tier;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Rule U36. */
class ReaderWaitsTest {
    private long seconds;
    private final ReaderWaits waits =
            new ReaderWaits(() -> Duration.ofSeconds(seconds).toNanos());

    @Test
    void aReaderThatKeepsAskingIsReportedUntilItIsAnswered() {
        waits.onNotLoaded(7, ReaderWait.Cause.CACHE);
        seconds = 5;
        assertThat(waits.longest()).as("the reader may have left").isNull();

        waits.onNotLoaded(7, ReaderWait.Cause.STORE);
        assertThat(waits.longest()).isEqualTo(new ReaderWait(Duration.ofSeconds(5), ReaderWait.Cause.STORE));

        waits.onAnswered(7);
        assertThat(waits.longest()).isNull();
    }

    @Test
    void aReaderThatHasLeftIsForgotten() {
        waits.onNotLoaded(7, ReaderWait.Cause.STORE);
        seconds = 20;
        waits.onNotLoaded(7, ReaderWait.Cause.STORE);
        seconds = 56;

        assertThat(waits.longest()).isNull();
    }
}
