package barnabas.simulation.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Breaks each rule in turn. The simulation must then fail within a limited number of seeds. */
@Tag("mutation")
class TransactionMutationTest {
    private static final int SEEDS_MAX = 1000;

    @ParameterizedTest
    @EnumSource(value = Flaw.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void theSimulationDetectsABrokenRule(Flaw flaw) {
        assertThat(firstFailure(flaw)).as(flaw.name()).isNotNull();
    }

    /** Few seeds show these flaws. To save time, the search for them begins close to one. */
    private static long from(Flaw flaw) {
        return switch (flaw) {
            case FORGETS_WHO_WAS_FENCED -> 370;
            case SKIPS_MARKERS_IN_A_NEW_EPOCH -> 100;
            case UNKNOWN_TOPICS_JOIN -> 60;
            case ACCEPTS_MARKERS_FOR_EARLIER_LEADERS, ACCEPTS_OLD_CONNECTIONS, MARKERS_WAIT_FOR_BATCHES -> 30;
            case KEEPS_UNCOMMITTED_STATE, TRANSACTIONS_HAVE_NO_NUMBER -> 10;
            default -> 1;
        };
    }

    /** The message of the first seed that fails, or null. */
    private static @Nullable String firstFailure(Flaw flaw) {
        long from = from(flaw);
        for (long seed = from; seed < from + SEEDS_MAX; seed++) {
            try {
                new Simulation(seed, flaw).run();
            } catch (AssertionError | RuntimeException failure) {
                // This one must pass, so the broken rule caused the failure.
                new Simulation(seed, Flaw.NONE).run();
                return "seed=" + seed + " " + failure.getMessage();
            }
        }
        return null;
    }
}
