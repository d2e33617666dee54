package barnabas.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import barnabas.coordinator.CoordinatorKinds;
import barnabas.coordinator.Origin;
import barnabas.coordinator.PartitionCoordinator;
import barnabas.coordinator.RunningCoordinators;
import barnabas.events.Events;
import barnabas.group.GroupRequest;
import barnabas.group.GroupSettings;
import barnabas.group.TransactionalProducer;
import barnabas.metadata.Clusters;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.MemoryReplica;
import barnabas.partition.MemoryReplica.Mode;
import barnabas.partition.ProduceResult;
import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Offsets that transactions commit, from the request to the marker in the log. */
class GroupTransactionsTest {
    private static final PartitionId PARTITION = new PartitionId("__consumer_offsets", 3, new Uuid(1, 2));
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final long A = 7;
    private static final long B = 8;

    /** A question to the coordinator of a transaction. */
    private record Question(JoinRequest request, CompletableFuture<JoinResult> answer) {
        void answer(long transaction) {
            answer.complete(new JoinResult(Errors.NONE, transaction));
        }
    }

    /** Appends that have not reached the log. Null if they are written at once. */
    private volatile @Nullable Queue<Runnable> parked;

    private final MemoryReplica log = new MemoryReplica(PARTITION.topicPartition(), PARTITION.topicId()) {
        @Override
        public CompletionStage<ProduceResult> append(ByteBuffer batch, int timeoutMs) {
            Queue<Runnable> waiting = parked;
            if (waiting == null) {
                return super.append(batch, timeoutMs);
            }
            CompletableFuture<ProduceResult> answer = new CompletableFuture<>();
            waiting.add(() -> super.append(batch, timeoutMs).thenAccept(answer::complete));
            return answer;
        }
    };

    private final RunningCoordinators running = new RunningCoordinators();
    private final GroupCoordinators coordinators = new GroupCoordinators(running);
    private final BlockingQueue<Question> questions = new LinkedBlockingQueue<>();
    private ActorRef<PartitionCoordinator.Command> coordinator = start();

    private ActorRef<PartitionCoordinator.Command> start() {
        ActiveGroups.Parts groups =
                new ActiveGroups.Parts(GroupSettings.DEFAULTS, () -> Clusters.EMPTY, Events.NONE, this::join);
        return KIT.spawn(
                new CoordinatorKinds(Map.of(PARTITION.topic(), groups), running, Instant::now, System::nanoTime)
                        .coordinator(PARTITION, () -> log));
    }

    private CompletionStage<JoinResult> join(JoinRequest request) {
        CompletableFuture<JoinResult> answer = new CompletableFuture<>();
        questions.add(new Question(request, answer));
        return answer;
    }

    @BeforeEach
    void awaitServing() {
        Awaitility.await("the coordinator is registered")
                .until(() -> running.partitions().contains(PARTITION));
        Awaitility.await("the coordinator serves requests").until(() -> fetch().errorCode() == Errors.NONE.code());
    }

    @AfterEach
    void stop() {
        KIT.stop(coordinator);
    }

    @AfterAll
    static void shutdown() {
        KIT.shutdownTestKit();
    }

    private CompletableFuture<Message> ask(GroupRequest request) {
        return coordinators
                .ask(PARTITION, request, new Origin((short) 5, "client", "/127.0.0.1"))
                .toCompletableFuture();
    }

