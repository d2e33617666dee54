package barnabas.journal;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.persistence.AtomicWrite;
import akka.persistence.DeleteMessagesFailure;
import akka.persistence.JournalProtocol.DeleteMessagesTo;
import akka.persistence.JournalProtocol.LoopMessageSuccess;
import akka.persistence.JournalProtocol.RecoverySuccess;
import akka.persistence.JournalProtocol.ReplayMessages;
import akka.persistence.JournalProtocol.ReplayMessagesFailure;
import akka.persistence.JournalProtocol.ReplayedMessage;
import akka.persistence.JournalProtocol.WriteMessageFailure;
import akka.persistence.JournalProtocol.WriteMessageSuccess;
import akka.persistence.JournalProtocol.WriteMessages;
import akka.persistence.JournalProtocol.WriteMessagesFailed;
import akka.persistence.JournalProtocol.WriteMessagesSuccessful$;
import akka.persistence.PersistentEnvelope;
import akka.persistence.PersistentRepr;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The journal of a broker's partitions. It implements Akka's journal protocol itself, so it can answer each writer as
 * soon as its write is done. A plugin that extends Akka's {@code AsyncWriteJournal} answers all writers in the order of
 * their requests, so one slow write delays the answers to all.
 *
 * <p>This actor only keeps the order of each partition's work, so that different partitions are written side by side. A
 * write into the page cache is a task of its own on the actors' threads. Flushing is a separate step of the replica.
 * Everything else runs on the blocking pool, including a write that begins a file or may have to wait for a flush.
 */
public final class PartitionJournalActor extends AbstractActor {
    private final Path folder;
    private final OpenLogs openLogs;
    private final OrderedWork work;
    private final OrderedWork checkpoints;
    private final Map<String, JournaledPartition> partitions = new HashMap<>();

    /** Called by Akka with the plugin's configuration section. */
    public PartitionJournalActor(Config config) {
        Path dir = Path.of(config.getString("dir"));
        Executor blocking = context().system().dispatchers().lookup(config.getString("blocking-dispatcher"));
        this.folder = dir.resolve("partitions");
        this.openLogs = OpenLogs.get(context().system());
        this.work = new OrderedWork(blocking);
        this.checkpoints = new OrderedWork(blocking);
    }

    /** The configuration section with which Akka starts this journal in a data directory. */
    public static Config section(Path dir) {
        return ConfigFactory.parseMap(Map.of(
                "class",
                PartitionJournalActor.class.getName(),
                "dir",
                dir.toString(),
                "blocking-dispatcher",
                "barnabas.journal-blocking-dispatcher",
                // Opening a log after a crash can take long, and replays no event meanwhile.
                "recovery-event-timeout",
                "120s"));
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(WriteMessages.class, this::write)
                .match(OpenLog.Request.class, this::serve)
                .match(ReplayMessages.class, this::recover)
                .match(DeleteMessagesTo.class, this::refuseToDelete)
                .build();
    }

    /** All writes of one request come from one persistent actor. */
    private void write(WriteMessages request) {
        List<PersistentRepr> events = new ArrayList<>();
        CollectionConverters.asJava(request.messages()).forEach(message -> {
            if (message instanceof AtomicWrite write) {
                events.addAll(CollectionConverters.asJava(write.payload()));
            }
        });
        if (events.isEmpty()) {
            answer(request, null);
            return;
        }
        String persistenceId = events.get(0).persistenceId();
        JournaledPartition partition = partitions.get(persistenceId);
        CompletableFuture<Integer> written = new CompletableFuture<>();
        written.whenComplete((bytes, failure) -> answer(request, failure));
        long requestedNanos = System.nanoTime();
        Callable<Integer> write = () -> append(partition, events, requestedNanos);
        if (work.isIdle(persistenceId) && (partition == null || partition.appendsAtOnce(events))) {
            work.submit(persistenceId, write, written, context().dispatcher());
        } else {
            work.submit(persistenceId, write, written);
        }
    }

    private int append(@Nullable JournaledPartition partition, List<PersistentRepr> events, long requestedNanos)
            throws Exception {
        if (partition == null) {
            throw JournaledPartition.notOpen(events.get(0).persistenceId());
        }
        int bytes = partition.append(events, requestedNanos);
        openLogs.writtenCounter().add(bytes);
        return bytes;
    }

