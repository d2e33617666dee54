package barnabas.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * All ACLs of a cluster, with an index by resource. A decision looks up the whole name, the rules for all names, and one
 * prefix for each length that occurs. Immutable.
 */
public final class Acls {
    public static final Acls NONE = new Acls(HashTreePSet.empty(), HashTreePMap.empty(), HashTreePMap.empty());

    /** The rules of a broker that has not read them yet. Unlike {@link #NONE}, any resource may have a rule. */
    public static final Acls NOT_LOADED = new Acls(HashTreePSet.empty(), HashTreePMap.empty(), HashTreePMap.empty());

    /** The literal name whose rules apply to every resource of a type. */
    private static final String ANY = ResourcePattern.WILDCARD_RESOURCE;

    private record Resource(ResourceType type, PatternType pattern, String name) {
        static Resource of(Acl acl) {
            return new Resource(acl.type(), acl.pattern(), acl.name());
        }
    }

    /**
     * A decision and its reason.
     *
     * @param because the rule that decides; null if none does
     * @param anyRule whether any rule names the resource or may do so, for any principal and operation
     */
    public record Verdict(boolean allowed, @Nullable Acl because, boolean anyRule) {}

    private final PSet<Acl> all;
    private final PMap<Resource, PSet<Acl>> byResource;
    /** How many prefixes of each length there are. */
    private final PMap<ResourceType, PMap<Integer, Integer>> prefixLengths;

    private Acls(
            PSet<Acl> all,
            PMap<Resource, PSet<Acl>> byResource,
            PMap<ResourceType, PMap<Integer, Integer>> prefixLengths) {
        this.all = all;
        this.byResource = byResource;
        this.prefixLengths = prefixLengths;
    }

    public Set<Acl> all() {
        return all;
    }

    public Acls with(Acl acl) {
        if (all.contains(acl)) {
            return this;
        }
        Resource resource = Resource.of(acl);
        PSet<Acl> existing = byResource.getOrDefault(resource, HashTreePSet.empty());
        return new Acls(
                all.plus(acl),
                byResource.plus(resource, existing.plus(acl)),
                existing.isEmpty() ? adjustPrefixLengths(resource, 1) : prefixLengths);
    }

    public Acls without(Acl acl) {
        if (!all.contains(acl)) {
            return this;
        }
        Resource resource = Resource.of(acl);
        PSet<Acl> left = byResource.getOrDefault(resource, HashTreePSet.empty()).minus(acl);
        return new Acls(
                all.minus(acl),
                left.isEmpty() ? byResource.minus(resource) : byResource.plus(resource, left),
                left.isEmpty() ? adjustPrefixLengths(resource, -1) : prefixLengths);
    }

    private PMap<ResourceType, PMap<Integer, Integer>> adjustPrefixLengths(Resource resource, int more) {
        if (resource.pattern() != PatternType.PREFIXED) {
            return prefixLengths;
        }
        PMap<Integer, Integer> lengths = prefixLengths.getOrDefault(resource.type(), HashTreePMap.empty());
        int length = resource.name().length();
        int count = lengths.getOrDefault(length, 0) + more;
        return prefixLengths.plus(resource.type(), count == 0 ? lengths.minus(length) : lengths.plus(length, count));
    }

    /** Decides by the rules alone. A DENY counts more than any ALLOW. Without a rule, the request is refused. */
    public Verdict decide(Client client, AclOperation operation, ResourceType type, String name) {
        List<PSet<Acl>> rules = rulesFor(type, name);
        Acl denial = find(
                rules,
                rule -> rule.permission() == AclPermissionType.DENY
                        && covers(rule.operation(), operation)
                        && client.matches(rule));
        if (denial != null) {
            return new Verdict(false, denial, true);
        }
        Acl permission = find(
                rules,
                rule -> rule.permission() == AclPermissionType.ALLOW
                        && (covers(rule.operation(), operation) || implies(rule.operation(), operation))
                        && client.matches(rule));
        return new Verdict(permission != null, permission, !rules.isEmpty() || this == NOT_LOADED);
    }

