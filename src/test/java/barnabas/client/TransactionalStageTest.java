package barnabas.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.actor.ActorSystem;
import akka.stream.Attributes;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.SinkQueueWithCancel;
import akka.stream.javadsl.Source;
import barnabas.client.ClientException.Advice;
import barnabas.client.ConsumerMessage.TransactionalOffset;
import barnabas.client.ProducerMessage.Envelope;
import barnabas.client.net.FakeServer;
import barnabas.client.transaction.TransactionalProducer;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionalStageTest {
    private static final TopicPartition INPUT = new TopicPartition("input", 0);

    private static ActorSystem system;

    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final Origin origin = new Origin();
    private FakeServer server;

    /** The source of the records. It takes note of what the transactions ask of it. */
    private final class Origin implements TransactionHandle, CommitHandle {
        private final PartitionLease lease = new PartitionLease();
        private final CompletableFuture<Runnable> committer = new CompletableFuture<>();
        private volatile Errors answer = Errors.NONE;
        private volatile boolean hurrying;
        /** Completes when the offsets may be committed. */
        private volatile CompletableFuture<Done> permission = CompletableFuture.completedFuture(Done.getInstance());

        @Override
        public String groupId() {
            return "g";
        }

        @Override
        public CompletionStage<Done> commit(TransactionalProducer by, Collection<TransactionalOffset> offsets) {
            offsets.forEach(offset -> steps.add("offset " + offset.next().offset()));
            return answer == Errors.NONE
                    ? permission
                    : CompletableFuture.failedFuture(ClientException.retry(answer.name()));
        }

        @Override
        public void committed(Collection<TransactionalOffset> offsets) {
            steps.add("committed");
        }

        @Override
        public void end() {
            steps.add("ended");
        }

        @Override
        public CommitHandle commits() {
            return this;
        }

        @Override
        public TransactionHandle transactions() {
            return this;
        }

        @Override
        public CompletionStage<Boolean> commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            throw new UnsupportedOperationException("outside of a transaction");
        }

        @Override
        public CallbackQueue results() {
            throw new UnsupportedOperationException("outside of a transaction");
        }

        @Override
        public boolean hasEnded() {
            return false;
        }

        @Override
        public boolean wantsCommitNow() {
            return hurrying;
        }

        @Override
        public void attach(Runnable hurry, TopicPartition partition) {
            committer.complete(hurry);
        }

        @Override
        public void detach(Runnable hurry, Set<TopicPartition> seen) {}
    }

    @BeforeAll
    static void start() {
        system = ActorSystem.create("transactional-stage");
    }

    @AfterAll
    static void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    @BeforeEach
    void listen() throws IOException {
        server = new FakeServer(1)
                .finalizeFeature("transaction.version", 2)
                .script(ApiKeys.FIND_COORDINATOR, request -> {
                    FindCoordinatorResponseData response = new FindCoordinatorResponseData();
                    response.coordinators().add(new Coordinator().setKey("t").setNodeId(1));
                    return response;
                });
        answer(ApiKeys.INIT_PRODUCER_ID, Errors.NONE);
        answer(ApiKeys.PRODUCE, Errors.NONE);
        answer(ApiKeys.END_TXN, Errors.NONE);
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    /** The broker responds with this error, but aborts every transaction. */
    private void answer(ApiKeys api, Errors error) {
        switch (api) {
            case INIT_PRODUCER_ID ->
                server.script(
                        api,
                        request -> new InitProducerIdResponseData()
                                .setErrorCode(error.code())
                                .setProducerId(7));
            case PRODUCE ->
                server.script(api, request -> {
                    steps.add("produce");
                    TopicProduceResponse topic = new TopicProduceResponse().setName("orders");
                    topic.partitionResponses()
                            .add(new PartitionProduceResponse().setIndex(0).setErrorCode(error.code()));
                    ProduceResponseData response = new ProduceResponseData();
                    response.responses().add(topic);
                    return response;
                });
            case END_TXN ->
                server.script(api, request -> {
                    boolean commit = ((EndTxnRequestData) request).committed();
                    steps.add(commit ? "commit" : "abort");
                    return new EndTxnResponseData()
                            .setErrorCode(commit ? error.code() : Errors.NONE.code())
                            .setProducerId(7)
                            .setProducerEpoch((short) 1);
                });
            case TXN_OFFSET_COMMIT -> origin.answer = error;
            default -> throw new IllegalArgumentException(api.name);
        }
    }

    private Envelope<String, String, TransactionalOffset> record(int offset) {
        return ProducerMessage.single(
                new ProducerRecord<>("orders", 0, "k", "v" + offset),
                new TransactionalOffset(origin, origin.lease, INPUT, new OffsetAndMetadata(offset + 1L)));
    }

    private ProducerSettings<String, String> settings() {
        return ProducerSettings.create(system, new StringSerializer(), new StringSerializer())
                .withBootstrapServers(server.bootstrap());
    }

    private CompletableFuture<List<Long>> run(
            Source<Envelope<String, String, TransactionalOffset>, ?> source,
            ProducerSettings<String, String> settings) {
        return source.via(Transactional.flow(settings, "t"))
                .map(result -> result.passThrough().partitionOffset().offset())
                .runWith(Sink.seq(), system)
                .toCompletableFuture();
    }

    @Test
    void offsetsAreCommittedBetweenTheRecordsAndTheTransaction() throws Exception {
        var results = run(Source.range(0, 4).map(this::record), settings());
        assertThat(results.get(20, TimeUnit.SECONDS)).containsExactly(0L, 1L, 2L, 3L, 4L);
        assertThat(steps).containsSubsequence("produce", "offset 5", "commit", "committed");
        assertThat(steps).doesNotContain("abort");
    }

    @ParameterizedTest
    @CsvSource({
        "PRODUCE, TRANSACTION_ABORTABLE, RETRY",
        "PRODUCE, INVALID_PRODUCER_EPOCH, RETRY",
        "PRODUCE, TOPIC_AUTHORIZATION_FAILED, GIVE_UP",
        "TXN_OFFSET_COMMIT, UNKNOWN_MEMBER_ID, RETRY",
        "END_TXN, TRANSACTION_ABORTABLE, RETRY",
        "END_TXN, PRODUCER_FENCED, GIVE_UP"
    })
    void anErrorInAnyStepAbortsTheTransactionAndFailsTheStream(ApiKeys step, Errors error, Advice advice) {
        answer(step, error);
        var results = run(Source.range(0, 4).map(this::record), settings());
        assertThat(results)
                .failsWithin(Duration.ofSeconds(20))
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(ClientException.class)
                .satisfies(failure -> assertThat(((ClientException) failure.getCause()).advice())
                        .isEqualTo(advice));
        await().until(() -> steps.contains("ended"));
        assertThat(steps).contains("abort").doesNotContain("committed");
    }

    @Test
    void aStreamWithoutPermissionForItsTransactionalIdFailsBeforeItReadsAnything() {
        answer(ApiKeys.INIT_PRODUCER_ID, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        var results = run(
                Source.range(0, 4).map(offset -> {
                    steps.add("read");
                    return record(offset);
                }),
                settings());
        assertThat(results).failsWithin(Duration.ofSeconds(20));
        assertThat(steps).isEmpty();
    }

    @Test
    void aFailureOfTheStreamAbortsTheTransaction() {
        var results = run(
                Source.range(0, 4).map(offset -> {
                    if (offset == 4) {
                        throw new IllegalStateException("upstream");
                    }
                    return record(offset);
                }),
                settings().withEosCommitInterval(Duration.ofSeconds(9)));
        assertThat(results)
                .failsWithin(Duration.ofSeconds(20))
                .withThrowableThat()
                .withMessageContaining("upstream");
        assertThat(steps).doesNotContain("commit");
    }

    @Test
    void aSourceThatWaitsForTheCommitGetsItAtOnce() {
        origin.hurrying = true;
        var results = run(
                Source.single(record(0)).concat(Source.maybe()),
                settings().withEosCommitInterval(Duration.ofSeconds(9)));
        await().atMost(Duration.ofSeconds(5)).until(() -> steps.contains("committed"));
        assertThat(results).isNotDone();
    }

    @Test
    void recordsFromARevokedPartitionAreNotWritten() throws Exception {
        origin.lease.end();
        assertThat(run(Source.single(record(0)), settings()).get(20, TimeUnit.SECONDS))
                .isEmpty();
        assertThat(steps).isEmpty();
    }

    @Test
    void aFullBufferEndsTheTransactionEarly() throws Exception {
        var results = run(
                Source.range(0, 9).map(this::record),
                settings().withParallelism(3).withEosCommitInterval(Duration.ofSeconds(9)));
        assertThat(results.get(5, TimeUnit.SECONDS)).hasSize(10);
    }

    /** The commit takes effect. What has gathered for the next transaction is not written. */
    @Test
    void aFailureDuringACommitBeginsNoOtherTransaction() {
        origin.permission = new CompletableFuture<>();
        var later = new CompletableFuture<Envelope<String, String, TransactionalOffset>>();
        var never = new CompletableFuture<Envelope<String, String, TransactionalOffset>>();
        SinkQueueWithCancel<Long> results = Source.range(0, 4)
                .map(this::record)
                .concatLazy(Source.lazyCompletionStage(() -> {
                    steps.add("five accepted");
                    return later;
                }))
                .concatLazy(Source.lazyCompletionStage(() -> {
                    steps.add("six accepted");
                    return never;
                }))
                // This branch gets the failure after the transactional flow, so the commit cannot end before.
                .alsoTo(Sink.onComplete(failed -> origin.permission.complete(Done.getInstance())))
                .via(Transactional.flow(settings().withEosCommitInterval(Duration.ofSeconds(9)), "t"))
                .map(result -> result.passThrough().partitionOffset().offset())
                .runWith(Sink.<Long>queue().addAttributes(Attributes.inputBuffer(1, 1)), system);
        await().until(() -> steps.contains("five accepted"));
        origin.committer.join().run();
        await().until(() -> steps.contains("offset 5"));
        later.complete(record(5));
        await().until(() -> steps.contains("six accepted"));
        never.completeExceptionally(new IllegalStateException("upstream"));
        await().until(() -> steps.contains("committed"));
        await().during(Duration.ofMillis(300)).until(() -> steps.lastIndexOf("produce") < steps.indexOf("commit"));
        for (long offset = 0; offset < 5; offset++) {
            assertThat(results.pull().toCompletableFuture())
                    .succeedsWithin(Duration.ofSeconds(10))
                    .isEqualTo(Optional.of(offset));
        }
        assertThat(results.pull().toCompletableFuture())
                .failsWithin(Duration.ofSeconds(10))
                .withThrowableThat()
                .withMessageContaining("upstream");
    }
}
