package barnabas.it.streams.ordinary;

import static barnabas.it.streams.ordinary.Topic.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.client.Committer;
import barnabas.client.Consumer;
import barnabas.client.Consumer.DrainingControl;
import barnabas.client.ConsumerMessage.CommittableMessage;
import barnabas.client.ConsumerSettings;
import barnabas.client.Producer;
import barnabas.client.ProducerMessage;
import barnabas.client.Subscriptions;
import barnabas.client.Transactional;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Work that outlasts a timeout. These cases run with both kinds of {@link Durations}. */
final class LongWork extends Programs {
    LongWork(Setup setup) {
        super(setup);
    }

    private <T> T realOr(T real, T shortened) {
        return setup.durations() == Durations.REAL ? real : shortened;
    }

    @Case
    void aBacklogIsCommittedWhileEachRecordTakesTwoMilliseconds() throws Exception {
        int backlog = realOr(30_000, 4_000);
        input.create(1).write(0, 0, backlog);
        AtomicInteger done = new AtomicInteger();
        DrainingControl<Done> control = Consumer.committableSource(consumer(), Subscriptions.topics(input.name()))
                .map(message -> work(Duration.ofMillis(2), message))
                .map(message -> {
                    done.incrementAndGet();
                    return message.committableOffset();
                })
                .toMat(Committer.sink(committer()), Consumer::createDrainingControl)
                .run(system());

        await().until(() -> group().committed() > 0);
        assertThat(done).as("records that were done at the first commit").hasValueLessThan(backlog);
        await().atMost(Duration.ofMinutes(3))
                .until(() -> done.get() == backlog
                        || control.streamCompletion().toCompletableFuture().isDone());
        drain(control);
        assertThat(group().committed()).isEqualTo(backlog);
    }

    @Case
    void aConsumerFromLatestMissesNothingIfOneRecordOutlastsTheSession() throws Exception {
        Duration time = realOr(Duration.ofSeconds(50), Group.BEYOND_SHORT_SESSION);
        readFromLatest(value -> value.equals("0") ? time : Duration.ZERO);
    }

    @Case
    void aConsumerFromLatestMissesNothingIfItsRecordsTogetherOutlastTheSession() throws Exception {
        Duration time = realOr(Duration.ofMillis(100), Duration.ofMillis(15));
        readFromLatest(value -> time);
    }

    private void readFromLatest(Function<String, Duration> timeOf) throws Exception {
        input.create(1);
        ConsumerSettings<String, String> settings = consumerFromLatest()
                .withProperties(setup.durations() == Durations.REAL ? Map.of() : group().shortenSessions());
        AtomicBoolean reading = new AtomicBoolean();
        Consumer.plainSource(settings, Subscriptions.topics(input.name()))
                .map(ConsumerRecord::value)
                .filter(value -> {
                    reading.set(true);
                    return !value.equals("first");
                })
                .map(value -> work(timeOf.apply(value), value))
                .runForeach(processed::add, system());
        input.writeUntil("first", reading::get);

        input.write(0, 0, 500);
        group().assertThatMembersStayFor(realOr(Duration.ofSeconds(49), Group.BEYOND_SHORT_SESSION));
        input.write(0, 500, 502);
        awaitProcessed(numbers(0, 502));
    }

    @Case
    void aProducerWritesWhileEachRecordTakesFiftyMilliseconds() throws Exception {
        int count = realOr(1_000, 150);
        output.create(1);
        CompletionStage<Done> done = Source.range(0, count - 1)
                .map(number -> work(Duration.ofMillis(50), output.record(number)))
                .runWith(Producer.plainSink(producer()), system());

        assertThat(output.awaitAnyValue()).as("what is written at first").hasSizeLessThan(count);
        done.toCompletableFuture().get(3, TimeUnit.MINUTES);
        assertThat(output.values()).isEqualTo(numbers(0, count));
    }

    @Case
    void transactionsAreCommittedWhileEachRecordTakesMilliseconds() throws Exception {
        int count = realOr(2_500, 800);
        Duration time = Duration.ofMillis(realOr(20, 10));
        input.create(1).write(0, 0, count);
        output.create(1);
        DrainingControl<Done> control = Transactional.source(consumer(), Subscriptions.topics(input.name()))
                .map(message -> work(time, message))
                .map(message ->
                        ProducerMessage.single(output.record(message.record().value()), message.partitionOffset()))
                .toMat(Transactional.sink(producer(), setup.name()), Consumer::createDrainingControl)
                .run(system());

        await().until(() -> group().committed() > 0);
        assertThat(group().committed()).as("the first commit").isLessThan(count);
        await().atMost(Duration.ofMinutes(3))
                .until(() -> group().committed() == count
                        || control.streamCompletion().toCompletableFuture().isDone());
        drain(control);
        output.awaitValues(numbers(0, count));
    }

    @Case
    void recordsThatWereTakenAreCommittedAfterLongWork() throws Exception {
        // The work outlasts the timeout for a revoked partition, which must not apply here.
        configure(realOr("", "barnabas.client.consumer.revocation-timeout = 500ms"));
        long millis = realOr(12_000, 2_000);
        input.create(1).write(0, 0, 10);
        CompletionStage<Done> done = Consumer.committableSource(
                        consumer().withStopTimeout(Duration.ofSeconds(30)), Subscriptions.topics(input.name()))
                .take(3)
                .mapAsync(
                        3,
                        message -> new CompletableFuture<CommittableMessage<String, String>>()
                                .completeOnTimeout(message, millis, TimeUnit.MILLISECONDS))
                .map(CommittableMessage::committableOffset)
                .runWith(Committer.sink(committer()), system());

        got(done);
        assertThat(group().committed()).isEqualTo(3);
    }

    @Case
    void aConsumerWaitsForATopicThatIsCreatedLater() throws Exception {
        CompletionStage<List<String>> values = Consumer.plainSource(
                        creatingNoTopics(), Subscriptions.topics(input.name()))
                .map(ConsumerRecord::value)
                .take(10)
                .runWith(Sink.seq(), system());
        assertThatItRunsFor(Duration.ofSeconds(8), values);

        input.create(1).write(0, 0, 10);
        assertThat(got(values)).isEqualTo(numbers(0, 10));
    }

    @Case
    void aConsumerGoesOnIfOneOfItsTopicsIsDeleted() throws Exception {
        Topic deleted = topic("deleted").create(1).write(0, 0, 5);
        input.create(1);
        CompletionStage<Done> done = Consumer.plainSource(
                        creatingNoTopics(), Subscriptions.topics(input.name(), deleted.name()))
                .runForeach(record -> processed.add(record.value()), system());
        awaitProcessed(numbers(0, 5));

        group().admin().deleteTopics(List.of(deleted.name())).all().get();
        assertThatItRunsFor(Duration.ofSeconds(8), done);
        input.write(0, 5, 10);
        awaitProcessed(numbers(0, 10));
    }

    private ConsumerSettings<String, String> creatingNoTopics() {
        return consumer().withProperty("allow.auto.create.topics", "false");
    }

    private static void assertThatItRunsFor(Duration time, CompletionStage<?> stream) {
        assertThatThrownBy(() -> stream.toCompletableFuture().get(time.toMillis(), TimeUnit.MILLISECONDS))
                .isInstanceOf(TimeoutException.class);
    }
}
