package barnabas.simulation.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Rules Y7, Y8, Y11, Y12, Y18 and Y19 with a source that changes. */
class CopySimulationTest {
    private static final int SEEDS = Integer.getInteger("simulation.seeds", 1000);

    @Test
    void aCopyIsLevelWithItsSourceOrHasStoppedAtATruncation() {
        long stopped = LongStream.rangeClosed(1, SEEDS)
                .filter(CopySimulationTest::play)
                .count();

        assertThat(stopped).isBetween(SEEDS / 20L, SEEDS / 2L);
    }

    @Test
    void aPlannedPromotionWaitsUntilNothingWouldBeLostAndNoLonger() {
        LongStream.rangeClosed(1, SEEDS / 10)
                .forEach(seed -> assertThatCode(() -> PromotionSimulation.play(seed))
                        .as("seed=" + seed)
                        .doesNotThrowAnyException());
    }

    private static boolean play(long seed) {
        try {
            return CopySimulation.play(seed);
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError("seed=" + seed, failure);
        }
    }
}
