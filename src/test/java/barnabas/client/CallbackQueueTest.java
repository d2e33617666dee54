package barnabas.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallbackQueueTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void aQueueInOrderKeepsItsOrderAlthoughATaskBlocks() {
        CallbackQueue queue = CallbackQueue.inOrder();
        List<Integer> ran = new ArrayList<>();
        queue.execute(() -> {
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            ran.add(0);
        });
        IntStream.range(1, 100).forEach(i -> queue.execute(() -> ran.add(i)));

        assertThat(CompletableFuture.supplyAsync(() -> ran, queue))
                .succeedsWithin(TIMEOUT)
                .isEqualTo(IntStream.range(0, 100).boxed().toList());
    }

    @Test
    void aCallbackMayWaitForALaterResultOfTheSameQueue() {
        CallbackQueue queue = CallbackQueue.forResults();

        var outer = CompletableFuture.supplyAsync(
                () -> queue.relay(CompletableFuture.completedFuture("later")).join(), queue);

        assertThat(outer).succeedsWithin(TIMEOUT).isEqualTo("later");
    }

    @Test
    void aCallbackThatNeverLooksBlockedIsOvertakenToo() {
        CallbackQueue queue = CallbackQueue.forResults();
        var later = new CompletableFuture<String>();
        queue.execute(() -> {
            while (!later.isDone()) {
                Thread.onSpinWait();
            }
        });

        queue.execute(() -> later.complete("later"));

        try {
            assertThat(later).succeedsWithin(TIMEOUT).isEqualTo("later");
        } finally {
            later.cancel(false);
        }
    }

    @Test
    void aTaskThatThrowsDoesNotStopTheQueue() {
        CallbackQueue queue = CallbackQueue.inOrder();
        queue.execute(() -> {
            throw new IllegalStateException("expected by the test");
        });

        assertThat(CompletableFuture.supplyAsync(() -> "next", queue))
                .succeedsWithin(TIMEOUT)
                .isEqualTo("next");
    }
}
