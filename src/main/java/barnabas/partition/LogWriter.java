package barnabas.partition;

import akka.actor.typed.ActorRef;
import akka.actor.typed.BackoffSupervisorStrategy;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventHandlerBuilder;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.SignalHandler;
import barnabas.journal.PartitionEvent;
import barnabas.journal.PartitionEvent.BatchAppended;
import barnabas.journal.PartitionEvent.BatchesReplayed;
import barnabas.journal.PartitionEvent.Restored;
import barnabas.log.producer.ProducerStates;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Persists what its replica has decided, one write at a time, through the journal that owns the log's files. If the
 * recovery or a write fails, this actor stops, and its replica starts another one (rule L7).
 *
 * <pre>
 * recovering --headers replayed, {@link ReplicaEvent.Recovered} sent--> writing
 * </pre>
 */
final class LogWriter extends EventSourcedBehavior<LogWriter.Write, PartitionEvent, Replayed> {
    /**
     * Batches with their offsets, in order, to be written atomically. The replica sends this only after the write
     * before it was answered.
     */
    record Write(List<BatchAppended> batches) {}

    /**
     * Stops the actor without logging anything. Its replica watches it, learns the reason and logs it once. By default,
     * Akka would log a stack trace for each attempt to open a damaged log.
     */
    private static final BackoffSupervisorStrategy NO_RESTART = SupervisorStrategy.restartWithBackoff(
                    Duration.ofSeconds(1), Duration.ofSeconds(1), 0)
            .withMaxRestarts(0)
            .withLoggingEnabled(false);

    /** Built once, because Akka asks for it with each event. */
    private static final EventHandler<Replayed, PartitionEvent> EVENT_HANDLER =
            EventHandlerBuilder.<Replayed, PartitionEvent>builder()
                    .forAnyState()
                    .onEvent(Restored.class, LogWriter::restored)
                    .onEvent(BatchesReplayed.class, LogWriter::replayed)
                    // The replica has added the batch to its state before the write.
                    .onEvent(BatchAppended.class, (replayed, appended) -> replayed)
                    .build();

    private final ActorContext<Write> context;
    private final String journalPluginId;
    private final Supplier<ProducerStates> noProducers;
    private final ActorRef<ReplicaCommand> replica;

    private LogWriter(
            ActorContext<Write> context,
            PersistenceId persistenceId,
            String journalPluginId,
            Supplier<ProducerStates> noProducers,
            ActorRef<ReplicaCommand> replica) {
        super(persistenceId, NO_RESTART);
        this.context = context;
        this.journalPluginId = journalPluginId;
        this.noProducers = noProducers;
        this.replica = replica;
    }

    static Behavior<Write> create(
            PersistenceId persistenceId,
            String journalPluginId,
            Supplier<ProducerStates> noProducers,
            ActorRef<ReplicaCommand> replica) {
        return Behaviors.setup(context -> new LogWriter(context, persistenceId, journalPluginId, noProducers, replica));
    }

    @Override
    public String journalPluginId() {
        return journalPluginId;
    }

    @Override
    public Replayed emptyState() {
        return new Replayed(noProducers.get());
    }

    @Override
    public CommandHandler<Write, PartitionEvent, Replayed> commandHandler() {
        return this::onWrite;
    }

    @Override
    public EventHandler<Replayed, PartitionEvent> eventHandler() {
        return EVENT_HANDLER;
    }

    @Override
    public SignalHandler<Replayed> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(RecoveryCompleted.instance(), this::onRecovered)
                .build();
    }

    private Effect<PartitionEvent, Replayed> onWrite(Replayed replayed, Write write) {
        List<BatchAppended> batches = write.batches();
        long endOffset = batches.getLast().header().nextOffset();
        return Effect()
                .persist(List.<PartitionEvent>copyOf(batches))
                .thenRun(after -> tell(new ReplicaEvent.Written(endOffset, lastSequenceNumber(context))));
    }

    private void onRecovered(Replayed replayed) {
        tell(new ReplicaEvent.Recovered(replayed, lastSequenceNumber(context)));
    }

    private void tell(ReplicaEvent event) {
        replica.tell(new PhaseCommand.WriterEvent(context.getSelf(), event));
    }

    private static Replayed restored(Replayed replayed, Restored restored) {
        return replayed.restore(restored.checkpoint());
    }

    private static Replayed replayed(Replayed replayed, BatchesReplayed batches) {
        batches.headers()
                .forEach(header -> replayed.found(header, batches.markers().get(header.baseOffset())));
        return replayed;
    }
}
