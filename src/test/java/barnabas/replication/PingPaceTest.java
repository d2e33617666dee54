package barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.replication.PingPace.Cadence;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PingPaceTest {
    private static final PingPace PACE = PingPace.DEFAULT;
    private static final int ROUNDS = 100;
    private static final int BUSY_ROUNDS = 10;

    /** One end of a link on which packets take no time. It becomes quiet after {@link #BUSY_ROUNDS}. */
    private static final class End {
        private final int links;
        private final boolean dialed;
        private End other = this;
        private long pingedMs;
        private long longestWithoutPingMs;
        private int gapsAbove450Ms;
        private int packets;

        End(int links, boolean dialed) {
            this.links = links;
            this.dialed = dialed;
        }

        private Cadence cadence(long nowMs) {
            return PACE.cadence(links, dialed, 0, nowMs);
        }

        void onRound(long wallClockMs, long nowMs) {
            if (pingedMs <= PACE.cutoffInRoundMs(cadence(nowMs), wallClockMs, nowMs)) {
                send(true, nowMs);
            }
        }

        private void send(boolean withPing, long nowMs) {
            packets++;
            if (withPing) {
                longestWithoutPingMs = Math.max(longestWithoutPingMs, nowMs - pingedMs);
                gapsAbove450Ms += nowMs - pingedMs > 450 ? 1 : 0;
                pingedMs = nowMs;
                other.send(other.pingedMs <= PACE.cutoffWithEchoMs(other.cadence(nowMs), nowMs), nowMs);
            }
        }
    }

    /** The wall clock of {@code late} is behind by this much. */
    private static void play(End early, End late, int lateByMs) {
        early.other = late;
        late.other = early;
        long phaseMs = lateByMs % PACE.intervalMs();
        for (End end : List.of(early, late)) {
            end.pingedMs = phaseMs;
        }
        for (int round = 1; round <= ROUNDS; round++) {
            long beginMs = round * PACE.intervalMs();
            early.onRound(beginMs, beginMs);
            late.onRound(beginMs + phaseMs - lateByMs, beginMs + phaseMs);
        }
    }

    @ParameterizedTest
    @CsvSource({"16, 3", "17, 1.5"})
    void aBrokerWithManyLinksHasHalfAsManyPacketsOnAQuietOne(int links, double packetsInQuietRound) {
        End dialer = new End(links, true);
        End acceptor = new End(links, false);

        play(dialer, acceptor, 10);

        assertThat(dialer.packets + acceptor.packets)
                .isEqualTo((int) (3 * BUSY_ROUNDS + packetsInQuietRound * (ROUNDS - BUSY_ROUNDS)));
    }

    @ParameterizedTest
    @CsvSource({"2, 2, 250, 250", "99, 99, 450, 550", "2, 99, 250, 450", "99, 2, 450, 250"})
    void pingsKeepComingHoweverTheClocksDiffer(
            int dialersLinks, int acceptorsLinks, long dialerWithoutPingMs, long acceptorWithoutPingMs) {
        int twoRoundsMs = 2 * (int) PACE.intervalMs();
        IntStream.range(-twoRoundsMs, twoRoundsMs).forEach(acceptorLateByMs -> {
            End dialer = new End(dialersLinks, true);
            End acceptor = new End(acceptorsLinks, false);

            if (acceptorLateByMs >= 0) {
                play(dialer, acceptor, acceptorLateByMs);
            } else {
                play(acceptor, dialer, -acceptorLateByMs);
            }

            assertThat(dialer.longestWithoutPingMs)
                    .as("at %d ms", acceptorLateByMs)
                    .isBetween(1L, dialerWithoutPingMs);
            assertThat(acceptor.longestWithoutPingMs)
                    .as("at %d ms", acceptorLateByMs)
                    .isBetween(1L, acceptorWithoutPingMs);
            assertThat(acceptor.gapsAbove450Ms)
                    .as("only when the link becomes quiet")
                    .isLessThanOrEqualTo(1);
        });
    }

    @Test
    void aBusyLinkKeepsTheFullPace() {
        assertThat(PACE.cadence(99, true, 0, 1999)).isEqualTo(Cadence.EACH_ROUND);
        assertThat(PACE.cadence(99, true, 0, 2000)).isEqualTo(Cadence.EVERY_SECOND_ROUND);
    }

    @ParameterizedTest
    @CsvSource({"EVERY_SECOND_ROUND, 400", "AFTER_THE_OTHER_END, 600"})
    void aPingLeavesEvenIfTheWallClockStandsStillAndTheOtherEndIsSilent(Cadence cadence, long afterMs) {
        long roundThatIsLeftOutMs = 200;

        assertThat(PACE.cutoffInRoundMs(cadence, roundThatIsLeftOutMs, afterMs - 200))
                .isNegative();
        assertThat(PACE.cutoffInRoundMs(cadence, roundThatIsLeftOutMs, afterMs)).isPositive();
    }
}
