package barnabas.it.streams.ordinary;

import static barnabas.it.streams.ordinary.Topic.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.japi.Pair;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.client.Committer;
import barnabas.client.CommitterSettings;
import barnabas.client.Consumer;
import barnabas.client.Consumer.DrainingControl;
import barnabas.client.ConsumerMessage.Committable;
import barnabas.client.ConsumerSettings;
import barnabas.client.Producer;
import barnabas.client.ProducerMessage;
import barnabas.client.ProducerSettings;
import barnabas.client.SendProducer;
import barnabas.client.Subscriptions;
import barnabas.client.Transactional;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.producer.RecordMetadata;

/** The user's code blocks before, between or behind the client's stages, until the test has seen the client work. */
final class BlockedThreads extends Programs {
    private static final String FUSED = "its committer and transactions run on the blocked thread of the stream";

    BlockedThreads(Setup setup) {
        super(setup);
    }

    /** As soon as the stream blocks too, the default dispatcher has no thread left. */
    private void leaveOnlyOneThread() {
        configure("akka.actor.default-dispatcher {"
                + " executor = thread-pool-executor, thread-pool-executor.fixed-pool-size = 2 }");
        system().dispatcher().execute(gate::pass);
        gate.awaitArrivals(1);
    }

    @Case
    void aMemberStaysWhileEveryThreadIsBlocked() throws Exception {
        leaveOnlyOneThread();
        DrainingControl<Done> control = consumeAndBlockAtFive(consumerWithShortSession(), quickCommitter());
        gate.awaitArrivals(2);
        group().assertThatMembersStayFor(Group.BEYOND_SHORT_SESSION);

        gate.open();
        group().awaitCommitted(10);
        drain(control);
        assertThat(processed).containsExactlyElementsOf(numbers(0, 10));
    }

    @Case(notOnAlpakka = FUSED)
    void gatheredOffsetsAreCommittedWhileEveryThreadIsBlocked() throws Exception {
        leaveOnlyOneThread();
        consumeAndBlockAtFive(consumer(), committer().withMaxInterval(Duration.ofSeconds(1)));
        gate.awaitArrivals(2);
        group().awaitCommitted(5);
    }

    private DrainingControl<Done> consumeAndBlockAtFive(
            ConsumerSettings<String, String> consumer, CommitterSettings committer) throws Exception {
        input.create(1).write(0, 0, 10);
        return Consumer.committableSource(consumer, Subscriptions.topics(input.name()))
                .map(message -> process(gate.passIf(message.record().offset() == 5, message)))
                .toMat(Committer.sink(committer), Consumer::createDrainingControl)
                .run(system());
    }

    @Case(notOnAlpakka = FUSED)
    void gatheredOffsetsAreCommittedWhileTheStreamOfAPartitionBlocks() throws Exception {
        leaveOnlyOneThread();
        input.create(1).write(0, 0, 10);
        DrainingControl<Done> control = Consumer.committablePartitionedSource(
                        consumerWithShortSession(), Subscriptions.topics(input.name()))
                .flatMapMerge(10, Pair::second)
                .map(message -> process(gate.passIf(message.record().offset() == 5, message)))
                .toMat(Committer.sink(quickCommitter()), Consumer::createDrainingControl)
                .run(system());
        gate.awaitArrivals(2);
        group().awaitCommitted(5);
        group().assertThatMembersStayFor(Group.BEYOND_SHORT_SESSION);

        gate.open();
        group().awaitCommitted(10);
        drain(control);
        assertThat(processed).containsExactlyElementsOf(numbers(0, 10));
    }

    @Case
    void aMemberStaysWhileTheCodeBehindItsCommitterBlocks() throws Exception {
        input.create(1).write(0, 0, 10);
        DrainingControl<Done> control = Consumer.committableSource(
                        consumerWithShortSession(), Subscriptions.topics(input.name()))
                .map(this::process)
                .via(Committer.flow(quickCommitter()))
                .toMat(Sink.foreach(committed -> gate.pass()), Consumer::createDrainingControl)
                .run(system());
        gate.awaitArrivals(1);
        input.write(0, 10, 20);
        group().assertThatMembersStayFor(Group.BEYOND_SHORT_SESSION);

        gate.open();
        group().awaitCommitted(20);
        drain(control);
        assertThat(processed).containsExactlyElementsOf(numbers(0, 20));
    }

    @Case
    void aSinkConnectsAndWritesWhileEveryThreadIsBlocked() throws Exception {
        leaveOnlyOneThread();
        output.create(1);
        CompletionStage<Done> done = Source.range(0, 9)
                .map(number -> output.record(gate.passIf(number == 5, number)))
                .runWith(Producer.plainSink(producer()), system());
        gate.awaitArrivals(2);
        output.awaitValues(numbers(0, 5));

        gate.open();
        got(done);
        assertThat(output.values()).isEqualTo(numbers(0, 10));
    }

