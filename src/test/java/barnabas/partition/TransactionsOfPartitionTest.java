package barnabas.partition;

import static barnabas.partition.ReplicaHost.next;
import static barnabas.partition.ReplicaHost.produce;
import static barnabas.partition.ReplicaHost.result;
import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import barnabas.config.TopicSettings.Cleanup;
import barnabas.config.TopicSettings.Flush;
import barnabas.log.AbortedTransaction;
import barnabas.log.producer.ProducerStates.Active;
import barnabas.model.TopicPartition;
import barnabas.records.WireBytes;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A partition with one replica, and a coordinator of transactions that the test plays. */
class TransactionsOfPartitionTest {
    private static final long PRODUCER = 7;
    private static final TransactionalSender SENDER = new TransactionalSender("copy-1", true, false);

    /** A question of the leader, and its answer. */
    private record Question(JoinRequest request, CompletableFuture<JoinResult> answer) {
        void agree(long transaction) {
            answer.complete(new JoinResult(Errors.NONE, transaction));
        }
    }

    private final BlockingQueue<Question> questions = new LinkedBlockingQueue<>();

    @TempDir
    Path dir;

    private ReplicaHost host;
    private ActorRef<ReplicaCommand> actor;
    private Replica replica;

    @BeforeEach
    void open() {
        host = new ReplicaHost(dir);
        host.coordination = this::join;
        actor = host.start(ReplicaHost.settings(Flush.ACKED));
        replica = host.nextOpened();
    }

    @AfterEach
    void close() {
        host.close();
    }

    private CompletionStage<JoinResult> join(JoinRequest request) {
        Question question = new Question(request, new CompletableFuture<>());
        questions.add(question);
        return question.answer();
    }

    private CompletableFuture<ProduceResult> send(int epoch, int sequence, String... values) {
        return send(Batches.transactional(PRODUCER, epoch, sequence, values), SENDER);
    }

    private CompletableFuture<ProduceResult> send(ByteBuffer batch, TransactionalSender by) {
        return replica.produce(batch, (short) 1, 60_000, by).toCompletableFuture();
    }

    private Errors end(int epoch, boolean commit, long transaction) {
        return result(replica.endTransaction(new EndRequest(
                        PRODUCER,
                        (short) epoch,
                        commit,
                        1,
                        true,
                        transaction,
                        replica.snapshot().leaderEpoch()))
                .toCompletableFuture());
    }

    private void begin(int epoch, long transaction, String... values) {
        CompletableFuture<ProduceResult> sent = send(epoch, 0, values);
        next(questions).agree(transaction);
        assertThat(result(sent).error()).isEqualTo(Errors.NONE);
    }

    /** Rule X20. */
    @Test
    void theFirstBatchOfATransactionWaitsForTheCoordinatorAndOtherProducersDoNot() {
        CompletableFuture<ProduceResult> first = send(0, 0, "a", "b");
        CompletableFuture<ProduceResult> second = send(0, 2, "c");
        Question question = next(questions);
        assertThat(question.request())
                .isEqualTo(new JoinRequest(
                        "copy-1",
                        PRODUCER,
                        (short) 0,
                        new TopicPartition("orders", 0),
                        ReplicaHost.ORDERS.topicId(),
                        true));
        assertThat(produce(replica, -1, Batches.of("other")).baseOffset()).isZero();
        assertThat(first).isNotDone();
        assertThat(second).isNotDone();
        question.agree(70);
        assertThat(result(first).baseOffset()).isEqualTo(1);
        assertThat(result(second).baseOffset()).isEqualTo(3);
        assertThat(result(send(0, 3, "d")).baseOffset()).isEqualTo(4);
        assertThat(questions).as("further questions").isEmpty();
    }

    /** Rule A5. */
    @Test
    void aForgottenProducerOfLibrdkafkaGoesOnAfterOneRefusal() {
        TransactionalSender librdkafka = new TransactionalSender("copy-1", false, true);
        CompletableFuture<ProduceResult> refused = send(Batches.transactional(PRODUCER, 0, 5, "a"), librdkafka);
        next(questions).agree(70);
        assertThat(result(refused).error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);

        CompletableFuture<ProduceResult> repeated = send(Batches.transactional(PRODUCER, 0, 5, "a"), librdkafka);

        assertThat(result(repeated).error()).isEqualTo(Errors.NONE);
        assertThat(questions).as("further questions").isEmpty();
    }

    /** Rules X25, X26 and X28. */
    @Test
    void consumersOfCommittedRecordsWaitForTheMarker() throws Exception {
        produce(replica, -1, Batches.of("before"));
        begin(0, 70, "a");
        produce(replica, -1, Batches.of("after"));
        assertThat(replica.snapshot().lastStableOffset()).isEqualTo(1);
        assertThat(replica.snapshot().latestOffset()).isEqualTo(3);
        assertThat(replica.fetchToSend(1, -1, 1 << 20, true, READ_COMMITTED)
                        .batches()
                        .size())
                .isZero();

        CompletableFuture<Boolean> woken = new CompletableFuture<>();
        replica.awaitChange(() -> woken.complete(true), READ_COMMITTED);
        assertThat(end(1, true, 70)).isEqualTo(Errors.NONE);
        assertThat(result(woken)).isTrue();
        assertThat(replica.snapshot().lastStableOffset()).isEqualTo(4);
        assertThat(ReplicaHost.batchesOf(replica.fetchToSend(1, -1, 1 << 20, true, READ_COMMITTED)))
                .isEqualTo(ReplicaHost.batchesOf(replica.fetchToSend(1, -1, 1 << 20, true, READ_UNCOMMITTED)));
    }

