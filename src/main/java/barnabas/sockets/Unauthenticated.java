package barnabas.sockets;

import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the connections to one port that have not authenticated, in all and for each address (decision 38).
 * Thread-safe.
 *
 * <p>At a limit, an old connection is closed for the new one. Refusing the new one would let silent connections lock
 * everybody out. The one that is closed is the oldest of the silent connections, or of those that have sent something,
 * whichever are more. So silent connections cannot displace a client in the middle of its handshake.
 */
public final class Unauthenticated {
    /** The limit of a port for brokers or operators. Few of those connect at the same moment. */
    public static final int INTERNAL_PORT_MAX = 512;

    private static final Duration TIMEOUT_MAX = Duration.ofDays(1);
    private static final Duration WARN_EVERY = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(Unauthenticated.class);

    private final String port;
    private final int limit;
    private final Queues all = new Queues();
    private final Map<InetAddress, Queues> byAddress = new HashMap<>();
    private long warnedAt = System.nanoTime() - WARN_EVERY.toNanos();

    /**
     * @param port its name in the log
     * @param limit the limit for all addresses together. One address gets half of it
     */
    public Unauthenticated(String port, int limit) {
        this.port = port;
        this.limit = limit;
    }

    /** The time for a timer. The setting has no upper limit, and Akka's scheduler refuses times of many months. */
    public static Duration timeout(Duration configured) {
        return configured.compareTo(TIMEOUT_MAX) < 0 ? configured : TIMEOUT_MAX;
    }

    /**
     * Counts a connection that was accepted, and closes another one if a limit is reached.
     *
     * @param close closes this connection. Runs on any thread, and must not block
     */
    public synchronized Entry add(InetAddress from, Runnable close) {
        Entry added = new Entry(from, close);
        Queues same = byAddress.get(from);
        if (same != null && same.size() >= limit / 2) {
            closeOneOf(same);
        } else if (all.size() >= limit) {
            closeOneOf(all);
        }
        all.silent.add(added);
        byAddress.computeIfAbsent(from, first -> new Queues()).silent.add(added);
        return added;
    }

    /** Makes room under another limit of the port. Returns false if all connections have authenticated. */
    public synchronized boolean closeOne() {
        return closeOneOf(all);
    }

    /** The same for the connections of one address. */
    public synchronized boolean closeOneOf(InetAddress from) {
        Queues same = byAddress.get(from);
        return same != null && closeOneOf(same);
    }

    private boolean closeOneOf(Queues full) {
        if (full.size() == 0) {
            return false;
        }
        Entry displaced = full.oldestOfLonger();
        long now = System.nanoTime();
        if (now - warnedAt >= WARN_EVERY.toNanos()) {
            warnedAt = now;
            LOG.warn(
                    "port={} connections={} have not authenticated: closing the oldest for new ones, such as one of"
                            + " address={}",
                    port,
                    full.size(),
                    displaced.from.getHostAddress());
        }
        remove(displaced);
        displaced.close.run();
        return true;
    }

    private synchronized void remove(Entry entry) {
        entry.counted = false;
        all.remove(entry);
        byAddress.computeIfPresent(entry.from, (from, same) -> {
            same.remove(entry);
            return same.size() == 0 ? null : same;
        });
    }

    private synchronized void onReceived(Entry entry) {
        Queues same = byAddress.get(entry.from);
        if (same != null) {
            same.onReceived(entry);
            all.onReceived(entry);
        }
    }

    /** One connection. Its methods cost next to nothing once it is removed, so they can be called for each request. */
    public final class Entry {
        private final InetAddress from;
        private final Runnable close;
        private volatile boolean counted = true;

        private Entry(InetAddress from, Runnable close) {
            this.from = from;
            this.close = close;
        }

        /** The connection has sent something. */
        public void onReceived() {
            if (counted) {
                Unauthenticated.this.onReceived(this);
            }
        }

        /** The connection has authenticated, or is closed. */
        public void remove() {
            if (counted) {
                Unauthenticated.this.remove(this);
            }
        }
    }

    private static final class Queues {
        final Set<Entry> silent = new LinkedHashSet<>();
        final Set<Entry> active = new LinkedHashSet<>();

        int size() {
            return silent.size() + active.size();
        }

        Entry oldestOfLonger() {
            return (silent.size() >= active.size() ? silent : active).iterator().next();
        }

        void onReceived(Entry entry) {
            if (silent.remove(entry)) {
                active.add(entry);
            }
        }

        void remove(Entry entry) {
            silent.remove(entry);
            active.remove(entry);
        }
    }
}
