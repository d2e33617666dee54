package barnabas.log;

import barnabas.log.file.LogFile;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open file with a count of its current users, each of whom holds a lease. After {@link #retire}, nobody gets a new
 * lease, and the file is closed when the last one is returned.
 */
final class OpenFile implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OpenFile.class);
    private static final int RETIRED = Integer.MIN_VALUE;

    private final LogFile file;
    /** The number of leases. The sign bit is set once the file is retired. */
    private final AtomicInteger leases = new AtomicInteger(1);

    private volatile boolean recentlyUsed = true;

    OpenFile(LogFile file) {
        this.file = file;
    }

    LogFile file() {
        return file;
    }

    boolean tryLease() {
        for (int seen = leases.get(); seen >= 0; seen = leases.get()) {
            if (leases.compareAndSet(seen, seen + 1)) {
                if (!recentlyUsed) {
                    recentlyUsed = true;
                }
                return true;
            }
        }
        return false;
    }

    /** Returns one lease. */
    @Override
    public void close() {
        if (leases.decrementAndGet() == RETIRED) {
            closeFile();
        }
    }

    /** Grants no further leases. The file is closed when the last one is returned. */
    void retire() {
        int before = leases.getAndUpdate(seen -> seen | RETIRED);
        if (before == 0) {
            closeFile();
        }
    }

    boolean retireIfUnused() {
        if (leases.compareAndSet(0, RETIRED)) {
            closeFile();
            return true;
        }
        return false;
    }

    boolean isRetired() {
        return leases.get() < 0;
    }

    /** Whether it was used since the last call. */
    boolean takeRecentlyUsed() {
        boolean had = recentlyUsed;
        recentlyUsed = false;
        return had;
    }

    private void closeFile() {
        try {
            file.close();
        } catch (IOException e) {
            // Nothing is lost: what counts as flushed was forced, and forcing reports its own errors.
            LOG.warn("a file of a log could not be closed; nothing is lost", e);
        }
    }
}
