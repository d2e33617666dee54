package barnabas.access;

import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * For whom a decision is made.
 *
 * @param principal such as {@code User:alice}
 */
public record Client(KafkaPrincipal principal, InetAddress address) {
    /** A rule with this principal applies to everybody. */
    private static final String EVERYBODY = KafkaPrincipal.USER_TYPE + ":*";

    boolean matches(Acl acl) {
        return (acl.principal().equals(EVERYBODY) || acl.principal().equals(principal.toString()))
                && AclHosts.matches(acl.host(), address);
    }
}
