package barnabas.access;

import java.net.InetAddress;
import org.apache.kafka.server.authorizer.internals.CidrUtils;
import org.jspecify.annotations.Nullable;

/** The host of an ACL: {@code *}, an IP address, or a range of them such as {@code 10.0.0.0/8} (KIP-1276). */
public final class AclHosts {
    static final String ANY = "*";

    private AclHosts() {}

    /** Whether the text is meant as a range. It need not be a valid one. */
    public static boolean isRange(String host) {
        return host.contains("/");
    }

    /** An IPv6 address can be written in several ways, so the addresses are compared and not the texts. */
    static boolean matches(String host, InetAddress address) {
        if (isRange(host)) {
            return beginsWithAddress(host) && CidrUtils.isInRange(withoutZone(address.getHostAddress()), host);
        }
        return host.equals(ANY) || host.equals(address.getHostAddress()) || address.equals(IpAddresses.parse(host));
    }

    /** A sentence that says why no client can ever have this host; null if one can. */
    public static @Nullable String whyNeverMatches(String host) {
        boolean isValid =
                isRange(host) ? isValidRange(host) : host.equals(ANY) || IpAddresses.parse(withoutZone(host)) != null;
        return isValid
                ? null
                : "The host '" + host
                        + "' can never match, because brokers know no names of hosts: give one IP address,"
                        + " or a range such as 10.0.0.0/8 or 2001:db8::/32.";
    }

    private static boolean isValidRange(String range) {
        try {
            if (!beginsWithAddress(range)) {
                return false;
            }
            CidrUtils.validate(range);
            return true;
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    /** Kafka's class would ask a name server about anything else, and so block a request's thread. */
    private static boolean beginsWithAddress(String range) {
        return IpAddresses.parse(range.substring(0, range.indexOf('/'))) != null;
    }

    /** What follows % names a network interface of one broker, which this machine need not have. */
    public static String withoutZone(String address) {
        int zone = address.indexOf('%');
        return zone >= 0 && address.contains(":") ? address.substring(0, zone) : address;
    }
}
