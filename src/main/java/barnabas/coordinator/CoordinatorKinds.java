package barnabas.coordinator;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.log.WallClock;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of coordinators that a broker runs.
 *
 * @param byTopic one row for each kind: the internal topic that stores its state, and its state machine
 * @param nanos a monotonic clock
 */
public record CoordinatorKinds(
        Map<String, StateMachine.Factory> byTopic, RunningCoordinators running, WallClock clock, LongSupplier nanos) {
    /**
     * Creates the coordinator of a partition of one of the topics.
     *
     * @param replica the running replica of {@code partition} on this broker, null if there is none
     */
    public Behavior<PartitionCoordinator.Command> coordinator(
            PartitionId partition, Supplier<@Nullable Replica> replica) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new PartitionCoordinator(context, timers, partition, replica, this).start()));
    }
}
