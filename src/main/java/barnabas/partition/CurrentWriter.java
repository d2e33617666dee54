package barnabas.partition;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.config.TopicSettings;
import barnabas.partition.PhaseCommand.WriterEvent;
import barnabas.partition.ReplicaEvent.Failed;
import barnabas.partition.ReplicaEvent.WriterStopped;
import barnabas.sockets.RunsNextMailbox;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The {@link LogWriter} that a replica has at the moment. Each writer opens an incarnation of the log. Its end, and the
 * results of work that was begun for it, reach the replica as {@link WriterEvent}. Used by the replica's actor only.
 */
final class CurrentWriter implements LogAppender.Work {
    private final ActorContext<ReplicaCommand> context;
    private final ReplicaStorage storage;
    private @Nullable ActorRef<LogWriter.Write> writer;

    CurrentWriter(ActorContext<ReplicaCommand> context, ReplicaStorage storage) {
        this.context = context;
        this.storage = storage;
    }

    ActorRef<LogWriter.Write> ref() {
        return Objects.requireNonNull(writer, "the replica has no writer");
    }

    void start(TopicSettings settings) {
        writer = context.spawnAnonymous(
                storage.prepareWriter(settings, context.getSelf()), MailboxSelector.fromConfig(RunsNextMailbox.ID));
        context.watch(writer);
    }

    /** Stops the writer. From now on, its events are stale. */
    void stop() {
        if (writer != null) {
            context.stop(writer);
            writer = null;
        }
    }

    boolean isStale(WriterEvent event) {
        return !event.writer().equals(writer);
    }

    Behavior<ReplicaCommand> onTerminated(Terminated ended) {
        Throwable cause = ended instanceof ChildFailed failed ? failed.getCause() : null;
        context.getSelf().tell(new WriterEvent(ended.getRef(), new WriterStopped(cause)));
        return Behaviors.same();
    }

    /** Turns the result of asynchronous work into an event of the writer for which the work was begun. */
    @Override
    public <T> void pipe(CompletionStage<T> work, Function<T, ReplicaEvent> done) {
        ActorRef<LogWriter.Write> of = writer;
        if (of != null) {
            context.pipeToSelf(
                    work,
                    (result, cause) -> new WriterEvent(of, cause == null ? done.apply(result) : new Failed(cause)));
        }
    }
}
