package barnabas.management.access;

import akka.http.javadsl.model.Host;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The host names that a port accepts in the {@code Host} header. This protects a port without authentication on a
 * loopback address.
 *
 * <p>A foreign web page can make its own host name point to this machine (DNS rebinding). The browser then takes the
 * port for a part of the foreign site, and lets the page read the answers. But it still sends the foreign name as
 * {@code Host}. So the port answers only requests that use one of its own names.
 */
public final class HostHeaderCheck {
    /**
     * Accepts all names. Used for ports that require a password or TLS, and for those that are open to the network
     * anyway.
     */
    public static final HostHeaderCheck ANY = new HostHeaderCheck(null);

    private static final String LOCALHOST = "localhost";

    private final @Nullable Set<String> configured;

    private HostHeaderCheck(@Nullable Set<String> configured) {
        this.configured = configured;
    }

    /**
     * Accepts the loopback addresses, {@code localhost} with its subdomains, and the configured names. RFC 6761
     * guarantees that {@code localhost} is never another machine.
     */
    public static HostHeaderCheck loopbackAnd(String... configured) {
        return new HostHeaderCheck(
                Arrays.stream(configured).map(HostHeaderCheck::canonical).collect(Collectors.toSet()));
    }

    /** @param host from the {@code Host} header */
    boolean accepts(Host host) {
        String name = canonical(host.address());
        return configured == null
                || configured.contains(name)
                || name.equals(LOCALHOST)
                || name.endsWith("." + LOCALHOST)
                || isLoopback(host);
    }

    /** Checks numeric addresses only, so there is no DNS lookup. */
    private static boolean isLoopback(Host host) {
        if (!host.isIPv4() && !host.isIPv6()) {
            return false;
        }
        for (InetAddress address : host.getInetAddresses()) {
            return address.isLoopbackAddress();
        }
        return false;
    }

    /** Ignores upper case, and the dot at the end of a fully qualified name. */
    private static String canonical(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }
}
