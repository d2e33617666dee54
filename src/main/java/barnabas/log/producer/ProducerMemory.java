package barnabas.log.producer;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the memory for the idempotent producers of all logs of a broker together. When it is used up, the logs that
 * use most of it forget the producers that have been silent longest. So a log with many producers never displaces those
 * of a log with few. Thread-safe.
 */
public final class ProducerMemory {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerMemory.class);

    /**
     * With this limit, a checkpoint with all producers of a log fits into one message on the replication links, and
     * below the size limit for reading checkpoints.
     */
    static final long OF_ONE_LOG_MAX = 128L << 20;

    /** The fair share is computed again when the total has changed by this fraction of the limit. */
    private static final int STEP = 64;

    private final long bytesMax;
    private final AtomicLong bytes = new AtomicLong();
    private final Map<Object, LogAccount> accounts = new ConcurrentHashMap<>();
    private volatile long fairShare;
    private volatile long bytesAtCompute = Long.MIN_VALUE / 2;

    public ProducerMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** The memory that one log uses. Only one thread may use it at a time. */
    final class LogAccount {
        private long used;
        private boolean ended;

        synchronized void use(long now) {
            if (!ended) {
                bytes.addAndGet(now - used);
                used = now;
            }
        }

        private synchronized long used() {
            return used;
        }

        private synchronized void end() {
            use(0);
            ended = true;
        }

        /** The most that this log may use now. */
        long max() {
            return Math.min(OF_ONE_LOG_MAX, bytes.get() <= bytesMax ? Long.MAX_VALUE : fairShare());
        }
    }

    /** Creates the account of a log. It replaces the former account of the same log. */
    LogAccount newAccount(Object log) {
        LogAccount account = new LogAccount();
        LogAccount former = accounts.put(log, account);
        if (former != null) {
            former.end();
        }
        return account;
    }

    /** Releases the account of a log. Call this when the log is deleted. */
    public void release(Object log) {
        LogAccount account = accounts.remove(log);
        if (account != null) {
            account.end();
        }
    }

    long bytes() {
        return bytes.get();
    }

    long bytesMax() {
        return bytesMax;
    }

    private long fairShare() {
        long now = bytes.get();
        if (Math.abs(now - bytesAtCompute) > bytesMax / STEP) {
            fairShare = compute();
            bytesAtCompute = now;
            LOG.warn(
                    "idempotent producers use bytes={} of limits.producer-bytes={}: a partition whose producers use more"
                            + " than bytes={} forgets the most silent ones, whose retries can then be appended twice",
                    now,
                    bytesMax,
                    fairShare);
        }
        return fairShare;
    }

    /** How much each of the largest logs may use, so that all others keep what they have. */
    private long compute() {
        long[] used =
                accounts.values().stream().mapToLong(LogAccount::used).sorted().toArray();
        long left = bytesMax;
        for (int i = 0; i < used.length; i++) {
            long equal = left / (used.length - i);
            if (used[i] > equal) {
                return equal;
            }
            left -= used[i];
        }
        return Long.MAX_VALUE;
    }
}
