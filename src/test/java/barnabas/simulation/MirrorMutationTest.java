package barnabas.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.consensus.BrokenMirrorRules;
import barnabas.consensus.RuleBook;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Breaks each rule of mirrored partitions in turn. The simulation must then fail within a limited number of seeds. */
@Tag("mutation")
class MirrorMutationTest {
    private static final int SEEDS_MAX = 5000;

    @ParameterizedTest
    @EnumSource(BrokenMirrorRules.class)
    void theSimulationDetectsABrokenRule(BrokenMirrorRules broken) {
        String finding = firstFailure(profile(broken), broken);

        assertThat(finding).as(broken.name()).isNotNull();
        System.out.println(broken + " " + finding);
    }

    private static Scenario.Profile profile(BrokenMirrorRules broken) {
        return switch (broken) {
            case Y4_A_MAJORITY_COMMITS_ANY_OLDER_EPOCH, Y4_COMMITS_WHAT_ONE_FOLLOWER_HAS -> Scenario.Profile.ELECTIONS;
            case Y2_A_RESET_NAMES_THE_VOTERS_OF_THE_ERA, Y3_A_LEADER_COUNTS_THE_VOTERS_OF_A_NEWER_ERA ->
                Scenario.Profile.MEMBERS;
            default -> Scenario.Profile.MIXED;
        };
    }

    private static @Nullable String firstFailure(Scenario.Profile profile, BrokenMirrorRules broken) {
        for (long seed = 1; seed <= SEEDS_MAX; seed++) {
            try {
                new MirrorSimulation(seed, profile, broken.book()).run();
            } catch (AssertionError | RuntimeException failure) {
                // This run must pass, so the broken rule has caused the failure.
                new MirrorSimulation(seed, profile, RuleBook.real()).run();
                return "seed=" + seed + " "
                        + failure.getMessage().lines().findFirst().orElseThrow();
            }
        }
        return null;
    }
}
