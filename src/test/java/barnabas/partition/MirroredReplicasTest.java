package barnabas.partition;

import static barnabas.partition.ReplicaHost.produce;
import static barnabas.partition.ReplicaHost.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.log.producer.ProducerStates;
import barnabas.model.Eras;
import barnabas.records.BatchHeader;
import barnabas.records.CompactedBatch;
import barnabas.records.ControlBatches;
import barnabas.records.Fillers;
import barnabas.transaction.EndRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Rules Y6 to Y10, Y17 and Y18 on real replicas. */
class MirroredReplicasTest extends ThreeReplicas {
    private static final long PRODUCER = 5;

    @Override
    void start(ReplicaHost host) {
        host.era = Math.max(host.era, Eras.FIRST_MIRRORED);
        super.start(host);
    }

    private CopyTarget.End end() {
        return await("the leader may copy")
                .until(
                        () -> result(replicas.get(leader()).copyTarget().end().toCompletableFuture()),
                        Optional::isPresent)
                .orElseThrow();
    }

    private CopyTarget.Result copy(int epoch, long at, long sourceStart, List<ByteBuffer> batches) {
        return result(replicas.get(leader())
                .copyTarget()
                .copy(new CopyTarget.Copy(epoch, at, batches, sourceStart, false))
                .toCompletableFuture());
    }

    private void copyNext(ByteBuffer batch) {
        CopyTarget.End end = end();
        BatchHeader.stampOffset(batch, 0, end.offset());
        assertThat(copy(end.epoch(), end.offset(), 0, List.of(batch))).isEqualTo(CopyTarget.Result.COMMITTED);
    }

    private void promote() {
        for (ReplicaHost host : hosts) {
            host.era = Eras.FIRST_PROMOTED;
            actors.get(host).tell(new ReplicaCommand.LearnEra());
        }
        await("the promotion batch is committed")
                .until(() -> !result(replicas.get(leader()).committedVoters().toCompletableFuture())
                        .isEmpty());
    }

    private List<ProducerStates.Active> producers(ReplicaHost host) {
        return result(replicas.get(host).producers().toCompletableFuture()).active();
    }

    @Test
    void aCopyForAnotherEpochOrEndIsRefused() {
        int epoch = end().epoch();
        copyNext(Batches.of("first"));

        assertThat(copy(epoch, 0, 0, List.of(Batches.of("late")))).isEqualTo(CopyTarget.Result.REFUSED);
        assertThat(copy(epoch - 1, 1, 0, Fillers.between(1, 2))).isEqualTo(CopyTarget.Result.REFUSED);
        assertThat(end().offset()).isEqualTo(1);
    }

    @Test
    void electionsTakeNoOffset() {
        copyNext(Batches.of("first", "second"));
        awaitHighWatermark(2);
        int epoch = end().epoch();

        result(replicas.get(leader()).handOver().toCompletableFuture());

        assertThat(end().epoch()).isGreaterThan(epoch);
        assertThat(end().offset()).isEqualTo(2);
        assertThat(end().lastBatch().baseOffset()).isZero();
    }

    @Test
    void followersGetFillersForBillionsOfOffsetsAndTheLogStart() {
        long start = 5L << 31;

        assertThat(copy(end().epoch(), 0, start, Fillers.between(0, start))).isEqualTo(CopyTarget.Result.COMMITTED);
        copyNext(Batches.of("first"));

        awaitHighWatermark(start + 1);
        await().until(() -> replicas.values().stream()
                .allMatch(replica -> replica.snapshot().logStartOffset() == start));
    }

    @Test
    void producersAreRefusedAndMarkersWriteNothing() {
        copyNext(Batches.transactional(PRODUCER, 0, 0, "open"));
        Replica leader = replicas.get(leader());

        assertThat(produce(leader, -1, Batches.of("mine")).error()).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(result(leader.deleteRecords(1).toCompletableFuture()).error())
                .isEqualTo(Errors.POLICY_VIOLATION);
        EndRequest commit = new EndRequest(
                PRODUCER, (short) 0, true, 0, false, EndRequest.UNKNOWN, EndRequest.UNKNOWN, EndRequest.UNKNOWN);
        assertThat(result(leader.endTransaction(commit).toCompletableFuture())).isEqualTo(Errors.NONE);

        assertThat(leader.snapshot().logEndOffset()).isEqualTo(1);
        assertThat(leader.snapshot().lastStableOffset()).isZero();
    }

