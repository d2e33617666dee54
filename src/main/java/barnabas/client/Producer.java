package barnabas.client;

import akka.Done;
import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.FlowWithContext;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import barnabas.client.ConsumerMessage.Committable;
import barnabas.client.ProducerMessage.Envelope;
import barnabas.client.ProducerMessage.Results;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Flows and sinks that write records. Each running stream has its own connections. It completes when all its records
 * are acknowledged.
 *
 * <p>By default the producer is idempotent: even after a retry, each record is written once, and the records of a
 * partition stay in order.
 *
 * <p>If a record cannot be written, the stream's supervision strategy decides. {@code Supervision.stop()}, the default,
 * fails the stream with a {@link ClientException}. Any other decision drops the element that contains the record. If a
 * broker has refused the record, the element's other records may have been written. With {@link #committableSink},
 * later commits cover the dropped element's offset, so it is not processed again.
 */
public final class Producer {
    private Producer() {}

    /** Writes records. The materialized value completes when all of them are acknowledged. */
    public static <K, V> Sink<ProducerRecord<K, V>, CompletionStage<Done>> plainSink(ProducerSettings<K, V> settings) {
        return Flow.<ProducerRecord<K, V>>create()
                .map(ProducerMessage::single)
                .via(Producer.<K, V, NotUsed>flexiFlow(settings))
                .toMat(Sink.ignore(), Keep.right());
    }

    /**
     * Writes the records of each envelope, and emits a result when they are acknowledged. The results have the order of
     * the envelopes.
     */
    public static <K, V, P> Flow<Envelope<K, V, P>, Results<K, V, P>, NotUsed> flexiFlow(
            ProducerSettings<K, V> settings) {
        return Flow.fromGraph(new ProducerStage<K, V, P, Envelope<K, V, P>>(
                settings, (parts, listener, supervised) -> new PlainWriter<>(parts, listener)));
    }

    /**
     * Like {@link #flexiFlow}, for streams with a context, such as the offset of the record that an envelope was made
     * from.
     */
    public static <K, V, C> FlowWithContext<Envelope<K, V, NotUsed>, C, Results<K, V, C>, C, NotUsed> flowWithContext(
            ProducerSettings<K, V> settings) {
        return FlowWithContext.fromPairs(Flow.<Pair<Envelope<K, V, NotUsed>, C>>create()
                .map(pair -> pair.first().withPassThrough(pair.second()))
                .via(Producer.<K, V, C>flexiFlow(settings))
                .map(results -> Pair.create(results, results.passThrough())));
    }

    /**
     * Writes the records of each envelope, then commits the offset that accompanies them. After a failure, records may
     * be written again: at least once. The materialized value completes when all offsets are committed.
     */
    public static <K, V, IN extends Envelope<K, V, ? extends Committable>>
            Sink<IN, CompletionStage<Done>> committableSink(
                    ProducerSettings<K, V> settings, CommitterSettings committer) {
        return Flow.<IN>create()
                .map(envelope -> envelope.withPassThrough((Committable) envelope.passThrough()))
                .via(Producer.<K, V, Committable>flexiFlow(settings))
                .map(Results::passThrough)
                .toMat(Committer.sink(committer), Keep.right());
    }

    /** Like {@link #committableSink}, with the offset as the stream's context. */
    public static <K, V, IN extends Envelope<K, V, ?>, C extends Committable>
            Sink<Pair<IN, C>, CompletionStage<Done>> committableSinkWithOffsetContext(
                    ProducerSettings<K, V> settings, CommitterSettings committer) {
        return Flow.<Pair<IN, C>>create()
                .map(pair -> pair.first().<Committable>withPassThrough(pair.second()))
                .via(Producer.<K, V, Committable>flexiFlow(settings))
                .map(Results::passThrough)
                .toMat(Committer.sink(committer), Keep.right());
    }
}
