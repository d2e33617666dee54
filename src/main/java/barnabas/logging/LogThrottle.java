package barnabas.logging;

import java.util.LinkedHashMap;
import java.util.Map;

/** Admits one log line for each key within a quiet time, so that a peer cannot fill the log. Thread-safe. */
public final class LogThrottle<K> {
    private final long quietMs;
    private final int keysMax;
    /** The key whose last line is oldest comes first. */
    private final Map<K, Long> admittedMs = new LinkedHashMap<>();

    /** @param keysMax how many keys are remembered. A key that was forgotten is admitted again */
    public LogThrottle(long quietMs, int keysMax) {
        this.quietMs = quietMs;
        this.keysMax = keysMax;
    }

    /** For the ports between brokers: one line in ten seconds for each peer. */
    public static LogThrottle<String> ofPeers() {
        return new LogThrottle<>(10_000, 256);
    }

    public synchronized boolean tryAdmit(K key, long nowMs) {
        Long last = admittedMs.get(key);
        if (last != null && nowMs - last < quietMs) {
            return false;
        }
        admittedMs.remove(key);
        admittedMs.put(key, nowMs);
        if (admittedMs.size() > keysMax) {
            admittedMs.remove(admittedMs.keySet().iterator().next());
        }
        return true;
    }
}
