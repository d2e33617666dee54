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
import barnabas.model.FeatureLevel;
import barnabas.model.PartitionId;
import barnabas.model.ShareState;
import barnabas.model.ShareStatus;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What clients learn of a share group, on the wire. It has opened three of the four partitions of its topic. */
class ShareGroupProtocolTest {
    private static final BrokerId SELF = new BrokerId(1);
    private static final PartitionId OFFSETS = new PartitionId("__consumer_offsets", 0, new Uuid(1, 1));
    private static final Uuid JOBS = new Uuid(2, 2);
    private static final ActorTestKit KIT = ActorTestKit.create();

    private static TestBroker broker;

    /** The first partition is open on its leader, the second is not, and the leader of the third is silent. */
    private static final class SomeLeaders extends NoShareLeaders {
        @Override
        public CompletionStage<Map<TopicIdPartition, ShareStatus>> status(
                String group, Map<TopicIdPartition, Long> startOffsets) {
            return CompletableFuture.completedFuture(Map.of(
                    new TopicIdPartition(JOBS, 0),
                            new ShareStatus(
                                    0, 100, -1, new ShareStatus.Records(20, 70, 1, 1, 1, 1, 1), null, null, List.of()),
                    new TopicIdPartition(JOBS, 1), new ShareStatus(0, 100, -1, null, null, null, List.of())));
        }
    }

    @BeforeAll
    static void start() {
        MetadataCache cache = Clusters.newCache();
        cache.publish(Clusters.EMPTY
                .replay(new TopicCreated(OFFSETS.topicId(), OFFSETS.topic(), partitions(1), Map.of()))
                .replay(new TopicCreated(JOBS, "jobs", partitions(4), Map.of())));
        ReplicaDirectory replicas = new ReplicaDirectory();
        RunningCoordinators running = new RunningCoordinators();
        GroupCoordinators coordinators = new GroupCoordinators(running);
        KIT.spawn(MemoryCoordinator.create(OFFSETS, GroupSettings.DEFAULTS, running, cache, replicas));
        broker = new TestBroker(
                TestBroker.LIMITS,
                GroupHandlers.create(new GroupContext(
                        cache,
                        new FakeLeaders(SELF, replicas),
                        coordinators,
                        new SomeLeaders(),
                        image -> {},
                        Set.of(),
                        Events.NONE)));
        var join = new ShareGroupHeartbeatRequestData()
                .setGroupId("workers")
                .setMemberId("a")
                .setSubscribedTopicNames(List.of("jobs"));
        Awaitility.await("a member has joined")
                .until(() -> ask(1, join, new ShareGroupHeartbeatResponseData()).errorCode() == 0);
        ask(
                1,
                new ConsumerGroupHeartbeatRequestData()
                        .setGroupId("readers")
                        .setMemberId("c")
                        .setRebalanceTimeoutMs(1000)
                        .setSubscribedTopicNames(List.of("jobs"))
                        .setTopicPartitions(List.of()),
                new ConsumerGroupHeartbeatResponseData());
        for (int number = 0; number < 3; number++) {
            TopicIdPartition partition = new TopicIdPartition(JOBS, number);
            long token = coordinators
                    .openShare(OFFSETS, "workers", partition, 0)
                    .toCompletableFuture()
                    .join()
                    .state()
                    .token();
            coordinators
                    .saveShare(
                            OFFSETS,
                            "workers",
                            partition,
                            new ShareState(token, 1, 10, 40, 7, ByteBuffer.allocate(0), null))
                    .toCompletableFuture()
                    .join();
        }
    }

    private static List<PartitionImage> partitions(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new PartitionImage(number, List.of(SELF), List.of(new Uuid(0, 1))))
                .toList();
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

    private static DescribeShareGroupOffsetsResponseGroup describe(
            int version, String group, @Nullable List<DescribeShareGroupOffsetsRequestTopic> topics) {
        var request = new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(group)
                        .setTopics(topics)));
        return ask(version, request, new DescribeShareGroupOffsetsResponseData())
                .groups()
                .get(0);
    }

    private static Stream<String> offsets(DescribeShareGroupOffsetsResponseGroup group) {
        assertThat(group.errorCode()).isZero();
        return group.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(each -> "%s-%d start=%d lag=%d"
                                .formatted(topic.topicName(), each.partitionIndex(), each.startOffset(), each.lag())));
    }

    /** Rule Q9. */
    @Test
    void theLagComesFromTheLeaderAndTheStoredState() {
        assertThat(offsets(describe(1, "workers", null)))
                .containsExactly("jobs-0 start=20 lag=35", "jobs-1 start=10 lag=67", "jobs-2 start=10 lag=-1");
    }

    @Test
    void theFirstVersionHasNoLag() {
        assertThat(offsets(describe(0, "workers", null))).contains("jobs-0 start=20 lag=-1");
    }

    @Test
    void whatHasNoStateHasNoOffset() {
        var topics = List.of(
                new DescribeShareGroupOffsetsRequestTopic().setTopicName("jobs").setPartitions(List.of(1, 3)),
                new DescribeShareGroupOffsetsRequestTopic()
                        .setTopicName("absent")
                        .setPartitions(List.of(0)));

        assertThat(offsets(describe(1, "workers", topics)))
                .containsExactly("jobs-1 start=10 lag=67", "jobs-3 start=-1 lag=-1", "absent-0 start=-1 lag=-1");
        assertThat(offsets(describe(1, "nobody", null))).isEmpty();
        assertThat(describe(1, "readers", null).errorCode()).isEqualTo(Errors.GROUP_ID_NOT_FOUND.code());
    }

    @Test
    void aRepeatedGroupIsDescribedOnce() {
        var workers = new DescribeShareGroupOffsetsRequestGroup()
                .setGroupId("workers")
                .setTopics(null);
        var request = new DescribeShareGroupOffsetsRequestData().setGroups(List.of(workers, workers));

        assertThat(ask(1, request, new DescribeShareGroupOffsetsResponseData()).groups())
                .extracting(group -> Errors.forCode(group.errorCode()))
                .containsExactly(Errors.NONE, Errors.INVALID_REQUEST);
    }

    @Test
    void listGroupsTellsTheKindsApart() {
        var listed = ask(5, new ListGroupsRequestData().setTypesFilter(List.of("Share")), new ListGroupsResponseData());

        assertThat(listed.groups())
                .containsExactly(new ListGroupsResponseData.ListedGroup()
                        .setGroupId("workers")
                        .setGroupType("share")
                        .setProtocolType("share")
                        .setGroupState("Stable"));
    }

    /** Rule Q1. */
    @Test
    void theFeatureFollowsTheLevel() {
        assertThat(shareVersion()).isEqualTo(2);
        broker.featureLevel = FeatureLevel.QUEUES - 1;
        try {
            assertThat(shareVersion()).isZero();
        } finally {
            broker.featureLevel = FeatureLevel.NEWEST;
        }
    }

    private static int shareVersion() {
        var request = new ApiVersionsRequestData().setClientSoftwareName("test").setClientSoftwareVersion("1");
        return ask(4, request, new ApiVersionsResponseData())
                .finalizedFeatures()
                .find("share.version")
                .maxVersionLevel();
    }
}
