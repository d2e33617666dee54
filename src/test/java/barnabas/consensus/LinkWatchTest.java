package barnabas.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class LinkWatchTest {
    private final LinkWatch<String> watch = new LinkWatch<>(new SilenceTimeout(1000));

    @Test
    void anUnknownBrokerIsNotAlive() {
        assertThat(watch.isAlive(5)).isFalse();
    }

    @Test
    void aBrokerThatIsSilentForTheElectionTimeoutIsNotAlive() {
        watch.onSessionOpened(0);
        assertThat(watch.isAlive(999)).isTrue();
        assertThat(watch.isAlive(1000)).isFalse();
    }

    @Test
    void aSessionThatWasSilentForTooLongHasEnded() {
        watch.onSessionOpened(0);
        assertThat(watch.onReceived(1000))
                .as("close the session without an echo")
                .isFalse();
        assertThat(watch.isAlive(1001)).isFalse();
        watch.onSessionOpened(1100);
        assertThat(watch.onReceived(1200)).isTrue();
    }

    @Test
    void afterItsOwnPauseABrokerGivesOthersMoreTime() {
        watch.onSessionOpened(0);
        watch.onLocalPause(100, 5000);
        assertThat(watch.onReceived(5001)).isTrue();
    }

    @Test
    void repeatedPausesDoNotHideADeadBroker() {
        watch.onSessionOpened(0);
        for (long nowMs = 300; nowMs <= 1200; nowMs += 300) {
            watch.onLocalPause(nowMs - 300, nowMs);
            assertThat(watch.isAlive(nowMs)).isTrue();
        }
        watch.onLocalPause(1200, 1500);
        assertThat(watch.isAlive(1500)).isFalse();
    }

    @Test
    void aBrokerThatHasAnsweredGetsMoreTimeAgainAfterTheNextPause() {
        watch.onSessionOpened(0);
        watch.onLocalPause(100, 5000);
        assertThat(watch.onReceived(5100)).isTrue();
        watch.onLocalPause(5200, 9000);
        assertThat(watch.isAlive(9000)).isTrue();
    }

    @Test
    void aPauseDoesNotReviveABrokerThatWasSilentBefore() {
        watch.onSessionOpened(0);
        watch.onLocalPause(1500, 5000);
        assertThat(watch.isAlive(5000)).isFalse();
    }

    @Test
    void anAnnouncementHoldsAfterAResetUntilTheListOfTheNextSession() {
        watch.onSessionOpened(0);
        watch.onAnnounced("orders-0", 3);
        watch.onSessionOpened(10);
        assertThat(watch.announcedEpoch("orders-0")).isEqualTo(3);
        watch.onLeaderList(Map.of());
        assertThat(watch.announcedEpoch("orders-0")).isEqualTo(Links.NO_EPOCH);
    }

    @Test
    void anEchoOfAnEarlierSessionDoesNotCount() {
        watch.onSessionOpened(0);
        long before = watch.session();
        watch.onSessionOpened(10);
        watch.onEcho(before, 5);
        assertThat(watch.echoedMs()).isEqualTo(Links.NEVER);
    }

    @Test
    void withdrawingAnOlderEpochKeepsTheNewerOne() {
        watch.onAnnounced("orders-0", 4);
        watch.onWithdrawn("orders-0", 3);
        assertThat(watch.announcedEpoch("orders-0")).isEqualTo(4);
    }
}
