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
import akka.persistence.PersistentEnvelope;
import akka.persistence.PersistentRepr;
import com.typesafe.config.Config;
import java.io.IOException;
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

/**
 * One of a broker's {@link PartitionJournals}. It implements Akka's journal protocol itself, so it can answer each writer as
 * soon as its write is done. A plugin that extends Akka's {@code AsyncWriteJournal} answers all writers in the order of
 * their requests, so one slow write delays the answers to all.
 *
 * <p>This actor keeps the order of each partition's work, and copies small appends into the write cache. A write into the page
 * cache is a task of its own on the actors' threads. Flushing is a separate step of the replica.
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
        List<PersistentRepr> events = new ArrayList<>(1);
        for (var messages = request.messages().iterator(); messages.hasNext(); ) {
            if (messages.next() instanceof AtomicWrite write) {
                for (var payload = write.payload().iterator(); payload.hasNext(); ) {
                    events.add(payload.next());
                }
            }
        }
        if (events.isEmpty()) {
            answer(request, null);
            return;
        }
        String persistenceId = events.get(0).persistenceId();
        JournaledPartition partition = partitions.get(persistenceId);
        long requestedNanos = System.nanoTime();
        JournaledPartition.Cost cost = partition == null || !work.isIdle(persistenceId)
                ? JournaledPartition.Cost.MAY_WAIT
                : partition.costOf(events);
        if (cost == JournaledPartition.Cost.MEMORY) {
            answer(request, appendNow(partition, events, requestedNanos));
            return;
        }
        CompletableFuture<Integer> written = new CompletableFuture<>();
        written.whenComplete((bytes, failure) -> answer(request, failure));
        Callable<Integer> write = () -> append(partition, events, requestedNanos);
        if (cost == JournaledPartition.Cost.PAGE_CACHE) {
            work.submit(persistenceId, write, written, context().dispatcher());
        } else {
            work.submit(persistenceId, write, written);
        }
    }

    /** Returns the failure, or null. */
    private @Nullable Exception appendNow(
            @Nullable JournaledPartition partition, List<PersistentRepr> events, long requestedNanos) {
        try {
            append(partition, events, requestedNanos);
            return null;
        } catch (IOException | RuntimeException failure) {
            return failure;
        }
    }

    private int append(@Nullable JournaledPartition partition, List<PersistentRepr> events, long requestedNanos)
            throws IOException {
        if (partition == null) {
            throw JournaledPartition.notOpen(events.get(0).persistenceId());
        }
        int bytes = partition.append(events, requestedNanos);
        openLogs.writtenCounter().add(bytes);
        return bytes;
    }

    /**
     * Answers once for each message of the request, in order. Akka's own journals first say that the whole request has succeeded,
     * which a typed persistent actor ignores.
     */
    private void answer(WriteMessages request, @Nullable Throwable failure) {
        ActorRef writer = request.persistentActor();
        int instance = request.actorInstanceId();
        if (failure != null) {
            writer.tell(
                    new WriteMessagesFailed(failure, request.messages().count(AtomicWrite.class::isInstance)), self());
        }
        for (var messages = request.messages().iterator(); messages.hasNext(); ) {
            PersistentEnvelope message = messages.next();
            if (message instanceof AtomicWrite write) {
                for (var events = write.payload().iterator(); events.hasNext(); ) {
                    PersistentRepr event = events.next();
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

    private CompletableFuture<Void> closeAll() {
        partitions.values().forEach(partition -> close(partition, new CompletableFuture<>()));
        partitions.clear();
        return CompletableFuture.allOf(work.idle(), checkpoints.idle());
    }

    /** The next instance would open the same logs. */
    @Override
    public void preRestart(Throwable reason, Optional<Object> message) {
        Blocking.awaitClosed(closeAll(), context());
    }

    /**
     * The end of the actor system waits for the logs. If each journal waited here, no thread would be left for their last writes.
     * All stop together, so they wait for a disk that hangs only once.
     */
    @Override
    public void postStop() throws Exception {
        CompletableFuture<Void> closed = Blocking.limited(closeAll(), context());
        context().system().registerOnTermination((Runnable) closed::join);
        super.postStop();
    }
}
