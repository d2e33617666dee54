package barnabas.it.streams.ordinary;

import static barnabas.it.streams.ordinary.Topic.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.client.CommitTimeoutException;
import barnabas.client.Committer;
import barnabas.client.ConnectionCheckerSettings;
import barnabas.client.Consumer;
import barnabas.client.Consumer.DrainingControl;
import barnabas.client.KafkaConnectionFailed;
import barnabas.client.Producer;
import barnabas.client.Subscriptions;
import barnabas.testkit.process.Signals;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Cases that pause the broker or keep it busy. They run one after the other. */
final class WholeBroker extends Programs {
    WholeBroker(Setup setup) {
        super(setup);
    }

    @Case
    void hundredsOfPartitionsAreReadAndCommittedAlthoughSomeAreEmpty() throws Exception {
        input.create(300);
        got(Source.range(0, 1_999)
                .map(number ->
                        new ProducerRecord<String, String>(input.name(), number % 200 * 3 / 2, null, number.toString()))
                .runWith(Producer.plainSink(producer()), system()));
        DrainingControl<Done> merged = Consumer.committableSource(consumer(), Subscriptions.topics(input.name()))
                .map(this::process)
                .toMat(Committer.sink(committer()), Consumer::createDrainingControl)
                .run(system());
        await().until(() -> processed.size() >= 2_000);
        drain(merged);
        assertThat(group().committed()).isEqualTo(2_000);

        got(Source.range(2_000, 2_199)
                .map(number -> new ProducerRecord<String, String>(input.name(), number % 200, null, number.toString()))
                .runWith(Producer.plainSink(producer()), system()));
        DrainingControl<Done> partitioned = Consumer.committablePartitionedSource(
                        consumer(), Subscriptions.topics(input.name()))
                .mapAsyncUnordered(
                        300, pair -> pair.second().map(this::process).runWith(Committer.sink(committer()), system()))
                .toMat(Sink.ignore(), Consumer::createDrainingControl)
                .run(system());
        await().until(() -> processed.size() >= 2_200);
        drain(partitioned);
        assertThat(group().committed()).isEqualTo(2_200);
        assertThat(processed).containsExactlyInAnyOrderElementsOf(numbers(0, 2_200));
    }

    @Case
    void aCommitTimesOutWhileTheBrokerIsPaused() throws Exception {
        input.create(1).write(0, 0, 1);
        CompletionStage<Done> done = Consumer.committableSource(
                        consumer().withCommitTimeout(Duration.ofSeconds(1)), Subscriptions.topics(input.name()))
                .mapAsync(1, gate::passLater)
                .mapAsync(1, message -> message.committableOffset().commitJavadsl())
                .runWith(Sink.ignore(), system());
        gate.awaitArrivals(1);

        assertThat(failureDuringAPause(done)).isInstanceOf(CommitTimeoutException.class);
    }

    @Case
    void theConnectionCheckerFailsASourceWhoseBrokerIsPaused() throws Exception {
        input.create(1).write(0, 0, 1);
        configure("akka.kafka.consumer.metadata-request-timeout = 1s");
        ConnectionCheckerSettings checker = ConnectionCheckerSettings.Disabled()
                .withEnable(true)
                .withMaxRetries(1)
                .withCheckInterval(Duration.ofSeconds(1))
                .withFactor(1);
        CompletionStage<Done> done = Consumer.plainSource(
                        consumer().withConnectionChecker(checker), Subscriptions.topics(input.name()))
                .runForeach(record -> processed.add(record.value()), system());
        awaitProcessed(numbers(0, 1));

        assertThat(failureDuringAPause(done)).isInstanceOf(KafkaConnectionFailed.class);
    }

    private Throwable failureDuringAPause(CompletionStage<Done> stream) throws Exception {
        Signals.pause(setup.broker().pid());
        try {
            gate.open();
            return failureOf(stream);
        } finally {
            Signals.resume(setup.broker().pid());
        }
    }
}
