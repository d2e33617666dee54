package barnabas.it.streams.ordinary;

import static barnabas.it.streams.ordinary.Topic.numbers;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.NotUsed;
import akka.actor.ActorSystem;
import akka.japi.Pair;
import akka.stream.KillSwitches;
import akka.stream.Materializer;
import akka.stream.RestartSettings;
import akka.stream.SharedKillSwitch;
import akka.stream.UniqueKillSwitch;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.RestartSource;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.Timeout;
import barnabas.client.Committer;
import barnabas.client.Consumer;
import barnabas.client.Consumer.Control;
import barnabas.client.Consumer.DrainingControl;
import barnabas.client.ConsumerMessage.CommittableMessage;
import barnabas.client.ConsumerSettings;
import barnabas.client.MetadataClient;
import barnabas.client.Producer;
import barnabas.client.ProducerMessage;
import barnabas.client.ProducerSettings;
import barnabas.client.Subscriptions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Streams that end in another way than by {@code drainAndShutdown}. */
final class Ends extends Programs {
    /** Far less than the 45 s after which the broker would remove a member that has not left. */
    private static final Duration HANDOVER_MAX = Duration.ofSeconds(25);

    Ends(Setup setup) {
        super(setup);
    }

    @Case
    void shutdownCommitsTheOffsetsThatTheCommitterHolds() throws Exception {
        input.create(1).write(0, 0, 10);
        DrainingControl<Done> control = Consumer.committableSource(consumer(), Subscriptions.topics(input.name()))
                .map(this::process)
                .toMat(Committer.sink(committer().withMaxInterval(NEVER)), Consumer::createDrainingControl)
                .run(system());
        awaitProcessed(numbers(0, 10));

        got(control.shutdown());
        got(control.streamCompletion());
        assertThat(group().committed()).isEqualTo(10);
    }

    @Case
    void aSuccessorTakesOverSoonAfterTheEndOfTheSystem() throws Exception {
        endTheSystemOf(consumer());
    }

    @Case
    void aStaticSuccessorTakesOverSoonAfterTheEndOfTheSystem() throws Exception {
        endTheSystemOf(consumer().withGroupInstanceId("static"));
    }

    private void endTheSystemOf(ConsumerSettings<String, String> settings) throws Exception {
        ActorSystem ending = anotherSystem();
        readTen(settings, Materializer.matFromSystem(ending));
        ending.terminate();
        got(ending.getWhenTerminated());
        assertThatASuccessorReads(settings);
    }

    @Case
    void aSuccessorTakesOverSoonAfterTheEndOfTheMaterializer() throws Exception {
        endTheMaterializerOf(consumer());
    }

    @Case
    void aStaticSuccessorTakesOverSoonAfterTheEndOfTheMaterializer() throws Exception {
        endTheMaterializerOf(consumer().withGroupInstanceId("static"));
    }

    private void endTheMaterializerOf(ConsumerSettings<String, String> settings) throws Exception {
        Materializer ending = Materializer.createMaterializer(system());
        readTen(settings, ending);
        ending.shutdown();
        assertThatASuccessorReads(settings);
    }

    @Case
    void aSuccessorTakesOverSoonAfterShutdownsDuringTheStart() throws Exception {
        input.create(1).write(0, 0, 10);
        // The first start loads classes. The second one shows how long a start takes on this machine.
        assertThatASuccessorReads(consumer());
        group().awaitMembers();
        long began = System.nanoTime();
        assertThatASuccessorReads(consumer());
        long start = Math.min(System.nanoTime() - began, Duration.ofMillis(200).toNanos());
        for (int step = 0; step < 30; step++) {
            Control control = Consumer.plainSource(
                            consumer().withStopTimeout(Duration.ZERO), Subscriptions.topics(input.name()))
                    .to(Sink.ignore())
                    .run(system());
            LockSupport.parkNanos(start * step / 30);
            got(control.shutdown());
        }
        assertThatASuccessorReads(consumer());
        await().atMost(HANDOVER_MAX).until(() -> group().members().isEmpty());
    }

    private void readTen(ConsumerSettings<String, String> settings, Materializer materializer) throws Exception {
        input.create(1).write(0, 0, 10);
        Consumer.plainSource(settings, Subscriptions.topics(input.name()))
                .runForeach(record -> processed.add(record.value()), materializer);
        awaitProcessed(numbers(0, 10));
    }

    private void assertThatASuccessorReads(ConsumerSettings<String, String> settings) {
        CompletionStage<String> first = Consumer.plainSource(settings, Subscriptions.topics(input.name()))
                .map(ConsumerRecord::value)
                .runWith(Sink.head(), system());
        assertThat(first).succeedsWithin(HANDOVER_MAX).isEqualTo("0");
    }

    @Case
    void theSourceOfAPartitionDoesNotHangInARestartSource() throws Exception {
        input.create(1).write(0, 0, 10);
        RestartSettings restarts = RestartSettings.create(Duration.ofMillis(50), Duration.ofMillis(50), 0)
                .withMaxRestarts(2, NEVER);
        AtomicInteger runs = new AtomicInteger();
        DrainingControl<Done> control = Consumer.committablePartitionedSource(
                        consumer(), Subscriptions.topics(input.name()))
                .mapAsyncUnordered(
                        10,
                        pair -> RestartSource.onFailuresWithBackoff(restarts, () -> {
                                    boolean first = runs.incrementAndGet() == 1;
                                    return pair.second().map(message -> {
                                        if (first) {
                                            throw new IllegalStateException("the first run fails");
                                        }
                                        return message.committableOffset();
                                    });
                                })
                                .runWith(Committer.sink(committer()), system()))
                .toMat(Sink.ignore(), Consumer::createDrainingControl)
                .run(system());
        // One run has failed, its partition was emitted anew, and its source has been run again.
        await().until(() -> runs.get() >= 3);

        ended(control.drainAndShutdown(system().dispatcher()));
        ended(control.streamCompletion());
    }

