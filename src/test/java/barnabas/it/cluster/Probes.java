package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Clients that work all the time, and how long each of them waits during a fault. */
final class Probes implements AutoCloseable {
    /** How often each partition gets a record. */
    static final Duration INTERVAL = Duration.ofMillis(100);

    /** What was under way when a fault began has arrived by then. */
    private static final Duration UNDER_WAY_MAX = Duration.ofMillis(700);

    private static final Duration CALM_GAP_MAX = Duration.ofMillis(800);

    @FunctionalInterface
    interface Work {
        void run() throws Exception;
    }

    private final String selected;
    private final Map<String, AckGaps> gaps = new LinkedHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean isClosed;

    /** @param selected a regular expression that is searched in the names of the clients */
    Probes(String selected) {
        this.selected = ".*(" + selected + ").*";
    }

    /** Starts a client if it is selected. The client reports each success with the number of its partition. */
    void add(String name, int partitions, Consumer<IntConsumer> start) {
        if (name.matches(selected)) {
            AckGaps own = new AckGaps(partitions);
            gaps.put(name, own);
            start.accept(partition -> own.acked(partition, System.nanoTime()));
        }
    }

    /** Repeats a step of a client on a thread of its own, and closes the client at the end. */
    void repeat(AutoCloseable client, Work step) {
        Thread thread = new Thread(() -> {
            try (client) {
                while (!isClosed) {
                    step.run();
                }
            } catch (Exception failure) {
                failed(failure);
            }
        });
        threads.add(thread);
        thread.start();
    }

    /** The end of a client's stream or thread. Null is no failure. */
    void failed(Throwable failure) {
        if (failure != null && !isClosed) {
            failures.add(failure);
        }
    }

    /** Waits for a second in which all clients work without delay. */
    void awaitCalm() {
        await().atMost(Duration.ofSeconds(90))
                .failFast(() -> assertThat(failures).isEmpty())
                .untilAsserted(() -> {
                    long began = System.nanoTime();
                    gaps.values().forEach(AckGaps::lap);
                    Thread.sleep(1000);
                    assertThat(gaps.keySet())
                            .allMatch(name -> gaps.get(name).allAckedSince(began)
                                    && gaps.get(name).lap().millis() <= CALM_GAP_MAX.toMillis());
                });
    }

    /**
     * The longest wait of each client in milliseconds, after a fault that has just begun. A client that still waits
     * at the end of the patience counts with that time.
     */
    Map<String, Long> waitsMs(Duration patience) {
        long began = System.nanoTime();
        long since = began + UNDER_WAY_MAX.toNanos();
        while (!allHaveWorkedSince(since) && System.nanoTime() - began < patience.toNanos()) {
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
        assertThat(failures).isEmpty();
        Map<String, Long> waits = new LinkedHashMap<>();
        gaps.forEach((name, own) ->
                waits.put(name, own.allAckedSince(since) ? own.lap().millis() : patience.toMillis()));
        return waits;
    }

    boolean allHaveWorkedSince(long nanos) {
        return gaps.values().stream().allMatch(each -> each.allAckedSince(nanos));
    }

    @Override
    public void close() throws InterruptedException {
        isClosed = true;
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
