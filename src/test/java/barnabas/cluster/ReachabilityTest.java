package barnabas.cluster;

import static barnabas.cluster.Reachability.Link.ALIVE;
import static barnabas.cluster.Reachability.Link.REFUSED;
import static barnabas.cluster.Reachability.Link.RELAYED;
import static barnabas.cluster.Reachability.Link.SILENT;
import static barnabas.cluster.Reachability.Link.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cluster.Reachability.Link;
import org.junit.jupiter.api.Test;

/** Rule F7. */
class ReachabilityTest {
    private static final long STEP_MS = 100;

    private final Reachability member = new Reachability(0);
    private long nowMs;

    /** Whether the member was reachable at each check within this time. */
    private boolean staysReachable(Link link, long forMs, boolean heartbeats) {
        boolean always = true;
        for (long endMs = nowMs + forMs; nowMs < endMs; ) {
            nowMs += STEP_MS;
            if (heartbeats && nowMs % 500 == 0) {
                member.onHeartbeat(nowMs);
            }
            always &= member.isReachable(link, nowMs);
        }
        return always;
    }

    @Test
    void aRefusedConnectionCountsAtOnceAndALateHeartbeatChangesNothing() {
        assertThat(member.isReachable(REFUSED, 0)).isFalse();
        member.onHeartbeat(1);
        assertThat(member.isReachable(REFUSED, 2)).isFalse();
    }

    @Test
    void aPausedMemberIsUnreachableAfterASecondAndAHalfUntilItsLinkIsBack() {
        assertThat(staysReachable(ALIVE, 1000, false)).isTrue();
        assertThat(staysReachable(SILENT, 400, false)).isTrue();
        assertThat(staysReachable(SILENT, STEP_MS, false)).isFalse();

        member.onHeartbeat(nowMs);
        assertThat(member.isReachable(SILENT, nowMs))
                .as("before its link is back")
                .isFalse();
        assertThat(member.isReachable(ALIVE, nowMs)).isTrue();
    }

    @Test
    void lateHeartbeatsDoNotCountForTenSecondsWhileTheLinkIsAlive() {
        assertThat(staysReachable(ALIVE, 9900, false)).isTrue();
        assertThat(staysReachable(ALIVE, STEP_MS, false)).isFalse();
    }

    @Test
    void aMemberWhoseLinkIsCutStaysReachableIfARelayBegins() {
        assertThat(staysReachable(SILENT, 2000, true)).isTrue();
        assertThat(staysReachable(RELAYED, 100_000, true)).isTrue();
    }

    @Test
    void aMemberThatAnotherOneReachesNeedsNoHeartbeats() {
        assertThat(staysReachable(SILENT, 2000, false)).isFalse();
        assertThat(staysReachable(RELAYED, 100_000, false)).isTrue();
    }

    @Test
    void heartbeatsDoNotKeepAMemberReachableThatNoLinkReaches() {
        assertThat(staysReachable(SILENT, 4900, true)).isTrue();
        assertThat(staysReachable(SILENT, STEP_MS, true)).isFalse();
        member.onHeartbeat(nowMs);
        assertThat(member.isReachable(SILENT, nowMs)).isFalse();
    }

    @Test
    void heartbeatsDecideUntilThereIsALink() {
        assertThat(staysReachable(UNKNOWN, 4900, false)).isTrue();
        assertThat(staysReachable(UNKNOWN, STEP_MS, false)).isFalse();
    }

    @Test
    void aMemberIsBackOnlyWhenItsOwnProcessAnswers() {
        assertThat(member.isReachable(REFUSED, 0)).isFalse();
        assertThat(member.isReachable(UNKNOWN, 100)).isFalse();
        assertThat(member.isReachable(ALIVE, 200)).isFalse();
        member.onHeartbeat(300);
        assertThat(member.isReachable(ALIVE, 300)).isTrue();
    }

    @Test
    void aPauseOfThisBrokerIsNoSilenceOfTheMember() {
        nowMs += 60_000;
        assertThat(staysReachable(SILENT, 1000, false)).isTrue();
        assertThat(staysReachable(SILENT, 200, false)).isFalse();
    }

    @Test
    void aBrokerWithoutProcessorTimeWaitsFiveTimesAsLongForHeartbeats() {
        int checks = 0;
        do {
            nowMs += 1000;
            checks++;
        } while (member.isReachable(UNKNOWN, nowMs));

        assertThat(checks * 400).as("each late check counts 400 ms").isBetween(25_000, 25_400);
    }
}
