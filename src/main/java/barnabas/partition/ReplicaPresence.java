package barnabas.partition;

import akka.actor.typed.ActorRef;
import barnabas.model.PartitionId;
import barnabas.replication.RaftLink;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * What readers and other brokers see of a replica while its drivers come and go. Readers keep their
 * {@link LocalReplica} while the log is opened again. Used by the replica's actor only.
 */
final class ReplicaPresence {
    private final ReplicaContext shared;
    private final PartitionId id;
    private final ActorRef<ReplicaCommand> actor;
    private @Nullable LocalReplica local;
    private @Nullable RaftDriver driver;
    /** Continues to announce that this replica leads while its log is not open. */
    private @Nullable RaftLink keptLink;

    ReplicaPresence(ReplicaContext shared, PartitionId id, ActorRef<ReplicaCommand> actor) {
        this.shared = shared;
        this.id = id;
        this.actor = actor;
    }

    /** Returns the replica through which readers are to see the state of this driver. */
    LocalReplica attach(RaftDriver next) {
        if (local == null) {
            local = new LocalReplica(id, actor, shared, next.published());
        }
        driver = next;
        keptLink = null; // the driver's link has taken its place
        return local;
    }

    boolean isCurrent(@Nullable LocalReplica replica) {
        return replica == local;
    }

    /** Ends the driver, which refuses its requests. Readers and other brokers learn that this replica does not lead. */
    void endDriver(Errors error, String message) {
        RaftDriver ending = driver;
        driver = null;
        if (ending != null) {
            ending.link().leave();
            ending.end(error, message);
            if (local != null) {
                local.publish(ending.published().withoutLead());
            }
        }
    }

    /**
     * Ends the driver while the log is opened again. A single voter continues to serve its committed records, because
     * nobody else can lead or change them.
     */
    void endDriverForNow(String reason) {
        RaftDriver ending = driver;
        if (ending != null && local != null && ending.leadsAsOnlyVoter()) {
            driver = null;
            ending.end(Errors.KAFKA_STORAGE_ERROR, reason);
            local.publish(ending.published());
            keptLink = ending.link();
        } else {
            endDriver(Errors.KAFKA_STORAGE_ERROR, reason);
        }
    }

    void closeToReaders() {
        if (keptLink != null) {
            keptLink.leave();
            keptLink = null;
        }
        if (local != null) {
            // In this order: the second call wakes waiting readers, which then look for another replica.
            shared.registry().closed(local);
            local.close();
        }
    }

    /** Closes the replica to readers. They get a new one if the log is opened again. */
    void discard() {
        closeToReaders();
        local = null;
    }
}
