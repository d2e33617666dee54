package barnabas.cluster;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the rate of TLS handshakes on {@code cluster.port} for each address. While connections are reset again and
 * again, Akka's handshakes would leave the links no processor time for theirs (decision 38). Only handshakes with a
 * broker's certificate count, so that no stranger can use up a broker's share. Thread-safe.
 */
final class HandshakeLimit {
    /** Each broker opens three connections, and several brokers can have one address. */
    static final int AT_ONCE = 32;

    static final long INTERVAL_MS = 250;

    /** When the earlier handshakes of an address no longer count. */
    private final Map<InetAddress, Long> forgottenAtMs = new HashMap<>();

    synchronized boolean allows(InetAddress from, long nowMs) {
        return forgottenAtMs.getOrDefault(from, nowMs) - nowMs <= (AT_ONCE - 1) * INTERVAL_MS;
    }

    synchronized void count(InetAddress from, long nowMs) {
        forgottenAtMs.values().removeIf(atMs -> atMs <= nowMs);
        forgottenAtMs.put(from, forgottenAtMs.getOrDefault(from, nowMs) + INTERVAL_MS);
    }
}
