package barnabas.partition;

import static barnabas.partition.ReplicaHost.ORDERS;
import static barnabas.partition.ReplicaHost.produce;
import static barnabas.partition.ReplicaHost.result;
import static barnabas.partition.ReplicaHost.settings;
import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import barnabas.config.TopicSettings;
import barnabas.config.TopicSettings.Flush;
import barnabas.consensus.HardState;
import barnabas.consensus.Input;
import barnabas.consensus.LeaseCondition;
import barnabas.consensus.LogIntegrity;
import barnabas.consensus.Membership;
import barnabas.consensus.Output;
import barnabas.consensus.ReplicaId;
import barnabas.consensus.RestoredState;
import barnabas.consensus.Settings;
import barnabas.consensus.StepContext;
import barnabas.log.ReadResult;
import barnabas.model.Position;
import barnabas.model.Starts;
import barnabas.records.BatchHeader;
import barnabas.replication.RaftLink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads from the leader of epoch 7. Its log ends at offset 4, and is committed up to offset 2. */
class LocalReplicaTest {
    private static final int EPOCH = 7;

    @TempDir
    Path dir;

    private ReplicaHost host;
    private ActorRef<ReplicaCommand> actor;
    private LocalReplica replica;
    private LeaseCondition lease;

    @BeforeEach
    void open() {
        host = new ReplicaHost(dir);
        actor = host.start(settings(Flush.ACKED));
        Replica written = host.nextOpened();
        for (int i = 0; i < 4; i++) {
            produce(written, 1, Batches.at(1000L * (i + 1), "value " + i));
        }
        RaftLink link =
                new MemoryLinks().of(host.shared.brokerId()).join(ORDERS.topicIdPartition(), new LinkMember(actor));
        link.announceLeader(EPOCH);
        lease = leading(EPOCH);
        replica = new LocalReplica(ORDERS, actor, host.shared, at(2));
        replica.setLink(link);
    }

    /** The lease of a single voter that has elected itself. */
    private LeaseCondition leading(int epoch) {
        ReplicaId self = host.shared.self();
        var node = new barnabas.consensus.RaftNode(
                new RestoredState(
                        self,
                        new HardState(epoch - 1, null, Starts.ZERO),
                        Position.START,
                        0,
                        new TreeMap<>(),
                        0,
                        new Membership(List.of(self)),
                        new TreeMap<>(),
                        LogIntegrity.SOUND),
                Settings.DEFAULT);
        StepContext step = new StepContext(
                0, 0, new MemoryLinks().of(self.broker()).join(ORDERS.topicIdPartition(), new LinkMember(actor)), 0);
        Output.Store vote =
                Objects.requireNonNull(node.on(new Input.Tick(), step).store());
        node.on(new Input.StateStored(vote.sequence()), step);
        return node.leaseCondition().orElseThrow();
    }

    private Published at(long highWatermark) {
        return at(highWatermark, highWatermark);
    }

    private Published at(long highWatermark, long lastStableOffset) {
        return at(highWatermark, lastStableOffset, settings(Flush.ACKED));
    }

    private Published at(long highWatermark, long lastStableOffset, TopicSettings settings) {
        return new Published(
                EPOCH,
                lease,
                true,
                highWatermark,
                lastStableOffset,
                0,
                0,
                1,
                highWatermark,
                lastStableOffset,
                settings,
                host.log().log().view(),
                null);
    }

    @AfterEach
    void close() {
        host.close();
    }

    @Test
    void readersSeeNothingAboveTheHighWatermark() {
        FetchResult all = replica.fetch(0, EPOCH, 1 << 20, true);
        assertThat(all.records().remaining())
                .isEqualTo(2 * Batches.of("value 0").remaining());
        assertThat(all.highWatermark()).isEqualTo(2);
    }

    /** Rule C2. */
    @Test
    void aFetchBetweenTheHighWatermarkAndTheLogEndIsEmpty() {
        for (long offset = 2; offset <= 4; offset++) {
            FetchResult fetched = replica.fetch(offset, -1, 1 << 20, true);
            assertThat(fetched.error()).isEqualTo(Errors.NONE);
            assertThat(fetched.records().hasRemaining()).isFalse();
        }
        assertThat(replica.fetch(5, -1, 1 << 20, true).error()).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
    }

    /** Rule T2: a request that waits for the leader's lease is notified, so it need not poll. */
    @Test
    void waitingRequestsAreNotifiedWhenTheConditionsOfTheLeaseChange() {
        AtomicInteger told = new AtomicInteger();
        replica.awaitChange(told::incrementAndGet);
        replica.publish(at(2));
        assertThat(told).as("nothing has changed").hasValue(0);
        lease = leading(EPOCH + 1);
        replica.publish(at(2));
        assertThat(told).hasValue(1);
    }

