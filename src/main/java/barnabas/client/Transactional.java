package barnabas.client;

import akka.Done;
import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.FlowWithContext;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.SourceWithContext;
import barnabas.client.Consumer.Control;
import barnabas.client.ConsumerMessage.TransactionalMessage;
import barnabas.client.ConsumerMessage.TransactionalOffset;
import barnabas.client.ProducerMessage.Envelope;
import barnabas.client.ProducerMessage.Results;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Processes records exactly once, from topic to topic. A {@link #source} reads the records. A {@link #sink} or
 * {@link #flow} writes the results and commits the offsets in one transaction, every {@code eos-commit-interval}.
 * Consumers with {@code isolation.level=read_committed} see all results of a record once, or none.
 *
 * <p>The stream must pass on the offsets in the order of the records, so use {@code mapAsync}, not
 * {@code mapAsyncUnordered}. Put everything that is made from one record into one envelope
 * ({@link ProducerMessage#multi}), or its transaction may end in between. For a record without a result, pass on an
 * envelope without records ({@link ProducerMessage#passThrough}), or its offset is not committed.
 *
 * <p>If the stream fails, the open transaction is aborted. Start the stream again, and it continues after the last
 * committed transaction. {@link ClientException#advice} is {@code GIVE_UP} if another stream uses the same
 * transactional id.
 *
 * <p>A transactional id belongs to one running stream. If a new stream uses the id, the old one fails, and its open
 * transaction is aborted at once. Without an id, each stream uses a random one. Then the open transaction of a process
 * that has crashed is aborted after {@code transaction.timeout.ms}, and its partitions wait until then.
 */
public final class Transactional {
    private Transactional() {}

    /**
     * Emits records with their offsets, which must reach {@link #sink} or {@link #flow}. Skips the records of aborted
     * transactions. Requires {@code group.id}.
     *
     * <p>If the group takes a partition away, its emitted records are committed first, so that no record is processed
     * again. This may take {@code revocation-timeout}. Results that arrive later are not written, because the next
     * consumer processes their records.
     */
    public static <K, V> Source<TransactionalMessage<K, V>, Control> source(
            ConsumerSettings<K, V> settings, Subscription subscription) {
        return Source.fromGraph(new MergedSourceStage<>(settings, subscription, Elements.inTransactions()));
    }

    /** Like {@link #source}, with the offset as the stream's context. */
    public static <K, V> SourceWithContext<ConsumerRecord<K, V>, TransactionalOffset, Control> sourceWithOffsetContext(
            ConsumerSettings<K, V> settings, Subscription subscription) {
        return source(settings, subscription)
                .asSourceWithContext(TransactionalMessage::partitionOffset)
                .map(TransactionalMessage::record);
    }

    /**
     * Writes the records of each envelope, and commits the offset that accompanies them, in a transaction. The
     * materialized value completes when the last transaction is committed.
     */
    public static <K, V, IN extends Envelope<K, V, TransactionalOffset>> Sink<IN, CompletionStage<Done>> sink(
            ProducerSettings<K, V> settings, String transactionalId) {
        return Transactional.<K, V, IN>flow(settings, transactionalId).toMat(Sink.ignore(), Keep.right());
    }

    /** The same with a random transactional id, which begins with {@link ProducerSettings#transactionIdPrefix}. */
    public static <K, V, IN extends Envelope<K, V, TransactionalOffset>> Sink<IN, CompletionStage<Done>> sink(
            ProducerSettings<K, V> settings) {
        return Transactional.<K, V, IN>flow(settings).toMat(Sink.ignore(), Keep.right());
    }

    /** Like {@link #sink(ProducerSettings, String)}, with the offset as the stream's context. */
    public static <K, V, IN extends Envelope<K, V, ?>>
            Sink<Pair<IN, TransactionalOffset>, CompletionStage<Done>> sinkWithOffsetContext(
                    ProducerSettings<K, V> settings, String transactionalId) {
        return Transactional.<K, V, IN>ofPairs(settings, () -> transactionalId).toMat(Sink.ignore(), Keep.right());
    }

    /** Like {@link #sink(ProducerSettings)}, with the offset as the stream's context. */
    public static <K, V, IN extends Envelope<K, V, ?>>
            Sink<Pair<IN, TransactionalOffset>, CompletionStage<Done>> sinkWithOffsetContext(
                    ProducerSettings<K, V> settings) {
        return Transactional.<K, V, IN>ofPairs(settings, randomIds(settings)).toMat(Sink.ignore(), Keep.right());
    }

    /**
     * Does the same as {@link #sink(ProducerSettings, String)}, and emits the result of each envelope after its
     * transaction is committed.
     */
    public static <K, V, IN extends Envelope<K, V, TransactionalOffset>>
            Flow<IN, Results<K, V, TransactionalOffset>, NotUsed> flow(
                    ProducerSettings<K, V> settings, String transactionalId) {
        return Flow.<IN>create().via(Transactional.<K, V, IN>stage(settings, () -> transactionalId));
    }

    /** The same with a random transactional id, which begins with {@link ProducerSettings#transactionIdPrefix}. */
    public static <K, V, IN extends Envelope<K, V, TransactionalOffset>>
            Flow<IN, Results<K, V, TransactionalOffset>, NotUsed> flow(ProducerSettings<K, V> settings) {
        return Flow.<IN>create().via(Transactional.<K, V, IN>stage(settings, randomIds(settings)));
    }

    /** Like {@link #flow(ProducerSettings, String)}, with the offset as the stream's context. */
    public static <K, V>
            FlowWithContext<
                            Envelope<K, V, NotUsed>,
                            TransactionalOffset,
                            Results<K, V, TransactionalOffset>,
                            TransactionalOffset,
                            NotUsed>
                    flowWithOffsetContext(ProducerSettings<K, V> settings, String transactionalId) {
        return withContext(settings, () -> transactionalId);
    }

    /** Like {@link #flow(ProducerSettings)}, with the offset as the stream's context. */
    public static <K, V>
            FlowWithContext<
                            Envelope<K, V, NotUsed>,
                            TransactionalOffset,
                            Results<K, V, TransactionalOffset>,
                            TransactionalOffset,
                            NotUsed>
                    flowWithOffsetContext(ProducerSettings<K, V> settings) {
        return withContext(settings, randomIds(settings));
    }

    private static <K, V>
            FlowWithContext<
                            Envelope<K, V, NotUsed>,
                            TransactionalOffset,
                            Results<K, V, TransactionalOffset>,
                            TransactionalOffset,
                            NotUsed>
                    withContext(ProducerSettings<K, V> settings, Supplier<String> transactionalId) {
        return FlowWithContext.fromPairs(Transactional.<K, V, Envelope<K, V, NotUsed>>ofPairs(settings, transactionalId)
                .map(results -> Pair.create(results, results.passThrough())));
    }

    private static <K, V, IN extends Envelope<K, V, ?>>
            Flow<Pair<IN, TransactionalOffset>, Results<K, V, TransactionalOffset>, NotUsed> ofPairs(
                    ProducerSettings<K, V> settings, Supplier<String> transactionalId) {
        return Flow.<Pair<IN, TransactionalOffset>>create()
                .map(pair -> pair.first().withPassThrough(pair.second()))
                .via(Transactional.<K, V, Envelope<K, V, TransactionalOffset>>stage(settings, transactionalId));
    }

    /** @param transactionalId called for each running stream */
    private static <K, V, IN extends Envelope<K, V, TransactionalOffset>>
            ProducerStage<K, V, TransactionalOffset, IN> stage(
                    ProducerSettings<K, V> settings, Supplier<String> transactionalId) {
        return new ProducerStage<>(
                settings.forTransactions(),
                (parts, listener, supervised) ->
                        new TransactionWriter<>(parts, listener, supervised, transactionalId.get()));
    }

    /** Each running stream needs its own id. */
    private static Supplier<String> randomIds(ProducerSettings<?, ?> settings) {
        return () -> settings.transactionIdPrefix() + UUID.randomUUID();
    }
}
