package barnabas.access;

import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * For whom a decision is made.
 *
 * @param principal such as {@code User:alice}
 */
public record Client(KafkaPrincipal principal, InetAddress address) {
    private static final String ANY = "*";
    /** A rule with this principal applies to everybody. */
    private static final String EVERYBODY = KafkaPrincipal.USER_TYPE + ":*";

    boolean matches(Acl acl) {
        return (acl.principal().equals(EVERYBODY) || acl.principal().equals(principal.toString()))
                && (acl.host().equals(ANY) || isAt(acl.host()));
    }

    /** An IPv6 address can be written in several ways, so the addresses are compared and not the texts. */
    private boolean isAt(String host) {
        return host.equals(address.getHostAddress())
                || (host.indexOf(':') >= 0 && address.equals(IpAddresses.parse(host)));
    }
}
