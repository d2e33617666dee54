package barnabas.access;

import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * Decides what clients may do: by the cluster's ACLs and by what the broker's configuration says about them.
 * Thread-safe.
 *
 * @param superUsers principals that may do everything, such as {@code User:admin}
 * @param allowIfNoAcl whether everybody may use a resource that no rule names
 * @param acls the current rules
 * @param audit gets each refusal
 */
public record Authorizer(Mode mode, Set<String> superUsers, boolean allowIfNoAcl, Supplier<Acls> acls, Audit audit) {
    /** What happens to requests that the rules do not allow. */
    public enum Mode {
        /** They are refused. */
        ON,
        /** They are carried out and reported, so that a running cluster can get its ACLs. */
        OBSERVE,
        /** There are no rules. */
        OFF
    }

    /** Gets what was refused, or would have been. Called on any thread, and must not block. */
    public interface Audit {
        /**
         * A request was not allowed.
         *
         * @param request the name of the API
         * @param because the rule that denies it; null if no rule allows it
         * @param refused false if the mode is {@link Mode#OBSERVE}
         */
        void denied(Client client, String request, Permissions.Wanted wanted, @Nullable Acl because, boolean refused);
    }

    /** Everybody may do everything. */
    public static final Authorizer OFF = new Authorizer(
            Mode.OFF, Set.of(), true, () -> Acls.NONE, (client, request, wanted, because, refused) -> {});

    public Authorizer {
        superUsers = Set.copyOf(superUsers);
    }

    /**
     * Whether a client without a login may be able to create users, from whatever address. With {@link #allowIfNoAcl},
     * the ACLs do not count, because such a client could have created its user first, and then the ACLs.
     */
    public boolean mayLetAnonymousCreateUsers() {
        return mode != Mode.ON
                || allowIfNoAcl
                || superUsers.contains(KafkaPrincipal.ANONYMOUS.toString())
                || acls.get()
                        .allowsFromSomeHost(
                                KafkaPrincipal.ANONYMOUS,
                                AclOperation.ALTER,
                                ResourceType.CLUSTER,
                                Permissions.CLUSTER);
    }

    boolean isSuperUser(Client client) {
        return superUsers.contains(client.principal().toString());
    }
}
