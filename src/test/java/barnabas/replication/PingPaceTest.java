package barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PingPaceTest {
    private static final PingPace PACE = PingPace.DEFAULT;
    private static final int ROUNDS = 100;
    private static final long LONG_AGO_MS = -60_000;

    /** One end of a link on which packets take no time. */
    private static final class End {
        private final boolean takesTurns;
        private End other = this;
        private long pingedMs;
        private long sentMs;
        private long longestWithoutPingMs;
        private long longestSilenceMs;
        private int packets;

        End(int links) {
            this.takesTurns = PACE.takesTurns(links, LONG_AGO_MS, 0);
        }

        void onRound(long nowMs) {
            if (pingedMs <= PACE.cutoffInRoundMs(takesTurns, other.pingedMs, nowMs)) {
                send(true, nowMs);
            }
        }

        private void send(boolean withPing, long nowMs) {
            packets++;
            longestSilenceMs = Math.max(longestSilenceMs, nowMs - sentMs);
            sentMs = nowMs;
            if (withPing) {
                longestWithoutPingMs = Math.max(longestWithoutPingMs, nowMs - pingedMs);
                pingedMs = nowMs;
                other.send(other.pingedMs <= PACE.cutoffWithEchoMs(other.takesTurns, nowMs), nowMs);
            }
        }
    }

    /** Returns the end whose rounds begin first. */
    private static End play(int earlyLinks, int lateLinks, int lateByMs) {
        End early = new End(earlyLinks);
        End late = new End(lateLinks);
        early.other = late;
        late.other = early;
        for (int round = 1; round <= ROUNDS; round++) {
            early.onRound(round * PACE.intervalMs());
            late.onRound(round * PACE.intervalMs() + lateByMs);
        }
        return early;
    }

    @ParameterizedTest
    @CsvSource({"16, 3", "17, 2"})
    void aRoundTakesAPacketLessWhenTheEndsTakeTurns(int links, int packetsInRound) {
        End end = play(links, links, 10);

        assertThat(end.packets + end.other.packets).isEqualTo(packetsInRound * ROUNDS);
    }

    @ParameterizedTest
    @CsvSource({"2, 2, 250, 250, 250", "99, 99, 450, 450, 300", "2, 99, 250, 450, 250", "99, 2, 450, 250, 250"})
    void pingsAndPacketsKeepComingHoweverTheClocksDiffer(
            int earlyLinks, int lateLinks, long earlyWithoutPingMs, long lateWithoutPingMs, long silenceMs) {
        IntStream.range(0, (int) PACE.intervalMs()).forEach(lateByMs -> {
            End early = play(earlyLinks, lateLinks, lateByMs);

            assertThat(early.longestWithoutPingMs).as("at %d ms", lateByMs).isBetween(1L, earlyWithoutPingMs);
            assertThat(early.other.longestWithoutPingMs)
                    .as("at %d ms", lateByMs)
                    .isBetween(1L, lateWithoutPingMs);
            assertThat(Math.max(early.longestSilenceMs, early.other.longestSilenceMs))
                    .as("at %d ms", lateByMs)
                    .isLessThanOrEqualTo(silenceMs);
        });
    }

    @Test
    void theEndsOfABusyLinkTakeNoTurns() {
        assertThat(PACE.takesTurns(99, 0, 1999)).isFalse();
        assertThat(PACE.takesTurns(99, 0, 2000)).isTrue();
    }

    @Test
    void aBrokerPingsInEverySecondRoundWhileTheOtherEndIsSilent() {
        long silentSinceMs = 0;
        long pingedMs = 1000;

        assertThat(PACE.cutoffInRoundMs(true, silentSinceMs, pingedMs + 200)).isLessThan(pingedMs);
        assertThat(PACE.cutoffInRoundMs(true, silentSinceMs, pingedMs + 400)).isGreaterThan(pingedMs);
    }
}