    private static OffsetCommitRequestData request(long offset) {
        return new OffsetCommitRequestData()
                .setGroupId("castle")
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName("orders")
                        .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(offset)))));
    }

    private CompletableFuture<Message> commit(long producerId, long offset) {
        return ask(new GroupRequest.CommitTransactionalOffsets(
                "t-" + producerId, new TransactionalProducer(producerId, (short) 2), request(offset)));
    }

    private static Errors error(CompletableFuture<Message> commit) throws Exception {
        var answer = (TxnOffsetCommitResponseData) commit.get(10, TimeUnit.SECONDS);
        return Errors.forCode(answer.topics().get(0).partitions().get(0).errorCode());
    }

    /** Commits the first offset of a transaction. */
    private void begin(long producerId, long transaction, long offset) throws Exception {
        var commit = commit(producerId, offset);
        question().answer(transaction);
        assertThat(error(commit)).isEqualTo(Errors.NONE);
    }

    private Question question() throws InterruptedException {
        Question next = questions.poll(10, TimeUnit.SECONDS);
        assertThat(next).as("a question to the coordinator of the transaction").isNotNull();
        return next;
    }

    private CompletableFuture<Errors> end(long producerId, long transaction, int leaderEpoch) {
        return coordinators
                .endTransaction(
                        PARTITION, new EndRequest(producerId, (short) 2, true, 4, false, transaction, leaderEpoch))
                .toCompletableFuture();
    }

    private Errors end(long producerId, long transaction) throws Exception {
        return end(producerId, transaction, 1).get(10, TimeUnit.SECONDS);
    }

    private OffsetFetchResponseGroup fetch() {
        return (OffsetFetchResponseGroup) ask(new GroupRequest.FetchOffsets(
                        new OffsetFetchRequestGroup().setGroupId("castle").setTopics(null), false))
                .join();
    }

    /** Null if the group has no offset. */
    private Long committed() {
        var topics = fetch().topics();
        return topics.isEmpty() ? null : topics.get(0).partitions().get(0).committedOffset();
    }

    private List<BatchHeader> batches() {
        List<BatchHeader> batches = new ArrayList<>();
        RecordBatches.forEachHeader(
                log.fetch(0, -1, Integer.MAX_VALUE, true).records(), (header, position) -> batches.add(header));
        return batches;
    }

    @Test
    void offsetsAreVisibleWhenTheEndOfTheirTransactionIsAcknowledged() throws Exception {
        begin(A, 100, 5);
        assertThat(committed()).isNull();
        assertThat(end(A, 100)).isEqualTo(Errors.NONE);

        assertThat(committed()).isEqualTo(5);
        assertThat(batches()).hasSize(2).allSatisfy(batch -> {
            assertThat(batch.isTransactional()).isTrue();
            assertThat(batch.producerId()).isEqualTo(A);
            assertThat(batch.producerEpoch()).isEqualTo((short) 2);
        });
        assertThat(batches().get(0).baseSequence()).as("as in Kafka").isZero();
        assertThat(batches().get(1).isEndMarker()).isTrue();
    }

    @Test
    void theCoordinatorOfATransactionIsAskedOnceForEachTransaction() throws Exception {
        var first = commit(A, 5);
        var second = commit(A, 6);
        Question question = question();
        assertThat(question.request())
                .isEqualTo(new JoinRequest(
                        "t-7", A, (short) 2, new TopicPartition("__consumer_offsets", 3), PARTITION.topicId(), true));
        assertThat(log.appends()).isZero();
        question.answer(100);
        assertThat(error(first)).isEqualTo(Errors.NONE);
        assertThat(error(second)).isEqualTo(Errors.NONE);
        assertThat(error(commit(A, 7))).isEqualTo(Errors.NONE);
        assertThat(questions).isEmpty();
        end(A, 100);

        begin(A, 101, 8);
    }

    @Test
    void nothingIsWrittenForATransactionThatDoesNotHaveThePartition() throws Exception {
        for (Errors[] expected : new Errors[][] {
            {Errors.TRANSACTION_ABORTABLE, Errors.TRANSACTION_ABORTABLE},
            {Errors.PRODUCER_FENCED, Errors.INVALID_PRODUCER_EPOCH},
            {Errors.NOT_COORDINATOR, Errors.COORDINATOR_LOAD_IN_PROGRESS}
        }) {
            var commit = commit(A, 5);
            question().answer().complete(JoinResult.refused(expected[0]));
            assertThat(error(commit)).isEqualTo(expected[1]);
        }
        assertThat(log.appends()).isZero();
    }

    @Test
    void anAnswerAboutATransactionThatHasEndedMeanwhileDoesNotCount() throws Exception {
        var commit = commit(A, 5);
        Question outdated = question();
        assertThat(end(A, 100)).isEqualTo(Errors.NONE);
        outdated.answer(100);
        Question again = question();
        assertThat(commit).isNotDone();
        again.answer(101);

        assertThat(error(commit)).isEqualTo(Errors.NONE);
    }

    @Test
    void anAnswerAboutTheNextTransactionCountsAlthoughTheFormerHasEndedMeanwhile() throws Exception {
        var commit = commit(A, 5);
        Question next = question();
        assertThat(end(A, 100)).isEqualTo(Errors.NONE);
        next.answer(101);

        assertThat(error(commit)).isEqualTo(Errors.NONE);
        assertThat(questions).isEmpty();
    }

    @Test
    void aFencedProducerIsRefusedWithoutReadingTheGroupsAgain() throws Exception {
        begin(A, 100, 5);
        log.refuseWith(Errors.INVALID_PRODUCER_EPOCH);
        int reads = log.fetches();

        assertThat(error(commit(A, 6))).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(fetch().errorCode()).isZero();
        assertThat(log.fetches()).isEqualTo(reads);
    }

    @Test
    void transactionsDoNotWaitForEachOther() throws Exception {
        begin(A, 100, 1);
        begin(B, 200, 2);
        log.mode(Mode.HOLD);
        int before = log.appends();
        List<CompletableFuture<Message>> commits = List.of(commit(A, 3), commit(B, 4), commit(A, 5), commit(A, 6));
        Awaitility.await("both producers write").until(() -> log.appends() == before + 2);
        log.commitHeld();
        for (var commit : commits) {
            assertThat(error(commit)).isEqualTo(Errors.NONE);
        }

        assertThat(log.appends()).as("waiting writes share a batch").isEqualTo(before + 3);
    }

    @Test
    void theEndOfATransactionFollowsTheOffsetsBeforeIt() throws Exception {
        begin(A, 100, 1);
        log.mode(Mode.HOLD);
        int before = log.appends();
        var commit = commit(A, 5);
        var end = end(A, 100, 1);
        Awaitility.await("the offset is written").until(() -> log.appends() == before + 1);
        fetch();
        assertThat(log.appends()).isEqualTo(before + 1);
        log.commitHeld();

        assertThat(error(commit)).isEqualTo(Errors.NONE);
        assertThat(end.get(10, TimeUnit.SECONDS)).isEqualTo(Errors.NONE);
        assertThat(committed()).isEqualTo(5);
    }

    @Test
    void aNewLeaderContinuesWithTheOpenTransactions() throws Exception {
        begin(A, 100, 5);
        begin(B, 200, 6);
        end(B, 200);
        log.lead(2);
        awaitServing();
        assertThat(committed()).isEqualTo(6);
        assertThat(error(commit(A, 7))).as("the transaction is open in the log").isEqualTo(Errors.NONE);
        assertThat(end(A, 100, 2).get(10, TimeUnit.SECONDS)).isEqualTo(Errors.NONE);

        assertThat(committed()).isEqualTo(7);
    }

    @Test
    void aLateCopyOfAnEndDoesNotEndTheNextTransaction() throws Exception {
        begin(A, 100, 5);
        end(A, 100);
        begin(A, 101, 6);
        assertThat(end(A, 100)).isEqualTo(Errors.NONE);
        assertThat(committed()).isEqualTo(5);
        end(A, 101);

        assertThat(committed()).isEqualTo(6);
    }

    private CompletableFuture<@Nullable Message> commit(int version, long connection) {
        return commit(version, connection, (short) 2);
    }

    private CompletableFuture<@Nullable Message> commit(int version, long connection, short epoch) {
        return coordinators
                .commit(
                        PARTITION,
                        new GroupRequest.CommitTransactionalOffsets(
                                "t-7", new TransactionalProducer(A, epoch), request(9)),
                        new Origin((short) version, "client", "/127.0.0.1", topic -> true, connection))
                .toCompletableFuture();
    }

    @Test
    void offsetsThatArriveLateOverAnOldConnectionGetNoResponse() throws Exception {
        begin(A, 100, 5);
        assertThat(error(commit(4, 2))).isEqualTo(Errors.NONE);
        int appends = log.appends();

        assertThat(commit(4, 1).get(10, TimeUnit.SECONDS)).isNull();
        assertThat(log.appends()).isEqualTo(appends);
        assertThat(error(commit(5, 1)))
                .as("each transaction has an epoch of its own")
                .isEqualTo(Errors.NONE);
    }

    @Test
    void aFencedProducerDoesNotMakeTheConnectionOfItsSuccessorObsolete() throws Exception {
        begin(A, 100, 5);
        assertThat(error(commit(4, 1))).isEqualTo(Errors.NONE);
        assertThat(error(commit(4, 2, (short) 1))).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);

        assertThat(error(commit(4, 1))).isEqualTo(Errors.NONE);
    }

    @Test
    void anEndForAnotherLeaderIsRefused() throws Exception {
        begin(A, 100, 5);

        assertThat(end(A, 100, 9).get(10, TimeUnit.SECONDS)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(committed()).isNull();
    }

    @Test
    void aLeaderThatRefusesAMarkerKeepsItsGroups() throws Exception {
        begin(A, 100, 5);
        log.refuseWith(Errors.NOT_LEADER_OR_FOLLOWER);
        int reads = log.fetches();
        assertThat(end(A, 100)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(committed()).isNull();
        assertThat(log.fetches()).isEqualTo(reads);
        log.mode(Mode.COMMIT);
        assertThat(end(A, 100)).isEqualTo(Errors.NONE);

        assertThat(committed()).isEqualTo(5);
    }

    @Test
    void theGroupsAreReadAgainIfNobodyKnowsWhetherTheMarkerWasWritten() throws Exception {
        begin(A, 100, 5);
        log.mode(Mode.TIME_OUT);
        assertThat(end(A, 100)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        log.commitHeld();
        awaitServing();

        assertThat(committed()).isEqualTo(5);
    }

    @Test
    void theGroupsAreReadAgainOnlyWhenAllAppendsHaveEnded() throws Exception {
        begin(A, 100, 5);
        Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
        parked = waiting;
        commit(A, 6);
        Awaitility.await("the append has begun").until(() -> !waiting.isEmpty());
        parked = null;
        log.mode(Mode.TIME_OUT);
        ask(new GroupRequest.CommitOffsets(request(7)));
        Awaitility.await("the state is unknown")
                .until(() -> fetch().errorCode() == Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
        log.commitHeld();
        assertThat(fetch().errorCode()).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
        waiting.forEach(Runnable::run);
        awaitServing();
        end(A, 100);

        assertThat(committed()).isEqualTo(6);
    }
}
