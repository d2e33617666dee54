package barnabas.it.streams.ordinary;

import static org.awaitility.Awaitility.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** Work of the user that lasts until the test opens the gate. */
final class Gate {
    /** A fork-join pool would replace a thread that waits for a future. It does not notice a latch. */
    private final CountDownLatch latch = new CountDownLatch(1);

    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private final AtomicInteger arrivals = new AtomicInteger();

    /** Blocks the calling thread. */
    void pass() {
        arrivals.incrementAndGet();
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the user's code was interrupted", interrupted);
        }
    }

    <T> T passIf(boolean condition, T element) {
        if (condition) {
            pass();
        }
        return element;
    }

    /** Blocks no thread. */
    <T> CompletionStage<T> passLater(T element) {
        arrivals.incrementAndGet();
        return opened.thenApply(open -> element);
    }

    void awaitArrivals(int count) {
        await(count + " calls wait at the gate").until(() -> arrivals.get() >= count);
    }

    void open() {
        latch.countDown();
        opened.complete(null);
    }
}
