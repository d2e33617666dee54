package barnabas.consensus;

import static barnabas.consensus.Bench.ALL;
import static barnabas.consensus.Bench.ONE;
import static barnabas.consensus.Bench.THREE;
import static barnabas.consensus.Bench.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.Eras;
import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Rules Y4 and Y5, in sequences that are too rare for the simulation. The scenarios of safety also run with their rule broken,
 * and must then end differently.
 */
class EraTest {
    private static final int FORMER_ERA = Eras.FIRST_MIRRORED;
    private static final int ERA = Eras.firstEpochAfter(FORMER_ERA);
    private static final ReplicaId FOUR = Bench.replica(4);

    private static Bench open(Rules rules, long committed) {
        Bench bench = Bench.open(rules, Membership.NONE, LogIntegrity.SOUND, committed, FORMER_ERA);
        bench.nowMs += 1000;
        bench.links.alive.addAll(List.of(TWO.broker(), THREE.broker(), FOUR.broker()));
        return bench;
    }

    /** The first leader of an era, with a lease. Its log has one batch of the former era, and no follower has answered. */
    private static Bench leader(Rules rules, long committed) {
        Bench bench = open(rules, committed);
        bench.on(new Input.Era(ERA, ALL));
        bench.receive(new Message.VoteReply(TWO, ONE, FORMER_ERA, ERA, true, true, true, Starts.ZERO));
        bench.stored();
        bench.links.announced = ERA;
        bench.receive(new Message.VoteReply(TWO, ONE, ERA, ERA, false, true, true, Starts.ZERO));
        bench.links.echoedMs.put(TWO.broker(), bench.nowMs);
        return bench;
    }

    private static void retarget(Bench bench, ReplicaId... voters) {
        bench.on(new Input.Target(List.of(voters), Set.of()));
    }

    /** A voter of the former era may have other batches in a later epoch, and may vote again in the next era. */
    @Test
    void notEvenAllVotersCommitTheTailOfAFormerEra() {
        assertThat(committedWhenAllHaveTheTail(new Rules())).isZero();
        assertThat(committedWhenAllHaveTheTail(new Rules() {
                    @Override
                    boolean allVotersCommitTail(int tailEpoch, int term) {
                        return true;
                    }
                }))
                .isEqualTo(10);
    }

    private static long committedWhenAllHaveTheTail(Rules rules) {
        Bench bench = leader(rules, 0);
        bench.receive(bench.ack(TWO, ERA, 10));
        return bench.receive(bench.ack(THREE, ERA, 10)).highWatermark();
    }

    @Test
    void aLearnerGetsOnlyCommittedBatches() {
        assertThat(sentToALearner(new Rules())).isEmpty();
        assertThat(sentToALearner(new Rules() {
                    @Override
                    long sendableToLearner(long committed, long written) {
                        return written;
                    }
                }))
                .isNotEmpty();
    }

    private static List<Output.SendBatches> sentToALearner(Rules rules) {
        Bench bench = leader(rules, 10);
        retarget(bench, ONE, TWO, THREE, FOUR);
        bench.receive(bench.ack(TWO, ERA, 10));
        bench.receive(bench.ack(FOUR, ERA, 10));
        bench.on(new Input.Copy(ERA, 10, List.of(5)));
        return bench.on(new Input.Written(0, 15)).batchSends().stream()
                .filter(send -> send.head().to().equals(FOUR))
                .toList();
    }

    @Test
    void noEraIsAskedForBeforeAMajorityHasTheInheritedLog() {
        assertThat(nextVotersWhenAFollowerHas(0, new Rules())).isEmpty();
        assertThat(nextVotersWhenAFollowerHas(10, new Rules())).contains(new Membership(List.of(ONE, TWO)));
        assertThat(nextVotersWhenAFollowerHas(0, new Rules() {
                    @Override
                    boolean mayLeaveEra(long confirmedByMajority, long inheritedEnd) {
                        return true;
                    }
                }))
                .isPresent();
    }

    private static Optional<Membership> nextVotersWhenAFollowerHas(long end, Rules rules) {
        Bench bench = leader(rules, 10);
        retarget(bench, ONE, TWO);
        bench.receive(bench.ack(TWO, ERA, end));
        return bench.replica.nextVoters();
    }

    @Test
    void aNewVoterOfABusyPartitionNeedNotHaveItsLastRecords() {
        Bench bench = leader(new Rules(), 10);
        retarget(bench, ONE, TWO, THREE, FOUR);
        bench.receive(bench.ack(TWO, ERA, 10));
        bench.receive(new Message.AppendReply(FOUR, ONE, ERA, 10, true, 0, Position.START, true, 0, Starts.ZERO));
        assertThat(bench.replica.nextVoters()).isEmpty();

        bench.on(new Input.Copy(ERA, 10, List.of(5)));
        bench.flushed(0, 15);
        assertThat(bench.receive(bench.ack(TWO, ERA, 15)).highWatermark()).isEqualTo(15);
        bench.receive(bench.ack(FOUR, ERA, 10));

        assertThat(bench.replica.nextVoters()).contains(ALL.with(FOUR));
    }

    @Test
    void aReplicaTakesOverWhenItLearnsTheEraOfTheLeaderThatHasAskedIt() {
        Bench bench = open(new Rules(), 10);
        bench.links.leads.put(TWO.broker(), ERA);
        bench.on(new Input.Era(FORMER_ERA, new Membership(List.of(TWO, THREE))));
        bench.receive(new Message.TakeOver(TWO, ONE, ERA, 10));
        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.FOLLOWER);

        bench.on(new Input.Era(ERA, ALL));

        assertThat(bench.replica.kind()).isEqualTo(RaftNode.Kind.CANDIDATE);
        assertThat(bench.replica.term()).isEqualTo(ERA + 1);
    }
}
