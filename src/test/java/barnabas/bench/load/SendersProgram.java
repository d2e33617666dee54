package barnabas.bench.load;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Runs each sender on its own thread, and prints one line at the end, a {@link SendersOutput}. */
abstract class SendersProgram {
    private final SendersPlan plan;
    private final AtomicLong acked = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicReference<String> because = new AtomicReference<>("");
    private volatile boolean isEnough;

    SendersProgram(SendersPlan plan) {
        this.plan = plan;
    }

    /** Sends until {@link #isEnough}, and returns when everything is answered. */
    abstract void send(int number);

    final SendersPlan plan() {
        return plan;
    }

    final boolean isEnough() {
        return isEnough;
    }

    /** Counts records that were answered. {@code error} is empty if they were acknowledged. */
    final void answered(int records, String error) {
        (error.isEmpty() ? acked : failed).addAndGet(records);
        if (!error.isEmpty()) {
            because.compareAndSet("", error);
        }
    }

    final void run() throws InterruptedException, JsonProcessingException {
        System.out.println(new ObjectMapper().writeValueAsString(measure()));
    }

    final SendersOutput measure() throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < plan.senders(); i++) {
            int number = i;
            Thread thread = new Thread(() -> send(number), "sender " + i);
            thread.start();
            threads.add(thread);
        }
        TimeUnit.SECONDS.sleep(plan.warmUpSeconds());
        long ackedBefore = acked.get();
        long begun = System.nanoTime();
        TimeUnit.SECONDS.sleep(plan.seconds());
        double perSecond = (acked.get() - ackedBefore) / ((System.nanoTime() - begun) / 1e9);
        isEnough = true;
        for (Thread thread : threads) {
            thread.join();
        }
        return new SendersOutput(acked.get(), failed.get(), perSecond, because.get());
    }
}
