package barnabas.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import barnabas.coordinator.CoordinatorKinds;
import barnabas.coordinator.Origin;
import barnabas.coordinator.RunningCoordinators;
import barnabas.events.Events;
import barnabas.group.GroupRequest;
import barnabas.group.GroupSettings;
import barnabas.group.ShareHeartbeats;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord.GroupConfigChanged;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.OpenedShare;
import barnabas.model.PartitionId;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import barnabas.partition.MemoryReplica;
import barnabas.partition.MemoryReplica.Mode;
import barnabas.partition.ProduceResult;
import barnabas.partition.TransactionCoordination;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Share groups in the coordinator's actor, with its log and its codecs. */
class ShareCoordinatorTest {
    private static final PartitionId OFFSETS = new PartitionId("__consumer_offsets", 0, new Uuid(1, 2));
    private static final Uuid JOBS = new Uuid(3, 4);
    private static final int PARTITIONS = 50;
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final MetadataImage IMAGE = Clusters.EMPTY
            .replay(new TopicCreated(
                    JOBS,
                    "jobs",
                    IntStream.range(0, PARTITIONS)
                            .mapToObj(number ->
                                    new PartitionImage(number, List.of(new BrokerId(1)), List.of(new Uuid(0, 1))))
                            .toList(),
                    Map.of()))
            .replay(new GroupConfigChanged(
                    "workers",
                    Map.of("share.heartbeat.interval.ms", "7000", "consumer.heartbeat.interval.ms", "9000")));

    private final MemoryReplica log = new MemoryReplica(OFFSETS.topicPartition(), OFFSETS.topicId());
    private final RunningCoordinators running = new RunningCoordinators();
    private final GroupCoordinators coordinators = new GroupCoordinators(running);

    @BeforeEach
    void start() {
        ActiveGroups.Parts groups =
                new ActiveGroups.Parts(GroupSettings.DEFAULTS, () -> IMAGE, Events.NONE, TransactionCoordination.NONE);
        KIT.spawn(new CoordinatorKinds(Map.of(OFFSETS.topic(), groups), running, Instant::now, System::nanoTime)
                .coordinator(OFFSETS, () -> log));
        await("a member has joined").until(() -> heartbeat(0).errorCode() == 0);
    }

    @AfterAll
    static void shutdown() {
        KIT.shutdownTestKit();
    }

    private CompletableFuture<Message> ask(GroupRequest request) {
        return coordinators
                .ask(OFFSETS, request, new Origin((short) 1, "client", "/127.0.0.1"))
                .toCompletableFuture();
    }

    private ConsumerGroupHeartbeatResponseData heartbeat(int epoch) {
        return (ConsumerGroupHeartbeatResponseData) ask(ShareHeartbeats.request(new ShareGroupHeartbeatRequestData()
                        .setGroupId("workers")
                        .setMemberId("a")
                        .setMemberEpoch(epoch)
                        .setSubscribedTopicNames(List.of("jobs"))))
                .join();
    }

    private OpenedShare open(int partition) {
        return coordinators
                .openShare(OFFSETS, "workers", new TopicIdPartition(JOBS, partition), 0)
                .toCompletableFuture()
                .join();
    }

    private CompletableFuture<Errors> save(int partition, long token, long sequence) {
        ShareState state =
                new ShareState(token, sequence, 10 * sequence, 10 * sequence, 0, ByteBuffer.allocate(3), null);
        return coordinators
                .saveShare(OFFSETS, "workers", new TopicIdPartition(JOBS, partition), state)
                .toCompletableFuture();
    }

    /** Returns when the coordinator has handled all earlier requests. */
    private GroupCoordinators.View view() {
        return coordinators.view(OFFSETS, "workers").toCompletableFuture().join();
    }

    @Test
    void aShareGroupHasItsOwnHeartbeatInterval() {
        assertThat(heartbeat(0).heartbeatIntervalMs()).isEqualTo(7000);
    }

    @Test
    void savesDuringAnAppendShareTheNextOne() {
        List<Long> tokens = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> open(partition).state().token())
                .toList();
        int before = log.appends();
        log.mode(Mode.HOLD);
        List<CompletableFuture<Errors>> saves = new ArrayList<>(List.of(save(0, tokens.get(0), 1)));
        await("the append has begun").until(() -> log.appends() == before + 1);
        IntStream.range(1, PARTITIONS).forEach(partition -> saves.add(save(partition, tokens.get(partition), 1)));
        view();
        log.commitHeld();

        assertThat(saves).extracting(CompletableFuture::join).containsOnly(Errors.NONE);
        assertThat(log.appends()).isEqualTo(before + 2);
        assertThat(tokens).doesNotHaveDuplicates();
    }

    @Test
    void aRefusedSaveIsForgottenAndKeepsTheToken() {
        long token = open(0).state().token();
        log.refuseWith(ProduceResult.refused(Errors.NOT_ENOUGH_REPLICAS, ""));
        assertThat(save(0, token, 1).join()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        log.mode(Mode.COMMIT);

        assertThat(view().group().shares().values())
                .extracting(ShareState::cursor)
                .containsExactly(0L);
        assertThat(save(0, token, 2).join()).isEqualTo(Errors.NONE);
    }

    @Test
    void afterASaveWithAnUnknownResultTheLogDecides() {
        long token = open(0).state().token();
        log.mode(Mode.TIME_OUT);
        assertThat(save(0, token, 1).join()).isNotIn(Errors.NONE, Errors.FENCED_STATE_EPOCH);
        log.commitHeld();
        await("the log is read again").until(() -> view().error() == Errors.NONE);

        assertThat(view().group().shares().values())
                .extracting(ShareState::cursor)
                .containsExactly(10L);
        assertThat(save(0, token, 2).join()).isEqualTo(Errors.NONE);
    }

    /** Rules Q8 and Q31. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletionIsAnsweredAfterTheLeadersAndTheOtherCoordinatorHaveAnswered(boolean leadersFirst) {
        CompletableFuture<Set<TopicIdPartition>> dropped = new CompletableFuture<>();
        CompletableFuture<String> deleted = new CompletableFuture<>();
        CompletableFuture<Void> leaders = new CompletableFuture<>();
        CompletableFuture<Void> otherCoordinator = new CompletableFuture<>();
        coordinators.afterShareResets(
                (group, partitions) -> {
                    dropped.complete(partitions);
                    return leaders;
                },
                group -> {
                    deleted.complete(group);
                    return otherCoordinator;
                });
        open(3);
        heartbeat(-1);
        CompletableFuture<Message> deletion = ask(new GroupRequest.Delete("workers"));

        assertThat(dropped.join()).containsExactly(new TopicIdPartition(JOBS, 3));
        assertThat(deleted.join()).isEqualTo("workers");
        view();
        (leadersFirst ? leaders : otherCoordinator).complete(null);
        assertThat(deletion).isNotDone();
        (leadersFirst ? otherCoordinator : leaders).complete(null);
        assertThat(GroupRefusals.error(deletion.join())).isEqualTo(Errors.NONE);
    }
}
