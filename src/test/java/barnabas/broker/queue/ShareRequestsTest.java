package barnabas.broker.queue;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.FakeLeaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.FeatureLevelRaised;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.OpenedShare;
import barnabas.model.PartitionId;
import barnabas.model.ShareState;
import barnabas.model.ShareStatus;
import barnabas.model.ShareWait;
import barnabas.model.TopicIdPartition;
import barnabas.queue.Redelivered;
import barnabas.queue.RedeliveryRequest;
import barnabas.replication.NoReplicationLinks;
import barnabas.replication.NoResponseException;
import barnabas.replication.ReplicationLinks;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** How the requests for queues reach coordinators and leaders, and what arrives there. */
class ShareRequestsTest {
    private static final PartitionId OFFSETS = new PartitionId("__consumer_offsets", 0, new Uuid(1, 1));
    private static final Uuid JOBS = new Uuid(2, 2);
    private static final TopicIdPartition FIRST = new TopicIdPartition(JOBS, 0);
    private static final String GROUP = "wörkers";
    private static final String LONGEST_NAME = "g".repeat(Short.MAX_VALUE);
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final MetadataCache metadata = Clusters.newCache();
    private final FakeLeaders leaders = new FakeLeaders(new BrokerId(1), new ReplicaDirectory());
    private final Map<BrokerId, Broker> brokers = new HashMap<>();
    private final Broker one = new Broker(1);
    private final Broker two = new Broker(2);

    ShareRequestsTest() {
        setLevel(FeatureLevel.QUEUES);
        leaders.leads(OFFSETS, 2, 1, 2);
    }

    private void setLevel(int level) {
        MetadataImage image = Clusters.EMPTY.replay(new FeatureLevelRaised(level));
        for (BrokerId id : brokers.keySet()) {
            image = image.replay(new BrokerRegistered(id, 1, new Uuid(0, id.value()), "host", 9092, null));
        }
        List<PartitionImage> partition = List.of(new PartitionImage(0, List.of(new BrokerId(1))));
        metadata.publish(image.replay(new TopicCreated(OFFSETS.topicId(), OFFSETS.topic(), partition, Map.of()))
                .replay(new TopicCreated(JOBS, "jobs", partition, Map.of())));
    }

    /** Its links, and what it answers as a coordinator and as a leader. */
    private final class Broker extends NoReplicationLinks implements ShareLeaders {
        final Map<Byte, Function<ByteBuffer, CompletionStage<ByteBuffer>>> handlers = new HashMap<>();
        final List<List<Object>> received = new ArrayList<>();
        final Set<TopicIdPartition> dropped = new HashSet<>();
        final ShareStore store;
        final ShareLeaders all;
        OpenedShare opened = OpenedShare.refused(Errors.GROUP_ID_NOT_FOUND);
        boolean isSilent;
        int sent;

        Broker(int id) {
            brokers.put(new BrokerId(id), this);
            ShareRequests requests = new ShareRequests(new BrokerId(id), metadata, this);
            store = new ClusterShareStore(
                    requests,
                    metadata,
                    leaders,
                    (offsets, group, partition, initial) -> answer(opened, offsets, group, partition, initial),
                    (offsets, group, partition, state) ->
                            answer(Errors.FENCED_STATE_EPOCH, offsets, group, partition, state));
            all = new ClusterShareLeaders(requests, metadata, leaders, this);
        }

        private <R> CompletionStage<R> answer(R result, Object... request) {
            received.add(List.of(request));
            return isSilent ? new CompletableFuture<>() : completedFuture(result);
        }

        @Override
        public CompletionStage<ByteBuffer> ask(BrokerId to, byte kind, ByteBuffer body, Duration within) {
            sent++;
            return fitting(body).thenCompose(brokers.get(to).handlers.get(kind)).thenCompose(this::fitting);
        }

        private CompletionStage<ByteBuffer> fitting(ByteBuffer body) {
            return body.remaining() <= ReplicationLinks.REQUEST_MAX_AT_ALL_LEVELS
                    ? completedFuture(body.slice())
                    : CompletableFuture.failedFuture(new NoResponseException("too long"));
        }

