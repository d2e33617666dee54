package barnabas.it.streams.ordinary;

import static barnabas.it.streams.ordinary.Topic.numbers;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.stream.ActorAttributes;
import akka.stream.Supervision;
import akka.stream.javadsl.Source;
import barnabas.client.Consumer;
import barnabas.client.Consumer.DrainingControl;
import barnabas.client.Producer;
import barnabas.client.ProducerMessage;
import barnabas.client.ProducerSettings;
import barnabas.client.SendProducer;
import barnabas.client.Subscriptions;
import barnabas.client.Transactional;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;

/** No record is changed, and none is written that must not be. */
final class Records extends Programs {
    private static final String TOO_LARGE = "x".repeat(2 * 1024 * 1024);

    Records(Setup setup) {
        super(setup);
    }

    @Case
    void aDeserializerWithStateServesTheStreamsOfAllPartitions() throws Exception {
        input.create(4);
        for (int partition = 0; partition < 4; partition++) {
            input.write(partition, partition * 250, (partition + 1) * 250);
        }
        Deserializer<String> withState = new Deserializer<>() {
            private volatile byte[] current;

            @Override
            public String deserialize(String topic, byte[] bytes) {
                current = bytes;
                LockSupport.parkNanos(100_000);
                return new String(current, UTF_8);
            }
        };
        Consumer.plainPartitionedSource(consumer(withState), Subscriptions.topics(input.name()))
                .runForeach(
                        pair -> pair.second().runForeach(record -> processed.add(record.value()), system()), system());

        await().until(() -> processed.size() >= 1_000);
        assertThat(processed).containsExactlyInAnyOrderElementsOf(numbers(0, 1_000));
    }

    @Case
    void aSerializerMayReturnTheSameArrayToASink() throws Exception {
        output.create(1);
        got(Source.range(0, 9).map(output::record).runWith(Producer.plainSink(producer(sameArray())), system()));
        assertThat(output.values()).isEqualTo(numbers(0, 10));
    }

    @Case
    void aSerializerMayReturnTheSameArrayForTheRecordsOfAnEnvelope() throws Exception {
        output.create(1);
        SendProducer<String, String> producer = new SendProducer<>(producer(sameArray()), system());
        got(producer.sendEnvelope(ProducerMessage.multi(
                numbers(0, 10).stream().map(output::record).toList())));
        got(producer.close());
        assertThat(output.values()).isEqualTo(numbers(0, 10));
    }

    private static Serializer<String> sameArray() {
        byte[] digit = new byte[1];
        return (topic, value) -> {
            digit[0] = (byte) value.charAt(0);
            return digit;
        };
    }

    @Case
    void aSinkWritesNothingAfterARecordThatIsTooLarge() throws Exception {
        output.create(1);
        CompletionStage<Done> done = Source.range(0, 999)
                .map(number -> output.record(number == 10 ? TOO_LARGE : number))
                .runWith(Producer.plainSink(producer()), system());

        assertThat(Stream.iterate(failureOf(done), cause -> cause != null, Throwable::getCause))
                .hasAtLeastOneElementOfType(RecordTooLargeException.class);
        // Whatever the producer still holds is written before the system ends.
        system().terminate();
        got(system().getWhenTerminated());
        List<String> written = output.values();
        assertThat(written).hasSizeLessThanOrEqualTo(10).isEqualTo(numbers(0, written.size()));
    }

    @Case
    void aTransactionHasNoPartOfAnEnvelopeWithARecordThatIsTooLarge() throws Exception {
        copyInPairsWithResumingSupervision(output.record(TOO_LARGE), producer());
    }

    @Case
    void aTransactionHasNoPartOfAnEnvelopeWithARecordForAnUnknownTopic() throws Exception {
        copyInPairsWithResumingSupervision(
                topic("unknown").record(2), producer().withProperty("max.block.ms", "5000"));
    }

    /** The stream may fail at the third envelope, or skip all of it. */
    private void copyInPairsWithResumingSupervision(
            ProducerRecord<String, String> refused, ProducerSettings<String, String> producer) throws Exception {
        input.create(1).write(0, 0, 5);
        output.create(1);
        DrainingControl<Done> control = Transactional.source(consumer(), Subscriptions.topics(input.name()))
                .map(message -> {
                    ProducerRecord<String, String> copy = output.record(process(message.record()));
                    return ProducerMessage.multi(
                            List.of(copy, message.record().offset() == 2 ? refused : copy), message.partitionOffset());
                })
                .toMat(Transactional.sink(producer, setup.name()), Consumer::createDrainingControl)
                .withAttributes(ActorAttributes.withSupervisionStrategy(Supervision.getResumingDecider()))
                .run(system());
        await().until(() -> group().committed() == 5
                || control.streamCompletion().toCompletableFuture().isDone());
        control.stop();
        ended(control.streamCompletion());

        assertThat(processed).contains("2");
        output.awaitValues(numbers(0, (int) group().committed()).stream()
                .filter(value -> !value.equals("2"))
                .flatMap(value -> Stream.of(value, value))
                .toList());
    }

    private String process(ConsumerRecord<String, String> record) {
        processed.add(record.value());
        return record.value();
    }
}