    private static TopicSettings gzipped(TopicSettings of) {
        return new TopicSettings(
                of.cleanup(),
                of.flush(),
                of.timestampType(),
                of.timestampBeforeMaxMs(),
                of.timestampAfterMaxMs(),
                of.maxMessageBytes(),
                of.maxDecompressedMessageBytes(),
                of.minInsyncReplicas(),
                of.segmentBytes(),
                of.segmentAge(),
                of.indexIntervalBytes(),
                of.retentionBytes(),
                of.retentionMs(),
                of.compaction(),
                new TopicSettings.Compression("gzip", 6),
                TopicSettings.Tiering.OFF);
    }

    @Test
    void batchesAreStoredWithTheCodecOfTheirTopic() throws IOException {
        replica.publish(at(2, 2, gzipped(settings(Flush.ACKED))));
        assertThat(produce(replica, 1, Batches.of("value 4")).error()).isEqualTo(Errors.NONE);
        ReadResult.Batches stored = (ReadResult.Batches) host.log().log().view().read(4, 1, 5, true);
        assertThat(BatchHeader.read(stored.bytes(), stored.bytes().position()).codec())
                .isEqualTo(1);
    }

    /** KIP-320. */
    @Test
    void theErrorForAnotherEpochShowsWhetherTheClientOrTheReplicaIsBehind() {
        assertThat(replica.fetch(0, EPOCH - 1, 1000, true).error()).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(replica.fetch(0, EPOCH + 1, 1000, true).error()).isEqualTo(Errors.UNKNOWN_LEADER_EPOCH);
        assertThat(offsetFor(-1, EPOCH - 1).error()).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(replica.endOfEpoch(EPOCH + 1, 1).error()).isEqualTo(Errors.UNKNOWN_LEADER_EPOCH);
    }

    private OffsetAndTimestamp offsetFor(long timestamp, int epoch) {
        return result(replica.listOffset(timestamp, epoch).toCompletableFuture());
    }

    @Test
    void offsetsAreFoundByTimeBelowTheHighWatermark() {
        assertThat(offsetFor(-1, -1).offset()).isEqualTo(2);
        assertThat(offsetFor(-2, -1).offset()).isZero();
        assertThat(offsetFor(1500, -1).offset()).isEqualTo(1);
        assertThat(offsetFor(1500, -1).timestamp()).isEqualTo(2000);
        assertThat(offsetFor(2500, -1).offset()).isEqualTo(-1);
        assertThat(offsetFor(-3, -1).offset()).isEqualTo(1);
    }

    /** Rule C3. */
    @Test
    void anEpochEndsWhereTheNextBegins() {
        int written = host.log().log().position().epoch();
        assertThat(replica.endOfEpoch(-1, written)).isEqualTo(new Replica.EpochEnd(Errors.NONE, written, 4));
        assertThat(replica.endOfEpoch(-1, EPOCH)).isEqualTo(new Replica.EpochEnd(Errors.NONE, EPOCH, 4));
        assertThat(replica.endOfEpoch(-1, EPOCH + 1)).isEqualTo(new Replica.EpochEnd(Errors.NONE, -1, -1));
    }

