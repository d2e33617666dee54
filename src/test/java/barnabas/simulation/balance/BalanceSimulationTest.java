package barnabas.simulation.balance;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.MoveReason;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code -Dsimulation.seeds=N} runs N seeds of the {@link Simulation}, and {@code -Dsimulation.seed=S} runs one. */
class BalanceSimulationTest {
    private static final int SEEDS = 20;

    @Test
    void everyMoveKeepsTheRulesAndTheClusterComesToRest() {
        Long single = Long.getLong("simulation.seed");
        if (single != null) {
            play(single);
        } else {
            playAll(1, Integer.getInteger("simulation.seeds", SEEDS));
        }
    }

    @Test
    @Tag("soak")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void thousandsOfSeedsPass() {
        playAll(SEEDS + 1, 3_000);
    }

    /** With this seed, the only broker of a rack would seem full if its unfinished copies counted twice (rule W4). */
    @Test
    void aBrokerThatReceivesLargeReplicasStillGetsThoseThatFit() {
        assertThat(play(1518)).containsKey(MoveReason.BROKER_GONE);
    }

    @Test
    void theSameSeedGivesTheSameSimulation() {
        assertThat(play(7)).isEqualTo(play(7));
    }

    private static void playAll(long first, long last) {
        Map<MoveReason, Long> counts = new EnumMap<>(MoveReason.class);
        LongStream.rangeClosed(first, last)
                .parallel()
                .mapToObj(BalanceSimulationTest::play)
                .forEachOrdered(moves -> moves.forEach((reason, count) -> counts.merge(reason, count, Long::sum)));
        System.out.println("balance simulation seeds=" + (last - first + 1) + " " + counts);
        assertThat(counts).as("the reasons of the moves").containsKeys(MoveReason.values());
    }

    private static Map<MoveReason, Long> play(long seed) {
        try {
            return Simulation.play(seed);
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(
                    "seed=" + seed
                            + " fails. Repeat it with: mvn -o test -Dtest=BalanceSimulationTest -Dsimulation.seed="
                            + seed,
                    failure);
        }
    }
}
