package barnabas.partition;

import static barnabas.partition.ReplicaHost.ORDERS;
import static barnabas.partition.ReplicaHost.produce;
import static barnabas.partition.ReplicaHost.result;
import static barnabas.partition.ReplicaHost.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.consensus.Message;
import barnabas.log.producer.Checkpoint;
import barnabas.log.producer.ProducerStates;
import barnabas.model.BrokerId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** A partition with three replicas. Each has its own actors, journal and disk. */
class ReplicatedPartitionTest extends ThreeReplicas {
    /** Only chance decides whether a commit and a hand-over happen in the same step, so the test repeats them. */
    private static final int HAND_OVERS = 12;

    @Test
    void acknowledgedRecordsAreOnEveryReplicaByteForByte() throws IOException {
        ReplicaHost leader = leader();
        commit(leader, "first");
        List<CompletableFuture<ProduceResult>> sent = IntStream.range(0, 50)
                .mapToObj(i -> send(replicas.get(leader), -1, Batches.of("value " + i)))
                .toList();
        sent.forEach(answer -> assertThat(result(answer).error()).isEqualTo(Errors.NONE));
        awaitHighWatermark(51);
        for (ReplicaHost follower : followers(leader)) {
            assertThat(segments(follower)).isEqualTo(segments(leader));
        }
    }

    @Test
    void whenTheLeaderIsCutOffAnotherReplicaLeadsAndNoAcknowledgedRecordIsLost() {
        ReplicaHost first = leader();
        commit(first, "first");
        int epoch = replicas.get(first).snapshot().leaderEpoch();
        links.cutOff(first.self().broker());
        await("another leads").until(() -> leader() != first);
        ReplicaHost second = leader();
        assertThat(replicas.get(second).snapshot().leaderEpoch()).isGreaterThan(epoch);
        commit(second, "second");
        FetchResult fetched = replicas.get(second).fetch(0, -1, 1 << 20, true);
        assertThat(fetched.highWatermark()).isGreaterThanOrEqualTo(2);
        assertThat(replicas.get(first).snapshot().leading()).isFalse();
    }

