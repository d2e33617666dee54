package barnabas.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FollowerTest {
    @Test
    void acknowledgesNoMoreThanItHasFlushed() {
        Bench bench = Bench.follower(0, 1);
        bench.links.leads.put(TWO.broker(), 1);
        bench.receive(Bench.append(1, new Position(1, 10), 0, Bench.batch(1, 10, 15)));
        assertThat(bench.sent(Message.AppendReply.class)).isEmpty();

        bench.receive(Bench.append(1, new Position(1, 15), 0));
        assertThat(bench.sent(Message.AppendReply.class).get(0).acked())
                .as("before the flush")
                .isEqualTo(10);

        bench.flushed(0, 15);
        assertThat(bench.sent(Message.AppendReply.class).get(0).acked()).isEqualTo(15);
    }

    @Test
    void acknowledgesNoMoreThanTheLeaderOfThisEpochHasConfirmed() {
        Bench bench = Bench.follower(0, 1, 1, 1);
        bench.receive(Bench.append(2, new Position(1, 10), 30));
        bench.stored();

        Message.AppendReply reply = bench.sent(Message.AppendReply.class).get(0);
        assertThat(reply.acked()).isEqualTo(10);
        assertThat(bench.last.highWatermark())
                .as("its last batches may differ from the leader's")
                .isEqualTo(10);
    }

    @Test
    void keepsNewerBatchesWhenALateAppendArrives() {
        Bench bench = Bench.follower(0, 1);
        bench.receive(Bench.append(1, new Position(1, 10), 0, Bench.batch(1, 10, 15), Bench.batch(1, 15, 20)));
        bench.flushed(0, 20);

        Output late = bench.receive(Bench.append(1, new Position(1, 10), 0, Bench.batch(1, 10, 15)));
        assertThat(late.cut()).isNull();
        assertThat(bench.status().logEnd()).isEqualTo(20);
    }

    @Test
    void truncatesOnlyWhenNoWriteIsUnderWay() {
        Bench bench = Bench.follower(0, 1);
        bench.receive(Bench.append(1, new Position(1, 10), 0, Bench.batch(1, 10, 15)));
        Output conflict = bench.receive(Bench.append(2, new Position(1, 10), 0, Bench.batch(2, 10, 11)));
        assertThat(conflict.cut()).isNull();

        Output written = bench.on(new Input.Written(0, 15));
        assertThat(written.cut()).isEqualTo(new Output.Cut(1, 10));
        assertThat(bench.status().logEnd()).isEqualTo(10);
    }

    @Test
    void ignoresFlushesThatBeganBeforeATruncation() {
        Bench bench = Bench.follower(0, 1);
        bench.receive(Bench.append(1, new Position(1, 10), 0, Bench.batch(1, 10, 15)));
        bench.on(new Input.Written(0, 15));
        bench.receive(Bench.append(2, new Position(1, 10), 0, Bench.batch(2, 10, 12)));
        bench.stored();
        bench.on(new Input.CutDone(1));
        bench.receive(Bench.append(2, new Position(1, 10), 0, Bench.batch(2, 10, 12)));
        bench.on(new Input.Written(1, 12));

        bench.on(new Input.Flushed(0, 15));
        assertThat(bench.sent(Message.AppendReply.class))
                .as("a flush from before the truncation")
                .isEmpty();
        bench.on(new Input.Flushed(1, 12));
        assertThat(bench.sent(Message.AppendReply.class).get(0).acked()).isEqualTo(12);
    }

    @Test
    void stopsInsteadOfTruncatingCommittedBatches() {
        Bench bench = Bench.follower(10, 1);
        Output output = bench.receive(Bench.append(2, new Position(0, 5), 0, Bench.batch(2, 5, 6)));
        assertThat(output.notices()).containsExactly(Output.Notice.CONTRADICTION);
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.RESIGNED);
    }

    @Test
    void acceptsMissingOffsetsOnlyBelowTheHighWatermark() {
        Bench compacted = Bench.follower(0, 1);
        compacted.receive(Bench.append(1, new Position(1, 10), 50, Bench.batch(1, 30, 31)));
        assertThat(compacted.last.persists()).singleElement().satisfies(persist -> {
            assertThat(persist.expectedEnd()).isEqualTo(10);
            assertThat(persist.gapsBelow()).isEqualTo(50);
        });

        Bench above = Bench.follower(0, 1);
        above.receive(Bench.append(1, new Position(1, 10), 12, Bench.batch(1, 30, 31)));
        assertThat(above.last.notices()).containsExactly(Output.Notice.CONTRADICTION);
    }

    /**
     * Rule M7: batches that compaction has removed belonged to the epoch before the gap. So a batch of another epoch at
     * these offsets was never committed.
     */
    @Test
    void truncatesBatchesOfAnotherEpochWhereTheLeadersLogHasAGap() {
        Bench behind = Bench.follower(10, 1, 3);
        Output cut = behind.receive(Bench.append(4, new Position(1, 10), 50, Bench.batch(4, 20, 21)));
        assertThat(cut.persists()).isEmpty();
        assertThat(cut.cut()).isEqualTo(new Output.Cut(1, 10));

        Bench same = Bench.follower(10, 1, 1);
        Output taken = same.receive(Bench.append(4, new Position(1, 10), 50, Bench.batch(4, 20, 21)));
        assertThat(taken.cut()).isNull();
        assertThat(taken.persists()).hasSize(1);
    }

    @Test
    void repliesWithTheEndOfTheLastEpochThatTheLeaderMayKnow() {
        Bench bench = Bench.follower(0, 1, 1, 3, 3);
        bench.receive(Bench.append(4, new Position(2, 35), 0));
        bench.stored();
        assertThat(bench.sent(Message.AppendReply.class).get(0).hint()).isEqualTo(new Position(1, 20));
    }

    @Test
    void votesOnlyWhenTheVoteIsStored() {
        Bench bench = Bench.follower(0, 1);
        bench.receive(new Message.VoteRequest(TWO, ONE, 2, false, new Position(1, 10), Message.NOT_HANDED_OVER));
        assertThat(bench.last.store().state()).isEqualTo(new HardState(2, TWO, Starts.ZERO));
        assertThat(bench.last.messages()).isEmpty();

        bench.stored();
        assertThat(bench.sent(Message.VoteReply.class).get(0).granted()).isTrue();
    }

    @Test
    void refusesVotesWhileInTouchWithALeaderUnlessItHandsOver() {
        Bench bench = Bench.follower(0, 1);
        bench.links.leads.put(THREE.broker(), 1);
        bench.on(new Input.LeaderAnnounced(THREE, 1));

        Position position = new Position(1, 10);
        bench.receive(new Message.VoteRequest(TWO, ONE, 2, false, position, Message.NOT_HANDED_OVER));
        assertThat(bench.sent(Message.VoteReply.class).get(0).granted()).isFalse();
        assertThat(bench.status().term())
                .as("the candidate's epoch is ignored, too")
                .isEqualTo(1);

        bench.receive(new Message.VoteRequest(TWO, ONE, 2, false, position, 1));
        bench.stored();
        assertThat(bench.sent(Message.VoteReply.class).get(0).granted()).isTrue();
    }

    /** Rule M7. */
    @Test
    void discardsALogThatReachesBeyondTheTombstonesOnceItKnowsThatItIsNotTheLeaders() {
        Bench bench = Bench.follower(5, 1, 1, 1);
        bench.links.leads.put(TWO.broker(), 2);
        Message.Reset reset = new Message.Reset(TWO, ONE, 2, Position.START, Bench.ALL, 20, Starts.SAME);
        assertThat(bench.receive(reset).reset()).isNull();

        bench.receive(Bench.append(2, new Position(2, 20), 40));

        assertThat(bench.receive(reset).reset().discardsCommitted()).isTrue();
    }

    /** Rule M6. The leader commits with this acknowledgement when it arrives. */
    @Test
    void keepsWhatItHasAcknowledgedWhileAResetWasUnderWay() {
        Bench bench = Bench.follower(10, 1);
        bench.links.leads.put(TWO.broker(), 1);
        bench.receive(Bench.append(1, new Position(1, 10), 10, Bench.batch(1, 10, 20), Bench.batch(1, 20, 30)));
        bench.flushed(0, 30);
        assertThat(bench.sent(Message.AppendReply.class))
                .extracting(Message.AppendReply::acked)
                .containsExactly(30L);

        bench.receive(new Message.Reset(TWO, ONE, 1, new Position(1, 20), Bench.ALL, 0, Starts.SAME));

        assertThat(bench.last.reset()).isNull();
        assertThat(bench.sent(Message.AppendReply.class))
                .extracting(Message.AppendReply::hint)
                .containsExactly(new Position(1, 30));
    }

    /** Rule T3. The reply belongs to a pre-vote from before the leader returned. */
    @Test
    void staysWithItsLeaderWhenALateReplyNamesALaterEpoch() {
        Bench bench = Bench.follower(0, 1);
        bench.on(new Input.Tick());
        bench.links.leads.put(THREE.broker(), 1);
        bench.on(new Input.LeaderAnnounced(THREE, 1));

        bench.receive(new Message.VoteReply(TWO, ONE, 2, 2, true, false, true, Starts.ZERO));
        bench.stored();
        bench.receive(new Message.VoteRequest(TWO, ONE, 3, true, new Position(1, 10), Message.NOT_HANDED_OVER));

        assertThat(bench.sent(Message.VoteReply.class))
                .extracting(Message.VoteReply::granted)
                .containsExactly(false);
        assertThat(bench.status().term()).isEqualTo(1);
    }

    /** Rule T5: a vote takes long to flush on a busy disk. Meanwhile, the voter must not become a candidate itself. */
    @Test
    void doesNotCompeteWithTheCandidateThatItVotedForWhileThatOneIsAlive() {
        Bench bench = Bench.follower(0, 1);
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.VoteRequest.class))
                .as("as the first voter, it becomes a candidate at once")
                .hasSize(2);
        bench.receive(new Message.NewerEpoch(TWO, ONE, 2));
        bench.on(new Input.Tick());
        bench.receive(new Message.VoteRequest(TWO, ONE, 2, false, new Position(1, 10), Message.NOT_HANDED_OVER));
        bench.stored();
        assertThat(bench.sent(Message.VoteReply.class).get(0).granted()).isTrue();
        bench.nowMs += 300;
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.VoteRequest.class)).isEmpty();

        bench.links.alive.remove(TWO.broker());
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.VoteRequest.class)).isNotEmpty();
    }

    /** The second voter of a partition that has never had a leader. Its first second has passed. */
    private static Bench secondVoterOfNewPartition() {
        Bench bench = Bench.open(new Membership(List.of(TWO, ONE, THREE)), LogIntegrity.SOUND, 0);
        bench.links.alive.addAll(List.of(TWO.broker(), THREE.broker()));
        bench.nowMs += 1000;
        bench.on(new Input.Tick());
        return bench;
    }

    @Test
    void leavesTheFirstElectionToTheFirstVoterForTwoSeconds() {
        Bench bench = secondVoterOfNewPartition();
        bench.nowMs += 1999;
        assertThat(bench.on(new Input.Tick()).wakeAtMs()).isEqualTo(bench.nowMs + 1);
        assertThat(bench.sent(Message.VoteRequest.class)).isEmpty();

        bench.nowMs += 1;
        bench.nowMs = bench.on(new Input.Tick()).wakeAtMs();
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.VoteRequest.class)).hasSize(2);
    }

    @Test
    void doesNotLeaveTheFirstElectionToADeadVoter() {
        Bench bench = secondVoterOfNewPartition();
        bench.links.alive.remove(TWO.broker());
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.VoteRequest.class)).isNotEmpty();
    }

    @Test
    void becomesACandidateWhenItRefusesOneThatIsBehind() {
        Bench bench = Bench.follower(0, 1, 2);
        bench.receive(new Message.VoteRequest(TWO, ONE, 3, true, new Position(1, 90), Message.NOT_HANDED_OVER));
        assertThat(bench.sent(Message.VoteReply.class).get(0).granted()).isFalse();
        assertThat(bench.sent(Message.VoteRequest.class))
                .as("asks the others at once")
                .hasSize(2);
    }

    /** Replica 2 leads in epoch 1, and replica 3 asks for a pre-vote. */
    private static Bench afterRefusedPreVote() {
        Bench bench = Bench.follower(0, 1);
        bench.links.leads.put(TWO.broker(), 1);
        bench.receive(new Message.VoteRequest(THREE, ONE, 2, true, new Position(1, 20), Message.NOT_HANDED_OVER));
        assertThat(bench.sent(Message.VoteReply.class).get(0).granted()).isFalse();
        return bench;
    }

    @Test
    void answersARefusedPreVoteAgainWhenItLosesItsLeaderToo() {
        Bench bench = afterRefusedPreVote();
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.VoteReply.class))
                .as("while it is in touch")
                .isEmpty();

        bench.links.alive.remove(TWO.broker());
        bench.on(new Input.Tick());

        assertThat(bench.sent(Message.VoteReply.class))
                .containsExactly(new Message.VoteReply(ONE, THREE, 1, 2, true, true, true, Starts.ZERO));
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.VoteReply.class)).as("only once").isEmpty();
    }

    @Test
    void forgetsARefusedPreVoteWhenItsCandidateHasGivenUp() {
        Bench bench = afterRefusedPreVote();
        bench.nowMs += 1000;
        bench.links.alive.remove(TWO.broker());
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.VoteReply.class)).isEmpty();
    }

    @Test
    void skipsTheTurnOfACandidateThatItHasRefused() {
        Bench bench = Bench.open(new Membership(List.of(TWO, ONE, THREE)), LogIntegrity.SOUND, 0, 1, 2);
        bench.nowMs += 1000;
        bench.links.alive.add(TWO.broker());
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.VoteRequest.class)).as("it is the second").isEmpty();

        bench.receive(new Message.VoteRequest(TWO, ONE, 3, true, new Position(1, 90), Message.NOT_HANDED_OVER));

        assertThat(bench.sent(Message.VoteRequest.class)).hasSize(2);
    }

    @Test
    void theVoterOfADrainingBrokerBecomesACandidateAfterTheOthers() {
        Bench bench = Bench.open(Bench.ALL, LogIntegrity.SOUND, 0, 1);
        bench.nowMs += 1000;
        bench.links.alive.addAll(Set.of(TWO.broker(), THREE.broker()));
        bench.links.leads.put(TWO.broker(), 1);
        bench.on(new Input.Target(Bench.ALL.voters(), Set.of(), Set.of(ONE.broker())));
        bench.links.alive.remove(TWO.broker());

        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.VoteRequest.class))
                .as("it is the turn of the third")
                .isEmpty();

        bench.nowMs += 100;
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.VoteRequest.class)).isNotEmpty();
    }

    /** Replicas 1 and 2 ask each other for a pre-vote at the same time, and both grant it. */
    private static Bench afterCrossedPreVotes(ReplicaId... voters) {
        Bench bench = Bench.open(new Membership(List.of(voters)), LogIntegrity.SOUND, 0, 1);
        bench.links.alive.add(TWO.broker());
        bench.on(new Input.Tick());
        bench.nowMs += 1000;
        bench.on(new Input.Tick());
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.CANDIDATE);

        bench.receive(new Message.VoteRequest(TWO, ONE, 2, true, new Position(1, 10), Message.NOT_HANDED_OVER));
        assertThat(bench.sent(Message.VoteReply.class).get(0).granted()).isTrue();
        bench.receive(new Message.VoteReply(TWO, ONE, 1, 2, true, true, true, Starts.ZERO));
        return bench;
    }

    @Test
    void theLaterVoterKeepsItsVoteForTheOtherIfPreVotesCross() {
        Bench bench = afterCrossedPreVotes(TWO, ONE, THREE);
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.FOLLOWER);

        bench.receive(new Message.VoteRequest(TWO, ONE, 2, false, new Position(1, 10), Message.NOT_HANDED_OVER));
        bench.stored();

        assertThat(bench.sent(Message.VoteReply.class).get(0).granted()).isTrue();
    }

    @Test
    void theEarlierVoterBeginsItsElectionIfPreVotesCross() {
        Bench bench = afterCrossedPreVotes(ONE, TWO, THREE);
        bench.stored();

        assertThat(bench.sent(Message.VoteRequest.class)).hasSize(2).noneMatch(Message.VoteRequest::preVote);
    }

    @Test
    void givesUpASplitElectionThatOnlyADeadBrokerCouldDecide() {
        Bench bench = Bench.follower(0, 1);
        bench.on(new Input.Tick());
        bench.receive(new Message.VoteReply(TWO, ONE, 1, 2, true, true, true, Starts.ZERO));
        bench.stored();
        bench.receive(new Message.VoteReply(TWO, ONE, 2, 2, false, false, true, Starts.ZERO));
        assertThat(bench.replica.kind()).as("the third voter may still answer").isEqualTo(RaftNode.Kind.CANDIDATE);

        bench.links.alive.remove(THREE.broker());
        bench.on(new Input.Tick());

        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.FOLLOWER);
        assertThat(bench.last.wakeAtMs() - bench.nowMs).isEqualTo(50);
    }

    /** If a thousand partitions elect leaders at once, too many vote requests would delay all elections. */
    @Test
    void repeatsUnansweredVoteRequestsMoreAndMoreSlowly() {
        Bench bench = Bench.follower(0, 1);
        bench.on(new Input.Tick());
        long began = bench.nowMs;
        List<Long> asked = new ArrayList<>();
        while (bench.nowMs - began < 3000) {
            bench.nowMs = Math.max(bench.nowMs + 1, bench.last.wakeAtMs());
            bench.on(new Input.Tick());
            if (!bench.sent(Message.VoteRequest.class).isEmpty()) {
                asked.add(bench.nowMs - began);
            }
        }
        assertThat(asked)
                .as("repeated after 50, 100, 200 and 400 ms; a new attempt 100 ms after a second without an answer")
                .startsWith(50L, 150L, 350L, 750L, 1100L, 1150L)
                .hasSizeLessThan(15);
    }

    @Test
    void triesAgainSoonAfterARefusal() {
        Bench bench = Bench.follower(0, 1);
        bench.on(new Input.Tick());
        for (int refusal = 0; refusal < 5; refusal++) {
            bench.receive(new Message.VoteReply(TWO, ONE, 1, 2, true, false, true, Starts.ZERO));
            bench.receive(new Message.VoteReply(THREE, ONE, 1, 2, true, false, true, Starts.ZERO));
            assertThat(bench.last.wakeAtMs() - bench.nowMs).isEqualTo(50);
            bench.nowMs += 50;
            bench.on(new Input.Tick());
            assertThat(bench.sent(Message.VoteRequest.class)).hasSize(2);
        }
    }

    @Test
    void aDamagedReplicaDoesNotVoteUntilItHasCaughtUpWithItsLeader() {
        Bench bench = Bench.open(Bench.ALL, LogIntegrity.DAMAGED, 0, 1);
        bench.on(new Input.Tick());
        bench.nowMs += 1000;
        bench.receive(new Message.VoteRequest(TWO, ONE, 2, false, new Position(1, 10), Message.NOT_HANDED_OVER));
        assertThat(bench.last.messages()).isEmpty();

        Message.Append named = new Message.Append(
                TWO, ONE, 1, new Position(1, 10), List.of(Bench.batch(1, 10, 12)), 0, 12, Starts.ZERO);
        bench.receive(named);
        assertThat(bench.flushed(0, 12).notices()).containsExactly(Output.Notice.SOUND_AGAIN);
    }

    /**
     * The leader has nothing to send, and still assumes that the replica has everything that it acknowledged earlier.
     */
    @Test
    void aDamagedReplicaReportsTheEndOfItsLogToAnIdleLeader() {
        Bench bench = Bench.open(Bench.ALL, LogIntegrity.DAMAGED, 0, 1);
        bench.links.alive.add(TWO.broker());
        bench.links.leads.put(TWO.broker(), 1);
        bench.on(new Input.Tick());
        Message.AppendReply told = bench.sent(Message.AppendReply.class).get(0);
        assertThat(told.to()).isEqualTo(TWO);
        assertThat(told.matched()).isFalse();
        assertThat(told.sound()).isFalse();
        assertThat(told.hint()).isEqualTo(new Position(1, 10));

        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.AppendReply.class)).isEmpty();
        bench.nowMs = bench.last.wakeAtMs();
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.AppendReply.class))
                .as("repeated, because the message may get lost")
                .hasSize(1);
    }

    private static final ReplicaId ONE = Bench.ONE;
    private static final ReplicaId TWO = Bench.TWO;
    private static final ReplicaId THREE = Bench.THREE;
}
