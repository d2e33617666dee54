package barnabas.simulation;

import static barnabas.simulation.Scenario.Profile.CRASHES;
import static barnabas.simulation.Scenario.Profile.DISKS;
import static barnabas.simulation.Scenario.Profile.ELECTIONS;
import static barnabas.simulation.Scenario.Profile.LINKS;
import static barnabas.simulation.Scenario.Profile.MEMBERS;
import static barnabas.simulation.Scenario.Profile.MIXED;
import static barnabas.simulation.Scenario.Profile.RESTARTS;
import static barnabas.simulation.Scenario.Profile.TRANSFERS;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.consensus.BrokenRules;
import barnabas.consensus.RuleBook;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Breaks each rule in turn. The simulation must then fail within a limited number of seeds, with the faults against
 * which the rule protects.
 */
@Tag("mutation")
class MutationTest {
    /**
     * Each change to consensus changes what a seed does, so no test may rely on a certain seed. About one seed in 500
     * shows the rarest flaw. A rarer flaw needs a fault in {@link Faults} that aims at it.
     */
    private static final int SEEDS_MAX = 5000;

    @ParameterizedTest
    @EnumSource(BrokenRules.class)
    void theSimulationDetectsABrokenRuleOfTheReplica(BrokenRules broken) {
        assertThat(firstFailure(profile(broken), broken.book(), Flaw.NONE))
                .as(broken.name())
                .isNotNull();
    }

    @ParameterizedTest
    @EnumSource(value = Flaw.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void theSimulationDetectsABrokenRuleOfTheDriver(Flaw flaw) {
        assertThat(firstFailure(profile(flaw), RuleBook.real(), flaw))
                .as(flaw.name())
                .isNotNull();
    }

    @Test
    void theSimulationDetectsThatAMoveDropsALiveReplica(@TempDir Path scratch) throws Exception {
        Mutant mutant = Mutant.of(
                Class.forName("barnabas.consensus.MembershipChange"),
                "boolean isNeededAsCopy(",
                "return isLive",
                "return false",
                scratch);

        assertThat(mutant.firstFinding(MoveSimulation.class, "killAStayingReplica", 10))
                .contains("the voters while one is dead");
    }

    private static Scenario.Profile profile(BrokenRules broken) {
        return switch (broken) {
            case L8_A_DAMAGED_REPLICA_VOTES -> DISKS;
            case L1_THE_LONGER_LOG_WINS, A3_COMMITS_OLD_EPOCHS_BY_COUNTING -> ELECTIONS;
            case A2_ACKS_WHAT_IS_NOT_FLUSHED,
                    M5_A_REPLICA_THAT_MAY_HAVE_LOST_RECORDS_VOTES,
                    M6_A_NEW_LEADER_FORGETS_THE_LOG_START -> CRASHES;
            case T3_VOTES_RIGHT_AFTER_A_RESTART, T3_VOTES_WHILE_IN_TOUCH -> RESTARTS;
            case T1_KEEPS_LEADING_ON_A_HUNG_DISK -> LINKS;
            case T3_KEEPS_THE_LEASE_AFTER_HANDING_OVER, C6_HANDS_OVER_BEFORE_READERS_KNOW -> TRANSFERS;
            case L6_TRUNCATES_DURING_A_WRITE, M3_MANY_CHANGES_AT_A_TIME, T6_COUNTS_THE_COMMITTED_MEMBERSHIP -> MEMBERS;
            default -> MIXED;
        };
    }

    private static Scenario.Profile profile(Flaw flaw) {
        return switch (flaw) {
            case WIPED_DISK_KEEPS_ITS_ID, TRUSTS_DAMAGED_DISK -> DISKS;
            case LEASE_FROM_ECHO, FORGETS_SUSPENDED_TIME, RESET_MEANS_DEAD, DOUBT_MEANS_DEAD, ADMITS_A_SECOND_PROCESS ->
                LINKS;
            case TRUSTS_UNCLEAN_DISK, LIES_ABOUT_FLUSH -> CRASHES;
            default -> MIXED;
        };
    }

    /** The message of the first seed that fails, or null. */
    private static @Nullable String firstFailure(Scenario.Profile profile, RuleBook rules, Flaw flaw) {
        for (long seed = 1; seed <= SEEDS_MAX; seed++) {
            try {
                new Simulation(seed, profile, rules, flaw).run();
            } catch (AssertionError | RuntimeException failure) {
                // this one must pass, so the broken rule caused the failure
                new Simulation(seed, profile, RuleBook.real(), Flaw.NONE).run();
                return "seed=" + seed + " " + failure.getMessage();
            }
        }
        return null;
    }
}