        @Override
        public void registerHandler(byte kind, Function<ByteBuffer, CompletionStage<ByteBuffer>> handler) {
            handlers.put(kind, handler);
        }

        @Override
        public CompletionStage<Void> drop(String group, Set<TopicIdPartition> partitions) {
            dropped.addAll(partitions);
            return answer(true, group).thenAccept(done -> {});
        }

        @Override
        public CompletionStage<Map<TopicIdPartition, ShareStatus>> status(
                String group, Map<TopicIdPartition, Long> startOffsets) {
            Map<TopicIdPartition, ShareStatus> statuses = new HashMap<>();
            startOffsets.forEach((partition, start) -> statuses.put(partition, statusFor(start, 5000)));
            return answer(statuses, group);
        }

        @Override
        public CompletionStage<Redelivered> redeliver(
                String group, TopicIdPartition partition, RedeliveryRequest request) {
            int count = request instanceof RedeliveryRequest.Offsets(List<Long> offsets) ? offsets.size() : 1;
            return answer(new Redelivered(Errors.NONE, count - 1, 1), group, partition, request);
        }
    }

    private static ShareStatus statusFor(long start, int problemLength) {
        return start == 0
                ? new ShareStatus(1, 2, -1, null, null, null, List.of())
                : new ShareStatus(
                        1,
                        2,
                        3,
                        new ShareStatus.Records(start, 5, 6, 7, 8, 9, 10),
                        "f".repeat(problemLength),
                        "b".repeat(problemLength),
                        Stream.of(ShareWait.Cause.values())
                                .map(cause -> new ShareWait(cause, 1, start, 3))
                                .toList());
    }

    private static ByteBuffer bytes(int count) {
        byte[] bytes = new byte[count + 2];
        new Random(count).nextBytes(bytes);
        return ByteBuffer.wrap(bytes, 1, count);
    }

    private void leads(int broker, int partition) {
        leaders.leads(new PartitionId("jobs", partition, JOBS), broker, 1, broker);
    }

    @Test
    void theCoordinatorOpensASharePartitionAndReturnsTheLargestState() {
        assertThat(one.store.open(GROUP, FIRST, 7)).isCompletedWithValue(two.opened);
        two.opened = new OpenedShare(Errors.NONE, new ShareState(-1, 0, 3, 4, 5, bytes(4000), bytes(113_000)));

        assertThat(one.store.open(GROUP, FIRST, 8)).isCompletedWithValue(two.opened);
        assertThat(two.received)
                .containsExactly(List.of(OFFSETS, GROUP, FIRST, 7L), List.of(OFFSETS, GROUP, FIRST, 8L));
    }

    @Test
    void aSaveWithoutABaseDiffersFromOneWithAnEmptyBase() {
        ShareState keeps = new ShareState(1, 2, 3, 4, 5, bytes(9), null);
        ShareState empties = new ShareState(1, 3, 3, 4, 5, bytes(9), bytes(0));

        assertThat(one.store.save(GROUP, FIRST, keeps)).isCompletedWithValue(Errors.FENCED_STATE_EPOCH);
        one.store.save(GROUP, FIRST, empties);

        assertThat(two.received)
                .containsExactly(List.of(OFFSETS, GROUP, FIRST, keeps), List.of(OFFSETS, GROUP, FIRST, empties));
        assertThat(keeps.head().remaining()).isEqualTo(9);
    }

    @Test
    void aCoordinatorOnThisBrokerIsCalledDirectly() {
        ShareState state = ShareState.at(3, 4);

        assertThat(two.store.save(GROUP, FIRST, state)).isCompletedWithValue(Errors.FENCED_STATE_EPOCH);

        assertThat(two.received.get(0).get(3)).isSameAs(state);
        assertThat(two.sent).isZero();
    }

