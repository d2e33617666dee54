package barnabas.gateway.groups;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import barnabas.broker.FakeLeaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.transaction.MemoryCoordinator;
import barnabas.coordinator.RunningCoordinators;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.events.Events;
import barnabas.gateway.RawClient;
import barnabas.gateway.TestBroker;
import barnabas.group.GroupSettings;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All versions of TxnOffsetCommit, on the wire. */
class TxnOffsetCommitProtocolTest {
    private static final BrokerId SELF = new BrokerId(1);
    private static final PartitionId PARTITION = new PartitionId("__consumer_offsets", 0, new Uuid(1, 1));
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final RunningCoordinators RUNNING = new RunningCoordinators();
    private static final GroupCoordinators COORDINATORS = new GroupCoordinators(RUNNING);

    private static TestBroker broker;

    @BeforeAll
    static void start() {
        MetadataCache cache = Clusters.newCache();
        List<PartitionImage> one = List.of(new PartitionImage(0, List.of(SELF), List.of(new Uuid(0, 1))));
        cache.publish(Clusters.EMPTY
                .replay(new TopicCreated(PARTITION.topicId(), PARTITION.topic(), one, Map.of()))
                .replay(new TopicCreated(new Uuid(2, 2), "orders", one, Map.of())));
        ReplicaDirectory replicas = new ReplicaDirectory();
        KIT.spawn(MemoryCoordinator.create(
                PARTITION, GroupSettings.DEFAULTS, RUNNING, cache, replicas, TxnOffsetCommitProtocolTest::join));
        Awaitility.await("the coordinator is ready")
                .until(() -> !RUNNING.partitions().isEmpty());
        GroupContext context = new GroupContext(
                cache,
                new FakeLeaders(SELF, replicas),
                COORDINATORS,
                new NoShareLeaders(),
                image -> {},
                Set.of(),
                Events.NONE);
        broker = new TestBroker(
                TestBroker.LIMITS, List.of(new TxnOffsetCommitHandler(context), new OffsetFetchHandler(context)));
    }

    /** Transactional ids that are the name of an error are refused with it. */
    private static CompletionStage<JoinResult> join(JoinRequest request) {
        boolean refused = !request.transactionalId().equals("t");
        return CompletableFuture.completedFuture(
                refused
                        ? JoinResult.refused(Errors.valueOf(request.transactionalId()))
                        : new JoinResult(Errors.NONE, 1));
    }

    @AfterAll
    static void stop() {
        broker.close();
        KIT.shutdownTestKit();
    }

    private static <T extends ApiMessage> T ask(int version, ApiMessage request, T response) {
        try (RawClient client = new RawClient(broker.port())) {
            return client.send(ApiKeys.forId(request.apiKey()), version, 1, request)
                    .receive(version, 1, response);
        }
    }

    /** Commits offset 4 for a partition that exists, and for one that does not. */
    private static TxnOffsetCommitRequestData request(String transactionalId, long producerId) {
        return new TxnOffsetCommitRequestData()
                .setTransactionalId(transactionalId)
                .setProducerId(producerId)
                .setGroupId("group-" + producerId)
                .setTopics(List.of(new TxnOffsetCommitRequestTopic()
                        .setName("orders")
                        .setPartitions(List.of(
                                new TxnOffsetCommitRequestPartition()
                                        .setPartitionIndex(0)
                                        .setCommittedOffset(4),
                                new TxnOffsetCommitRequestPartition()
                                        .setPartitionIndex(9)
                                        .setCommittedOffset(4)))));
    }

    private static List<Errors> commit(int version, String transactionalId, long producerId) {
        return errors(ask(version, request(transactionalId, producerId), new TxnOffsetCommitResponseData()));
    }

    private static List<Errors> errors(TxnOffsetCommitResponseData response) {
        return response.topics().get(0).partitions().stream()
                .map(partition -> Errors.forCode(partition.errorCode()))
                .toList();
    }

    private static OffsetFetchResponsePartition fetchStable(long producerId) {
        var request = new OffsetFetchRequestData()
                .setGroupId("group-" + producerId)
                .setRequireStable(true)
                .setTopics(
                        List.of(new OffsetFetchRequestTopic().setName("orders").setPartitionIndexes(List.of(0))));
        return ask(7, request, new OffsetFetchResponseData())
                .topics()
                .get(0)
                .partitions()
                .get(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void offsetsAreCommittedWithTheTransactionInEveryVersion(int version) {
        Awaitility.await("the coordinator has loaded its groups")
                .until(() ->
                        commit(version, "t", version).equals(List.of(Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION)));
        assertThat(COORDINATORS
                        .endTransaction(PARTITION, new EndRequest(version, (short) 0, true, 1, false, 1, 1))
                        .toCompletableFuture()
                        .join())
                .isEqualTo(Errors.NONE);

        assertThat(fetchStable(version).committedOffset()).isEqualTo(4);
    }

    @Test
    void anOffsetOfAnOpenTransactionIsNotStable() {
        Awaitility.await("the coordinator has loaded its groups")
                .until(() -> commit(5, "t", 50).get(0) == Errors.NONE);

        assertThat(fetchStable(50).errorCode()).isEqualTo(Errors.UNSTABLE_OFFSET_COMMIT.code());
    }

    @Test
    void aConnectionIsClosedIfItsProducerUsesANewerOne() {
        Awaitility.await("the coordinator has loaded its groups")
                .until(() -> commit(3, "t", 60).get(0) == Errors.NONE);
        try (RawClient old = new RawClient(broker.port());
                RawClient recent = new RawClient(broker.port())) {
            recent.send(ApiKeys.TXN_OFFSET_COMMIT, 3, 1, request("t", 60));
            assertThat(errors(recent.receive(3, 1, new TxnOffsetCommitResponseData())))
                    .startsWith(Errors.NONE);
            old.send(ApiKeys.TXN_OFFSET_COMMIT, 3, 1, request("t", 60));

            assertThat(old.isClosedByBroker()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "TRANSACTION_ABORTABLE, 3, INVALID_TXN_STATE",
        "TRANSACTION_ABORTABLE, 4, TRANSACTION_ABORTABLE",
        "NOT_COORDINATOR, 1, COORDINATOR_NOT_AVAILABLE",
        "NOT_COORDINATOR, 2, COORDINATOR_LOAD_IN_PROGRESS",
        "PRODUCER_FENCED, 0, INVALID_PRODUCER_EPOCH",
        "PRODUCER_FENCED, 5, INVALID_PRODUCER_EPOCH"
    })
    void eachVersionGetsAnErrorThatItsClientsKnow(String refusal, int version, Errors expected) {
        Awaitility.await("the coordinator has loaded its groups")
                .untilAsserted(
                        () -> assertThat(commit(version, refusal, 100).get(0)).isEqualTo(expected));
    }
}
