package barnabas.it;

import static barnabas.it.Jobs.delivery;
import static barnabas.it.Jobs.failure;
import static barnabas.it.Jobs.got;
import static barnabas.it.Jobs.numbers;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.actor.ActorSystem;
import akka.stream.ActorAttributes;
import akka.stream.Supervision;
import akka.stream.javadsl.Sink;
import barnabas.cli.CommandRun;
import barnabas.client.ClientException;
import barnabas.client.Consumer;
import barnabas.client.ConsumerSettings;
import barnabas.client.ShareMessage;
import barnabas.it.streams.matrix.ShareMatrix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInfo;

/** What a share source does with one broker, be it Barnabas or Apache Kafka (rules Q35 and Q36). */
public abstract class ShareSourceContract {
    private static final Map<String, String> SHORT_LOCKS = Map.of(Jobs.LOCK_MS, "2000");

    /** Longer than a test waits, so a record that comes again was released. */
    private static final Map<String, String> LONG_LOCKS = Map.of(Jobs.LOCK_MS, "60000");

    private static ActorSystem system;
    private String name;

    protected abstract Clients clients();

    @BeforeAll
    static void startSystem() {
        system = Jobs.newSystem();
    }

    @AfterAll
    static void stopSystem() throws Exception {
        system.terminate();
        got(system.getWhenTerminated());
    }

    @BeforeEach
    void chooseName(TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName();
    }

    private Jobs jobs(int partitions, Map<String, String> ofGroup) throws Exception {
        return new Jobs(clients(), system, name).create(partitions, 1, ofGroup);
    }

    private static List<String> first(List<String> values) {
        return values.stream().map(value -> value + "#1").toList();
    }

    /** A leader delivers the lowest offsets first, so a new record comes first only if all others are finished. */
    private static void assertNothingIsLeft(Jobs jobs) throws Exception {
        jobs.send(List.of("last"));
        assertThat(jobs.accept(1)).containsExactly("last#1");
    }

    @TestFactory
    Stream<DynamicTest> everyEndKeepsTheGuarantee() throws Exception {
        return ShareMatrix.run(clients());
    }

    @Test
    void workersShareOnePartitionAndFinishInAnyOrder() throws Exception {
        Jobs jobs = jobs(1, Map.of());
        jobs.send(numbers(0, 3000));
        Queue<String> done = new ConcurrentLinkedQueue<>();
        List<CompletableFuture<Done>> started =
                Stream.generate(CompletableFuture<Done>::new).limit(3).toList();
        var allStarted = CompletableFuture.allOf(started.toArray(CompletableFuture<?>[]::new));
        var workers = started.stream()
                .map(worker -> jobs.source()
                        .mapAsyncUnordered(50, message -> {
                            worker.complete(Done.getInstance());
                            Executor later = CompletableFuture.delayedExecutor(
                                    message.record().offset() % 7, TimeUnit.MILLISECONDS);
                            return allStarted
                                    .thenComposeAsync(all -> message.accept(), later)
                                    .thenApply(confirmed -> done.add(delivery(message)));
                        })
                        .toMat(Sink.ignore(), Consumer::createDrainingControl)
                        .run(system))
                .toList();

        await().until(() -> done.size() >= 3000);

        double emitted = 0;
        for (var worker : workers) {
            emitted += got(worker.getMetrics()).values().stream()
                    .filter(metric -> metric.metricName().name().equals("records-consumed-total"))
                    .mapToDouble(metric -> (Double) metric.metricValue())
                    .sum();
            got(worker.drainAndShutdown(system.dispatcher()));
        }
        assertThat(new ArrayList<>(done)).hasSize(3000).hasSameElementsAs(first(numbers(0, 3000)));
        assertThat(emitted).isEqualTo(3000);
        assertNothingIsLeft(jobs);
    }

    @Test
    void aCallThatBlocksForLongerThanTheLockKeepsItAndHoldsUpNoOtherRecord() throws Exception {
        Jobs jobs = jobs(1, SHORT_LOCKS);
        jobs.send(numbers(0, 20));
        CountDownLatch blocked = new CountDownLatch(1);
        CompletionStage<String> slow = jobs.source()
                .map(message -> {
                    blocked.countDown();
                    Thread.sleep(4500);
                    got(message.accept());
                    return delivery(message);
                })
                .runWith(Sink.head(), system);
        assertThat(blocked.await(1, TimeUnit.MINUTES)).isTrue();

        assertThat(jobs.accept(19)).isEqualTo(first(numbers(1, 20)));
        assertThat(got(slow)).isEqualTo("0#1");
    }

