package barnabas.consensus;

import static barnabas.consensus.Bench.ALL;
import static barnabas.consensus.Bench.ONE;
import static barnabas.consensus.Bench.THREE;
import static barnabas.consensus.Bench.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.Starts;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TallyTest {
    @Test
    void aMajorityOfSoundVotersWins() {
        assertThat(Tally.of(ALL, ONE, true, true, Map.of(TWO, vote(TWO, true, true)))
                        .won())
                .isTrue();
    }

    @Test
    void aCandidatesOwnVoteCountsOnlyWhenItIsFlushed() {
        assertThat(Tally.of(ALL, ONE, false, true, Map.of(TWO, vote(TWO, true, true)))
                        .won())
                .isFalse();
    }

    @Test
    void aVoterThatMayHaveLostRecordsDoesNotCountForAMajority() {
        assertThat(Tally.of(ALL, ONE, true, true, Map.of(TWO, vote(TWO, true, false)))
                        .won())
                .isFalse();
    }

    @Test
    void withTooFewSoundVotersAllMustVote() {
        Tally all =
                Tally.of(ALL, ONE, true, true, Map.of(TWO, vote(TWO, true, false), THREE, vote(THREE, true, false)));
        assertThat(all.won()).isTrue();
        assertThat(all.wonWithoutSoundMajority()).isTrue();
    }

    @Test
    void anUnsoundCandidateDoesNotCountForAMajority() {
        Tally tally = Tally.of(ALL, ONE, true, false, Map.of(TWO, vote(TWO, true, true)));
        assertThat(tally.won()).isFalse();
    }

    @Test
    void aReplicaThatIsNotAVoterDoesNotCount() {
        ReplicaId stranger = Bench.replica(9);
        assertThat(Tally.of(ALL, ONE, true, true, Map.of(stranger, vote(stranger, true, true)))
                        .won())
                .isFalse();
    }

    private static Message.VoteReply vote(ReplicaId from, boolean granted, boolean sound) {
        return new Message.VoteReply(from, ONE, 2, 2, false, granted, sound, Starts.ZERO);
    }
}
