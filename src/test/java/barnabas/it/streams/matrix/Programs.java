package barnabas.it.streams.matrix;

import akka.Done;
import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Source;
import barnabas.client.Consumer;
import barnabas.client.Consumer.Control;
import barnabas.client.ConsumerMessage.CommittableMessage;
import barnabas.client.ConsumerMessage.CommittableOffset;
import barnabas.client.ConsumerSettings;
import barnabas.client.ProducerMessage;
import barnabas.client.Subscriptions;
import barnabas.client.Transactional;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Joins the source of a {@link Reader} with the sink of a {@link Way}.
 *
 * @param consumer returns settings with deserializers of their own
 * @param stored the offsets that the application has for a source with manual offsets, by partition
 */
record Programs(
        Case of,
        Streams streams,
        Supplier<ConsumerSettings<String, String>> consumer,
        Sinks sinks,
        String transactionalId,
        Supplier<Map<Integer, Long>> stored) {

    /** Runs the program once, and returns the future of its outermost stream. */
    CompletionStage<Done> run() {
        var topic = Subscriptions.topics(of.input().name());
        return switch (of.reader()) {
            case LIST -> plain(() -> Source.from(of.input().entries()).map(entry -> Topics.record(of.input(), entry)));
            case PLAIN -> plain(() -> Consumer.plainSource(consumer.get(), topic));
            case PLAIN_MERGED, PLAIN_STREAMS ->
                plainPartitions(() -> Consumer.plainPartitionedSource(consumer.get(), topic));
            case PLAIN_MANUAL_OFFSET ->
                plainPartitions(
                        () -> Consumer.plainPartitionedManualOffsetSource(consumer.get(), topic, this::offsets));
            case AT_MOST_ONCE -> plain(() -> Consumer.atMostOnceSource(consumer.get(), topic));
            case COMMITTABLE ->
                committable(
                        () -> Consumer.committableSource(consumer.get(), topic).map(Programs::pair));
            case WITH_METADATA ->
                committable(() -> Consumer.commitWithMetadataSource(consumer.get(), topic, ConsumerRecord::value)
                        .map(Programs::pair));
            case WITH_OFFSET_CONTEXT ->
                committable(() ->
                        Consumer.sourceWithOffsetContext(consumer.get(), topic).asSource());
            case COMMITTABLE_MERGED, COMMITTABLE_STREAMS ->
                committablePartitions(() -> Consumer.committablePartitionedSource(consumer.get(), topic));
            case WITH_METADATA_MERGED ->
                committablePartitions(() ->
                        Consumer.commitWithMetadataPartitionedSource(consumer.get(), topic, ConsumerRecord::value));
            case COMMITTABLE_MANUAL_OFFSET ->
                committablePartitions(
                        () -> Consumer.committablePartitionedManualOffsetSource(consumer.get(), topic, this::offsets));
            case TRANSACTIONAL -> transactional();
            case TRANSACTIONAL_WITH_OFFSET_CONTEXT -> transactionalWithContext();
        };
    }

    private CompletionStage<Done> plain(Supplier<Source<ConsumerRecord<String, String>, ?>> source) {
        return streams.ofOneSource(source, record -> record, in -> in.toMat(sinks.ofRecords(), Keep.right()));
    }

    private CompletionStage<Done> plainPartitions(
            Supplier<Source<Pair<TopicPartition, Source<ConsumerRecord<String, String>, NotUsed>>, Control>> source) {
        return streams.ofPartitions(source::get, record -> record, in -> in.toMat(sinks.ofRecords(), Keep.right()));
    }

    private CompletionStage<Done> committable(
            Supplier<Source<Pair<ConsumerRecord<String, String>, CommittableOffset>, ?>> source) {
        return streams.ofOneSource(source, Pair::first, in -> in.toMat(sinks.ofOffsets(), Keep.right()));
    }

    private CompletionStage<Done> committablePartitions(
            Supplier<Source<Pair<TopicPartition, Source<CommittableMessage<String, String>, NotUsed>>, Control>>
                    source) {
        return streams.ofPartitions(
                () -> source.get()
                        .map(partition -> Pair.create(
                                partition.first(), partition.second().map(Programs::pair))),
                Pair::first,
                in -> in.toMat(sinks.ofOffsets(), Keep.right()));
    }

    private CompletionStage<Done> transactional() {
        var source = Transactional.source(
                consumer.get(), Subscriptions.topics(of.input().name()));
        return streams.ofOneSource(() -> source, message -> message.record(), in -> {
            var envelopes = in.map(
                    message -> ProducerMessage.single(sinks.result(message.record()), message.partitionOffset()));
            return of.way() == Way.TRANSACTIONAL_SINK
                    ? envelopes.toMat(Transactional.sink(sinks.producer(), transactionalId), Keep.right())
                    : envelopes
                            .via(Transactional.flow(sinks.producer(), transactionalId))
                            .toMat(sinks.ending().behindTheFlow(), Keep.right());
        });
    }

    /** The type of the context has another name in each library, so it is only inferred. */
    private CompletionStage<Done> transactionalWithContext() {
        var source = Transactional.sourceWithOffsetContext(
                        consumer.get(), Subscriptions.topics(of.input().name()))
                .asSource();
        return streams.ofOneSource(() -> source, pair -> pair.first(), in -> {
            var envelopes = in.map(pair -> Pair.create(sinks.envelope(pair.first()), pair.second()));
            return of.way() == Way.TRANSACTIONAL_SINK
                    ? envelopes.toMat(
                            Transactional.sinkWithOffsetContext(sinks.producer(), transactionalId), Keep.right())
                    : envelopes
                            .via(Transactional.flowWithOffsetContext(sinks.producer(), transactionalId))
                            .toMat(sinks.ending().behindTheFlow(), Keep.right());
        });
    }

    /** Alpakka Kafka declares the offsets as {@code Object}. */
    @SuppressWarnings("unchecked")
    private <L> CompletionStage<Map<TopicPartition, L>> offsets(Set<TopicPartition> assigned) {
        Map<Integer, Long> offsets = stored.get();
        return CompletableFuture.completedFuture(assigned.stream()
                .filter(partition -> offsets.containsKey(partition.partition()))
                .collect(
                        Collectors.toMap(partition -> partition, partition -> (L) offsets.get(partition.partition()))));
    }

    private static Pair<ConsumerRecord<String, String>, CommittableOffset> pair(
            CommittableMessage<String, String> message) {
        return Pair.create(message.record(), message.committableOffset());
    }
}
