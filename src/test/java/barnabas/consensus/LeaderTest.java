package barnabas.consensus;

import static barnabas.consensus.Bench.ONE;
import static barnabas.consensus.Bench.THREE;
import static barnabas.consensus.Bench.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderTest {
    @Test
    void appendsNothingWhenItsLogEndsAtTheHighWatermark() {
        Bench bench = Bench.leader(10, 1);
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.LEADER);
        assertThat(bench.last.leadership()).isEqualTo(new Output.Leadership(2, true));
        assertThat(bench.last.persists()).isEmpty();
    }

    @Test
    void appendsALeaderChangeAfterBatchesThatMayBeUncommitted() {
        Bench bench = Bench.leader(0, 1);
        assertThat(bench.last.persists().get(0).batches()).containsExactly(new Batch(2, 10, 11, Control.LEADER_CHANGE));
    }

    @Test
    void doesNotCommitAnOlderEpochByCountingReplicas() {
        Bench bench = Bench.leader(0, 1);
        bench.receive(bench.ack(TWO, 2, 10));
        assertThat(bench.last.highWatermark()).as("Figure 8 of the Raft paper").isZero();

        bench.flushed(0, 11);
        bench.receive(bench.ack(TWO, 2, 11));
        assertThat(bench.last.highWatermark()).isEqualTo(11);
    }

    @Test
    void ignoresAcknowledgementsOfAnotherEpoch() {
        Bench bench = Bench.leader(0, 1);
        bench.flushed(0, 11);
        bench.receive(bench.ack(TWO, 1, 11));
        assertThat(bench.last.highWatermark()).isZero();
    }

    @Test
    void acknowledgesNothingUntilAMajorityHasEchoedItsPing() {
        Bench bench = Bench.leader(0, 1);
        bench.flushed(0, 11);
        bench.receive(bench.ack(TWO, 2, 11));
        assertThat(bench.last.highWatermark()).isEqualTo(11);
        assertThat(bench.last.ackThrough()).isZero();

        bench.links.echoedMs.put(TWO.broker(), bench.nowMs - 799);
        assertThat(bench.on(new Input.Tick()).ackThrough()).isEqualTo(11);
        bench.nowMs += 1;
        assertThat(bench.status().serves()).as("0.8 s after the ping was sent").isFalse();
    }

    @Test
    void refusesAProposalWhenItsLeaseHasJustEnded() {
        Bench bench = Bench.leader(10, 1);
        bench.receive(bench.ack(TWO, 2, 10));
        bench.links.echoedMs.put(TWO.broker(), bench.nowMs);
        assertThat(bench.replica.admission(bench.context())).isEqualTo(RaftNode.Admission.OPEN);
        bench.nowMs += 800;
        assertThat(bench.on(new Input.Propose(List.of(1))).persists()).isEmpty();

        bench.links.echoedMs.put(TWO.broker(), bench.nowMs);
        assertThat(bench.on(new Input.Propose(List.of(1))).persists()).hasSize(1);
    }

    /**
     * A leader of three replicas. Its disk has not flushed the last batch for so long that it counts as hanging. The
     * leader is connected to both followers, or to one.
     */
    private static Bench onAHungDisk(boolean connectedToBoth) {
        Bench bench = Bench.leader(0, 1);
        bench.receive(bench.ack(TWO, 2, 10));
        if (connectedToBoth) {
            bench.receive(bench.ack(THREE, 2, 10));
        }
        for (int waitedMs = 0; waitedMs < Settings.DEFAULT.hungDiskMs(); waitedMs += 500) {
            assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.LEADER);
            tickWithLease(bench, 500);
        }
        return bench;
    }

    private static void tickWithLease(Bench bench, long afterMs) {
        bench.nowMs += afterMs;
        bench.links.echoedMs.put(TWO.broker(), bench.nowMs);
        bench.on(new Input.Tick());
    }

    @Test
    void stepsDownWhenItsDiskHangsAndBecomesACandidateWhenItAnswers() {
        Bench bench = onAHungDisk(true);
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.FOLLOWER);
        assertThat(bench.last.leadership()).isEqualTo(new Output.Leadership(2, false));
        assertThat(bench.last.notices()).containsExactly(Output.Notice.DISK_HANGS);
        bench.nowMs += 5000;
        bench.on(new Input.Tick());
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.FOLLOWER);

        bench.on(new Input.Written(0, 11));
        assertThat(bench.last.notices()).containsExactly(Output.Notice.DISK_ANSWERS);
        bench.on(new Input.Flushed(0, 11));
        bench.nowMs += 1000;
        bench.on(new Input.Tick());
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.CANDIDATE);
    }

    @ParameterizedTest
    @CsvSource({"99, 5000", "100, 30000"})
    void waitsLongerForADiskThatAnswersManyOtherReplicas(long answersInFiveSeconds, long stepsDownAfterMs) {
        Bench bench = Bench.leader(0, 1);
        bench.receive(bench.ack(TWO, 2, 10));
        bench.receive(bench.ack(THREE, 2, 10));
        for (long waitedMs = 0; waitedMs < stepsDownAfterMs; waitedMs += 5000) {
            assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.LEADER);
            bench.diskAnswers += answersInFiveSeconds;
            tickWithLease(bench, 5000);
        }
        assertThat(bench.last.notices()).containsExactly(Output.Notice.DISK_HANGS);
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.FOLLOWER);
    }

    @Test
    void stepsDownForAHungDiskOnlyAfterTheStepThatAcceptedAProposal() {
        Bench bench = Bench.leader(10, 1);
        bench.receive(bench.ack(TWO, 2, 10));
        bench.receive(bench.ack(THREE, 2, 10));
        bench.links.echoedMs.put(TWO.broker(), bench.nowMs);
        bench.links.diskHangs = true;
        bench.on(new Input.Propose(List.of(1)));
        assertThat(bench.last.persists()).hasSize(1);
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.LEADER);
        assertThat(bench.last.wakeAtMs()).isEqualTo(bench.nowMs + 1);
        bench.on(new Input.Tick());
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.FOLLOWER);
    }

    @Test
    void keepsLeadingOnAHungDiskWhenTheOthersAreNotAMajority() {
        Bench bench = onAHungDisk(false);
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.LEADER);
    }

    @Test
    void stepsDownWhenTheDiskHangsForAnotherReplicaOfItsBroker() {
        Bench bench = Bench.leader(10, 1);
        bench.receive(bench.ack(TWO, 2, 10));
        bench.receive(bench.ack(THREE, 2, 10));
        bench.links.diskHangs = true;
        bench.on(new Input.Tick());
        assertThat(bench.last.leadership()).isEqualTo(new Output.Leadership(2, false));
    }

    @Test
    void stepsDownAfterTwiceTheElectionTimeoutWithoutAMajority() {
        Bench bench = Bench.leader(10, 1);
        bench.nowMs += 1999;
        bench.on(new Input.Tick());
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.LEADER);
        bench.nowMs += 1;
        assertThat(bench.on(new Input.Tick()).leadership()).isEqualTo(new Output.Leadership(2, false));
    }

    @Test
    void anIdleLeaderStepsDownByItselfIfItsFollowersDieDuringTheLease() {
        Bench bench = Bench.leader(10, 1);
        bench.receive(bench.ack(TWO, 2, 10));
        long echoedMs = bench.nowMs;
        bench.links.echoedMs.put(TWO.broker(), echoedMs);
        bench.links.alive.clear();
        bench.on(new Input.Tick());

        while (bench.replica.kind() == RaftNode.Kind.LEADER) {
            assertThat(bench.last.wakeAtMs()).isBetween(bench.nowMs + 1, echoedMs + 2000);
            bench.nowMs = bench.last.wakeAtMs();
            bench.on(new Input.Tick());
        }
        assertThat(bench.nowMs).isEqualTo(echoedMs + 2000);
    }

    @Test
    void waitsForItsFollowersWhenAllLinksAreResetButDoesNotServeMeanwhile() {
        Bench bench = Bench.leader(10, 1);
        bench.links.echoedMs.put(TWO.broker(), bench.nowMs);
        bench.receive(bench.ack(TWO, 2, 10));
        bench.nowMs += 60_000;

        for (int reset = 0; reset < 4; reset++) {
            bench.links.session++;
            bench.links.echoedMs.clear();
            bench.on(new Input.Tick());
            assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.LEADER);
            assertThat(bench.status().serves()).isFalse();
            bench.nowMs += 500;
        }

        assertThat(bench.on(new Input.Tick()).leadership())
                .as("new sessions in which nobody follows are no majority")
                .isEqualTo(new Output.Leadership(2, false));
    }

    @Test
    void leadsLongerWithoutAMajorityWhileBrokersAreWaitedForLonger() {
        Bench bench = Bench.leader(10, 1);
        bench.links.silenceTimeoutMs = 5000;
        bench.nowMs += 9999;
        bench.on(new Input.Tick());
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.LEADER);
        bench.nowMs += 1;
        assertThat(bench.on(new Input.Tick()).leadership()).isEqualTo(new Output.Leadership(2, false));
    }

    @Test
    void stepsDownWhenItsBrokerWithdrawsTheAnnouncement() {
        Bench bench = Bench.leader(10, 1);
        bench.on(new Input.Tick());
        bench.links.announced = Links.NO_EPOCH;
        bench.on(new Input.Tick());
        assertThat(bench.replica.kind()).isNotEqualTo(RaftNode.Kind.LEADER);
    }

    /**
     * Rule T1: the broker withdraws the announcement when the replica ends. The replica may learn of that a little
     * later.
     */
    @Test
    void doesNotServeAfterItsBrokerHasWithdrawnTheAnnouncement() {
        Bench bench = serving();
        assertThat(bench.status().serves()).isTrue();
        bench.links.announced = Links.NO_EPOCH;
        assertThat(bench.status().serves()).isFalse();
    }

    @Test
    void letsProduceRequestsWaitAndHandsOverWhenTheOtherReplicaHasEverything() {
        Bench bench = serving();
        bench.on(new Input.Propose(List.of(1)));
        bench.flushed(0, 11);
        bench.on(new Input.Transfer(TWO));
        assertThat(bench.replica.admission(bench.context())).isEqualTo(RaftNode.Admission.PARKED);
        assertThat(bench.sent(Message.TakeOver.class)).isEmpty();

        bench.receive(bench.ack(TWO, 2, 11));
        assertThat(bench.sent(Message.TakeOver.class)).containsExactly(new Message.TakeOver(ONE, TWO, 2, 11));
        assertThat(bench.status().serves())
                .as("there is no lease after a hand-over")
                .isFalse();
    }

    @Test
    void doesNotCompeteWithTheReplicaThatItHandsOverTo() {
        Bench bench = serving();
        bench.on(new Input.Transfer(TWO));
        bench.receive(bench.ack(TWO, 2, 10));
        bench.receive(new Message.NewerEpoch(TWO, ONE, 3));
        assertThat(bench.stored().messages()).isEmpty();
        bench.nowMs += 200;
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.VoteRequest.class)).isEmpty();
        bench.nowMs += 400;
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.VoteRequest.class))
                .as("the other replica did not take over")
                .hasSize(2);
    }

    @Test
    void becomesACandidateWhenTheOtherReplicaDoesNotTakeOver() {
        Bench bench = serving();
        bench.on(new Input.Transfer(TWO));
        bench.receive(bench.ack(TWO, 2, 10));
        bench.nowMs += 2000;
        bench.links.echoedMs.put(TWO.broker(), bench.nowMs);
        bench.on(new Input.Tick());
        assertThat(bench.last.notices()).containsExactly(Output.Notice.TRANSFER_FAILED);
        assertThat(bench.last.store().state()).isEqualTo(new HardState(3, ONE, Starts.ZERO));
    }

    @Test
    void sendsTheHighWatermarkAloneIfNoBatchesFollowInTime() {
        Bench bench = serving();
        bench.on(new Input.Propose(List.of(1)));
        bench.flushed(0, 11);
        bench.on(new Input.BatchesSent(TWO, 10, 11, 100));
        bench.on(new Input.BatchesSent(THREE, 10, 11, 100));
        bench.receive(bench.ack(TWO, 2, 11));
        assertThat(bench.sent(Message.Append.class)).isEmpty();
        bench.nowMs += Settings.DEFAULT.commitMs();
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.Append.class))
                .extracting(Message.Append::commit)
                .containsOnly(11L)
                .isNotEmpty();
    }

    @Test
    void resetsAFollowerThatHasRecordsWhoseTombstonesWereRemoved() {
        Bench bench = Bench.leader(10, 1);
        bench.on(new Input.TombstonesRemoved(8));
        Position behind = new Position(1, 5);
        bench.receive(new Message.AppendReply(THREE, ONE, 2, 10, false, 0, behind, true, 0, Starts.ZERO));
        assertThat(bench.sent(Message.Reset.class).get(0).tombstonesBelow()).isEqualTo(8);

        bench.receive(new Message.AppendReply(THREE, ONE, 2, 0, false, 0, new Position(-1, 0), true, 0, Starts.ZERO));
        assertThat(bench.sent(Message.Reset.class)).as("it is empty now").isEmpty();
    }

    /** The log of replica 3 ends at {@code end}, and the leader is about to send it the next batches. */
    private static Bench feedingFrom(Position end) {
        Bench bench = Bench.leader(10, 1);
        bench.receive(new Message.AppendReply(THREE, ONE, 2, 10, false, 0, end, true, 0, Starts.ZERO));
        bench.receive(bench.ack(THREE, 2, end.endOffset()));
        assertThat(bench.last.batchSends()).isNotEmpty();
        return bench;
    }

    /** Rule M6. An append would name epoch 2 before offset 5, where the follower has committed records of epoch 1. */
    @Test
    void resetsAMatchingFollowerWhenTheLogStartPassesIt() {
        Bench bench = Bench.leader(20, 1, 2);
        bench.links.echoedMs.put(TWO.broker(), bench.nowMs);
        bench.receive(bench.ack(TWO, 3, 20));
        bench.receive(new Message.AppendReply(THREE, ONE, 3, 20, false, 0, new Position(1, 5), true, 0, Starts.ZERO));
        assertThat(bench.receive(bench.ack(THREE, 3, 5)).batchSends()).hasSize(1);

        bench.nowMs += Settings.DEFAULT.commitMs();
        List<Message> sent =
                new ArrayList<>(bench.on(new Input.DeleteRecords(15, false)).messages());
        sent.addAll(bench.stored().messages());

        assertThat(sent)
                .filteredOn(message -> message.to().equals(THREE))
                .containsExactly(new Message.Reset(ONE, THREE, 3, new Position(2, 15), Bench.ALL, 0, Starts.SAME));
    }

    @Test
    void pausesBetweenResetsAlthoughAReadWasUnderWay() {
        Bench bench = feedingFrom(new Position(1, 5));
        bench.on(new Input.TombstonesRemoved(8));
        bench.nowMs += Settings.DEFAULT.resendMs();

        bench.on(new Input.Tick());
        assertThat(bench.last.messages())
                .filteredOn(message -> message.to().equals(THREE))
                .hasSize(1);
        bench.on(new Input.Tick());
        assertThat(bench.last.messages())
                .filteredOn(message -> message.to().equals(THREE))
                .isEmpty();
    }

    /** Rule M7. */
    @Test
    void doesNotFeedAFollowerThatHasNotCarriedOutItsReset() {
        Bench bench = feedingFrom(new Position(1, 5));
        bench.on(new Input.TombstonesRemoved(8));
        Message.AppendReply unchanged =
                new Message.AppendReply(THREE, ONE, 2, 5, false, 0, new Position(1, 5), true, 0, Starts.ZERO);

        assertThat(bench.receive(unchanged).batchSends()).isEmpty();
        assertThat(bench.receive(bench.ack(THREE, 2, 5)).batchSends()).isEmpty();
    }

    @Test
    void resetsAMatchingFollowerThatLacksRemovedTombstones() {
        Bench bench = feedingFrom(new Position(1, 5));
        bench.on(new Input.TombstonesRemoved(5));
        assertThat(bench.sent(Message.Reset.class)).as("it has them").isEmpty();
        bench.on(new Input.TombstonesRemoved(6));
        assertThat(bench.sent(Message.Reset.class)).hasSize(1);

        // After the reset, the follower's log is empty, so the follower needs none of those tombstones.
        bench.receive(new Message.AppendReply(THREE, ONE, 2, 0, false, 0, new Position(-1, 0), true, 0, Starts.ZERO));
        bench.receive(bench.ack(THREE, 2, 0));
        assertThat(bench.last.batchSends())
                .singleElement()
                .satisfies(
                        feed -> assertThat(feed.head().previous().endOffset()).isZero());
        bench.on(new Input.BatchesSent(THREE, 0, 3, 10));
        bench.receive(bench.ack(THREE, 2, 3));
        assertThat(bench.sent(Message.Reset.class)).isEmpty();
    }

    /** After a restart, a follower does not know yet which part of its log is flushed, and acknowledges nothing. */
    @Test
    void resetsAMatchingFollowerThatHasNotAcknowledgedAnythingYet() {
        Bench bench = Bench.leader(10, 1);
        Position end = new Position(1, 5);
        bench.receive(new Message.AppendReply(THREE, ONE, 2, 10, false, 0, end, true, 0, Starts.ZERO));
        bench.receive(new Message.AppendReply(THREE, ONE, 2, 5, true, 0, end, true, 0, Starts.ZERO));
        assertThat(bench.last.batchSends()).isNotEmpty();
        bench.on(new Input.TombstonesRemoved(8));
        assertThat(bench.sent(Message.Reset.class)).hasSize(1);
    }

    @Test
    void resetsAnEmptyFollowerOnlyForTombstonesThatAreRemovedLater() {
        Bench bench = feedingFrom(new Position(-1, 0));
        bench.on(new Input.TombstonesRemoved(8));
        assertThat(bench.sent(Message.Reset.class)).isEmpty();
        bench.on(new Input.BatchesSent(THREE, 0, 3, 10));
        bench.receive(bench.ack(THREE, 2, 3));
        assertThat(bench.sent(Message.Reset.class)).isEmpty();
        bench.on(new Input.TombstonesRemoved(9));
        assertThat(bench.sent(Message.Reset.class))
                .as("newer tombstones were removed")
                .hasSize(1);
    }

    @Test
    void changesOneVoterAtATimeAfterABatchOfItsOwnEpoch() {
        Bench bench = serving();
        ReplicaId fresh = new ReplicaId(THREE.broker(), new java.util.UUID(8, 8));
        bench.on(new Input.Target(List.of(ONE, TWO, fresh), Set.of()));
        assertThat(bench.last.persists().get(0).batches().get(0).control()).isEqualTo(Control.LEADER_CHANGE);

        bench.flushed(0, 11);
        bench.receive(bench.ack(TWO, 2, 11));
        assertThat(bench.last.persists())
                .as("the new replica has not caught up")
                .isEmpty();
        bench.receive(bench.ack(fresh, 2, 10));
        bench.on(new Input.BatchesSent(fresh, 10, 11, 10));
        bench.receive(bench.ack(fresh, 2, 11));
        assertThat(bench.last.persists().get(0).batches().get(0).control())
                .as("the replica of the replaced disk is removed first")
                .isEqualTo(new Control.Voters(new Membership(List.of(ONE, TWO))));
        bench.receive(bench.ack(fresh, 2, 11));
        assertThat(bench.last.persists())
                .as("the first change is not committed")
                .isEmpty();
    }

    /** Rule M3. */
    @Test
    void flushesTheRemovalOfTheLastOtherVoterBeforeItSendsIt() {
        Bench bench = serving();
        bench.on(new Input.Target(List.of(ONE, TWO), Set.of()));
        for (long end = 11; end <= 12; end++) { // a batch of its own epoch, and the removal of replica 3
            bench.flushed(0, end);
            bench.receive(bench.ack(TWO, 2, end));
        }
        bench.on(new Input.Target(List.of(ONE), Set.of(TWO)));
        assertThat(bench.status().membership().voters()).containsExactly(ONE);

        assertThat(bench.on(new Input.Written(0, 13)).batchSends()).isEmpty();
        assertThat(bench.on(new Input.Flushed(0, 13)).batchSends()).hasSize(1);
    }

    /** Rule U6. */
    @Test
    void raisesTheLocalStartOnlyWithALease() {
        Bench bench = serving();
        bench.on(new Input.DropLocal(3));
        bench.nowMs += Settings.DEFAULT.leaseMs();
        bench.on(new Input.DropLocal(5));

        assertThat(bench.status().starts()).isEqualTo(new Starts(3, 0));
    }

    /** Rule W13. The other voters commit the change before the new one has it. */
    @Test
    void handsOverToTheNewVoterThatTakesItsPlace() {
        Bench bench = serving();
        ReplicaId four = Bench.replica(4);
        bench.links.alive.add(four.broker());
        bench.links.echoedMs.put(THREE.broker(), bench.nowMs);
        bench.on(new Input.Target(List.of(four, TWO, THREE), Set.of()));
        bench.flushed(0, 11);
        bench.receive(bench.ack(TWO, 2, 11));
        bench.receive(bench.ack(four, 2, 10));
        bench.receive(bench.ack(four, 2, 11));
        bench.flushed(0, 12);
        bench.receive(bench.ack(TWO, 2, 12));
        bench.receive(bench.ack(THREE, 2, 12));
        assertThat(bench.last.highWatermark()).isEqualTo(12);
        assertThat(bench.sent(Message.TakeOver.class)).isEmpty();

        bench.receive(bench.ack(four, 2, 12));
        assertThat(bench.sent(Message.TakeOver.class)).containsExactly(new Message.TakeOver(ONE, four, 2, 12));
    }

    @Test
    void takesWritesForAWhileBeforeItRepeatsAHandOverOfAMove() {
        Bench bench = serving();
        bench.on(new Input.Propose(List.of(1)));
        bench.flushed(0, 11);
        bench.receive(bench.ack(TWO, 2, 11));
        // The successor has all that is committed, but the next batch does not reach it.
        bench.on(new Input.Propose(List.of(1)));
        bench.flushed(0, 12);
        bench.on(new Input.Target(List.of(TWO, THREE), Set.of()));
        assertThat(admissionAfter(bench, 1999)).isEqualTo(RaftNode.Admission.PARKED);

        assertThat(admissionAfter(bench, 1)).isEqualTo(RaftNode.Admission.OPEN);
        assertThat(admissionAfter(bench, 3999)).isEqualTo(RaftNode.Admission.OPEN);
        assertThat(admissionAfter(bench, 1)).isEqualTo(RaftNode.Admission.PARKED);
    }

    private static RaftNode.Admission admissionAfter(Bench bench, long ms) {
        bench.nowMs += ms;
        bench.links.echoedMs.put(TWO.broker(), bench.nowMs);
        bench.on(new Input.Tick());
        bench.receive(bench.ack(TWO, 2, 11));
        return bench.replica.admission(bench.context());
    }

    /** A leader of epoch 2 with a lease, both followers at its end, offset 10. */
    private static Bench serving() {
        Bench bench = Bench.leader(10, 1);
        bench.links.echoedMs.put(TWO.broker(), bench.nowMs);
        bench.receive(bench.ack(TWO, 2, 10));
        bench.receive(bench.ack(THREE, 2, 10));
        return bench;
    }
}
