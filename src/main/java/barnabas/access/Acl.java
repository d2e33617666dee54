package barnabas.access;

import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * One rule, as Apache Kafka defines it.
 *
 * @param pattern whether {@code name} is a whole name or the beginning of names
 * @param principal such as {@code User:alice}, or {@code User:*} for everybody
 * @param host see {@link AclHosts}
 */
public record Acl(
        ResourceType type,
        PatternType pattern,
        String name,
        String principal,
        String host,
        AclOperation operation,
        AclPermissionType permission) {

    /** A rule with this principal applies to everybody. */
    private static final String EVERYBODY = KafkaPrincipal.USER_TYPE + ":*";

    boolean isFor(KafkaPrincipal user) {
        return principal.equals(EVERYBODY) || principal.equals(user.toString());
    }

    /** The form that filters compare. */
    public AclBinding binding() {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry(principal, host, operation, permission));
    }

    /** Such as {@code DENY READ for User:alice from * on the topics that begin with 'orders-'}. */
    @Override
    public String toString() {
        return permission + " " + operation + " for " + principal + " from " + host + " on "
                + (pattern == PatternType.PREFIXED ? type + " names that begin with '" : type + " '") + name + "'";
    }
}
