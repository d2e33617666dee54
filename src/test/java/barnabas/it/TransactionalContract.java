package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.actor.ActorSystem;
import akka.stream.OverflowStrategy;
import akka.stream.javadsl.Sink;
import barnabas.client.ClientException;
import barnabas.client.ClientException.Advice;
import barnabas.client.Consumer;
import barnabas.client.Consumer.DrainingControl;
import barnabas.client.ConsumerMessage.TransactionalMessage;
import barnabas.client.ConsumerMessage.TransactionalOffset;
import barnabas.client.ConsumerSettings;
import barnabas.client.MetadataClient;
import barnabas.client.ProducerMessage;
import barnabas.client.ProducerMessage.Envelope;
import barnabas.client.ProducerSettings;
import barnabas.client.Subscription;
import barnabas.client.Subscriptions;
import barnabas.client.Transactional;
import com.typesafe.config.ConfigFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * What users of {@link Transactional} rely on. Apache Kafka's own consumer reads the results, without those of aborted
 * transactions.
 */
public abstract class TransactionalContract {
    private static ActorSystem system;

    @BeforeAll
    static void startSystem() {
        system = start();
    }

    private static ActorSystem start() {
        return ActorSystem.create(
                "client",
                ConfigFactory.parseString("akka.loglevel = WARNING")
                        .withFallback(ConfigFactory.load("reference.conf")));
    }

    @AfterAll
    static void stopSystem() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    /** Comma-separated. */
    protected abstract String bootstrap();

    /** Whether the coordinator can take the abort of a producer that it has just fenced for a repetition of its own. */
    protected boolean confirmsAbortsOfFencedProducers() {
        return false;
    }

    private Clients clients() {
        return new Clients(bootstrap(), Map.of("isolation.level", "read_committed"));
    }

    private ProducerSettings<String, String> producer() {
        return ProducerSettings.create(system, new StringSerializer(), new StringSerializer())
                .withBootstrapServers(bootstrap());
    }

    private ConsumerSettings<String, String> consumer(String group) {
        return ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
                .withBootstrapServers(bootstrap())
                .withGroupId(group)
                .withProperty("auto.offset.reset", "earliest");
    }

