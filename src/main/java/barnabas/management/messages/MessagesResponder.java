package barnabas.management.messages;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.broker.BrokerService;
import barnabas.broker.MetadataCache;
import barnabas.broker.ProduceGate;
import barnabas.broker.ReplicaDirectory;
import barnabas.metrics.Meters;
import barnabas.model.InternalTopicNames;
import barnabas.partition.FetchResult;
import barnabas.partition.ProduceResult;
import barnabas.partition.Replica;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The actor on each broker that reads and writes records for the management ports of all brokers. These do not use the
 * Kafka ports, where they would need a certificate or a password.
 */
public final class MessagesResponder {
    /**
     * The actor's name, directly under the guardian. Batches may be large, so it is among the
     * {@code large-message-destinations}.
     */
    public static final String NAME = "messages";

    /** Brokers answer from this feature level on. */
    public static final int LEVEL = 2;

    /** Brokers answer {@link FindOutcomes} from this feature level on. */
    static final int OUTCOMES_LEVEL = 3;

    /** Limit for the batches in one answer. They have to fit into one message between brokers. */
    static final int BYTES_MAX = 1 << 20;

    private static final int WRITTEN_WITHIN_MS = 5000;
    private static final short ACKS_ALL = -1;
    /** Shorter than the other broker waits for the answer. */
    private static final Duration STORE_WAIT = Duration.ofSeconds(2);

    private static final int ANY_EPOCH = -1;

    public sealed interface Command extends BrokerService.Message {}

    /** A response, which may be large. */
    sealed interface Answer extends BrokerService.Message {}

    record Position(int partition, long offset) {}

    /**
     * Requests batches from replicas on this broker. The response is {@link Batches}.
     *
     * @param skipped how many bytes of a batch the other broker has already, if there is only one position. A batch can
     *     be larger than an answer
     */
    record Read(String topic, List<Position> from, int skipped, ActorRef<Batches> replyTo) implements Command {}

    /** Partitions that are missing have nothing to read, or did not fit. */
    record Batches(List<Part> parts) implements Answer {}

    /**
     * What was read from a partition.
     *
     * @param start where its log begins
     * @param size of the batches in bytes
     * @param bytes all of them, or a part of a single large one
     */
    record Part(int partition, Errors error, long start, int size, ByteBuffer bytes) {}

    /** A record of a transaction. */
    record Transactional(int partition, long offset, long producerId) {}

    /** Asks how the transactions of some records have ended. The response is {@link Outcomes}. */
    record FindOutcomes(String topic, List<Transactional> records, ActorRef<Outcomes> replyTo) implements Command {}

    /** In the order of the records, with the words of {@link TransactionOutcome}. */
    record Outcomes(List<String> outcomes) implements Answer {}

    /** Appends a batch to a partition that this broker leads. The response is {@link Written}. */
    record Write(String topic, int partition, ByteBuffer batch, ActorRef<Written> replyTo) implements Command {}

    record Written(Errors error, long offset, @Nullable String message) implements Answer {
        /** Keeps {@code NOT_LEADER_OR_FOLLOWER}, after which the caller writes again, only if no log has the batch. */
        static Written of(ProduceResult result) {
            return result.error() == Errors.NOT_LEADER_OR_FOLLOWER && !result.isUnwritten()
                    ? new Written(
                            Errors.REQUEST_TIMED_OUT,
                            -1,
                            "the leader has changed, and the record may have been written")
                    : new Written(result.error(), result.baseOffset(), result.message());
        }
    }

    /**
     * The parts of this broker that read and write.
     *
     * @param blocking threads that may read from the disk
     */
    public record Parts(
            MetadataCache metadata, ReplicaDirectory replicas, ProduceGate gate, Meters meters, Executor blocking) {
        private @Nullable Replica replica(String name, int partition) {
            return replicas.find(metadata.image(), name, partition);
        }
    }

    private MessagesResponder() {}

