package barnabas.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import barnabas.coordinator.CoordinatorKinds;
import barnabas.coordinator.Origin;
import barnabas.coordinator.PartitionCoordinator;
import barnabas.coordinator.RunningCoordinators;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.group.GroupRequest;
import barnabas.group.GroupSettings;
import barnabas.log.WallClock;
import barnabas.metadata.Clusters;
import barnabas.model.PartitionId;
import barnabas.partition.MemoryReplica;
import barnabas.partition.MemoryReplica.Mode;
import barnabas.partition.Replica;
import barnabas.partition.TransactionCoordination;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GroupCoordinatorTest {
    private static final PartitionId PARTITION = new PartitionId("__consumer_offsets", 3, new Uuid(1, 2));
    private static final ActorTestKit KIT = ActorTestKit.create();

    private final MemoryReplica log = new MemoryReplica(PARTITION.topicPartition(), PARTITION.topicId());
    private final AtomicReference<@Nullable Replica> replica = new AtomicReference<>(log);
    private final RunningCoordinators running = new RunningCoordinators();
    private final GroupCoordinators coordinators = new GroupCoordinators(running);
    private final List<Event> happened = new CopyOnWriteArrayList<>();
    private final AtomicReference<Duration> clockAhead = new AtomicReference<>(Duration.ZERO);
    private final WallClock clock = () -> Instant.now().plus(clockAhead.get());
    private @Nullable ActorRef<PartitionCoordinator.Command> coordinator;

    @AfterEach
    void stop() {
        if (coordinator != null) {
            KIT.stop(coordinator);
        }
    }

    @AfterAll
    static void shutdown() {
        KIT.shutdownTestKit();
    }

    private void start() {
        start(GroupSettings.DEFAULTS);
    }

    private void start(GroupSettings settings) {
        ActiveGroups.Parts groups =
                new ActiveGroups.Parts(settings, () -> Clusters.EMPTY, happened::add, TransactionCoordination.NONE);
        coordinator =
                KIT.spawn(new CoordinatorKinds(Map.of(PARTITION.topic(), groups), running, clock, System::nanoTime)
                        .coordinator(PARTITION, replica::get));
        Awaitility.await("the coordinator is registered")
                .until(() -> running.partitions().contains(PARTITION));
    }

    private void awaitServing() {
        Awaitility.await("the coordinator serves requests").until(() -> fetch().errorCode() == Errors.NONE.code());
    }

    private CompletableFuture<Message> ask(GroupRequest request) {
        return coordinators
                .ask(PARTITION, request, new Origin((short) 9, "client", "/127.0.0.1"))
                .toCompletableFuture();
    }

    private CompletableFuture<Message> commit(long offset) {
        return commit(offset, "");
    }

    private CompletableFuture<Message> commit(long offset, String metadata) {
        return ask(new GroupRequest.CommitOffsets(new OffsetCommitRequestData()
                .setGroupId("castle")
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName("orders")
                        .setPartitions(List.of(new OffsetCommitRequestPartition()
                                .setCommittedOffset(offset)
                                .setCommittedMetadata(metadata)))))));
    }

    private static Errors error(CompletableFuture<Message> commit) throws Exception {
        var answer = (OffsetCommitResponseData) commit.get(10, TimeUnit.SECONDS);
        return Errors.forCode(answer.topics().get(0).partitions().get(0).errorCode());
    }

    private CompletableFuture<JoinGroupResponseData> join(@Nullable String instanceId) {
        var join = new JoinGroupRequestData()
                .setGroupId("castle")
                .setProtocolType("consumer")
                .setSessionTimeoutMs(45_000)
                .setRebalanceTimeoutMs(300_000)
                .setGroupInstanceId(instanceId);
        join.protocols().add(new JoinGroupRequestProtocol().setName("range").setMetadata(new byte[] {1}));
        return ask(new GroupRequest.Join(join)).thenApply(JoinGroupResponseData.class::cast);
    }

    private OffsetFetchResponseGroup fetch() {
        return (OffsetFetchResponseGroup) ask(new GroupRequest.FetchOffsets(
                        new OffsetFetchRequestGroup().setGroupId("castle").setTopics(null), false))
                .join();
    }

    private long committed() {
        return fetch().topics().get(0).partitions().get(0).committedOffset();
    }

    @Test
    void aCommitIsAcknowledgedWhenAQuorumHasIt() throws Exception {
        start();
        awaitServing();
        log.mode(Mode.HOLD);
        var commit = commit(7);
        Awaitility.await("the append has begun").until(() -> log.appends() == 1);

        assertThat(commit).isNotDone();
        assertThat(fetch().topics()).isEmpty();
        log.commitHeld();
        assertThat(error(commit)).isEqualTo(Errors.NONE);
        assertThat(committed()).isEqualTo(7);
    }

    @Test
    void commitsDuringAnAppendShareTheNextOne() throws Exception {
        start();
        awaitServing();
        log.mode(Mode.HOLD);
        commit(1);
        Awaitility.await("the append has begun").until(() -> log.appends() == 1);
        for (int i = 2; i < 50; i++) {
            commit(i);
        }
        var last = commit(50);
        log.commitHeld();

        assertThat(error(last)).isEqualTo(Errors.NONE);
        assertThat(log.appends()).isEqualTo(2);
        assertThat(committed()).isEqualTo(50);
    }

    @Test
    void offsetsCanBeFetchedWhileFurtherCommitsAreRefused() throws Exception {
        start();
        awaitServing();
        assertThat(error(commit(7))).isEqualTo(Errors.NONE);
        log.mode(Mode.HOLD);
        CompletableFuture<Message> last = commit(8);
        for (int i = 0; i < 10_000 && !last.isDone(); i++) {
            last = commit(9, "m".repeat(4096));
            fetch(); // returns after the earlier requests were handled
        }
        assertThat(error(last)).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(committed()).isEqualTo(7);
    }

    /** Java's consumers before 3.9 throw COORDINATOR_NOT_AVAILABLE to the application. */
    @Test
    void aRefusedFetchOfOffsetsSendsTheClientToLookForTheCoordinator() {
        var fetch = new GroupRequest.FetchOffsets(new OffsetFetchRequestGroup().setGroupId("g"), false);
        assertThat(fetch.refused(Errors.COORDINATOR_NOT_AVAILABLE).errorCode())
                .isEqualTo(Errors.NOT_COORDINATOR.code());
        assertThat(fetch.refused(Errors.COORDINATOR_LOAD_IN_PROGRESS).errorCode())
                .isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
    }

    /** Later coordinators expire offsets by the stored times. */
    @Test
    void afterAWrongClockIsCorrectedTheCoordinatorStoresTheRightTime() throws Exception {
        clockAhead.set(Duration.ofDays(-3650));
        start();
        awaitServing();
        assertThat(error(commit(7))).isEqualTo(Errors.NONE);
        assertThat(committedMs())
                .isLessThan(Instant.now().minus(Duration.ofDays(3649)).toEpochMilli());

        clockAhead.set(Duration.ZERO);
        Awaitility.await("the groups are read again").until(() -> error(commit(8)) == Errors.NONE);
        assertThat(committedMs())
                .isGreaterThan(Instant.now().minus(Duration.ofMinutes(1)).toEpochMilli());
    }

    private long committedMs() {
        return coordinators
                .view(PARTITION, "castle")
                .toCompletableFuture()
                .join()
                .group()
                .offsets()
                .values()
                .iterator()
                .next()
                .committedMs();
    }

    @Test
    void aNewLeaderServesRequestsOnlyAfterItHasLoadedTheGroups() throws Exception {
        start();
        awaitServing();
        assertThat(error(commit(7))).isEqualTo(Errors.NONE);
        log.mode(Mode.HOLD);
        commit(8);
        Awaitility.await("the append has begun").until(() -> log.appends() == 2);
        log.follow().lead(2);

        Awaitility.await("the new leader loads the groups")
                .until(() -> fetch().errorCode() == Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
        var heartbeat = new HeartbeatRequestData().setGroupId("castle").setMemberId("m");
        assertThat(((HeartbeatResponseData) ask(new GroupRequest.Heartbeat(heartbeat, false))
                                .join())
                        .errorCode())
                .as("consumers throw an exception for errors that they don't expect")
                .isZero();
        var sync = new SyncGroupRequestData().setGroupId("castle").setMemberId("m");
        assertThat(((SyncGroupResponseData) ask(new GroupRequest.Sync(sync)).join()).errorCode())
                .isEqualTo(Errors.REBALANCE_IN_PROGRESS.code());
        log.commitHeld();
        awaitServing();
        assertThat(committed()).isEqualTo(8);
    }

    @Test
    void aFormerLeaderAnswersNewAndWaitingRequestsWithNotCoordinator() throws Exception {
        start();
        awaitServing();
        log.mode(Mode.HOLD);
        var commit = commit(7);
        Awaitility.await("the append has begun").until(() -> log.appends() == 1);
        log.follow();

        assertThat(error(commit(8))).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(error(commit)).isEqualTo(Errors.NOT_COORDINATOR);
    }

    /** Rule C6. No append is under way that could fail, and a leader that is cut off keeps its epoch. */
    @Test
    void aWaitingJoinIsRefusedWhenTheLeaderStepsDown() throws Exception {
        start();
        awaitServing();
        assertThat(join("i-1").get(10, TimeUnit.SECONDS).errorCode()).isZero();
        var waiting = join("i-2");
        fetch(); // returns after the earlier requests were handled
        assertThat(waiting).isNotDone();

        log.follow();

        assertThat(waiting.get(10, TimeUnit.SECONDS).errorCode()).isEqualTo(Errors.NOT_COORDINATOR.code());
    }

    @Test
    void aLeaderRefusesRequestsWhileItHasNoLease() {
        start();
        awaitServing();
        commit(7).join();
        log.loseLease();
        assertThat(fetch().errorCode()).isEqualTo(Errors.NOT_COORDINATOR.code());
        log.lead(1);

        assertThat(fetch().errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(committed()).isEqualTo(7);
    }

    @Test
    void theGroupsAreLoadedAgainAfterAnAppendTimedOut() throws Exception {
        start();
        awaitServing();
        log.mode(Mode.TIME_OUT);
        assertThat(error(commit(7))).isEqualTo(Errors.NOT_COORDINATOR);
        log.commitHeld();

        awaitServing();
        assertThat(committed()).isEqualTo(7);
    }

    @Test
    void aRefusedAppendDoesNotAffectStoredOffsets() throws Exception {
        start();
        awaitServing();
        assertThat(error(commit(7))).isEqualTo(Errors.NONE);
        log.refuseWith(Errors.NOT_ENOUGH_REPLICAS);

        assertThat(error(commit(8))).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(committed()).isEqualTo(7);
    }

    @Test
    void tooLongIdsAreRefusedAndTheGroupContinues() throws Exception {
        start();
        awaitServing();
        var heartbeat = new ConsumerGroupHeartbeatRequestData()
                .setGroupId("castle")
                .setMemberId("m-1")
                .setRebalanceTimeoutMs(10_000)
                .setSubscribedTopicNames(List.of("orders"))
                .setTopicPartitions(List.of());
        var member = (ConsumerGroupHeartbeatResponseData)
                ask(new GroupRequest.ConsumerHeartbeat(heartbeat)).get(10, TimeUnit.SECONDS);
        assertThat(member.errorCode()).isZero();
        var join = new JoinGroupRequestData()
                .setGroupId("castle")
                .setProtocolType("consumer")
                .setSessionTimeoutMs(10_000)
                .setGroupInstanceId("\u00e9".repeat(Short.MAX_VALUE / 2));
        join.protocols()
                .add(new JoinGroupRequestProtocol()
                        .setName("range")
                        .setMetadata(Utils.toArray(
                                ConsumerProtocol.serializeSubscription(new Subscription(List.of("orders"))))));

        var joined = (JoinGroupResponseData) ask(new GroupRequest.Join(join)).get(10, TimeUnit.SECONDS);
        assertThat(joined.errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        joined = (JoinGroupResponseData)
                ask(new GroupRequest.Join(join.setGroupInstanceId(null).setMemberId("m".repeat(40_000))))
                        .get(10, TimeUnit.SECONDS);
        assertThat(joined.errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        joined = (JoinGroupResponseData) coordinators
                .ask(
                        PARTITION,
                        new GroupRequest.Join(join.setMemberId("")),
                        new Origin((short) 3, "c".repeat(Short.MAX_VALUE), "/127.0.0.1"))
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
        assertThat(joined.errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        assertThat(error(commit(7))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    /** Kafka's records have room for 32,767 bytes of metadata, even if the configuration allows more. */
    @Test
    void metadataThatDoesNotFitIntoARecordIsRefusedAndTheGroupContinues() throws Exception {
        GroupSettings given = GroupSettings.DEFAULTS;
        start(new GroupSettings(
                given.sessionTimeoutMin(),
                given.sessionTimeoutMax(),
                given.initialDelay(),
                given.heartbeatWait(),
                given.maxSize(),
                100_000,
                given.offsetsRetention(),
                given.consumer(),
                GroupSettings.DEFAULTS.share()));
        awaitServing();
        assertThat(error(commit(7))).isEqualTo(Errors.NONE);

        assertThat(error(commit(8, "m".repeat(40_000)))).isEqualTo(Errors.UNKNOWN_SERVER_ERROR);
        assertThat(committed()).isEqualTo(7);
        assertThat(error(commit(9))).isEqualTo(Errors.NONE);
    }

    @Test
    void refusedRequestsAreReportedAsEventsUnlessTheyArePartOfEveryRebalance() throws Exception {
        start();
        awaitServing();
        var joined = join(null).get(10, TimeUnit.SECONDS);
        assertThat(joined.errorCode()).isEqualTo(Errors.MEMBER_ID_REQUIRED.code());
        ask(new GroupRequest.Heartbeat(
                        new HeartbeatRequestData().setGroupId("castle").setMemberId("ghost"), false))
                .get(10, TimeUnit.SECONDS);

        assertThat(happened).singleElement().satisfies(event -> {
            assertThat(event.kind()).isEqualTo(EventKind.REQUEST_REFUSED);
            assertThat(event.group()).isEqualTo("castle");
            assertThat(event.cause()).startsWith("UNKNOWN_MEMBER_ID: ");
            assertThat(event.details())
                    .containsEntry("request", "Heartbeat")
                    .containsEntry("clientId", "client")
                    .containsEntry("clientHost", "/127.0.0.1");
        });
    }

    @Test
    void aGroupSurvivesAChangeOfItsCoordinator() throws Exception {
        start();
        awaitServing();
        var joined = join("i-1").get(10, TimeUnit.SECONDS);
        var sync = new SyncGroupRequestData()
                .setGroupId("castle")
                .setMemberId(joined.memberId())
                .setGroupInstanceId("i-1")
                .setGenerationId(1)
                .setAssignments(List.of(new SyncGroupRequestData.SyncGroupRequestAssignment()
                        .setMemberId(joined.memberId())
                        .setAssignment(new byte[] {2})));
        ask(new GroupRequest.Sync(sync)).get(10, TimeUnit.SECONDS);
        Awaitility.await("the rebalance is reported").until(() -> !happened.isEmpty());
        assertThat(happened).singleElement().satisfies(event -> {
            assertThat(event.kind()).isEqualTo(EventKind.REBALANCE);
            assertThat(event.group()).isEqualTo("castle");
            assertThat(event.cause()).contains("joined");
            assertThat(event.details()).containsEntry("generation", "1");
        });
        log.lead(2);
        awaitServing();

        var again = (SyncGroupResponseData)
                ask(new GroupRequest.Sync(sync.setAssignments(List.of()))).get(10, TimeUnit.SECONDS);
        assertThat(again.assignment()).containsExactly(2);
    }

    @Test
    void theCoordinatorFindsAReplicaThatStartsLater() {
        replica.set(null);
        start();
        assertThat(fetch().errorCode()).isEqualTo(Errors.NOT_COORDINATOR.code());
        replica.set(log);

        Awaitility.await("the coordinator serves requests")
                .atMost(Duration.ofSeconds(5))
                .until(() -> fetch().errorCode() == Errors.NONE.code());
    }
}