    /** Rule C6. */
    @Test
    void aLeaderThatIsCutOffRefusesItsRequestsWhenItStepsDown() {
        ReplicaHost leader = leader();
        commit(leader, "first");
        links.cutOff(leader.self().broker());
        CompletableFuture<ProduceResult> waiting = send(replicas.get(leader), -1, Batches.of("second"));

        await("it steps down")
                .pollInterval(Duration.ofMillis(10))
                .until(() -> !links.leaders().contains(leader.self().broker()));
        // by then, that step has ended
        result(replicas.get(leader).producers().toCompletableFuture());

        assertThat(waiting).isCompletedWithValueMatching(refusal -> refusal.error() == Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void anIdleLeaderAcceptsRequestsAlthoughItWasNotNotifiedOfNewSessions() {
        ReplicaHost leader = leader();
        commit(leader, "first");
        awaitHighWatermark(1);

        links.changeUntold();

        assertThat(produce(replicas.get(leader), -1, Batches.of("second")).error())
                .isEqualTo(Errors.NONE);
    }

    @Test
    void aRequestThatArrivesWithoutALeaseIsNotOvertakenByALaterOne() {
        ReplicaHost leader = leader();
        commit(leader, "before");
        links.echo(false);
        CompletableFuture<ProduceResult> first = send(replicas.get(leader), -1, Batches.of("first"));
        // by then, the leader has seen the first request
        result(replicas.get(leader).producers().toCompletableFuture());
        links.echo(true);
        CompletableFuture<ProduceResult> second = send(replicas.get(leader), -1, Batches.of("second"));

        assertThat(result(first).error()).isEqualTo(Errors.NONE);
        assertThat(result(second).baseOffset()).isEqualTo(result(first).baseOffset() + 1);
    }

    /** Rules C6, F5. */
    @Test
    void aLeaderHandsOverToAReplicaThatIsInTouch() {
        ReplicaHost first = leader();
        ReplicaHost lost = followers(first).get(0);
        commit(first, "first");
        assertThat(result(replicas.get(lost).handOver().toCompletableFuture()))
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        links.cutOff(lost.self().broker());
        await("it is out of sync").until(() -> links.inSync().size() == BROKERS - 1);
        CompletableFuture<Errors> handedOver = replicas.get(first).handOver().toCompletableFuture();
        CompletableFuture<ProduceResult> parked = send(replicas.get(first), -1, Batches.of("for the heir"));
        ReplicaHost successor = followers(first).get(1);
        assertThat(result(parked).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(links.leaders())
                .as("the refusal can name the new leader")
                .containsExactly(successor.self().broker());
        assertThat(result(handedOver)).isEqualTo(Errors.NONE);
        commit(successor, "second");
    }

    /** Rule C6: the other replica may lead as soon as it has the message. */
    @Test
    void aLeaderStopsServingBeforeItSendsTakeOver() {
        ReplicaHost leader = leader();
        commit(leader, "first");
        BlockingQueue<Boolean> served = new LinkedBlockingQueue<>();
        links.whenSent(message -> {
            if (message instanceof Message.TakeOver) {
                served.add(replicas.get(leader).snapshot().leading());
            }
        });
        assertThat(result(replicas.get(leader).handOver().toCompletableFuture()))
                .isEqualTo(Errors.NONE);
        assertThat(served).containsOnly(false);
    }

    /**
     * Rule T2 forbids acknowledgements after a lease has expired. Acknowledgements that are due when the leader gives
     * up its lease are still sent.
     */
    @Test
    void aLeaderAcknowledgesWhatItAcceptedBeforeAHandOver() {
        for (int i = 0; i < HAND_OVERS; i++) {
            ReplicaHost leader = leader();
            commit(leader, "before");
            CompletableFuture<ProduceResult> all = send(replicas.get(leader), -1, Batches.of("of all"));
            CompletableFuture<ProduceResult> own = send(replicas.get(leader), 1, Batches.of("of the leader"));
            CompletableFuture<Errors> handedOver =
                    replicas.get(leader).handOver().toCompletableFuture();
            assertThat(result(all).error()).isEqualTo(Errors.NONE);
            assertThat(result(own).error()).isEqualTo(Errors.NONE);
            assertThat(result(handedOver)).isEqualTo(Errors.NONE);
        }
    }

    /** Rule A3: the other replicas may never return. */
    @Test
    void aCrashedReplicaServesWhatItKnewToBeCommittedWithoutTheOthers() {
        ReplicaHost leader = leader();
        commit(leader, "first");
        commit(leader, "second");
        awaitHighWatermark(2);
        ReplicaHost summedUp = followers(leader).get(0);
        ReplicaHost recorded = followers(leader).get(1);
        result(summedUp.log()
                .checkpoint(new Checkpoint(summedUp.log().log().position(), 2, ProducerStates.Snapshot.EMPTY))
                .toCompletableFuture());
        actors.get(recorded).tell(new ReplicaCommand.ApplyRetention(true));
        // by then, the replica has handled the message before
        result(replicas.get(recorded).producers().toCompletableFuture());
        hosts.forEach(host -> host.kit.stop(actors.get(host)));
        for (ReplicaHost survivor : List.of(summedUp, recorded)) {
            start(survivor);
            assertThat(replicas.get(survivor).snapshot().highWatermark()).isEqualTo(2);
            assertThat(replicas.get(survivor)
                            .fetch(0, -1, 1 << 20, true)
                            .records()
                            .remaining())
                    .isPositive();
            survivor.kit.stop(actors.get(survivor));
        }
    }

    /** Rule T1. */
    @Test
    void whenTheLeadersDiskHangsWithoutAnErrorAnotherReplicaLeads() {
        ReplicaHost first = leader();
        commit(first, "first");
        awaitHighWatermark(1);
        CountDownLatch answers = new CountDownLatch(1);
        first.holdWrites(answers);
        send(replicas.get(first), -1, Batches.of("stuck"));
        await("another leads").atMost(Duration.ofSeconds(15)).until(() -> leader() != first);
        answers.countDown();
        commit(leader(), "second");
    }

    /** Rules A1, L6. */
    @Test
    void aFormerLeaderTruncatesUncommittedBatchesWhenItReturns() throws IOException {
        ReplicaHost first = leader();
        commit(first, "first");
        awaitHighWatermark(1);
        links.cutOff(first.self().broker());
        // Without a lease, the old leader accepts nothing. So only batches that it accepted just before exist on it
        // alone.
        await("another leads").until(() -> leader() != first);
        ReplicaHost second = leader();
        commit(second, "second");
        links.heal();
        awaitHighWatermark(replicas.get(second).snapshot().highWatermark());
        await("all are in sync").until(() -> links.inSync().size() == BROKERS);
        assertThat(segments(first)).isEqualTo(segments(second));
    }

    @Test
    void aReplicaThatWasOfflineCatchesUp() throws IOException {
        ReplicaHost leader = leader();
        ReplicaHost away = followers(leader).get(0);
        away.stop(actors.get(away));
        for (int i = 0; i < 20; i++) {
            String value = "value " + i;
            commit(leader, value);
        }
        start(away);
        awaitHighWatermark(replicas.get(leader).snapshot().highWatermark());
        assertThat(segments(away)).isEqualTo(segments(leader));
        await("it is in sync again")
                .until(() -> links.inSync().contains(away.self().broker()));
    }

    @Test
    void aLeaderThatIsStoppedHandsOverFirst() {
        ReplicaHost first = leader();
        commit(first, "first");
        first.stop(actors.get(first));
        ReplicaHost second = leader();
        assertThat(second).isNotSameAs(first);
        assertThat(replicas.get(second).snapshot().leaderEpoch())
                .isEqualTo(replicas.get(first).snapshot().leaderEpoch() + 1);
    }

    @Test
    void deletedRecordsAreGoneOnEveryReplica() {
        ReplicaHost leader = leader();
        commit(leader, "a", "b", "c");
        awaitHighWatermark(3);
        assertThat(result(replicas.get(leader).deleteRecords(2).toCompletableFuture())
                        .lowWatermark())
                .isEqualTo(2);
        await("on all")
                .until(() -> replicas.values().stream()
                        .allMatch(replica -> replica.snapshot().logStartOffset() == 2));
    }

    /** Rule M6. */
    @Test
    void aReplicaThatNeedsDeletedRecordsIsReset() throws IOException {
        ReplicaHost leader = leader();
        commit(leader, "a");
        awaitHighWatermark(1);
        ReplicaHost away = followers(leader).get(0);
        away.stop(actors.get(away));
        for (int i = 0; i < 5; i++) {
            assertThat(produce(replicas.get(leader), -1, Batches.of("value " + i))
                            .error())
                    .isEqualTo(Errors.NONE);
        }
        assertThat(result(replicas.get(leader).deleteRecords(4).toCompletableFuture())
                        .lowWatermark())
                .isEqualTo(4);
        start(away);
        awaitHighWatermark(6);
        await("its start").until(() -> replicas.get(away).snapshot().logStartOffset() == 4);
        assertThat(replicas.get(away).fetch(5, -1, 1000, true).records().hasRemaining())
                .isTrue();
    }

    /** Rule M6: a batch that a producer repeats may be below the new log start. */
    @Test
    void aReplicaThatWasResetKnowsProducersWhoseRecordsAreDeleted() {
        ReplicaHost leader = leader();
        commit(leader, "a");
        awaitHighWatermark(1);
        ReplicaHost away = followers(leader).get(0);
        away.stop(actors.get(away));
        long original = produce(replicas.get(leader), -1, Batches.idempotent(5, 3, 0, "once"))
                .baseOffset();
        commit(leader, "b");
        assertThat(result(replicas.get(leader).deleteRecords(original + 1).toCompletableFuture())
                        .error())
                .isEqualTo(Errors.NONE);
        start(away);
        await("it was reset").until(() -> replicas.get(away).snapshot().logStartOffset() == original + 1);
        awaitHighWatermark(original + 2);
        await("it leads").until(() -> {
            result(
                    leader().shared.equals(away.shared)
                            ? CompletableFuture.completedFuture(Errors.NONE)
                            : replicas.get(leader())
                                    .transfer(away.self().broker())
                                    .toCompletableFuture());
            return leader() == away;
        });

        assertThat(produce(replicas.get(away), -1, Batches.idempotent(5, 3, 0, "once"))
                        .baseOffset())
                .isEqualTo(original);
        assertThat(produce(replicas.get(away), -1, Batches.idempotent(5, 2, 0, "fenced"))
                        .error())
                .isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
    }

    @Test
    void aReplicaIsResetWhenTheLogStartIsInTheMiddleOfABatch() {
        ReplicaHost leader = leader();
        commit(leader, "a");
        awaitHighWatermark(1);
        ReplicaHost away = followers(leader).get(0);
        away.stop(actors.get(away));
        commit(leader, "b", "c", "d", "e");
        commit(leader, "f");
        assertThat(result(replicas.get(leader).deleteRecords(3).toCompletableFuture())
                        .lowWatermark())
                .isEqualTo(3);
        start(away);
        awaitHighWatermark(6);
        await("its start").until(() -> replicas.get(away).snapshot().logStartOffset() == 3);
        assertThat(RecordsOf.replica(replicas.get(away))).isEqualTo(RecordsOf.replica(replicas.get(leader)));

        away.stop(actors.get(away));
        start(away);
        commit(leader, "g");
        awaitHighWatermark(7);
        assertThat(RecordsOf.replica(replicas.get(away))).hasSize(4);
    }

    @Test
    void aFollowerRefersClientsToTheLeaderAtItsHighWatermark() {
        ReplicaHost leader = leader();
        commit(leader, "a");
        awaitHighWatermark(1);
        Replica follower = replicas.get(followers(leader).get(0));
        assertThat(follower.fetch(0, -1, 1000, true).records().hasRemaining()).isTrue();
        assertThat(follower.fetch(1, -1, 1000, true).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(produce(follower, -1, Batches.of("b")).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(result(follower.listOffset(-1, -1).toCompletableFuture()).error())
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(ORDERS.partition()).isZero();
        assertThat(links.inSync()).isSubsetOf(Set.of(new BrokerId(1), new BrokerId(2), new BrokerId(3)));
    }

    /** Only monotonic clocks decide which brokers are alive and which one leads. */
    @Test
    void clocksAnHourApartDoNoHarm() throws IOException {
        hosts.get(1).now.updateAndGet(now -> now.plus(Duration.ofHours(1)));
        hosts.get(2).now.updateAndGet(now -> now.minus(Duration.ofHours(1)));
        for (int i = 0; i < BROKERS; i++) {
            ReplicaHost leader = leader();
            commit(leader, "of " + leader.self().broker());
            actors.values().forEach(replica -> replica.tell(new ReplicaCommand.ApplyRetention(true)));
            links.cutOff(leader.self().broker());
            await("another leads").until(() -> leader() != leader);
            commit(leader(), "after " + leader.self().broker());
            links.heal();
            await("all are in sync").until(() -> links.inSync().size() == BROKERS);
        }
        ReplicaHost leader = leader();
        awaitHighWatermark(replicas.get(leader).snapshot().highWatermark());
        for (ReplicaHost follower : followers(leader)) {
            assertThat(segments(follower)).isEqualTo(segments(leader));
        }
    }
}
