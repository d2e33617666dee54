package barnabas.simulation.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Simulates a share group with random faults and virtual time. {@code -Dsimulation.seeds=N} runs N seeds.
 * {@code -Dsimulation.seed=S} runs one, and {@code -Dsimulation.trace=true} prints its requests and steps.
 */
class QueueSimulationTest {
    private static final int SEEDS = 100;

    @Test
    void everyRecordIsDeliveredUntilItEndsAndNotAfterwards() {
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
        playAll(SEEDS + 1, 10_000);
    }

    @Test
    void theSameSeedGivesTheSameSimulation() {
        assertThat(play(7)).isEqualTo(play(7));
    }

    private static void playAll(long first, long last) {
        Map<Situation, Long> counts = new EnumMap<>(Situation.class);
        for (long seed = first; seed <= last; seed++) {
            play(seed).forEach((situation, count) -> counts.merge(situation, count, Long::sum));
        }
        System.out.println("queue simulation seeds=" + (last - first + 1) + " " + counts);
        assertThat(counts).as("the situations that have occurred").containsKeys(Situation.values());
    }

    private static Map<Situation, Long> play(long seed) {
        try {
            return Simulation.play(seed);
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(
                    "seed=" + seed + " fails. Repeat it with: mvn -o test -Dtest=QueueSimulationTest -Dsimulation.seed="
                            + seed,
                    failure);
        }
    }
}
