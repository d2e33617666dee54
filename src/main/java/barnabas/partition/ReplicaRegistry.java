package barnabas.partition;

import akka.actor.typed.ActorRef;
import barnabas.model.PartitionId;

/** Where the replicas of a broker register. Called on the threads of their actors, so it must not block. */
public interface ReplicaRegistry {
    /** An actor has begun to open its replica, and should be watched. */
    void starting(PartitionId partition, ActorRef<ReplicaCommand> replica);

    /** The replica is available. */
    void opened(Replica replica);

    /** A replica has begun or ceased to lead, or has another epoch. */
    default void leadershipChanged() {}

    /** The replica is no longer available. */
    void closed(Replica replica);
}
