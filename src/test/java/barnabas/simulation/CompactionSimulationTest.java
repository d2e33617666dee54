package barnabas.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.consensus.RuleBook;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule M7. */
class CompactionSimulationTest {
    private static final int SEEDS = Integer.getInteger("simulation.seeds", 200);

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aReplicaThatWasResetElectsNoOutdatedVoter(boolean isMovedBack, boolean restarts) {
        LongStream.rangeClosed(1, 3).forEach(seed -> {
            assertThatThrownBy(() -> CompactionSimulation.meetAnOutdatedVoterAfterAReset(
                            seed, RuleBook.forgettingDiscardedLogs(), isMovedBack, restarts))
                    .as("without the rule, seed=%d", seed)
                    .hasMessageContaining("lacks committed");
            assertThatCode(() -> CompactionSimulation.meetAnOutdatedVoterAfterAReset(
                            seed, RuleBook.real(), isMovedBack, restarts))
                    .as("seed=%d", seed)
                    .doesNotThrowAnyException();
        });
    }

    @Test
    void noFollowerMissesATombstone() {
        AtomicLong copies = new AtomicLong();

        SoftAssertions.assertSoftly(softly -> LongStream.rangeClosed(1, SEEDS)
                .forEach(seed -> softly.assertThatCode(
                                () -> copies.addAndGet(CompactionSimulation.compactAmongFaults(seed)))
                        .as("seed=%d", seed)
                        .doesNotThrowAnyException()));

        assertThat(copies)
                .as("batches that were copied from below removed tombstones")
                .hasValueGreaterThan(SEEDS);
    }
}