    @Case
    void theSourceOfAPartitionEndsIfItIsRunAfterShutdown() throws Exception {
        input.create(1).write(0, 0, 10);
        var emitted = new CompletableFuture<Source<CommittableMessage<String, String>, NotUsed>>();
        Control control = Consumer.committablePartitionedSource(consumer(), Subscriptions.topics(input.name()))
                .to(Sink.foreach(pair -> emitted.complete(pair.second())))
                .run(system());
        got(emitted);
        got(control.shutdown());

        ended(got(emitted).runWith(Sink.ignore(), system()));
    }

    @Case(notOnAlpakka = "if the partition is emitted anew before the failure ends the source, it commits past them")
    void anAbortInTheStreamOfAPartitionCommitsNoRecordInFlight() throws Exception {
        DrainingControl<Done> control = abortWithRecordsInFlight(UnaryOperator.identity());
        assertThat(failureOf(control.streamCompletion())).hasMessageContaining("aborted");
        ended(control.isShutdown());
        group().awaitMembers();
        assertThat(processed).containsAll(numbers(0, Math.max(5, (int) group().committed())));
    }

    @Case(notOnAlpakka = "it emits the partition anew behind the records in flight, and commits past them")
    void aProgramThatSurvivesAnAbortGetsTheRecordsInFlightAgain() throws Exception {
        DrainingControl<Done> control = abortWithRecordsInFlight(done -> done.exceptionally(aborted -> Done.done()));
        group().awaitCommitted(20);
        drain(control);
        assertThat(processed).containsAll(numbers(0, 20));
    }

    /** @param handling what the program makes of the result of a partition's stream */
    private DrainingControl<Done> abortWithRecordsInFlight(UnaryOperator<CompletionStage<Done>> handling)
            throws Exception {
        input.create(1).write(0, 0, 20);
        SharedKillSwitch killSwitch = KillSwitches.shared("partition");
        AtomicBoolean aborted = new AtomicBoolean();
        DrainingControl<Done> control = Consumer.committablePartitionedSource(
                        consumer(), Subscriptions.topics(input.name()))
                .map(pair -> aborted.get() ? pair.second() : pair.second().via(killSwitch.flow()))
                .mapAsyncUnordered(
                        10,
                        messages -> handling.apply(messages.mapAsync(
                                        4,
                                        message -> message.record().offset() >= 5 && !aborted.get()
                                                ? gate.passLater(message)
                                                : CompletableFuture.completedFuture(message))
                                .map(this::process)
                                .runWith(Committer.sink(quickCommitter()), system())))
                .toMat(Sink.ignore(), Consumer::createDrainingControl)
                .run(system());
        gate.awaitArrivals(4);
        aborted.set(true);
        killSwitch.abort(new IllegalStateException("aborted"));
        return control;
    }

    @Case
    void lingeringRecordsAreWrittenWhenDownstreamCancels() throws Exception {
        Pair<UniqueKillSwitch, CompletionStage<Done>> running = fiftyRecordsAndNoEnd()
                .map(ProducerMessage::single)
                .via(Producer.flexiFlow(lingering()))
                .viaMat(KillSwitches.single(), Keep.right())
                .toMat(Sink.ignore(), Keep.both())
                .run(system());
        awaitProcessed(numbers(0, 50));

        running.first().shutdown();
        got(running.second());
        output.awaitValues(numbers(0, 50));
    }

    @Case
    void lingeringRecordsAreWrittenWhenTheSystemEnds() throws Exception {
        fiftyRecordsAndNoEnd().runWith(Producer.plainSink(lingering()), system());
        awaitProcessed(numbers(0, 50));

        system().terminate();
        got(system().getWhenTerminated());
        assertThat(output.values()).isEqualTo(numbers(0, 50));
    }

    @Case
    void lingeringRecordsAreWrittenWhenTheMaterializerEnds() throws Exception {
        Materializer ending = Materializer.createMaterializer(system());
        fiftyRecordsAndNoEnd().runWith(Producer.plainSink(lingering()), ending);
        awaitProcessed(numbers(0, 50));

        ending.shutdown();
        output.awaitValues(numbers(0, 50));
    }

    private Source<ProducerRecord<String, String>, NotUsed> fiftyRecordsAndNoEnd() throws Exception {
        output.create(1);
        return Source.range(0, 49).concat(Source.never()).map(output::record);
    }

    /** A record counts as processed when the producer has accepted it, which it shows by serializing it. */
    private ProducerSettings<String, String> lingering() {
        return producer((topic, value) -> {
                    processed.add(value);
                    return value.getBytes(UTF_8);
                })
                .withProperty("linger.ms", Long.toString(NEVER.toMillis()))
                .withProperty("delivery.timeout.ms", Long.toString(2 * NEVER.toMillis()));
    }

    @Case
    void queriesOfAMetadataClientEndBeforeItCloses() throws Exception {
        input.create(1).write(0, 0, 10);
        MetadataClient metadata = MetadataClient.create(
                consumer(), Timeout.create(Duration.ofMinutes(1)), system(), system().dispatcher());
        var end = metadata.getEndOffsetForPartition(input.partition(0));
        var topics = metadata.listTopics();
        metadata.close();

        assertThat(got(end)).isEqualTo(10);
        assertThat(got(topics)).containsKey(input.name());
    }
}