    /** Rules X28 and X32. */
    @Test
    void consumersOfCommittedRecordsLearnWhichTransactionsWereAborted() {
        begin(0, 70, "a");
        end(1, false, 70);
        begin(1, 71, "b");
        end(2, true, 71);
        begin(2, 72, "c");
        end(3, false, 72);
        assertThat(aborted(0, 1 << 20)).containsExactly(0L, 4L);
        assertThat(aborted(2, 1 << 20)).containsExactly(4L);
        assertThat(aborted(0, 1)).as("of the first batch only").containsExactly(0L);
        assertThat(replica.fetchToSend(0, -1, 1 << 20, true, READ_UNCOMMITTED).abortedTransactions())
                .isNull();
    }

    /** A consumer that lags behind must not get all later rows each time. */
    @Test
    void batchesThatStayInTheirFileBringOnlyTheirOwnAbortedTransactions() {
        String value = "x".repeat(8 * 1024);
        begin(0, 70, value);
        for (int i = 1; i < 10; i++) {
            assertThat(result(send(0, i, value)).error()).isEqualTo(Errors.NONE);
        }
        end(1, false, 70);
        begin(1, 71, "b");
        end(2, false, 71);
        FetchResult some = replica.fetchToSend(0, -1, 48 * 1024, true, READ_COMMITTED);
        assertThat(some.batches()).isInstanceOf(WireBytes.InFile.class);
        assertThat(aborted(0, 48 * 1024)).containsExactly(0L);
        assertThat(aborted(0, 1 << 20)).containsExactly(0L, 11L);
    }

    private List<Long> aborted(long offset, int maxBytes) {
        return Objects.requireNonNull(replica.fetchToSend(offset, -1, maxBytes, true, READ_COMMITTED)
                        .abortedTransactions())
                .stream()
                .map(AbortedTransaction::firstOffset)
                .toList();
    }

    @Test
    void theStateOfATransactionIsShown() {
        produce(replica, -1, Batches.of("before"));
        begin(0, 70, "a");
        assertThat(active().transactionStart()).isEqualTo(1);
        assertThat(active().coordinatorEpoch()).isEqualTo(-1);
        end(1, false, 70);
        assertThat(active().transactionStart()).isEqualTo(-1);
        assertThat(active().coordinatorEpoch()).isEqualTo(1);
    }

    private Active active() {
        return result(replica.producers().toCompletableFuture()).active().get(0);
    }

    /** Rule X15: otherwise the coordinator and the leader would wait for each other. */
    @Test
    void aMarkerDoesNotWaitForABatchOfTheNextTransaction() {
        begin(0, 70, "a");
        CompletableFuture<ProduceResult> following = send(1, 0, "b");
        Question question = next(questions);
        assertThat(end(1, true, 70)).isEqualTo(Errors.NONE);
        assertThat(following).isNotDone();
        question.agree(71);
        assertThat(result(following).baseOffset()).isEqualTo(2);
        assertThat(questions).as("further questions").isEmpty();
        assertThat(replica.snapshot().lastStableOffset()).isEqualTo(2);
    }

    /** Rule X20: the answer may be older than the marker. */
    @Test
    void theLeaderAsksAgainIfTheTransactionHasEndedMeanwhile() {
        CompletableFuture<ProduceResult> late = send(0, 0, "a");
        Question question = next(questions);
        end(0, false, 70);
        question.agree(70);
        next(questions).answer().complete(JoinResult.refused(Errors.TRANSACTION_ABORTABLE));
        assertThat(result(late).error()).isEqualTo(Errors.TRANSACTION_ABORTABLE);
        assertThat(replica.snapshot().logEndOffset()).isZero();
    }