    /** Answers as Akka's own journals do: once for the whole request, then once for each of its messages, in order. */
    private void answer(WriteMessages request, @Nullable Throwable failure) {
        ActorRef writer = request.persistentActor();
        int instance = request.actorInstanceId();
        List<PersistentEnvelope> messages = List.copyOf(CollectionConverters.asJava(request.messages()));
        if (failure == null) {
            writer.tell(WriteMessagesSuccessful$.MODULE$, self());
        } else {
            long writes =
                    messages.stream().filter(AtomicWrite.class::isInstance).count();
            writer.tell(new WriteMessagesFailed(failure, (int) writes), self());
        }
        for (PersistentEnvelope message : messages) {
            if (message instanceof AtomicWrite write) {
                for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
                    writer.tell(
                            failure == null
                                    ? new WriteMessageSuccess(event, instance)
                                    : new WriteMessageFailure(event, failure, instance),
                            event.sender());
                }
            } else {
                writer.tell(new LoopMessageSuccess(message.payload(), instance), message.sender());
            }
        }
    }

    /** Refuses the former writer from now on, and replays the log after all work that was requested before. */
    private void recover(ReplayMessages request) {
        ActorRef writer = request.persistentActor();
        CompletableFuture<Long> recovered = new CompletableFuture<>();
        recovered.whenComplete((highest, failure) -> writer.tell(
                failure == null ? new RecoverySuccess(highest) : new ReplayMessagesFailure(failure), self()));
        String persistenceId = request.persistenceId();
        Optional<PartitionPersistenceId> id = PartitionPersistenceId.parse(persistenceId);
        if (id.isEmpty()) {
            recovered.completeExceptionally(new UnsupportedOperationException(
                    "persistenceId=" + persistenceId + " is not a partition: this journal stores only partitions"));
            return;
        }
        JournaledPartition partition = partitions.computeIfAbsent(
                persistenceId, unknown -> new JournaledPartition(id.get(), folder, openLogs, self()));
        partition.fenceWriter();
        EventRange range = new EventRange(request.fromSequenceNr(), request.toSequenceNr(), request.max());
        work.submit(
                persistenceId,
                () -> partition.recover(range, event -> writer.tell(new ReplayedMessage(event), ActorRef.noSender())),
                recovered);
    }

    private void refuseToDelete(DeleteMessagesTo request) {
        Exception refusal = new UnsupportedOperationException("persistenceId=" + request.persistenceId()
                + " is a partition: its events cannot be deleted, because retention deletes its segments");
        request.persistentActor().tell(new DeleteMessagesFailure(refusal, request.toSequenceNr()), self());
    }

    /** Handles a request of a replica for its open log. If the log was shut meanwhile, the request fails. */
    private void serve(OpenLog.Request request) {
        String persistenceId = request.log().id().value();
        JournaledPartition partition = partitions.get(persistenceId);
        if (partition == null || !partition.accepts(request)) {
            request.done()
                    .completeExceptionally(new IllegalStateException(
                            "persistenceId=" + persistenceId + " is no longer open for this incarnation"));
            return;
        }
        if (request instanceof OpenLog.Exclusive<?> exclusive) {
            run(persistenceId, exclusive);
        } else if (request instanceof OpenLog.TakeCheckpoint take) {
            checkpoints.submit(persistenceId, () -> partition.storeCheckpoint(take), take.done());
        } else if (request instanceof OpenLog.AdvanceStart advance) {
            work.submit(persistenceId, () -> partition.advanceStart(advance), advance.done());
        } else if (request instanceof OpenLog.Truncate truncate) {
            partition.fenceWriter();
            work.submit(persistenceId, () -> partition.truncate(truncate), truncate.done());
        } else if (request instanceof OpenLog.BeginAnew anew) {
            partition.fenceWriter();
            work.submit(persistenceId, () -> partition.reset(anew), anew.done());
        } else if (request instanceof OpenLog.Release release) {
            partitions.remove(persistenceId);
            close(partition, release.done());
        }
    }

    private <T> void run(String persistenceId, OpenLog.Exclusive<T> exclusive) {
        work.submit(persistenceId, () -> exclusive.work().on(exclusive.log().log()), exclusive.done());
    }

    private void close(JournaledPartition partition, CompletableFuture<@Nullable Void> done) {
        openLogs.forget(partition.id());
        partition.fenceWriter();
        work.submit(partition.id().value(), partition::close, done);
    }

    @Override
    public void postStop() throws Exception {
        partitions.values().forEach(partition -> close(partition, new CompletableFuture<>()));
        partitions.clear();
        Blocking.awaitClosed(CompletableFuture.allOf(work.idle(), checkpoints.idle()), context());
        super.postStop();
    }
}