    @Test
    void aCopyIsRefusedIfCompactionHasTakenTheMarkerOfAnOpenTransaction() {
        copyNext(Batches.transactional(PRODUCER, 0, 0, "aborted"));
        ByteBuffer emptied =
                CompactedBatch.withoutRecords(ControlBatches.abortMarker(1, 0, 0, PRODUCER, (short) 0), true);
        ByteBuffer ofNextEpoch = Batches.transactional(PRODUCER, 1, 0, "committed");
        BatchHeader.stampOffset(ofNextEpoch, 0, 2);
        ByteBuffer gap = Fillers.between(1, 2).get(0);
        int epoch = end().epoch();

        assertThat(copy(epoch, 1, 0, List.of(emptied))).isEqualTo(CopyTarget.Result.MAY_MISS_MARKER);
        assertThat(copy(epoch, 1, 0, List.of(gap, ofNextEpoch))).isEqualTo(CopyTarget.Result.MAY_MISS_MARKER);
        assertThat(copy(epoch, 1, 0, List.of(gap, ControlBatches.abortMarker(2, 0, 0, PRODUCER, (short) 1))))
                .isEqualTo(CopyTarget.Result.COMMITTED);
    }

    private void assertNoReplicaServesOffsetZero() {
        assertThat(replicas.values())
                .extracting(replica -> replica.fetchToSend(0, -1, 1 << 20, true, IsolationLevel.READ_COMMITTED)
                        .batches()
                        .size())
                .containsOnly(0);
    }

    /** The source has deleted all below offset 10, and has a committed transaction of the same producer from there on. */
    private CopyTarget.Result copyAfterPurge() {
        ByteBuffer next = Batches.transactional(PRODUCER, 0, 7, "committed");
        BatchHeader.stampOffset(next, 0, 10);
        ByteBuffer commit = ControlBatches.endMarker(0, PRODUCER, (short) 0, new ControlBatches.EndMarker(true, 0));
        BatchHeader.stampOffset(commit, 0, 11);
        List<ByteBuffer> batches = List.of(Fillers.between(2, 10).getFirst(), next, commit);
        return result(replicas.get(leader())
                .copyTarget()
                .copy(new CopyTarget.Copy(end().epoch(), 2, batches, 10, true))
                .toCompletableFuture());
    }

    @Test
    void aTransactionWhoseEndTheSourceHasDeletedIsForgottenOnlyAfterItsRecordsAreGone() {
        copyNext(Batches.transactional(PRODUCER, 0, 0, "aborted"));
        copyNext(Batches.transactional(PRODUCER + 1, 0, 0, "its producer never comes back"));

        assertThat(copyAfterPurge()).isEqualTo(CopyTarget.Result.REFUSED);
        assertThat(end().offset()).isEqualTo(2);
        await().until(() -> replicas.get(leader()).snapshot().logStartOffset() == 2);

        ReplicaHost former = leader();
        former.kit.stop(actors.get(former));
        start(former);
        assertNoReplicaServesOffsetZero();
        await().until(() -> copyAfterPurge() == CopyTarget.Result.COMMITTED);
        assertNoReplicaServesOffsetZero();
        awaitHighWatermark(12);
        ReplicaHost follower = followers(leader()).getFirst();
        follower.kit.stop(actors.get(follower));
        start(follower);
        copyNext(Batches.of("wakes the follower"));

        await().untilAsserted(() -> assertThat(hosts).allSatisfy(host -> {
            Replica.Snapshot now = replicas.get(host).snapshot();
            assertThat(now.logStartOffset()).isEqualTo(10);
            assertThat(now.lastStableOffset()).isEqualTo(13);
            assertThat(producers(host))
                    .extracting(ProducerStates.Active::producerId)
                    .containsExactly(PRODUCER);
        }));
    }

    @Test
    void aLeaderWithoutAnOpenTransactionWritesThePurgeThatOthersMayNeed() {
        copyNext(Batches.of("first", "second"));
        List<ByteBuffer> gap = Fillers.between(2, 10);

        CopyTarget.Copy copy = new CopyTarget.Copy(end().epoch(), 2, gap, 10, true);
        assertThat(result(replicas.get(leader()).copyTarget().copy(copy).toCompletableFuture()))
                .isEqualTo(CopyTarget.Result.COMMITTED);

        assertThat(BatchHeader.read(gap.getFirst(), 0).isPurge()).isTrue();
    }

    @Test
    void afterThePromotionNoReplicaKnowsAProducerOfTheSourceAlsoAfterACrash() {
        copyNext(Batches.idempotent(PRODUCER, 0, 0, "theirs"));
        copyNext(Batches.transactional(PRODUCER + 1, 0, 0, "open"));

        promote();
        awaitHighWatermark(4);
        ReplicaHost follower = followers(leader()).get(0);
        follower.kit.stop(actors.get(follower));
        start(follower);

        assertThat(hosts).allSatisfy(host -> assertThat(producers(host)).isEmpty());
        Replica leader = replicas.get(leader());
        assertThat(leader.snapshot().lastStableOffset()).isEqualTo(3);
        assertThat(produce(leader, -1, Batches.idempotent(PRODUCER, 0, 0, "ours"))
                        .baseOffset())
                .isEqualTo(4);
    }
}