    /** Rule C3: a consumer takes an unknown epoch for a truncation. */
    @Test
    void aLeaderWithoutALeaseDoesNotDenyALaterEpoch() {
        replica.setLink(
                new MemoryLinks().of(host.shared.brokerId()).join(ORDERS.topicIdPartition(), new LinkMember(actor)));
        assertThat(replica.snapshot().leading()).isFalse();
        assertThat(replica.endOfEpoch(-1, EPOCH + 1).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    /** Rule T2. */
    @Test
    void aLeaderWithoutALeaseNamesItsEarliestOffsetButNotItsLatest() {
        replica.setLink(
                new MemoryLinks().of(host.shared.brokerId()).join(ORDERS.topicIdPartition(), new LinkMember(actor)));

        assertThat(replica.listOffset(-1, -1).toCompletableFuture().join().error())
                .isEqualTo(Errors.OFFSET_NOT_AVAILABLE);
        assertThat(replica.listOffset(-2, -1).toCompletableFuture().join().error())
                .isEqualTo(Errors.NONE);
    }

    @Test
    void readersAreWokenOnceWhenTheHighWatermarkMoves() {
        AtomicInteger woken = new AtomicInteger();
        replica.awaitChange(woken::incrementAndGet);
        replica.publish(at(2));
        assertThat(woken).hasValue(0);
        replica.publish(at(3));
        assertThat(woken).hasValue(1);
        replica.publish(at(4));
        assertThat(woken).hasValue(1);
    }

    /** A fetch session reads an idle partition again when it is woken. */
    @Test
    void readersAreWokenWhenOnlyTheLastStableOffsetOrTheLogStartMoves() {
        AtomicInteger woken = new AtomicInteger();
        replica.awaitChange(woken::incrementAndGet);
        replica.publish(at(2, 1));
        assertThat(woken).hasValue(1);
        replica.awaitChange(woken::incrementAndGet);
        replica.publish(new Published(
                EPOCH,
                lease,
                true,
                2,
                1,
                1,
                1,
                1,
                2,
                1,
                settings(Flush.ACKED),
                host.log().log().view(),
                null));
        assertThat(woken).hasValue(2);
    }

    /** Rule X27. */
    @Test
    void readersOfCommittedRecordsAreWokenOnlyWhenTheLastStableOffsetMoves() {
        AtomicInteger woken = new AtomicInteger();
        replica.publish(at(2, 1));
        replica.awaitChange(woken::incrementAndGet, READ_COMMITTED);
        replica.publish(at(3, 1));
        assertThat(woken).as("an open transaction begins at offset 1").hasValue(0);
        replica.publish(at(3, 3));
        assertThat(woken).hasValue(1);
    }

    /** Rules X25, X26 and X28. */
    @Test
    void readersOfCommittedRecordsSeeNothingFromTheLastStableOffsetOn() {
        replica.publish(at(3, 1));
        FetchResult committed = replica.fetchToSend(0, EPOCH, 1 << 20, true, READ_COMMITTED);
        assertThat(committed.batches().size()).isEqualTo(Batches.of("value 0").remaining());
        assertThat(committed.highWatermark()).isEqualTo(3);
        assertThat(committed.lastStableOffset()).isEqualTo(1);
        assertThat(committed.abortedTransactions()).isEmpty();
        FetchResult waiting = replica.fetchToSend(1, EPOCH, 1 << 20, true, READ_COMMITTED);
        assertThat(waiting.error()).isEqualTo(Errors.NONE);
        assertThat(waiting.batches().size()).isZero();

        FetchResult all = replica.fetchToSend(0, EPOCH, 1 << 20, true, READ_UNCOMMITTED);
        assertThat(all.batches().size()).isEqualTo(3 * Batches.of("value 0").remaining());
        assertThat(all.lastStableOffset()).isEqualTo(1);
        assertThat(all.abortedTransactions()).isNull();
    }

    /** Rules T2 and X26: a consumer must not wait at a replica that may never learn how a transaction ends. */
    @Test
    void aReplicaWithoutALeaseSendsReadersOfCommittedRecordsAwayAtTheLastStableOffset() {
        replica.publish(at(3, 1).withoutLead());
        assertThat(replica.fetchToSend(0, EPOCH, 1 << 20, true, READ_COMMITTED).error())
                .isEqualTo(Errors.NONE);
        assertThat(replica.fetchToSend(1, EPOCH, 1 << 20, true, READ_COMMITTED).error())
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(replica.fetchToSend(1, EPOCH, 1 << 20, true, READ_UNCOMMITTED)
                        .error())
                .isEqualTo(Errors.NONE);
    }

    /** Rule X29. */
    @Test
    void readersOfCommittedRecordsFindOffsetsOnlyBelowTheLastStableOffset() {
        replica.publish(at(4, 2));
        assertThat(stableOffsetFor(-1)).isEqualTo(2);
        assertThat(stableOffsetFor(1500)).isEqualTo(1);
        assertThat(stableOffsetFor(2500)).isEqualTo(-1);
        assertThat(offsetFor(2500, -1).offset()).isEqualTo(2);
        assertThat(stableOffsetFor(-3)).isEqualTo(1);
    }

    private long stableOffsetFor(long timestamp) {
        return result(replica.listOffset(timestamp, -1, READ_COMMITTED).toCompletableFuture())
                .offset();
    }

    @Test
    void aCancelledReaderIsNotWoken() {
        AtomicInteger woken = new AtomicInteger();
        Replica.Waiting waiting = replica.awaitChange(woken::incrementAndGet);
        waiting.cancel();
        replica.publish(at(3));
        assertThat(woken).hasValue(0);
    }

    @Test
    void aClosedReplicaWakesItsReadersAndRefusesTheirRequests() {
        AtomicInteger woken = new AtomicInteger();
        replica.awaitChange(woken::incrementAndGet);
        replica.close();
        assertThat(woken).hasValue(1);
        assertThat(replica.snapshot().leading()).isFalse();
        assertThat(replica.fetch(0, -1, 1000, true).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(result(replica.deleteRecords(1).toCompletableFuture()).error())
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }
}
