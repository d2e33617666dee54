package barnabas.broker.queue;

import barnabas.broker.queue.DeadLetterTopics.BlockedException;
import barnabas.broker.queue.DeadLetterTopics.Target;
import barnabas.config.TopicSettings;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.metadata.TopicImage;
import barnabas.model.Outcome;
import barnabas.model.PartitionId;
import barnabas.partition.FetchResult;
import barnabas.partition.Replica;
import barnabas.queue.DeadRecord;
import barnabas.queue.QueueSettings;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds batches of dead letters, and sends them to the leaders of their topics (rules Q28 to Q30). Thread-safe. */
public final class DeadLetterWriter implements DeadLetters {
    /** Appends a batch with {@code acks=all}, on any broker. Does not block, and the stage never fails. */
    public interface Appends {
        CompletionStage<Outcome> append(TopicImage topic, int partition, ByteBuffer batch);
    }

    /** Bounds the memory of the batches. Each share partition has one write at most, so that bounds those that wait. */
    static final int WRITES_MAX = 16;

    /** How long a write waits for a copy that is only in the store (rule U31). */
    private static final Duration STORE_WAIT = Duration.ofSeconds(10);

    private static final int ANY_EPOCH = -1;
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterWriter.class);

    private final DeadLetterTopics topics;
    private final Function<PartitionId, @Nullable Replica> replicas;
    private final Appends appends;
    private final Executor coldReads;
    private final InstantSource clock;
    private final Events events;
    private final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();
    private int writes;

    /** The threads of {@code coldReads} read the copies and build the batches. */
    public DeadLetterWriter(
            DeadLetterTopics topics,
            Function<PartitionId, @Nullable Replica> replicas,
            Appends appends,
            Executor coldReads,
            InstantSource clock,
            Events events) {
        this.topics = topics;
        this.replicas = replicas;
        this.appends = appends;
        this.coldReads = coldReads;
        this.clock = clock;
        this.events = events;
    }

    @Override
    public CompletionStage<Written> write(
            String group, PartitionId source, List<DeadRecord> records, QueueSettings settings) {
        List<DeadRecord> dead = List.copyOf(records);
        return CompletableFuture.completedFuture(settings.deadLetterTopic())
                .thenCompose(name -> topics.target(Objects.requireNonNull(name), source.partition()))
                .thenCompose(target -> load(source, dead, settings).thenApply(loaded -> target))
                .thenCompose(target -> awaitTurn()
                        .thenComposeAsync(
                                turn -> write(group, source, dead, settings.deadLetterCopies(), target), coldReads)
                        .whenComplete((written, failure) -> endTurn()))
                .exceptionally(failure -> new Written(0, text(group, source, failure)));
    }

    private CompletionStage<Boolean> load(PartitionId source, List<DeadRecord> records, QueueSettings settings) {
        Replica replica = replicas.apply(source);
        return replica == null || records.isEmpty() || !settings.deadLetterCopies()
                ? CompletableFuture.completedFuture(true)
                : replica.store().load(records.get(0).offset(), STORE_WAIT);
    }

    private synchronized CompletionStage<Void> awaitTurn() {
        if (writes < WRITES_MAX) {
            writes++;
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> turn = new CompletableFuture<>();
        waiting.add(turn);
        return turn;
    }

    private void endTurn() {
        CompletableFuture<Void> next;
        synchronized (this) {
            next = waiting.poll();
            if (next == null) {
                writes--;
                return;
            }
        }
        next.complete(null);
    }

    private CompletionStage<Written> write(
            String group, PartitionId source, List<DeadRecord> records, boolean hasCopies, Target target) {
        TopicSettings settings = topics.settings(target.topic());
        DeadLetterBatch batch = new DeadLetterBatch(group, source, settings, clock.millis());
        Errors unread = batch.fill(records, hasCopies ? new RecordCopies(offset -> batchAt(source, offset)) : null);
        int count = batch.count();
        // The next write waits for the block of its first record.
        boolean goesOn = unread == Errors.NONE || (unread == Errors.OFFSET_NOT_AVAILABLE && count > 0);
        String failure = goesOn ? null : "the copy cannot be read from '" + source + "': " + describe(unread);
        if (count == 0) {
            return CompletableFuture.completedFuture(new Written(0, failure));
        }
        return appends.append(target.topic(), target.partition(), batch.build()).thenApply(outcome -> {
            if (!outcome.succeeded()) {
                return new Written(
                        0,
                        "cannot write to '" + target + "': " + DeadLetterTopics.reason(outcome)
                                + advice(outcome.error(), settings));
            }
            batch.omittedCopies().forEach(cause -> reportOmittedCopy(group, source, cause));
            return new Written(count, failure);
        });
    }

    private static String describe(Errors unread) {
        return switch (unread) {
            case OFFSET_NOT_AVAILABLE -> "the store does not answer";
            case CORRUPT_MESSAGE -> "the store is damaged";
            default -> unread.toString();
        };
    }

    private void reportOmittedCopy(String group, PartitionId source, String cause) {
        events.emit(Event.of(EventKind.DEAD_LETTER_COPY_OMITTED, clock.millis(), cause)
                .at(source.topic(), source.partition())
                .ofGroup(group));
    }

    private FetchResult batchAt(PartitionId source, long offset) {
        Replica replica = replicas.apply(source);
        return replica == null
                ? FetchResult.refused(Errors.NOT_LEADER_OR_FOLLOWER)
                : replica.fetch(offset, ANY_EPOCH, 1, true);
    }

    private static String advice(Errors error, TopicSettings topic) {
        if (error == Errors.MESSAGE_TOO_LARGE || error == Errors.RECORD_LIST_TOO_LARGE) {
            return "; raise the topic's max.message.bytes";
        }
        return error == Errors.INVALID_RECORD && topic.cleanup().compacts()
                ? "; a dead letter may have no key, so set the topic's cleanup.policy=delete"
                : "";
    }

    private static String text(String group, PartitionId source, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof BlockedException) {
            return String.valueOf(cause.getMessage());
        }
        if (cause instanceof RejectedExecutionException) {
            return "too many reads wait for this broker's disk";
        }
        LOG.error("dead letters of group={} partition={} failed", group, source, cause);
        return "the broker has failed: " + cause;
    }
}
