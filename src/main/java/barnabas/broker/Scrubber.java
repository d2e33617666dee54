package barnabas.broker;

import barnabas.log.Pace;
import barnabas.partition.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the logs of all replicas of this broker slowly, again and again. So it finds damage on the disk while other
 * replicas still have the right data, and before a consumer reads there (rule L8). It has a thread of its own, which is
 * never interrupted, because an interrupt would close files that other threads read.
 */
public final class Scrubber implements AutoCloseable {
    /**
     * How much the scrubber may read.
     *
     * @param bytesPerSecond how fast it reads; 0 turns it off
     * @param interval the minimum time from the beginning of one pass over all logs to that of the next
     */
    public record Settings(long bytesPerSecond, Duration interval) {}

    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

    /** A broker that has just started has other things to read. */
    private static final Duration INITIAL_DELAY_MAX = Duration.ofMinutes(1);

    private final Settings settings;
    private final Supplier<Collection<Replica>> replicas;
    private final LongConsumer bytesRead;
    private final Pace pace;
    private final CountDownLatch closed = new CountDownLatch(1);

    private Scrubber(Settings settings, Supplier<Collection<Replica>> replicas, LongConsumer bytesRead) {
        this.settings = settings;
        this.replicas = replicas;
        this.bytesRead = bytesRead;
        this.pace = new Pace(Math.max(1, settings.bytesPerSecond()));
    }

    /**
     * Starts the scrubber's thread, unless the settings turn it off.
     *
     * @param replicas supplies the replicas that are open now
     * @param bytesRead gets the number of bytes after each read
     */
    public static Scrubber start(Settings settings, Supplier<Collection<Replica>> replicas, LongConsumer bytesRead) {
        Scrubber scrubber = new Scrubber(settings, replicas, bytesRead);
        if (settings.bytesPerSecond() > 0) {
            Thread thread = new Thread(scrubber::run, "barnabas-scrubber");
            thread.setDaemon(true);
            thread.start();
        }
        return scrubber;
    }

    /** Stops the thread after the read that is under way. Does not wait for it. */
    @Override
    public void close() {
        closed.countDown();
    }

    private void run() {
        Duration interval = settings.interval();
        boolean continues = pause(interval.compareTo(INITIAL_DELAY_MAX) < 0 ? interval : INITIAL_DELAY_MAX);
        while (continues) {
            long began = System.nanoTime();
            scrubAll();
            continues = pause(interval.minusNanos(System.nanoTime() - began));
        }
    }

    private void scrubAll() {
        List<Replica> all = new ArrayList<>(replicas.get());
        // The order is random, so that all logs are checked in the end even if the broker restarts during each pass.
        Collections.shuffle(all);
        for (Replica replica : all) {
            try {
                replica.scrub(this::recordAndThrottle);
            } catch (RuntimeException bug) {
                LOG.error("partition={} could not be checked for damage", replica.topicPartition(), bug);
            }
            if (closed.getCount() == 0) {
                return;
            }
        }
    }

    private boolean recordAndThrottle(int bytes) {
        bytesRead.accept(bytes);
        return pause(Duration.ofNanos(pace.pauseNanos(bytes, System.nanoTime())));
    }

    /** Waits, and returns whether the scrubber is still open. */
    private boolean pause(Duration duration) {
        try {
            return !closed.await(Math.max(0, duration.toNanos()), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