    @Test
    void aRefusalAppliesToAllBatchesThatWaitForIt() {
        CompletableFuture<ProduceResult> first = send(0, 0, "a");
        CompletableFuture<ProduceResult> second = send(0, 1, "b");
        next(questions).answer().complete(JoinResult.refused(Errors.COORDINATOR_NOT_AVAILABLE));
        assertThat(result(first).error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(result(second).error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        begin(0, 70, "a");
    }

    /** Rule X21: the leader must not take the second request in flight for the first. */
    @Test
    void aNewTransactionBeginsWithTheFirstSequence() {
        CompletableFuture<ProduceResult> second = send(0, 1, "b");
        next(questions).agree(70);
        assertThat(result(second).error()).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(result(send(0, 0, "a")).error()).isEqualTo(Errors.NONE);
        assertThat(result(send(0, 1, "b")).error()).isEqualTo(Errors.NONE);
    }

    /** Rule X22. */
    @Test
    void aRepeatedBatchIsRecognizedWithoutTheCoordinator() {
        begin(0, 70, "a");
        end(1, true, 70);
        begin(1, 71, "b");
        end(2, true, 71);
        assertThat(result(send(1, 0, "b")).error()).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        begin(2, 72, "c");
        assertThat(result(send(2, 0, "c")).baseOffset()).isEqualTo(4);
        assertThat(questions).isEmpty();
    }

    /** Rule X22. */
    @Test
    void otherBatchesOfAProducerWithAnOpenTransactionAreRefused() {
        begin(0, 70, "a");
        assertThat(produce(replica, -1, Batches.idempotent(PRODUCER, 0, 1, "b")).error())
                .isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(produce(replica, -1, Batches.transactional(PRODUCER, 0, 1, "b"))
                        .error())
                .as("without a transactional id")
                .isEqualTo(Errors.INVALID_TXN_STATE);
    }

    /** Rule X14. */
    @Test
    void repeatedAndLateMarkersWriteNothing() {
        begin(0, 70, "a");
        assertThat(end(1, true, 70)).isEqualTo(Errors.NONE);
        assertThat(end(1, true, 70)).isEqualTo(Errors.NONE);
        begin(1, 71, "b");
        assertThat(end(1, true, 70)).isEqualTo(Errors.NONE);
        assertThat(replica.snapshot().logEndOffset()).isEqualTo(3);
        assertThat(replica.snapshot().lastStableOffset()).isEqualTo(2);
    }

    /** Opens the log again. Then its batches may have to come from the disk. */
    private void restart(int minInsyncReplicas) {
        host.stop(actor);
        actor = host.start(ReplicaHost.settings(Flush.ACKED, Cleanup.DELETE, minInsyncReplicas, 1 << 20));
        replica = host.nextOpened();
    }

    /** Rule X30. With another producer id in the row, the aborted record would look committed. */
    @Test
    void theScrubberFindsADamagedIndexOfAbortedTransactionsAndTheReplicaBuildsItAgain() throws IOException {
        begin(0, 70, "a");
        end(1, false, 70);
        restart(1);
        Path index = host.folder().resolve("00000000000000000000.txnindex");
        byte[] intact = Files.readAllBytes(index);
        byte[] flipped = intact.clone();
        flipped[9] ^= 1;
        Files.write(index, flipped);

        replica.scrub(bytes -> true);
        replica = host.nextOpened();

        assertThat(index).hasBinaryContent(intact);
        assertThat(replica.fetchToSend(0, -1, 1 << 20, true, READ_COMMITTED).abortedTransactions())
                .extracting(AbortedTransaction::producerId)
                .containsExactly(PRODUCER);
    }

    /** Rule X25. */
    @Test
    void theLastStableOffsetIsNotBelowTheBeginningOfTheLog() {
        begin(0, 70, "a");
        produce(replica, -1, Batches.of("b"));
        assertThat(result(replica.deleteRecords(2).toCompletableFuture()).lowWatermark())
                .isEqualTo(2);
        assertThat(replica.snapshot().lastStableOffset()).isEqualTo(2);
    }

    /** A slow disk must not delay a consumer for which there is nothing to read. */
    @Test
    void aConsumerThatWaitsForTheEndOfAnOldTransactionNeedsNoDisk() {
        begin(0, 70, "a");
        restart(1);
        assertThat(replica.isHot(0, READ_UNCOMMITTED)).isFalse();
        assertThat(replica.isHot(0, READ_COMMITTED)).isTrue();
    }

    /** Rule X15. */
    @Test
    void aMarkerNeedsOnlyAMajority() {
        begin(0, 70, "a");
        restart(2);
        assertThat(replica.snapshot().lastStableOffset()).as("after a restart").isZero();
        assertThat(produce(replica, -1, Batches.of("b")).error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(end(1, true, 70)).isEqualTo(Errors.NONE);
        assertThat(replica.snapshot().lastStableOffset()).isEqualTo(2);
    }

    /** Group coordinators append transactional offsets. As in Kafka, all these batches have sequence 0. */
    @Test
    void aCoordinatorAppendsTransactionalBatchesWithoutPermission() {
        assertThat(append(1, "a").baseOffset()).isZero();
        assertThat(append(1, "b").baseOffset()).isEqualTo(1);
        assertThat(replica.snapshot().lastStableOffset()).isZero();
        assertThat(append(0, "c").error()).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(end(2, true, 70)).isEqualTo(Errors.NONE);
        assertThat(replica.snapshot().lastStableOffset()).isEqualTo(3);
        assertThat(questions).isEmpty();
    }

    private ProduceResult append(int epoch, String value) {
        ByteBuffer batch = Batches.transactional(PRODUCER, epoch, 0, value);
        return result(replica.append(batch, 60_000).toCompletableFuture());
    }
}
