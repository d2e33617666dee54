package barnabas.tier;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StoreThreadsTest {
    @Test
    void anErrorEndsTheWorkToo() {
        assertThat(new StoreThreads("test-", 1).call(() -> {
                    throw new NoClassDefFoundError("of the SDK");
                }))
                .failsWithin(Duration.ofSeconds(10))
                .withThrowableThat()
                .withCauseInstanceOf(NoClassDefFoundError.class);
    }
}