    private static <T> T got(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private static ClientException refused(CompletionStage<?> stage) throws Exception {
        try {
            got(stage);
        } catch (ExecutionException e) {
            assertThat(e.getCause()).isInstanceOf(ClientException.class);
            return (ClientException) e.getCause();
        }
        throw new AssertionError("the stream should have failed");
    }

    /** Creates the topics NAME-in and NAME-out. */
    private void topics(String name, int partitions) throws Exception {
        clients().createTopic(name + "-in", partitions, Map.of());
        clients().createTopic(name + "-out", partitions, Map.of());
    }

    private void fill(String topic, int partitions, int from, int to) {
        try (Producer<byte[], byte[]> producer = clients().producer(Map.of())) {
            for (int i = from; i < to; i++) {
                producer.send(new ProducerRecord<>(topic, i % partitions, null, bytes(i)));
            }
        }
    }

    private static byte[] bytes(int number) {
        return Integer.toString(number).getBytes(StandardCharsets.UTF_8);
    }

    private List<Integer> numbers(String topic) {
        List<Integer> numbers = new ArrayList<>();
        clients()
                .readAll(topic)
                .values()
                .forEach(records -> records.forEach(
                        record -> numbers.add(Integer.parseInt(new String(record.value(), StandardCharsets.UTF_8)))));
        return numbers;
    }

    private void assertEachIsThereOnce(String topic, int count) {
        assertThat(numbers(topic).stream().sorted().toList())
                .isEqualTo(IntStream.range(0, count).boxed().toList());
    }

    private static Envelope<String, String, TransactionalOffset> copy(
            TransactionalMessage<String, String> message, String to) {
        return ProducerMessage.single(
                new ProducerRecord<>(
                        to, message.record().partition(), "k", message.record().value()),
                message.partitionOffset());
    }

    private DrainingControl<Done> copying(String name, String transactionalId) {
        return copying(name, Subscriptions.topics(name + "-in"), transactionalId);
    }

    private DrainingControl<Done> copying(String name, Subscription subscription, String transactionalId) {
        return Transactional.source(consumer(name), subscription)
                .map(message -> copy(message, name + "-out"))
                .toMat(Transactional.sink(producer(), transactionalId), Consumer::createDrainingControl)
                .run(system);
    }

    private void awaitCount(String topic, int count) {
        await(topic + " has " + count + " records").until(() -> numbers(topic).size() >= count);
    }

    @Test
    void aStreamWritesItsResultsAndCommitsTheOffsetsTogether() throws Exception {
        topics("copy", 3);
        fill("copy-in", 3, 0, 3000);
        DrainingControl<Done> control = copying("copy", "copy");
        awaitCount("copy-out", 3000);
        got(control.drainAndShutdown(system.dispatcher()));
        assertEachIsThereOnce("copy-out", 3000);
        MetadataClient metadata = MetadataClient.create(consumer("copy"), Duration.ofSeconds(10), system);
        Set<TopicPartition> partitions = Set.of(
                new TopicPartition("copy-in", 0), new TopicPartition("copy-in", 1), new TopicPartition("copy-in", 2));
        assertThat(got(metadata.getCommittedOffsets(partitions)).values())
                .extracting(offset -> offset.offset())
                .containsExactly(1000L, 1000L, 1000L);
        got(metadata.close());
    }

    @Test
    void theOffsetCanBeTheContextAndTheFlowEmitsCommittedResults() throws Exception {
        topics("context", 1);
        fill("context-in", 1, 0, 100);
        var results = got(Transactional.sourceWithOffsetContext(consumer("context"), Subscriptions.topics("context-in"))
                .map(record -> ProducerMessage.single(new ProducerRecord<>("context-out", "k", record.value())))
                .via(Transactional.flowWithOffsetContext(producer()))
                .asSource()
                .take(100)
                .runWith(Sink.seq(), system));
        clients().awaitMarkers("context-out");
        assertEachIsThereOnce("context-out", 100);
        assertThat(results)
                .extracting(result -> result.second().partitionOffset().offset())
                .containsExactlyElementsOf(
                        IntStream.range(0, 100).mapToObj(i -> (long) i).toList());
    }

    @Test
    void recordsOfAbortedTransactionsAreNotRead() throws Exception {
        topics("aborted", 1);
        try (Producer<byte[], byte[]> kafka = clients().producer(Map.of("transactional.id", "aborts"))) {
            kafka.initTransactions();
            for (int i = 0; i < 20; i++) {
                kafka.beginTransaction();
                kafka.send(new ProducerRecord<>("aborted-in", bytes(i % 2 == 0 ? i / 2 : 1000 + i)));
                if (i % 2 == 0) {
                    kafka.commitTransaction();
                } else {
                    kafka.abortTransaction();
                }
            }
        }
        DrainingControl<Done> control = copying("aborted", "copies-committed");
        awaitCount("aborted-out", 10);
        got(control.drainAndShutdown(system.dispatcher()));
        assertEachIsThereOnce("aborted-out", 10);
    }

    @Test
    void aSecondStreamWithTheSameIdEndsTheFirst() throws Exception {
        topics("fenced", 2);
        fill("fenced-in", 2, 0, 100);
        DrainingControl<Done> first = copying("fenced", "the same");
        awaitCount("fenced-out", 100);
        DrainingControl<Done> second = copying("fenced", "the same");
        AtomicInteger sent = new AtomicInteger(100);
        await("the first stream has failed").until(() -> {
            fill("fenced-in", 2, sent.get(), sent.get() + 10);
            sent.addAndGet(10);
            return first.streamCompletion().toCompletableFuture().isDone();
        });
        ClientException fenced = refused(first.streamCompletion());
        boolean onlyTheLeaderKnew = confirmsAbortsOfFencedProducers()
                && fenced.getMessage().contains("was refused error=INVALID_PRODUCER_EPOCH");
        assertThat(fenced.advice()).as(fenced.toString()).isEqualTo(onlyTheLeaderKnew ? Advice.RETRY : Advice.GIVE_UP);
        awaitCount("fenced-out", sent.get());
        got(second.drainAndShutdown(system.dispatcher()));
        assertEachIsThereOnce("fenced-out", sent.get());
    }

    @Test
    void joiningAndLeavingStreamsRepeatAndLoseNothing() throws Exception {
        topics("shared", 4);
        DrainingControl<Done> steady = copying("shared", "steady");
        int sent = 0;
        for (int round = 0; round < 3; round++) {
            DrainingControl<Done> guest = copying("shared", "guest " + round);
            long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
            while (System.nanoTime() < until) {
                fill("shared-in", 4, sent, sent + 40);
                sent += 40;
            }
            got(guest.drainAndShutdown(system.dispatcher()));
        }
        awaitCount("shared-out", sent);
        got(steady.drainAndShutdown(system.dispatcher()));
        assertEachIsThereOnce("shared-out", sent);
    }

    /** The first stream still holds records of a partition when it must release it. The second one processes them. */
    @Test
    void recordsThatAreProcessedTooLateAreLeftToTheNextOwner() throws Exception {
        topics("late", 2);
        fill("late-in", 2, 0, 600);
        DrainingControl<Done> slow = Transactional.source(
                        consumer("late").withRevocationTimeout(Duration.ofSeconds(1)), Subscriptions.topics("late-in"))
                .buffer(300, OverflowStrategy.backpressure())
                .throttle(30, Duration.ofSeconds(1))
                .map(message -> copy(message, "late-out"))
                .toMat(Transactional.sink(producer(), "slow"), Consumer::createDrainingControl)
                .run(system);
        awaitCount("late-out", 10);
        DrainingControl<Done> next = copying("late", "next");
        awaitCount("late-out", 600);
        got(next.drainAndShutdown(system.dispatcher()));
        got(slow.drainAndShutdown(system.dispatcher()));
        assertEachIsThereOnce("late-out", 600);
    }

    @Test
    void aRestartedStreamContinuesAfterTheLastCommittedTransaction() throws Exception {
        topics("restart", 1);
        fill("restart-in", 1, 0, 1000);
        for (int stop : List.of(300, 700)) {
            CompletionStage<Done> broken = Transactional.source(
                            consumer("restart").withRevocationTimeout(Duration.ofSeconds(1)),
                            Subscriptions.topics("restart-in"))
                    .map(message -> {
                        if (message.record().offset() == stop) {
                            throw new IllegalStateException("broken");
                        }
                        return copy(message, "restart-out");
                    })
                    .runWith(Transactional.sink(producer(), "restart"), system);
            assertThat(broken.toCompletableFuture()).failsWithin(Duration.ofSeconds(60));
        }
        DrainingControl<Done> control = copying("restart", "restart");
        awaitCount("restart-out", 1000);
        got(control.drainAndShutdown(system.dispatcher()));
        assertEachIsThereOnce("restart-out", 1000);
    }

    @Test
    void aNewStreamEndsTheOpenTransactionOfACrashedOne() throws Exception {
        topics("crash", 1);
        fill("crash-in", 1, 0, 100);
        ActorSystem other = start();
        // No member of the group, because its session would also have to end.
        Subscription all = Subscriptions.assignment(new TopicPartition("crash-in", 0));
        Transactional.source(consumer("crash"), all)
                .map(message -> copy(message, "crash-out"))
                .runWith(Transactional.sink(producer().withEosCommitInterval(Duration.ofSeconds(9)), "crash"), other);
        await("records are written, but not committed")
                .until(() ->
                        new Clients(bootstrap()).readAll("crash-out").get(0).size() == 100);
        other.terminate();
        got(other.getWhenTerminated());
        long began = System.nanoTime();
        DrainingControl<Done> control = copying("crash", all, "crash");
        awaitCount("crash-out", 100);
        assertThat(Duration.ofNanos(System.nanoTime() - began))
                .as("less than transaction.timeout.ms")
                .isLessThan(Duration.ofSeconds(8));
        got(control.drainAndShutdown(system.dispatcher()));
        assertEachIsThereOnce("crash-out", 100);
    }

    @Test
    void aRecordThatIsTooLargeAbortsTheTransaction() throws Exception {
        topics("large", 1);
        fill("large-in", 1, 0, 10);
        CompletionStage<Done> done = Transactional.source(consumer("large"), Subscriptions.topics("large-in"))
                .map(message -> message.record().offset() < 9
                        ? copy(message, "large-out")
                        : ProducerMessage.single(
                                new ProducerRecord<String, String>("large-out", "x".repeat(2 << 20)),
                                message.partitionOffset()))
                .runWith(Transactional.sink(producer().withProperty("max.request.size", "10000000"), "large"), system);
        assertThat(refused(done).advice()).isEqualTo(Advice.GIVE_UP);
    }
}
