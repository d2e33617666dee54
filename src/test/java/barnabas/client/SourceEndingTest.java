package barnabas.client;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.client.SourceEnding.Stream;
import barnabas.client.SourceEnding.Wait;
import org.junit.jupiter.api.Test;

class SourceEndingTest {
    private static final Stream SETTLED = new Stream(true, false, false);
    private static final Stream COMMITTING = new Stream(true, true, false);
    private static final Stream UNCOMMITTED = new Stream(false, false, false);
    private static final Stream WITH_COMMITTER = new Stream(false, false, true);

    private final SourceEnding ending = new SourceEnding();

    private void staysQuiet() {
        ending.stayedQuietSince(ending.recordActivity());
    }

    @Test
    void aSourceStaysUntilItIsAskedToLeaveAndThenLeavesOnce() {
        assertThat(ending.tryLeave(SETTLED)).isFalse();
        ending.limitTo(Wait.FOR_RECORDS);
        assertThat(ending.tryLeave(SETTLED)).isTrue();
        assertThat(ending.tryLeave(SETTLED)).isFalse();
    }

    @Test
    void aCancelledSourceWaitsForItsRecordsHoweverQuietTheStreamIs() {
        ending.limitTo(Wait.FOR_RECORDS);
        ending.stageEnded();
        staysQuiet();

        assertThat(ending.tryLeave(UNCOMMITTED)).isFalse();
    }

    @Test
    void aSourceThatIsShutDownWaitsForItsCommitter() {
        ending.limitTo(Wait.FOR_COMMITTERS);
        ending.stageEnded();
        staysQuiet();

        assertThat(ending.tryLeave(WITH_COMMITTER)).isFalse();
        assertThat(ending.tryLeave(UNCOMMITTED)).isTrue();
    }

    @Test
    void aBlockedStageDoesNotCountAsQuiet() {
        ending.limitTo(Wait.FOR_COMMITTERS);
        staysQuiet();

        assertThat(ending.tryLeave(UNCOMMITTED)).isFalse();
    }

    @Test
    void eachCommitProlongsTheWait() {
        ending.limitTo(Wait.FOR_COMMITTERS);
        ending.stageEnded();
        long first = ending.recordActivity();
        long second = ending.recordActivity();

        ending.stayedQuietSince(first);
        assertThat(ending.tryLeave(UNCOMMITTED)).isFalse();
        ending.stayedQuietSince(second);
        assertThat(ending.tryLeave(UNCOMMITTED)).isTrue();
    }

    @Test
    void afterTheTimeLimitOnlyACommitInProgressKeepsTheSource() {
        ending.limitTo(Wait.FOR_NOTHING);
        ending.limitTo(Wait.FOR_RECORDS);

        assertThat(ending.tryLeave(COMMITTING)).isFalse();
        assertThat(ending.tryLeave(WITH_COMMITTER)).isTrue();
    }
}
