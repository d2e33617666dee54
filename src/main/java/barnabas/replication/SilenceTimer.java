package barnabas.replication;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects silent brokers on a thread of its own. On an overloaded broker, the links' actors may notice a dead machine
 * too late (rule T4).
 */
final class SilenceTimer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SilenceTimer.class);

    private final LinkRouter router;
    private final Runnable beforeCheck;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread named = new Thread(task, "barnabas-links-silence");
        named.setDaemon(true);
        return named;
    });

    /** @param beforeCheck runs before each check */
    SilenceTimer(LinkRouter router, Runnable beforeCheck) {
        this.router = router;
        this.beforeCheck = beforeCheck;
        router.firstPeer().thenRun(this::start);
    }

    private void start() {
        thread.scheduleWithFixedDelay(this::check, LinkRouter.TICK_MS, LinkRouter.TICK_MS, TimeUnit.MILLISECONDS);
    }

    private void check() {
        try {
            beforeCheck.run();
            router.checkSilence();
        } catch (RuntimeException bug) {
            LOG.error("checking the links for silent brokers failed", bug); // the next check follows anyway
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
