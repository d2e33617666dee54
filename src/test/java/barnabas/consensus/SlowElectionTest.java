package barnabas.consensus;

import static barnabas.consensus.Bench.ONE;
import static barnabas.consensus.Bench.THREE;
import static barnabas.consensus.Bench.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Rule T5: elections succeed also on brokers that are busy with thousands of other elections. */
class SlowElectionTest {
    private static final Position LOG_END = new Position(1, 10);

    private record LateVote(long arrivesMs, Message.VoteReply reply) {}

    @Test
    void aCandidateIsElectedAlthoughEachVoteTakesSixSeconds() {
        Bench bench = Bench.follower(0, 1);
        Queue<LateVote> underWay = new ArrayDeque<>();
        long endMs = bench.nowMs + 120_000;
        for (; bench.nowMs < endMs && bench.status().kind() != RaftNode.Kind.LEADER; bench.nowMs += 10) {
            if (!underWay.isEmpty() && underWay.peek().arrivesMs() <= bench.nowMs) {
                bench.receive(underWay.remove().reply());
            } else {
                bench.on(new Input.Tick());
            }
            if (bench.last.store() != null) {
                bench.stored();
            }
            bench.sent(Message.VoteRequest.class).stream()
                    .filter(request -> request.to().equals(TWO))
                    .forEach(request -> underWay.add(new LateVote(bench.nowMs + 6000, granted(request))));
        }
        assertThat(bench.status().kind()).isEqualTo(RaftNode.Kind.LEADER);
    }

    @Test
    void aVoterWaitsLongerForItsCandidateWithEachEpochWithoutALeader() {
        Bench bench = Bench.follower(0, 1);
        long[] waitsMs = new long[8];
        for (int epoch = 0; epoch < waitsMs.length; epoch++) {
            waitsMs[epoch] = waitAfterVoteIn(2 + epoch, bench);
        }
        assertThat(waitsMs).containsExactly(450, 450, 900, 1800, 3600, 7200, 7200, 7200);
    }

    @Test
    void theElectionAfterALeaderHasItsUsualTimes() {
        Bench bench = afterEightEpochsWithoutALeader();
        bench.receive(Bench.append(9, LOG_END, 0));

        assertThat(waitAfterVoteIn(10, bench)).isEqualTo(450);
    }

    @Test
    void epochsThatAReplicaHasMissedDoNotCount() {
        assertThat(waitAfterVoteIn(9, Bench.follower(0, 1))).isEqualTo(450);
    }

    @Test
    void aLongAttemptAsksAgainAfterARefusedPreVote() {
        Bench bench = afterEightEpochsWithoutALeader();
        bench.nowMs = bench.last.wakeAtMs();
        bench.on(new Input.Tick());
        bench.receive(new Message.VoteReply(TWO, ONE, 9, 10, true, false, true, Starts.ZERO));
        assertThat(bench.last.wakeAtMs() - bench.nowMs).isEqualTo(800);

        bench.nowMs += 800;
        bench.on(new Input.Tick());
        assertThat(bench.sent(Message.VoteRequest.class))
                .extracting(Message.VoteRequest::to)
                .containsExactly(TWO, THREE);
    }

    private static Bench afterEightEpochsWithoutALeader() {
        Bench bench = Bench.follower(0, 1);
        for (int epoch = 2; epoch <= 9; epoch++) {
            waitAfterVoteIn(epoch, bench);
        }
        return bench;
    }

    private static long waitAfterVoteIn(int epoch, Bench bench) {
        bench.receive(new Message.VoteRequest(THREE, ONE, epoch, false, LOG_END, Message.NOT_HANDED_OVER));
        return bench.stored().wakeAtMs() - bench.nowMs;
    }

    private static Message.VoteReply granted(Message.VoteRequest request) {
        int term = request.preVote() ? request.term() - 1 : request.term();
        return new Message.VoteReply(TWO, ONE, term, request.term(), request.preVote(), true, true, Starts.ZERO);
    }
}
