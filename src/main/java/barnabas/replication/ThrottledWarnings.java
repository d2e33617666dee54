package barnabas.replication;

import barnabas.model.BrokerId;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why connections were closed and requests refused, at most once in ten seconds for each peer, because a peer could
 * fill the log otherwise. Thread-safe.
 */
public final class ThrottledWarnings {
    static final long QUIET_MS = 10_000;
    private static final int KNOWN_MAX = 256;
    private static final Logger LOG = LoggerFactory.getLogger(ThrottledWarnings.class);

    private final Map<String, Long> lastWarnedMs = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > KNOWN_MAX;
        }
    };

    private final String subject;

    /** @param subject the first word of each line */
    public ThrottledWarnings(String subject) {
        this.subject = subject;
    }

    /** A connection of this peer was closed. */
    public void closed(String peer, String what, long nowMs) {
        if (mayLog(peer, nowMs)) {
            LOG.warn("{} peer={} closed: {}", subject, peer, what);
        }
    }

    void refused(BrokerId peer, String reason, long nowMs) {
        if (mayLog(peer.toString(), nowMs)) {
            LOG.warn("{} broker-id={} request refused: {}", subject, peer, reason);
        }
    }

    private synchronized boolean mayLog(String peer, long nowMs) {
        Long last = lastWarnedMs.get(peer);
        if (last != null && nowMs - last < QUIET_MS) {
            return false;
        }
        lastWarnedMs.remove(peer);
        lastWarnedMs.put(peer, nowMs);
        return true;
    }
}
