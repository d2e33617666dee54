package barnabas.server;

import barnabas.access.IpAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses of the hosts that a setting names. As in Kafka, a name is looked up once. That can take seconds, so it
 * happens in the background. Thread-safe.
 */
final class HostAddresses implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HostAddresses.class);
    private static final Duration RETRY_AFTER = Duration.ofMinutes(1);

    private final Map<String, List<InetAddress>> known = new ConcurrentHashMap<>();
    private final Thread lookups;

    /** @param onFound called on another thread, when {@link #byAddress} knows a further name */
    HostAddresses(Set<String> hosts, Runnable onFound) {
        for (String host : hosts) {
            InetAddress address = IpAddresses.parse(host);
            if (address != null) {
                known.put(host, List.of(address));
            }
        }
        lookups = Thread.ofVirtual().name("host-lookups").start(() -> lookUpAll(hosts, onFound));
    }

    private void lookUpAll(Set<String> hosts, Runnable onFound) {
        try {
            while (known.size() < hosts.size()) {
                hosts.stream().filter(host -> !known.containsKey(host)).forEach(host -> lookUp(host, onFound));
                if (known.size() < hosts.size()) {
                    Thread.sleep(RETRY_AFTER);
                }
            }
        } catch (InterruptedException closed) {
            // The setting has changed, or the broker stops.
        }
    }

    private void lookUp(String host, Runnable onFound) {
        try {
            known.put(host, List.of(InetAddress.getAllByName(host)));
            onFound.run();
        } catch (UnknownHostException unknown) {
            LOG.error(
                    "host={} has no address, so its limit of connections does not apply; trying again in a minute",
                    host);
        }
    }

    /** The same limits by address, as far as the addresses are known. Of two limits for one address, the lower one counts. */
    Map<InetAddress, Integer> byAddress(Map<String, Integer> byHost) {
        Map<InetAddress, Integer> limits = new HashMap<>();
        byHost.forEach((host, limit) ->
                known.getOrDefault(host, List.of()).forEach(address -> limits.merge(address, limit, Math::min)));
        return limits;
    }

    @Override
    public void close() {
        lookups.interrupt();
    }
}
