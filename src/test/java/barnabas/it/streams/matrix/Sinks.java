package barnabas.it.streams.matrix;

import akka.Done;
import akka.NotUsed;
import akka.actor.ActorSystem;
import akka.japi.Pair;
import akka.japi.function.Function;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import barnabas.client.Committer;
import barnabas.client.CommitterSettings;
import barnabas.client.ConsumerMessage;
import barnabas.client.ConsumerMessage.Committable;
import barnabas.client.ConsumerMessage.CommittableOffset;
import barnabas.client.Producer;
import barnabas.client.ProducerMessage;
import barnabas.client.ProducerMessage.Envelope;
import barnabas.client.ProducerSettings;
import barnabas.client.SendProducer;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Builds the sink of a {@link Way}, for one run. The sinks of transactions are in {@link Programs}. */
record Sinks(
        Case of,
        ActorSystem system,
        ProducerSettings<String, String> producer,
        CommitterSettings committer,
        Ending ending) {
    Sink<ConsumerRecord<String, String>, CompletionStage<Done>> ofRecords() {
        Flow<ConsumerRecord<String, String>, ConsumerRecord<String, String>, NotUsed> records = Flow.create();
        return switch (of.way()) {
            case IGNORE -> Sink.ignore();
            case PLAIN_SINK -> records.map(this::result).toMat(Producer.plainSink(producer), Keep.right());
            case FLEXI_FLOW ->
                records.map(record -> ProducerMessage.single(result(record)))
                        .via(Producer.flexiFlow(producer))
                        .toMat(ending.behindTheFlow(), Keep.right());
            case SEND_PRODUCER -> sending(record -> record, Sink.ignore());
            default -> throw new IllegalArgumentException(of.way() + " needs offsets");
        };
    }

    Sink<Pair<ConsumerRecord<String, String>, CommittableOffset>, CompletionStage<Done>> ofOffsets() {
        var pairs = Flow.<Pair<ConsumerRecord<String, String>, CommittableOffset>>create();
        var offsets = pairs.map(Pair::second);
        var envelopes = pairs.map(pair -> ProducerMessage.single(result(pair.first()), (Committable) pair.second()));
        var withContext = pairs.map(pair -> Pair.create(envelope(pair.first()), pair.second()));
        return switch (of.way()) {
            case COMMITTER_SINK -> offsets.toMat(Committer.sink(committer), Keep.right());
            case COMMITTER_FLOW -> offsets.via(Committer.flow(committer)).toMat(ending.behindTheFlow(), Keep.right());
            case COMMITTER_BATCH_FLOW ->
                offsets.via(Committer.batchFlow(committer)).toMat(ending.behindTheFlow(), Keep.right());
            case COMMIT_EACH ->
                offsets.via(calling(1, CommittableOffset::commitJavadsl)).toMat(Sink.ignore(), Keep.right());
            case COMMIT_BATCHES ->
                offsets.batch(
                                Ending.IN_FLIGHT,
                                first -> ConsumerMessage.createCommittableOffsetBatch(first),
                                (batch, next) -> batch.updated(next))
                        .mapAsync(1, batch -> batch.commitJavadsl())
                        .toMat(Sink.ignore(), Keep.right());
            case COMMITTABLE_SINK -> envelopes.toMat(Producer.committableSink(producer, committer), Keep.right());
            case FLEXI_FLOW_AND_COMMITTER ->
                envelopes
                        .via(Producer.flexiFlow(producer))
                        .map(results -> results.passThrough())
                        .toMat(Committer.sink(committer), Keep.right());
            case SEND_PRODUCER_AND_COMMITTER ->
                sending(Pair::first, offsets.toMat(Committer.sink(committer), Keep.right()));
            case COMMITTER_SINK_WITH_CONTEXT -> Committer.sinkWithOffsetContext(committer);
            case COMMITTER_FLOW_WITH_CONTEXT ->
                pairs.via(Committer.flowWithOffsetContext(committer)).toMat(ending.behindTheFlow(), Keep.right());
            case COMMITTABLE_SINK_WITH_CONTEXT ->
                withContext.toMat(Producer.committableSinkWithOffsetContext(producer, committer), Keep.right());
            case FLOW_WITH_CONTEXT_AND_COMMITTER ->
                withContext
                        .via(Producer.flowWithContext(producer))
                        .toMat(Committer.sinkWithOffsetContext(committer), Keep.right());
            default -> throw new IllegalArgumentException(of.way() + " commits no offsets");
        };
    }

    ProducerRecord<String, String> result(ConsumerRecord<String, String> record) {
        return Topics.result(of, Topics.entry(record));
    }

    Envelope<String, String, NotUsed> envelope(ConsumerRecord<String, String> record) {
        return ProducerMessage.single(result(record));
    }

    /** Sends the result of each element ahead of the sink. The producer is closed when the sink has ended. */
    private <T> Sink<T, CompletionStage<Done>> sending(
            Function<T, ConsumerRecord<String, String>> record, Sink<T, CompletionStage<Done>> sink) {
        // A stream that is never started must not leave a producer behind.
        return Sink.<T, CompletionStage<Done>>fromMaterializer((materializer, attributes) -> {
                    SendProducer<String, String> sender = new SendProducer<>(producer, system);
                    return this.<T>calling(Ending.IN_FLIGHT, element -> sender.send(result(record.apply(element))))
                            .toMat(sink, Keep.right())
                            .mapMaterializedValue(done -> done.handle((result, failure) -> sender.close())
                                    .thenCompose(closed -> closed)
                                    .thenCompose(closed -> done));
                })
                .mapMaterializedValue(started -> started.thenCompose(done -> done));
    }

    /** Passes each element on when its call has completed. */
    private <T> Flow<T, T, NotUsed> calling(int parallelism, Function<T, CompletionStage<?>> call) {
        if (of.work() == Work.ASYNCHRONOUS) {
            return Flow.<T>create()
                    .mapAsync(parallelism, element -> call.apply(element).thenApply(done -> element));
        }
        return Flow.<T>create().map(element -> {
            call.apply(element).toCompletableFuture().get();
            return element;
        });
    }
}
