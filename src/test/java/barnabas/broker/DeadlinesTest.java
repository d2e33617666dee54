package barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class DeadlinesTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    void eachStageThatDoesNotCompleteFailsAfterItsOwnTime() {
        Deadlines deadlines = new Deadlines(Duration.ofMillis(20));
        // The second round begins when no timer runs any more.
        for (int round = 0; round < 2; round++) {
            CompletableFuture<String> never = new CompletableFuture<>();
            CompletionStage<String> first = deadlines.limit(never);
            long began = System.nanoTime();
            CompletionStage<String> second = deadlines.limit(never);

            assertThat(first).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(TimeoutException.class);
            assertThat(second).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(TimeoutException.class);
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(Duration.ofMillis(20));
            assertThat(never).isNotDone();
        }
    }

    @Test
    void aStageThatCompletesInTimeKeepsItsResult() {
        CompletableFuture<String> stage = new CompletableFuture<>();
        CompletionStage<String> limited = new Deadlines(PATIENCE).limit(stage);

        stage.complete("done");

        assertThat(limited).isCompletedWithValue("done");
    }
}
