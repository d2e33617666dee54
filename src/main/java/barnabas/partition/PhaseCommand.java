package barnabas.partition;

import akka.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** What can end a phase of a {@link PartitionReplica}: the results of its own work, its timers, and damage. */
sealed interface PhaseCommand extends ReplicaCommand {
    /**
     * An event of the log's incarnation that {@code writer} has opened. Late events of earlier incarnations are
     * ignored, because they say nothing about the log that is open now.
     */
    record WriterEvent(ActorRef<?> writer, ReplicaEvent event) implements PhaseCommand {}

    record Released() implements PhaseCommand {}

    record TimeOut() implements PhaseCommand {}

    record TryAgain() implements PhaseCommand {}

    record SetAside(@Nullable Throwable failure) implements PhaseCommand {}

    /** The contradiction is recorded in {@code state.log}, or could not be. */
    record Marked(@Nullable Throwable failure) implements PhaseCommand {}

    /**
     * A part of the log cannot be read.
     *
     * @param by the replica through which the log was read
     */
    record Unreadable(@Nullable LocalReplica by, Throwable cause) implements PhaseCommand {}

    record CheckRepair() implements PhaseCommand {}

    record Closed(String how, @Nullable Throwable failure) implements PhaseCommand {}
}