    @Test
    void withoutACoordinatorTheErrorIsTemporary() {
        leaders.leaderless(OFFSETS);

        assertThat(one.store.open(GROUP, FIRST, 0))
                .isCompletedWithValue(OpenedShare.refused(Errors.COORDINATOR_NOT_AVAILABLE));
        assertThat(one.store.save(GROUP, FIRST, ShareState.at(3, 4)))
                .isCompletedWithValue(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    /** Rule Q1. */
    @Test
    void belowFeatureLevelThreeNothingIsSent() {
        setLevel(2);

        assertThat(one.store.save(GROUP, FIRST, ShareState.at(3, 4)))
                .isCompletedWithValue(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(one.all.drop(GROUP, Set.of(FIRST))).isCompleted();
        assertThat(one.sent).isZero();
    }

    @Test
    void allBrokersDropAnyNumberOfPartitions() {
        Set<TopicIdPartition> many = IntStream.range(0, 10_000)
                .mapToObj(number -> new TopicIdPartition(JOBS, number))
                .collect(Collectors.toSet());

        assertThat(one.all.drop(LONGEST_NAME, many)).isCompleted();

        assertThat(one.dropped.equals(many) && two.dropped.equals(many)).isTrue();
    }

    @Test
    void eachLeaderIsAskedForItsStatusesInAsFewRequestsAsFit() {
        setLevel(FeatureLevel.SHARE_WAITS);
        Map<TopicIdPartition, Long> starts = new HashMap<>();
        Map<TopicIdPartition, ShareStatus> expected = new HashMap<>();
        for (int number = 0; number < 210; number++) {
            boolean isRemote = number < 2 * ShareRequestCodec.STATUSES_MAX;
            leads(isRemote ? 2 : 1, number);
            starts.put(new TopicIdPartition(JOBS, number), (long) number);
            expected.put(new TopicIdPartition(JOBS, number), statusFor(number, isRemote ? 500 : 5000));
        }
        starts.put(new TopicIdPartition(JOBS, 210), 0L);
        starts.put(new TopicIdPartition(new Uuid(9, 9), 0), 0L);

        assertThat(one.all.status(LONGEST_NAME, starts)).isCompletedWithValue(expected);
        assertThat(one.received).hasSize(1);
        assertThat(two.received).hasSize(2);
    }

    /** Rules Q8 and Q9. */
    @Test
    void aSilentLeaderIsLeftOut() {
        leads(1, 0);
        leads(2, 1);
        two.isSilent = true;

        CompletionStage<Void> dropped = one.all.drop(GROUP, Set.of(FIRST));
        var statuses = one.all.status(GROUP, Map.of(FIRST, 0L, new TopicIdPartition(JOBS, 1), 0L));

        assertThat(statuses).succeedsWithin(PATIENCE).isEqualTo(Map.of(FIRST, statusFor(0, 0)));
        assertThat(dropped).succeedsWithin(PATIENCE);
    }

    @Test
    void theLeaderGetsAsManyOffsetsBackAsFitIntoARequest() {
        List<Long> offsets = LongStream.range(0, 20_000).boxed().toList();
        assertThat(one.all.redeliver(GROUP, FIRST, new RedeliveryRequest.Offsets(offsets)))
                .isCompletedWithValue(Redelivered.refused(Errors.NOT_LEADER_OR_FOLLOWER));
        leads(2, 0);

        assertThat(one.all.redeliver(LONGEST_NAME, FIRST, new RedeliveryRequest.Offsets(offsets)))
                .isCompletedWithValue(new Redelivered(Errors.NONE, 9999, 1));
        assertThat(two.received)
                .containsExactly(
                        List.of(LONGEST_NAME, FIRST, new RedeliveryRequest.Offsets(offsets.subList(0, 10_000))));
    }

    @Test
    void aRequestForFailedRecordsReachesTheLeader() {
        leads(2, 0);
        RedeliveryRequest request = new RedeliveryRequest.Failed(7, true);

        assertThat(one.all.redeliver(GROUP, FIRST, request)).isCompletedWithValue(new Redelivered(Errors.NONE, 0, 1));
        assertThat(two.received).containsExactly(List.of(GROUP, FIRST, request));
    }

    @Test
    void belowFeatureLevelFourAStatusTravelsWithoutItsWaits() {
        leads(2, 0);

        assertThat(one.all.status(GROUP, Map.of(FIRST, 1L)))
                .isCompletedWithValue(Map.of(FIRST, statusFor(1, 500).withWaits(List.of())));
    }
}