    public static Behavior<Command> create(Parts parts) {
        Behavior<Command> responder = Behaviors.receive(Command.class)
                .onMessage(Read.class, read -> {
                    loadFirst(parts, read)
                            .thenRunAsync(() -> read.replyTo().tell(batches(parts, read)), parts.blocking());
                    return Behaviors.same();
                })
                .onMessage(FindOutcomes.class, find -> {
                    CompletableFuture.runAsync(
                            () -> find.replyTo()
                                    .tell(new Outcomes(find.records().stream()
                                            .map(record -> outcome(
                                                            parts.replica(find.topic(), record.partition()), record)
                                                    .word())
                                            .toList())),
                            parts.blocking());
                    return Behaviors.same();
                })
                .onMessage(Write.class, write -> {
                    parts.gate().runOrQueue(() -> write(parts, write));
                    return Behaviors.same();
                })
                .build();
        return Behaviors.supervise(responder).onFailure(SupervisorStrategy.restart());
    }

    /** Rule U31. The other partitions begin to load when they are read, and have their turn later. */
    private static CompletionStage<Boolean> loadFirst(Parts parts, Read read) {
        Replica replica = read.from().isEmpty()
                ? null
                : parts.replica(read.topic(), read.from().get(0).partition());
        return replica == null
                ? CompletableFuture.completedFuture(true)
                : replica.store().load(read.from().get(0).offset(), STORE_WAIT);
    }

    private static Batches batches(Parts parts, Read read) {
        List<Part> found = new ArrayList<>();
        int left = BYTES_MAX;
        for (Position from : read.from()) {
            Replica replica = parts.replica(read.topic(), from.partition());
            FetchResult fetched = replica == null
                    ? FetchResult.refused(Errors.NOT_LEADER_OR_FOLLOWER)
                    : replica.fetch(from.offset(), ANY_EPOCH, left, left == BYTES_MAX);
            int size = fetched.batches().size();
            if (fetched.error() != Errors.NONE || size > read.skipped()) {
                ByteBuffer rest = fetched.records().duplicate();
                rest.position(rest.position() + Math.min(size, read.skipped()));
                byte[] bytes = new byte[Math.min(rest.remaining(), BYTES_MAX)];
                rest.get(bytes);
                found.add(new Part(
                        from.partition(), fetched.error(), fetched.logStartOffset(), size, ByteBuffer.wrap(bytes)));
                left -= size;
            }
            if (left <= 0) {
                break;
            }
        }
        return new Batches(found);
    }

    /** What a consumer with {@code read_committed} would learn of the record's batch. */
    private static TransactionOutcome outcome(@Nullable Replica replica, Transactional record) {
        if (replica != null && record.offset() >= replica.snapshot().lastStableOffset()) {
            return TransactionOutcome.PENDING;
        }
        FetchResult batch = replica == null
                ? null
                : replica.fetchToSend(record.offset(), ANY_EPOCH, 1, true, IsolationLevel.READ_COMMITTED);
        if (batch == null
                || batch.error() != Errors.NONE
                || batch.abortedTransactions() == null
                || batch.batches().size() == 0) {
            return TransactionOutcome.UNKNOWN;
        }
        return batch.abortedTransactions().stream()
                        .anyMatch(aborted ->
                                aborted.producerId() == record.producerId() && aborted.firstOffset() <= record.offset())
                ? TransactionOutcome.ABORTED
                : TransactionOutcome.COMMITTED;
    }

    private static void write(Parts parts, Write write) {
        if (InternalTopicNames.isInternal(write.topic())) {
            write.replyTo()
                    .tell(new Written(
                            Errors.INVALID_TOPIC_EXCEPTION, -1, "only group coordinators may write to this topic"));
            return;
        }
        Replica replica = parts.replica(write.topic(), write.partition());
        if (replica == null) {
            write.replyTo().tell(new Written(Errors.NOT_LEADER_OR_FOLLOWER, -1, null));
            return;
        }
        replica.produce(write.batch().duplicate(), ACKS_ALL, WRITTEN_WITHIN_MS).thenAccept(produced -> {
            count(parts, write, produced);
            write.replyTo().tell(Written.of(produced));
        });
    }

    private static void count(Parts parts, Write write, ProduceResult produced) {
        if (produced.error() == Errors.NONE) {
            parts.meters()
                    .topic(write.topic())
                    .produced(
                            RecordBatches.recordCount(write.batch()),
                            write.batch().remaining());
        } else {
            parts.meters().topic(write.topic()).produceFailed();
        }
    }
}