    @Case
    void eachLineIsWrittenWhileAnIteratorWaitsForTheNext() throws Exception {
        output.create(1);
        Iterator<Integer> lines = new Iterator<>() {
            private int next;

            @Override
            public boolean hasNext() {
                return next < 2;
            }

            @Override
            public Integer next() {
                return gate.passIf(next == 1, next++);
            }
        };
        CompletionStage<Done> done =
                Source.fromIterator(() -> lines).map(output::record).runWith(Producer.plainSink(producer()), system());
        output.awaitValues(numbers(0, 1));

        gate.open();
        got(done);
        assertThat(output.values()).isEqualTo(numbers(0, 2));
    }

    @Case
    void acceptedRecordsAreWrittenWhileTheCodeBehindAFlowBlocks() throws Exception {
        output.create(1);
        // The first record is too large for a batch and leaves at once. The others linger until the code blocks.
        String large = "x".repeat(2_000);
        ProducerSettings<String, String> lingering =
                producer().withProperty("batch.size", "1000").withProperty("linger.ms", "2000");
        List<String> values = List.of(large, "1", "2");
        CompletionStage<Done> done = Source.from(values)
                .concat(Source.lazyCompletionStage(() -> gate.passLater("3")))
                .map(value -> ProducerMessage.single(output.record(value)))
                .via(Producer.flexiFlow(lingering))
                .runForeach(result -> gate.pass(), system());
        gate.awaitArrivals(2);
        output.awaitValues(values);

        gate.open();
        got(done);
        assertThat(output.values()).containsExactly(large, "1", "2", "3");
    }

    @Case
    void aCopierWritesAndStaysInItsGroupWhileEveryThreadIsBlocked() throws Exception {
        leaveOnlyOneThread();
        input.create(1).write(0, 0, 10);
        output.create(1);
        DrainingControl<Done> control = Consumer.committableSource(
                        consumerWithShortSession(), Subscriptions.topics(input.name()))
                .map(message -> gate.passIf(message.record().offset() == 5, message))
                .map(message -> ProducerMessage.<String, String, Committable>single(
                        output.record(message.record().value()), message.committableOffset()))
                .toMat(Producer.committableSink(producer(), quickCommitter()), Consumer::createDrainingControl)
                .run(system());
        gate.awaitArrivals(2);
        output.awaitValues(numbers(0, 5));
        group().assertThatMembersStayFor(Group.BEYOND_SHORT_SESSION);

        gate.open();
        group().awaitCommitted(10);
        drain(control);
        assertThat(output.values()).isEqualTo(numbers(0, 10));
    }

    @Case(notOnAlpakka = FUSED)
    void anOpenTransactionIsCommittedWhileEveryThreadIsBlocked() throws Exception {
        leaveOnlyOneThread();
        input.create(1).write(0, 0, 10);
        output.create(1);
        ProducerSettings<String, String> producer =
                producer().withProperty("transaction.timeout.ms", Long.toString(Group.SHORT_SESSION.toMillis()));
        DrainingControl<Done> control = Transactional.source(
                        consumerWithShortSession(), Subscriptions.topics(input.name()))
                .map(message -> gate.passIf(message.record().offset() == 5, message))
                .map(message ->
                        ProducerMessage.single(output.record(message.record().value()), message.partitionOffset()))
                .toMat(Transactional.sink(producer, setup.name()), Consumer::createDrainingControl)
                .run(system());
        gate.awaitArrivals(2);
        group().awaitCommitted(5);
        output.awaitValues(numbers(0, 5));
        group().assertThatMembersStayFor(Group.BEYOND_SHORT_SESSION);

        gate.open();
        group().awaitCommitted(10);
        drain(control);
        output.awaitValues(numbers(0, 10));
    }

    @Case
    void aStreamMayWaitForItsOwnCommits() throws Exception {
        input.create(1).write(0, 0, 10);
        CompletionStage<Done> done = Consumer.committableSource(consumer(), Subscriptions.topics(input.name()))
                .take(10)
                .runForeach(message -> got(message.committableOffset().commitJavadsl()), system());
        got(done);
        assertThat(group().committed()).isEqualTo(10);
    }

    @Case
    void aCallbackOfASendMayWaitForAnotherSend() throws Exception {
        output.create(1);
        // The first record lingers, so that its callback does not run on the thread of the test.
        SendProducer<String, String> producer =
                new SendProducer<>(producer().withProperty("linger.ms", "200"), system());
        CompletionStage<RecordMetadata> second = producer.send(output.record(0))
                .thenApply(first ->
                        producer.send(output.record(1)).toCompletableFuture().join());
        assertThat(got(second).offset()).isEqualTo(1);
        got(producer.close());
    }
}
