package barnabas.management.clients;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The responses on users, ACLs and quotas. The next page begins after {@code next}, which is null on the last one.
 * Renaming a component renames a JSON field, and breaks clients.
 */
final class ClientViews {

    private ClientViews() {}

    record Users(List<User> users, @Nullable String next) {}

    record User(String name, List<Credential> credentials) {}

    record Credential(String mechanism, int iterations) {}

    /** {@code mode} is "on", "observe" or "off": whether the broker that answers enforces the ACLs. */
    record Acls(String mode, List<Acl> acls, @Nullable String next) {}

    /** The values are those of Kafka's tools, such as ALLOW, READ, TOPIC and PREFIXED. */
    record Acl(
            String principal,
            String host,
            String permission,
            String operation,
            String resourceType,
            String patternType,
            String resourceName) {}

    record Quotas(List<Quota> quotas, @Nullable String next) {}

    /**
     * Each of {@code user}, {@code clientId} and {@code ip} is null if the quota does not depend on it, and empty if it
     * is the default. {@code limits} has Kafka's names, such as {@code producer_byte_rate}.
     */
    record Quota(
            @Nullable String user,
            @Nullable String clientId,
            @Nullable String ip,
            Map<String, Double> limits) {}
}
