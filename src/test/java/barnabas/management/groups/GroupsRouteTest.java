package barnabas.management.groups;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.SerializationTestKit;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.broker.transaction.MemoryCoordinator;
import barnabas.coordinator.CoordinatorRequests;
import barnabas.coordinator.Origin;
import barnabas.group.GroupRequest;
import barnabas.group.GroupSettings;
import barnabas.management.ManagementServer;
import barnabas.management.TestNode;
import barnabas.management.groups.GroupViews.GroupMember;
import barnabas.management.groups.GroupViews.GroupOffset;
import barnabas.management.groups.GroupViews.GroupSummary;
import barnabas.management.groups.GroupViews.Lag;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.MemoryReplica;
import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code /api/groups} on broker 1. Broker 2 coordinates half of the groups, and leads the partitions that they read.
 */
class GroupsRouteTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final Uuid OFFSETS = new Uuid(1, 1);
    private static final Uuid ORDERS = new Uuid(2, 2);
    private static final PartitionId COORDINATED = new PartitionId("__consumer_offsets", 0, OFFSETS);
    private static final String OWN = groupOf(0);
    private static final String FOREIGN = groupOf(1);
    private static final GroupViews.Group DESCRIBED = new GroupViews.Group(
            FOREIGN,
            "consumer",
            "Stable",
            3,
            "uniform",
            List.of(new GroupMember("m-1", null, "client", "/127.0.0.1", List.of("orders-0"))),
            List.of(new GroupOffset("orders", 0, 7, "", null, null, null)),
            List.of(),
            null);

    private TestNode node;
    private ManagementServer server;

    /** The name of a group that belongs to this one of two partitions. */
    private static String groupOf(int partition) {
        return IntStream.range(0, 100)
                .mapToObj(i -> "group-" + i)
                .filter(name -> CoordinatorRequests.partitionOf(name, 2) == partition)
                .findFirst()
                .orElseThrow();
    }

    private static PartitionImage on(int partition, BrokerId broker) {
        return new PartitionImage(partition, List.of(broker), List.of(new Uuid(0, broker.value())));
    }

    @BeforeEach
    void start() throws Exception {
        node = new TestNode("");
        node.metadata.publish(Clusters.EMPTY
                .replay(new BrokerRegistered(ONE, 1, new Uuid(0, 1), "127.0.0.1", 9092, null))
                .replay(new BrokerRegistered(TWO, 1, new Uuid(0, 2), "127.0.0.1", 9093, null))
                .replay(new TopicCreated(OFFSETS, "__consumer_offsets", List.of(on(0, ONE), on(1, TWO)), Map.of()))
                .replay(new TopicCreated(ORDERS, "orders", List.of(on(0, TWO)), Map.of())));
        node.leaders.leads(new PartitionId("__consumer_offsets", 0, OFFSETS), 1, 1, 1);
        node.leaders.leads(new PartitionId("__consumer_offsets", 1, OFFSETS), 2, 1, 2);
        node.leaders.leads(new PartitionId("orders", 0, ORDERS), 2, 1, 2);
        node.responds(TWO, GroupsResponder.NAME, node.system.systemActorOf(responderOfTwo(), "two", Props.empty()));
        server = node.start(0);
        coordinate();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static Behavior<GroupsResponder.Command> responderOfTwo() {
        return Behaviors.receive(GroupsResponder.Command.class)
                .onMessage(GroupsResponder.ListGroups.class, list -> {
                    list.replyTo()
                            .tell(new GroupsResponder.Listed(new GroupViews.Groups(
                                    List.of(GroupSummary.withoutLag(FOREIGN, "consumer", "Stable", 1)), false, null)));
                    return Behaviors.same();
                })
                .onMessage(GroupsResponder.DescribeGroup.class, describe -> {
                    describe.replyTo()
                            .tell(new GroupsResponder.Described(
                                    Errors.NONE, describe.group().equals(FOREIGN) ? DESCRIBED : null));
                    return Behaviors.same();
                })
                .onMessage(GroupsResponder.MeasureLags.class, measure -> {
                    measure.replyTo()
                            .tell(new GroupsResponder.Measured(measure.positions().stream()
                                    .map(at -> new Lag(at.committed() + 5, 5L, 1.5))
                                    .toList()));
                    return Behaviors.same();
                })
                .build();
    }

    /** Starts the coordinator on broker 1, with a group that has committed an offset. */
    private void coordinate() throws Exception {
        node.system.systemActorOf(
                MemoryCoordinator.create(
                        COORDINATED, GroupSettings.DEFAULTS, node.running, node.metadata, node.replicas),
                "coordinator",
                Props.empty());
        Awaitility.await("a commit is accepted").until(() -> commit(4) == Errors.NONE.code());
    }

    private short commit(long offset) throws Exception {
        OffsetCommitRequestTopic topic = new OffsetCommitRequestTopic().setName("orders");
        topic.partitions()
                .add(new OffsetCommitRequestPartition().setPartitionIndex(0).setCommittedOffset(offset));
        OffsetCommitRequestData body = new OffsetCommitRequestData().setGroupId(OWN);
        body.topics().add(topic);
        OffsetCommitResponseData response = (OffsetCommitResponseData) ask(new GroupRequest.CommitOffsets(body));
        return response.topics().get(0).partitions().get(0).errorCode();
    }

    /** Sends a request to the coordinator on broker 1. */
    private Message ask(GroupRequest request) throws Exception {
        return node.coordinators
                .ask(COORDINATED, request, new Origin((short) 9, "client", "/127.0.0.1"))
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
    }

    @Test
    void groupsOfAllBrokersAreListed() {
        JsonNode groups = node.json(server, "/api/groups");

        assertThat(groups.findValuesAsText("name")).containsExactlyInAnyOrder(OWN, FOREIGN);
        assertThat(groups.at("/incomplete").asBoolean()).isFalse();
        assertThat(groups.at("/next").isNull()).isTrue();
    }

    @Test
    void theListHasPages() {
        JsonNode first = node.json(server, "/api/groups?limit=1");
        JsonNode second = node.json(
                server, "/api/groups?limit=1&after=" + first.at("/next").asText());

        assertThat(List.of(
                        first.at("/groups/0/name").asText(),
                        second.at("/groups/0/name").asText()))
                .containsExactlyInAnyOrder(OWN, FOREIGN)
                .isSorted();
        assertThat(second.at("/next").isNull()).isTrue();
    }

    @Test
    void theListIsIncompleteIfABrokerIsOffline() {
        node.leaders.offline(2);
        node.leaders.leaderless(new PartitionId("__consumer_offsets", 1, OFFSETS));

        JsonNode groups = node.json(server, "/api/groups");

        assertThat(groups.findValuesAsText("name")).containsExactly(OWN);
        assertThat(groups.at("/incomplete").asBoolean()).isTrue();
    }

    @Test
    void aGroupOfAnotherBrokerIsDescribedWithItsLag() {
        JsonNode group = node.json(server, "/api/groups/" + FOREIGN);

        assertThat(group.at("/type").asText()).isEqualTo("consumer");
        assertThat(group.at("/members/0/partitions/0").asText()).isEqualTo("orders-0");
        assertThat(group.at("/offsets/0/committed").asLong()).isEqualTo(7);
        assertThat(group.at("/offsets/0/end").asLong()).isEqualTo(12);
        assertThat(group.at("/offsets/0/lagRecords").asLong()).isEqualTo(5);
        assertThat(group.at("/offsets/0/lagSeconds").asDouble()).isEqualTo(1.5);
    }

    @Test
    void theLagOfALocalGroupComesFromThePartitionsLeader() {
        JsonNode group = node.json(server, "/api/groups/" + OWN);

        assertThat(group.at("/offsets/0/committed").asLong()).isEqualTo(4);
        assertThat(group.at("/offsets/0/end").asLong()).isEqualTo(9);
    }

    @Test
    void aGroupWhosePartitionsHaveNoLeaderIsDescribedWithoutLag() {
        node.leaders.leaderless(new PartitionId("orders", 0, ORDERS));

        JsonNode group = node.json(server, "/api/groups/" + OWN);

        assertThat(group.at("/offsets/0/committed").asLong()).isEqualTo(4);
        assertThat(group.at("/offsets/0/end").isNull()).isTrue();
    }

    /** The group's leader writes the assignments, for example in the format of Kafka Connect. */
    @ParameterizedTest
    @ValueSource(strings = {"connect", "consumer"})
    void aMemberWithAnUnknownAssignmentFormatIsDescribedWithoutPartitions(String protocolType) throws Exception {
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId(OWN)
                .setProtocolType(protocolType)
                .setSessionTimeoutMs(30_000)
                .setGroupInstanceId("i-1");
        join.protocols().add(new JoinGroupRequestProtocol().setName("any").setMetadata(new byte[0]));
        String member = ((JoinGroupResponseData) ask(new GroupRequest.Join(join))).memberId();
        ask(new GroupRequest.Sync(new SyncGroupRequestData()
                .setGroupId(OWN)
                .setMemberId(member)
                .setGroupInstanceId("i-1")
                .setGenerationId(1)
                .setAssignments(List.of(new SyncGroupRequestAssignment()
                        .setMemberId(member)
                        .setAssignment(new byte[] {0, 0, 0x7f, 0, 0, 0, 0, 0})))));

        JsonNode group = node.json(server, "/api/groups/" + OWN);

        assertThat(group.at("/members/0/id").asText()).isEqualTo(member);
        assertThat(group.at("/members/0/partitions")).isEmpty();
        assertThat(node.get(server, "/metrics").body()).contains("kafka_consumergroup_members{");
    }

    /** Some clients commit -1 or -2, so that the group begins at the end or the beginning. */
    @Test
    void aNegativeOffsetIsNoPositionAndHasNoLag() throws Exception {
        node.replicas.opened(new MemoryReplica(new TopicPartition("orders", 0), ORDERS));
        assertThat(node.get(server, "/metrics").body()).contains("kafka_consumergroup_lag{");

        assertThat(commit(-1)).isEqualTo(Errors.NONE.code());

        assertThat(node.json(server, "/api/groups/" + OWN)
                        .at("/offsets/0/committed")
                        .asLong())
                .isEqualTo(-1);
        assertThat(node.get(server, "/metrics").body()).doesNotContain("kafka_consumergroup_lag{");
    }

    @Test
    void aGroupAtAnUnreadableBatchHasNoLagInSeconds() {
        MemoryReplica orders = new MemoryReplica(new TopicPartition("orders", 0), ORDERS);
        ByteBuffer batch = RecordBatches.build(
                BatchFields.at(0, -1), "gzip", Collections.nCopies(9, LogRecord.of(1_000, null, null)));
        orders.produce(batch.put(BatchHeader.SIZE, (byte) 7), (short) 1, 0);
        node.replicas.opened(orders);

        assertThat(node.get(server, "/metrics").body())
                .contains("kafka_consumergroup_lag{")
                .doesNotContain("kafka_consumergroup_lag_seconds{");
    }

    @Test
    void lagsAreMeasuredOnThreadsThatMayBlock() {
        List<Runnable> blocking = new CopyOnWriteArrayList<>();
        GroupsReader reader = new GroupsReader(node.coordinators, node.metadata, node.replicas);

        CompletableFuture<List<GroupViews.Group>> all = node.coordinators
                .views()
                .thenCompose(views -> reader.withLags(views.groups(), blocking::add))
                .toCompletableFuture();

        Awaitility.await("the coordinator has responded").until(() -> !blocking.isEmpty());
        assertThat(all).isNotDone();
        blocking.get(0).run();
        assertThat(all).isCompletedWithValueMatching(groups -> groups.size() == 1);
    }

    @Test
    void anUnknownGroupIsNotFound() {
        assertThat(node.get(server, "/api/groups/" + OWN + "-x").statusCode()).isEqualTo(404);
        assertThat(node.get(server, "/api/groups/" + FOREIGN + "-x").statusCode())
                .isEqualTo(404);
    }

    @Test
    void aGroupWithoutACoordinatorIsUnavailableInsteadOfNotFound() {
        node.leaders.leaderless(new PartitionId("__consumer_offsets", 1, OFFSETS));

        assertThat(node.get(server, "/api/groups/" + FOREIGN).statusCode()).isEqualTo(503);
    }

    @Test
    void messagesBetweenBrokersAreSerializable() {
        SerializationTestKit wire = new SerializationTestKit(node.system);
        wire.verifySerialization(
                new GroupsResponder.ListGroups(
                        3, "a", node.system.deadLetters(), new GroupsResponder.WithLags("kit", "orders")),
                true);
        wire.verifySerialization(new GroupsResponder.DescribeGroup("a", node.system.deadLetters()), true);
        wire.verifySerialization(
                new GroupsResponder.MeasureLags(
                        List.of(new GroupsResponder.Position("orders", 0, 7)), node.system.deadLetters()),
                true);
        wire.verifySerialization(
                new GroupsResponder.Listed(new GroupViews.Groups(
                        List.of(GroupSummary.withoutLag(FOREIGN, "consumer", "Stable", 1)), true, FOREIGN)),
                true);
        wire.verifySerialization(new GroupsResponder.Described(Errors.NONE, DESCRIBED), true);
        GroupViews.SharePartition open = new GroupViews.SharePartition(
                "orders",
                "id",
                0,
                1L,
                2L,
                3L,
                4.5,
                new GroupViews.ShareRecords(1, 2, 3, 4, 5, 6),
                7,
                "full",
                null,
                List.of(new GroupViews.ShareWaiting("key", 1, 2, null, "waits")),
                8,
                9);
        wire.verifySerialization(
                new GroupsResponder.Described(
                        Errors.NONE, DESCRIBED.with(new GroupViews.Share("dlq.orders", List.of(open)))),
                true);
        wire.verifySerialization(
                new GroupsResponder.ResetShares(
                        "a", List.of(new GroupsResponder.Position("orders", 0, 7)), node.system.deadLetters()),
                true);
        wire.verifySerialization(new GroupsResponder.Described(Errors.NOT_COORDINATOR, null), true);
        wire.verifySerialization(
                new GroupsResponder.Locate(
                        List.of(new GroupsResponder.At("orders", 0)), null, node.system.deadLetters()),
                true);
        wire.verifySerialization(
                new GroupsResponder.Locate(List.of(new GroupsResponder.At("orders", 0)), 5L, node.system.deadLetters()),
                true);
        wire.verifySerialization(
                new GroupsResponder.Located(List.of(
                        new GroupsResponder.Extent(Errors.NONE, 1, 2, null),
                        new GroupsResponder.Extent(Errors.NOT_LEADER_OR_FOLLOWER, 0, 0, 3L))),
                true);
        wire.verifySerialization(
                new GroupsResponder.CommitOffsets(
                        "a", List.of(new GroupsResponder.Position("orders", 0, 7)), node.system.deadLetters()),
                true);
        wire.verifySerialization(new GroupsResponder.DeleteGroup("a", node.system.deadLetters()), true);
        wire.verifySerialization(new GroupsResponder.Outcome(Errors.NON_EMPTY_GROUP), true);
        wire.verifySerialization(new GroupsResponder.Measured(List.of(Lag.UNKNOWN, new Lag(3L, 1L, 0.5))), true);
    }
}
