package barnabas.access;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/**
 * What one client may do. It remembers its decisions until the rules change, because a client repeats its requests.
 * Thread-safe.
 */
public final class Permissions {
    /** The only resource of the type CLUSTER. */
    public static final String CLUSTER = "kafka-cluster";

    private static final int REMEMBERED_MAX = 1024;
    /** The operations have codes below this number. */
    private static final int CODES = 16;

    /** An operation on a resource. */
    public record Wanted(AclOperation operation, ResourceType type, String name) {}

    /** Decisions by some rules. The lower half of a number says which operations are known, the upper one the results. */
    private record Remembered(Acls by, Map<ResourceType, Map<String, AtomicInteger>> decisions, AtomicInteger count) {
        Remembered(Acls by) {
            this(by, new ConcurrentHashMap<>(), new AtomicInteger());
        }
    }

    private final Authorizer authorizer;
    private final Client client;
    private final boolean unlimited;
    private volatile Remembered remembered = new Remembered(Acls.NONE);

    public Permissions(Authorizer authorizer, Client client) {
        this.authorizer = authorizer;
        this.client = client;
        this.unlimited = authorizer.mode() == Authorizer.Mode.OFF || authorizer.isSuperUser(client);
    }

    public Client client() {
        return client;
    }

    /** Whether the client may do everything, so that no request needs a check. */
    public boolean areUnlimited() {
        return unlimited;
    }

    /**
     * Whether the client may carry out a request that names the resource. If not, that is reported.
     *
     * @param request the name of the API
     */
    public boolean allow(String request, AclOperation operation, ResourceType type, String name) {
        if (rulesAllow(operation, type, name)) {
            return true;
        }
        boolean refused = authorizer.mode() == Authorizer.Mode.ON;
        authorizer
                .audit()
                .denied(
                        client,
                        request,
                        new Wanted(operation, type, name),
                        authorizer
                                .acls()
                                .get()
                                .decide(client, operation, type, name)
                                .because(),
                        refused);
        return !refused;
    }

    /** The same for the cluster as a whole. */
    public boolean allowOnCluster(String request, AclOperation operation) {
        return allow(request, operation, ResourceType.CLUSTER, CLUSTER);
    }

    /**
     * Whether the rules allow it, also if they are only observed. Reports nothing. Where either of two permissions is
     * enough, ask this for the first and {@link #allow} for the second.
     */
    public boolean rulesAllow(AclOperation operation, ResourceType type, String name) {
        if (unlimited) {
            return true;
        }
        Acls acls = authorizer.acls().get();
        Remembered known = remembered;
        if (known.by() != acls) {
            known = new Remembered(acls);
            remembered = known;
        }
        Map<String, AtomicInteger> ofType = known.decisions().get(type);
        AtomicInteger decided = ofType == null ? null : ofType.get(name);
        int bits = decided == null ? 0 : decided.get();
        if ((bits & (1 << operation.code())) != 0) {
            return (bits & (1 << (operation.code() + CODES))) != 0;
        }
        boolean allowed = decide(acls, operation, type, name);
        remember(known, operation, type, name, allowed);
        return allowed;
    }

    /** Whether the client may know of a resource that it has not named. Never decides whether a request is refused. */
    public boolean mayKnowOf(AclOperation operation, ResourceType type, String name) {
        return authorizer.mode() != Authorizer.Mode.ON || rulesAllow(operation, type, name);
    }

    /** Whether the rules let the client write to at least one topic. That allows it to be an idempotent producer. */
    public boolean mayWriteToAnyTopic() {
        // Kafka asks for a topic with this name first. It decides for resources without a rule.
        return rulesAllow(AclOperation.WRITE, ResourceType.TOPIC, "hardcode")
                || authorizer.acls().get().allowsOnAny(client, AclOperation.WRITE, ResourceType.TOPIC);
    }

    /** The bits of those operations that the client may perform on a resource (KIP-430). */
    public int operations(int possible, ResourceType type, String name) {
        int allowed = 0;
        for (AclOperation operation : AclOperation.values()) {
            int bit = 1 << operation.code();
            if ((possible & bit) != 0 && mayKnowOf(operation, type, name)) {
                allowed |= bit;
            }
        }
        return allowed;
    }

    private boolean decide(Acls acls, AclOperation operation, ResourceType type, String name) {
        Acls.Verdict verdict = acls.decide(client, operation, type, name);
        return verdict.allowed() || (!verdict.anyRule() && authorizer.allowIfNoAcl());
    }

    private static void remember(
            Remembered known, AclOperation operation, ResourceType type, String name, boolean allowed) {
        if (known.count().incrementAndGet() > REMEMBERED_MAX) {
            known.decisions().clear();
            known.count().set(0);
        }
        int bits = (1 << operation.code()) | (allowed ? 1 << (operation.code() + CODES) : 0);
        known.decisions()
                .computeIfAbsent(type, first -> new ConcurrentHashMap<>())
                .computeIfAbsent(name, first -> new AtomicInteger())
                .accumulateAndGet(bits, (before, more) -> before | more);
    }
}