    /** Whether a rule allows the operation for any host, and none denies it for all. */
    boolean allowsFromSomeHost(KafkaPrincipal principal, AclOperation operation, ResourceType type, String name) {
        List<PSet<Acl>> rules = rulesFor(type, name);
        Predicate<Acl> applies = rule -> rule.isFor(principal) && covers(rule.operation(), operation);
        return find(rules, applies.and(rule -> rule.permission() == AclPermissionType.ALLOW)) != null
                && find(
                                rules,
                                applies.and(rule -> rule.permission() == AclPermissionType.DENY
                                        && rule.host().equals(AclHosts.ANY)))
                        == null;
    }

    private static @Nullable Acl find(List<PSet<Acl>> rules, Predicate<Acl> wanted) {
        for (PSet<Acl> some : rules) {
            for (Acl rule : some) {
                if (wanted.test(rule)) {
                    return rule;
                }
            }
        }
        return null;
    }

    private List<PSet<Acl>> rulesFor(ResourceType type, String name) {
        List<PSet<Acl>> rules = new ArrayList<>();
        add(rules, new Resource(type, PatternType.LITERAL, name));
        if (!name.equals(ANY)) {
            add(rules, new Resource(type, PatternType.LITERAL, ANY));
        }
        for (int length : prefixLengths.getOrDefault(type, HashTreePMap.empty()).keySet()) {
            if (length <= name.length()) {
                add(rules, new Resource(type, PatternType.PREFIXED, name.substring(0, length)));
            }
        }
        return rules;
    }

    private void add(List<PSet<Acl>> rules, Resource resource) {
        PSet<Acl> existing = byResource.get(resource);
        if (existing != null) {
            rules.add(existing);
        }
    }

    private static boolean covers(AclOperation ofRule, AclOperation wanted) {
        return ofRule == wanted || ofRule == AclOperation.ALL;
    }

    /** Only an ALLOW implies other operations, a DENY does not. */
    private static boolean implies(AclOperation allowed, AclOperation wanted) {
        return switch (wanted) {
            case DESCRIBE ->
                allowed == AclOperation.READ
                        || allowed == AclOperation.WRITE
                        || allowed == AclOperation.DELETE
                        || allowed == AclOperation.ALTER;
            case DESCRIBE_CONFIGS -> allowed == AclOperation.ALTER_CONFIGS;
            default -> false;
        };
    }

    /**
     * Whether a client may perform an operation on any resource of a type, whether it exists or not: whether there is
     * an ALLOW that no DENY covers completely.
     */
    public boolean allowsOnAny(Client client, AclOperation operation, ResourceType type) {
        List<Resource> allowed = new ArrayList<>();
        List<Resource> denied = new ArrayList<>();
        for (Map.Entry<Resource, PSet<Acl>> resource : byResource.entrySet()) {
            if (resource.getKey().type() == type) {
                for (Acl rule : resource.getValue()) {
                    if (covers(rule.operation(), operation) && client.matches(rule)) {
                        (rule.permission() == AclPermissionType.ALLOW ? allowed : denied).add(resource.getKey());
                    }
                }
            }
        }
        return allowed.stream().anyMatch(some -> denied.stream().noneMatch(denial -> coversAllOf(denial, some)));
    }

    private static boolean coversAllOf(Resource denied, Resource allowed) {
        if (denied.pattern() == PatternType.PREFIXED) {
            return !(allowed.pattern() == PatternType.LITERAL && allowed.name().equals(ANY))
                    && allowed.name().startsWith(denied.name());
        }
        return denied.name().equals(ANY)
                || (allowed.pattern() == PatternType.LITERAL && allowed.name().equals(denied.name()));
    }

    @Override
    public String toString() {
        return all.size() + " ACLs";
    }
}
