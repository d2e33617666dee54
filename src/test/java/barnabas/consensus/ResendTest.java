package barnabas.consensus;

import static barnabas.consensus.Bench.THREE;
import static barnabas.consensus.Bench.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule A7: when a leader asks a follower again that has not answered. */
class ResendTest {
    private static final long STEP_MS = 100;

    @Test
    void eachRepeatedProbeWaitsTwiceAsLongUpToFourSeconds() {
        Bench bench = leaderWithMajority();

        assertThat(appendTimesWithin(bench, 12_000)).containsExactly(500L, 1500L, 3500L, 7500L, 11_500L);
    }

    @Test
    void aNewSessionBeginsWithTheShortestWait() {
        Bench bench = leaderWithMajority();
        appendTimesWithin(bench, 4000);

        bench.links.session++;

        assertThat(appendTimesWithin(bench, 1000)).containsExactly(100L, 600L);
    }

    @Test
    void batchesThatTheLinkHasAcceptedAreAwaitedForFourSeconds() {
        Bench bench = readingForThree();

        bench.on(new Input.BatchesSent(THREE, 5, 10, 100));

        assertThat(appendTimesWithin(bench, 4000)).containsExactly(4000L);
    }

    @Test
    void batchesThatTheLinkHasDroppedAreAwaitedForHalfASecond() {
        Bench bench = readingForThree();

        assertThat(appendTimesWithin(bench, 500)).containsExactly(500L);
    }

    @Test
    void aFollowerThatMatchesBeforeItHasFlushedIsAskedAgainIfItsAcknowledgementIsLost() {
        Bench bench = leaderWithMajority();

        bench.receive(
                new Message.AppendReply(THREE, Bench.ONE, 2, 10, true, 5, new Position(1, 10), true, 10, Starts.ZERO));

        assertThat(appendTimesWithin(bench, 4000)).containsExactly(4000L);
    }

    @Test
    void aReplicaThatOpensLaterThanItsLeaderReportsTheEndOfItsLogOnce() {
        Bench bench = Bench.open(Bench.ALL, LogIntegrity.SOUND, 0, 1);
        bench.links.alive.add(TWO.broker());
        bench.links.leads.put(TWO.broker(), 1);

        bench.on(new Input.LeaderAnnounced(TWO, 1));
        assertThat(bench.sent(Message.AppendReply.class))
                .extracting(Message.AppendReply::hint)
                .containsExactly(new Position(1, 10));

        bench.on(new Input.Tick());
        assertThat(bench.last.messages()).isEmpty();
    }

    @Test
    void aReplicaThatWasOpenDuringTheElectionWaitsForTheProbe() {
        Bench bench = Bench.follower(0, 1);
        bench.receive(new Message.VoteRequest(TWO, Bench.ONE, 2, false, new Position(1, 10), Message.NOT_HANDED_OVER));
        bench.stored();
        bench.links.leads.put(TWO.broker(), 2);

        bench.on(new Input.LeaderAnnounced(TWO, 2));

        assertThat(bench.last.messages()).isEmpty();
    }

    /** A leader in epoch 2. Replica 3 has not answered its first probe. */
    private static Bench leaderWithMajority() {
        Bench bench = Bench.leader(10, 1);
        bench.receive(bench.ack(TWO, 2, 10));
        return bench;
    }

    /** The same leader has asked its driver for the batches from offset 5, which replica 3 lacks. */
    private static Bench readingForThree() {
        Bench bench = leaderWithMajority();
        bench.receive(
                new Message.AppendReply(THREE, Bench.ONE, 2, 10, false, 0, new Position(1, 5), true, 0, Starts.ZERO));
        assertThat(bench.receive(bench.ack(THREE, 2, 5)).batchSends()).hasSize(1);
        return bench;
    }

    /** Lets time pass, and returns after how many milliseconds the leader has sent replica 3 an empty append. */
    private static List<Long> appendTimesWithin(Bench bench, long durationMs) {
        List<Long> times = new ArrayList<>();
        for (long passedMs = STEP_MS; passedMs <= durationMs; passedMs += STEP_MS) {
            bench.nowMs += STEP_MS;
            bench.links.echoedMs.put(TWO.broker(), bench.nowMs);
            bench.on(new Input.Tick());
            if (bench.sent(Message.Append.class).stream()
                    .anyMatch(append -> append.to().equals(THREE))) {
                times.add(passedMs);
            }
        }
        return times;
    }
}
