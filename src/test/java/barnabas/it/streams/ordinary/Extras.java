package barnabas.it.streams.ordinary;

import static barnabas.it.streams.ordinary.Topic.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.client.Committer;
import barnabas.client.Consumer;
import barnabas.client.Consumer.Control;
import barnabas.client.Consumer.DrainingControl;
import barnabas.client.ConsumerSettings;
import barnabas.client.Producer;
import barnabas.client.ProducerSettings;
import barnabas.client.Subscriptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Metrics, metadata of commits, refreshed commits, and settings that arrive late. */
final class Extras extends Programs {
    Extras(Setup setup) {
        super(setup);
    }

    @Case
    void metricsHaveTheNamesOfKafkaAndFollowTheProgress() throws Exception {
        input.create(2).write(0, 0, 100);
        Control control = Consumer.plainSource(
                        consumer().withProperty("max.poll.records", "10"), Subscriptions.topics(input.name()))
                .mapAsync(1, gate::passLater)
                .to(Sink.ignore())
                .run(system());
        gate.awaitArrivals(1);
        assertThat(metric(control, "assigned-partitions", "client-id")).isEqualTo(2);
        assertThat(metric(control, "records-lag", "client-id", "topic", "partition"))
                .isBetween(50.0, 99.0);

        gate.open();
        await().untilAsserted(() -> assertThat(metric(control, "records-consumed-total", "client-id"))
                .isEqualTo(100));
        assertThat(metric(control, "records-lag", "client-id", "topic", "partition"))
                .isZero();
    }

    /** The largest value among the metrics with this name and these tags. */
    private static double metric(Control control, String name, String... tags) throws Exception {
        return got(control.getMetrics()).values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .filter(metric -> metric.metricName().tags().keySet().equals(Set.of(tags)))
                .mapToDouble(metric -> (Double) metric.metricValue())
                .max()
                .orElseThrow(() -> new AssertionError("there is no metric=" + name));
    }

    @Case
    void thePartitionedSourceCommitsMetadataWithEachOffset() throws Exception {
        input.create(2).write(0, 0, 10).write(1, 10, 15);
        DrainingControl<Done> control = Consumer.commitWithMetadataPartitionedSource(
                        consumer(), Subscriptions.topics(input.name()), record -> "after " + record.value())
                .mapAsyncUnordered(
                        10, pair -> pair.second().map(this::process).runWith(Committer.sink(committer()), system()))
                .toMat(Sink.ignore(), Consumer::createDrainingControl)
                .run(system());
        await().until(() -> processed.size() == 15);
        drain(control);

        Map<TopicPartition, OffsetAndMetadata> offsets = group().offsets();
        assertThat(group().committed()).isEqualTo(15);
        assertThat(offsets.get(input.partition(0)).metadata()).isEqualTo("after 9");
        assertThat(offsets.get(input.partition(1)).metadata()).isEqualTo("after 14");
    }

    @Case
    void anIdleSourceCommitsItsOffsetAgain() throws Exception {
        input.create(1).write(0, 0, 10);
        // With an assignment the group has no members, so the test may overwrite its offset.
        Consumer.committableSource(
                        consumer().withCommitRefreshInterval(Duration.ofMillis(500)),
                        Subscriptions.assignment(input.partition(0)))
                .map(this::process)
                .runWith(Committer.sink(quickCommitter()), system());
        group().awaitCommitted(10);

        group().commit(input.partition(0), 0);
        group().awaitCommitted(10);
    }

    @Case
    void streamsWaitForSettingsThatArriveLate() throws Exception {
        output.create(1);
        ProducerSettings<String, String> producer = ProducerSettings.create(
                        system(), new StringSerializer(), new StringSerializer())
                .withEnrichCompletionStage(settings -> gate.passLater(settings.withBootstrapServers(bootstrap())));
        ConsumerSettings<String, String> consumer = ConsumerSettings.create(
                        system(), new StringDeserializer(), new StringDeserializer())
                .withEnrichCompletionStage(settings -> gate.passLater(settings.withBootstrapServers(bootstrap())));
        CompletionStage<Done> written =
                Source.range(0, 9).map(output::record).runWith(Producer.plainSink(producer), system());
        CompletionStage<List<String>> read = Consumer.plainSource(
                        consumer, Subscriptions.assignmentWithOffset(output.partition(0), 0))
                .map(ConsumerRecord::value)
                .take(10)
                .runWith(Sink.seq(), system());
        gate.awaitArrivals(2);

        gate.open();
        got(written);
        assertThat(got(read)).isEqualTo(numbers(0, 10));
    }

    @Case
    void aProducerFailsIfItsSettingsCannotBeCompleted() {
        ProducerSettings<String, String> settings = producer()
                .withEnrichCompletionStage(
                        any -> CompletableFuture.failedFuture(new IllegalStateException("no secret")));
        assertThat(failureOf(Source.single(output.record(0)).runWith(Producer.plainSink(settings), system())))
                .hasStackTraceContaining("no secret");
    }
}
