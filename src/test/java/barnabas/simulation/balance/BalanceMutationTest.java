package barnabas.simulation.balance;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.simulation.Mutant;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Breaks each rule of the balancer in turn. The simulation must then fail within a limited number of seeds. */
@Tag("mutation")
class BalanceMutationTest {
    private static final int SEEDS = 200;

    enum Flaw {
        W1_REPAIRS_IN_EVERY_MODE("Planner", "Plan plan(", "mode != BalanceMode.OFF", "true"),
        W2_IGNORES_MOVES_UNDER_WAY(
                "BrokerLoad", "void hold(", "partition.image.removing()", "partition.image.adding()"),
        W2_TRUSTS_AN_OLD_REPORT("BrokerLoad", "long peakBytes(", "after.usedBytes + leavingBytes", "0"),
        W3_IGNORES_THE_MARK("EvenOut", "boolean isAllowed(", "!partition.image.manual()", "true"),
        W3_LEAVES_A_SUBSTITUTE("Planner", "Plan plan(", "new PlacementRepair(loads).plan();", ""),
        W4_WEAKENS_THE_RACKS(
                "EvenOut", "boolean mayMoveReplica(", "!loads.racks.weakens(", "true | loads.racks.weakens("),
        W4_IGNORES_REPLICAS_OUT_OF_SYNC("PartitionLoad", "String obstacle(", "count < replicas.size()", "false"),
        W4_FILLS_THE_DESTINATION("BrokerLoad", "hasRoomFor(long bytes)", "diskLimit - DISK_MARGIN", "diskLimit"),
        W5_LEAVES_TWO_VOTES_IN_A_RACK("RackRepair", "void plan(", "hasTooManyInOneRack(loads.voters)", "false"),
        W5_REPAIRS_UNKNOWN_RACKS("RackRepair", "void plan(", "racks.arePartlyKnown(usable)", "false"),
        W5_IGNORES_THE_BAND("Band", "boolean separates(", "> width", "> 0"),
        W6_CARRIES_MORE_THAN_HALF("EvenOut", "boolean improves(", "return carriesHalfAtMost", "return true"),
        W6_RAISES_AN_EARLIER_EXCESS("EvenOut", "boolean improves(", "to) > 0", "to) > Double.MAX_VALUE"),
        W7_LETS_A_REPLICA_RETURN("History", "boolean hasReplicaLeft(", "return ", "return false && "),
        W7_DOES_NOT_SETTLE("Pauses", "String of(", "Math.min(unchangedMs, announcedMs)", "announcedMs"),
        W7_IGNORES_OFFLINE_BROKERS("Pauses", "String disturbance(", "replicas() > 0", "replicas() < 0"),
        W8_REPLACES_TOO_SOON("Absences", "void observe(", "awayMs >= replaceAfterMs", "awayMs >= settleMs"),
        W8_REPLACES_A_LOST_ZONE("Evacuation", "void findGone(", "away > 1", "false"),
        W9_FILLS_A_DRAINING_BROKER("BrokerLoad", "boolean isOpen(", " && !isDraining", "");

        private final String type;
        private final String method;
        private final String text;
        private final String replacement;

        Flaw(String type, String method, String text, String replacement) {
            this.type = "barnabas.balance." + type;
            this.method = method;
            this.text = text;
            this.replacement = replacement;
        }
    }

    /** Part of every build, so that a renaming does not go unnoticed until the mutations run. */
    @Tag("quick")
    @ParameterizedTest
    @EnumSource(Flaw.class)
    void theFlawStillFitsTheSource(Flaw flaw) throws Exception {
        assertThat(Mutant.changedSource(Class.forName(flaw.type), flaw.method, flaw.text, flaw.replacement))
                .contains(flaw.replacement);
    }

    @ParameterizedTest
    @EnumSource(Flaw.class)
    void theSimulationDetectsABrokenRule(Flaw flaw, @TempDir Path scratch) throws Exception {
        String finding = Mutant.of(Class.forName(flaw.type), flaw.method, flaw.text, flaw.replacement, scratch)
                .firstFinding(Simulation.class, "play", SEEDS);

        assertThat(finding).as("what the simulation finds").isNotNull();
        System.out.println(flaw + " " + finding);
    }
}
