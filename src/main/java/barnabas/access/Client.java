package barnabas.access;

import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * For whom a decision is made.
 *
 * @param principal such as {@code User:alice}
 */
public record Client(KafkaPrincipal principal, InetAddress address) {
    boolean matches(Acl acl) {
        return acl.isFor(principal) && AclHosts.matches(acl.host(), address);
    }
}
