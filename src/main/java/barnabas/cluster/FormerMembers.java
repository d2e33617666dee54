package barnabas.cluster;

import akka.actor.AbstractExtensionId;
import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import java.util.Set;

/**
 * The addresses of the other members when this broker last ran (rule F1). Akka creates {@link QuorumJoinDecider} by its
 * name, so it gets them through this extension of the actor system. Thread-safe.
 */
final class FormerMembers implements Extension {
    private static final Id ID = new Id();

    private volatile Set<String> nodes = Set.of();

    static FormerMembers of(ActorSystem system) {
        return ID.get(system);
    }

    Set<String> nodes() {
        return nodes;
    }

    void set(Set<String> known) {
        nodes = Set.copyOf(known);
    }

    private static final class Id extends AbstractExtensionId<FormerMembers> {
        @Override
        public FormerMembers createExtension(ExtendedActorSystem system) {
            return new FormerMembers();
        }
    }
}
