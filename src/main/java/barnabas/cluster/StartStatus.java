package barnabas.cluster;

import akka.actor.AbstractExtensionId;
import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import org.jspecify.annotations.Nullable;

/**
 * Tells operators what a broker waits for before it serves clients. {@code /api/cluster} and {@code barnabas doctor}
 * show this text. This is an extension of the actor system because Akka creates {@link QuorumJoinDecider}. Thread-safe.
 */
public final class StartStatus implements Extension {
    private static final Id ID = new Id();

    private volatile boolean serving;
    private volatile boolean askedToJoin;
    private volatile @Nullable String waitsFor;

    public static StartStatus of(ActorSystem system) {
        return ID.get(system);
    }

    /** Null if nothing is known that the broker waits for. */
    public void waitsFor(@Nullable String what) {
        waitsFor = what;
    }

    public @Nullable String waitsFor() {
        return serving ? null : waitsFor;
    }

    void markAskedToJoin() {
        askedToJoin = true;
    }

    /** Whether the broker has found a cluster of other brokers, and has asked to join it. */
    public boolean hasAskedToJoin() {
        return askedToJoin;
    }

    /** From now on, the broker serves clients. */
    public void markServing() {
        serving = true;
    }

    public boolean isServing() {
        return serving;
    }

    private static final class Id extends AbstractExtensionId<StartStatus> {
        @Override
        public StartStatus createExtension(ExtendedActorSystem system) {
            return new StartStatus();
        }
    }
}