    @Test
    void afterTheProcessingTimeTheRecordComesAgainAndOnlyTheOldMessageFails() throws Exception {
        Jobs jobs = jobs(1, Map.of(Jobs.LOCK_MS, "1000"));
        jobs.send(List.of("forgotten"));
        BlockingQueue<ShareMessage<String, String>> messages = new LinkedBlockingQueue<>();
        var control = jobs.source(jobs.settings().withMaxProcessingTime(Duration.ofMillis(1200)))
                .toMat(Sink.foreach(messages::add), Consumer::createDrainingControl)
                .run(system);
        ShareMessage<String, String> old = messages.poll(1, TimeUnit.MINUTES);
        ShareMessage<String, String> again = messages.poll(1, TimeUnit.MINUTES);

        ClientException lost = failure(old.reject());
        got(again.accept());

        assertThat(delivery(again)).isEqualTo("forgotten#2");
        assertThat(again.record().deliveryCount()).contains((short) 2);
        assertThat(lost).hasCauseInstanceOf(InvalidRecordStateException.class);
        assertThat(lost.offset()).hasValue(again.record().offset());
        got(control.drainAndShutdown(system.dispatcher()));
    }

    @Test
    void aGroupThatAllowsNoRenewalsStillTakesALateAcknowledgement() throws Exception {
        Jobs jobs = jobs(1, Map.of(Jobs.LOCK_MS, "4000", "share.renew.acknowledge.enable", "false"));
        jobs.send(List.of("slow"));

        got(jobs.source()
                .take(1)
                .mapAsync(1, message -> {
                    Thread.sleep(2400);
                    return message.accept();
                })
                .runWith(Sink.head(), system));
    }

    @Test
    void aReleasedRecordComesAgainUntilItsLimitAndARejectedOneDoesNot() throws Exception {
        Jobs jobs = jobs(1, Map.of(Jobs.DELIVERY_LIMIT, "3"));
        jobs.send(List.of("release", "reject"));

        List<ShareMessage<String, String>> messages = got(jobs.source()
                .take(4)
                .mapAsync(
                        1,
                        message -> (message.record().value().equals("reject") ? message.reject() : message.release())
                                .thenApply(done -> message))
                .runWith(Sink.seq(), system));

        assertThat(messages)
                .map(Jobs::delivery)
                .containsExactlyInAnyOrder("release#1", "release#2", "release#3", "reject#1");
        assertThat(got(messages.get(0).release())).isEqualTo(Done.getInstance());
        assertThat(failure(messages.get(0).accept())).hasMessageContaining("is already acknowledged with release");
        assertNothingIsLeft(jobs);
    }

    @Test
    void recordsOfEachCodecArriveFromAFewOfHundredsOfPartitions() throws Exception {
        Jobs jobs = jobs(300, Map.of());
        List<String> codecs = List.of("none", "gzip", "snappy", "lz4", "zstd");
        for (int i = 0; i < codecs.size(); i++) {
            jobs.send(
                    numbers(100 * i, 100 * i + 100),
                    List.of(7, 150, 299 - i),
                    Map.of("compression.type", codecs.get(i), "linger.ms", 1000));
        }

        assertThat(jobs.accept(500)).containsExactlyInAnyOrderElementsOf(first(numbers(0, 500)));
    }

    @Test
    void markersAndAbortedRecordsAreNotEmitted() throws Exception {
        Jobs jobs = jobs(1, Map.of("share.isolation.level", "read_committed"));
        try (var producer = clients().producer(Map.of("transactional.id", name))) {
            producer.initTransactions();
            for (String value : List.of("a", "aborted", "b", "c")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(name, value.getBytes(UTF_8))).get();
                if (value.equals("aborted")) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }

        assertThat(jobs.accept(3)).containsExactly("a#1", "b#1", "c#1");
        assertNothingIsLeft(jobs);
    }

    private ConsumerSettings<String, Integer> ofIntegers(AtomicInteger failures) {
        return ConsumerSettings.<String, Integer>create(system, new StringDeserializer(), (topic, bytes) -> {
                    try {
                        return Integer.valueOf(new String(bytes, UTF_8));
                    } catch (NumberFormatException bad) {
                        failures.incrementAndGet();
                        throw bad;
                    }
                })
                .withBootstrapServers(clients().bootstrap())
                .withGroupId(name);
    }

    @Test
    void aRecordThatCannotBeDeserializedFailsSourcesUntilItsLimitAndCostsNoOtherRecordAnAttempt() throws Exception {
        Jobs jobs = jobs(1, Map.of(Jobs.DELIVERY_LIMIT, "2", Jobs.LOCK_MS, "60000"));
        jobs.send(List.of("poison", "1", "2"));

        for (int attempt = 0; attempt < 2; attempt++) {
            var control = jobs.source(ofIntegers(new AtomicInteger()))
                    .toMat(Sink.ignore(), Consumer::createDrainingControl)
                    .run(system);
            assertThat(failure(control.streamCompletion())).hasCauseInstanceOf(SerializationException.class);
            got(control.isShutdown());
        }

        assertThat(jobs.accept(2)).containsExactly("1#1", "2#1");
    }

