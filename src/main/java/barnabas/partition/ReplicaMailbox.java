package barnabas.partition;

import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Sends a replica's actor what it has to process later: timers, and results of work that other threads do. The parts of
 * a {@link RaftDriver} use it instead of calling the driver. Each driver has its own, so it can ignore results for an
 * earlier one. Used by the replica's actor only.
 */
final class ReplicaMailbox {
    private final ActorContext<ReplicaCommand> context;
    private final TimerScheduler<ReplicaCommand> timers;

    ReplicaMailbox(ActorContext<ReplicaCommand> context, TimerScheduler<ReplicaCommand> timers) {
        this.context = context;
        this.timers = timers;
    }

    void tell(ReplicaCommand command) {
        context.getSelf().tell(command);
    }

    /** When the work has ended, sends a command that is made from its result and its failure. One of them is null. */
    <T> void whenDone(CompletionStage<T> work, BiFunction<@Nullable T, @Nullable Throwable, RaftCommand> command) {
        context.pipeToSelf(work, (result, failure) -> new RaftCommand.Later(this, command.apply(result, failure)));
    }

    /** Starts a timer. It replaces an earlier one of the same kind. */
    void startTimer(RaftCommand.Tick timer, Duration delay) {
        timers.startSingleTimer(timer, timer, delay);
    }

    void cancel(RaftCommand.Tick timer) {
        timers.cancel(timer);
    }

    Logger log() {
        return context.getLog();
    }
}