    @Test
    void aStreamThatResumesTriesSuchARecordUntilItsLimit() throws Exception {
        Jobs jobs = jobs(1, Map.of(Jobs.DELIVERY_LIMIT, "3"));
        jobs.send(List.of("1", "poison", "2"));
        AtomicInteger failures = new AtomicInteger();
        Queue<String> done = new ConcurrentLinkedQueue<>();
        var control = jobs.source(ofIntegers(failures))
                .mapAsync(1, message -> message.accept().thenApply(confirmed -> done.add(delivery(message))))
                .toMat(Sink.ignore(), Consumer::createDrainingControl)
                .withAttributes(ActorAttributes.withSupervisionStrategy(failure -> Supervision.resume()))
                .run(system);

        await().until(() -> failures.get() == 3 && done.size() == 2);

        got(control.drainAndShutdown(system.dispatcher()));
        assertThat(done).containsExactly("1#1", "2#1");
        assertNothingIsLeft(jobs);
    }

    @Test
    void drainingWaitsForAnEmittedMessageAndReleasesOneThatWasDropped() throws Exception {
        Jobs jobs = jobs(1, LONG_LOCKS);
        jobs.send(List.of("dropped", "late"));
        CompletableFuture<ShareMessage<String, String>> late = new CompletableFuture<>();
        var control = jobs.source()
                .filter(message -> message.record().value().equals("late"))
                .toMat(Sink.foreach(late::complete), Consumer::createDrainingControl)
                .run(system);
        got(late);

        CompletionStage<Done> drained = control.drainAndShutdown(system.dispatcher());
        got(control.streamCompletion());
        got(got(late).accept());
        got(drained);

        assertThat(jobs.accept(1)).containsExactly("dropped#2");
        assertNothingIsLeft(jobs);
    }

    @Test
    void aSourceFollowsATopicThatAppearsAndIsCreatedAnew() throws Exception {
        Jobs jobs = new Jobs(clients(), system, name);
        Queue<String> done = new ConcurrentLinkedQueue<>();
        try (var admin = clients().admin()) {
            Jobs.configure(admin, List.of(name), Map.of());
            var control = jobs.source(jobs.settings().withProperty("allow.auto.create.topics", "false"))
                    .mapAsync(1, message -> message.accept().thenApply(confirmed -> done.add(delivery(message))))
                    .toMat(Sink.ignore(), Consumer::createDrainingControl)
                    .run(system);
            clients().createTopic(name, 1, 1, Map.of());
            jobs.send(List.of("old"));
            await().until(() -> done.contains("old#1"));

            admin.deleteTopics(List.of(name)).all().get();
            clients().createTopic(name, 2, 1, Map.of());
            jobs.send(List.of("new", "added"), List.of(0, 1), Map.of());

            await().untilAsserted(() -> assertThat(done).containsExactlyInAnyOrder("old#1", "new#1", "added#1"));
            got(control.drainAndShutdown(system.dispatcher()));
        }
    }

    @Test
    void theNameOfAConsumerGroupIsRefusedWithAdvice() throws Exception {
        Jobs jobs = jobs(1, Map.of());
        jobs.send(List.of("one"));
        CommandRun.of("consume " + name + " --group " + name + " --max 1 --bootstrap "
                        + clients().bootstrap())
                .succeeded();

        ClientException refused = failure(jobs.source().runWith(Sink.ignore(), system));

        assertThat(refused).hasMessageContaining("choose another one").hasMessageContaining(name);
        assertThat(refused.advice()).isEqualTo(ClientException.Advice.GIVE_UP);
    }

    @Test
    void theCommandAcceptsWhatItWritesAndTakesNoMore() throws Exception {
        Jobs jobs = jobs(1, LONG_LOCKS);
        jobs.send(numbers(0, 30));
        String consume = "consume " + name + " --queue " + name + " --bootstrap "
                + clients().bootstrap();

        assertThat(CommandRun.of(consume + " --max 20").succeeded().lines()).isEqualTo(numbers(0, 20));
        assertThat(CommandRun.of(consume + " --max 1 --format json").succeeded())
                .contains("\"deliveryCount\":1,", "\"value\":\"20\"");
        assertThat(jobs.accept(9)).isEqualTo(first(numbers(21, 30)));
    }
}
