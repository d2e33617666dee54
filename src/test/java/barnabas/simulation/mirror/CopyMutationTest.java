package barnabas.simulation.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.producer.ProducerStates;
import barnabas.mirror.CopyPlan;
import barnabas.simulation.Mutant;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Breaks each rule of copying in turn. The simulation must then fail within a limited number of seeds. */
@Tag("mutation")
@Tag("side-by-side")
class CopyMutationTest {
    private static final int SEEDS = 500;

    enum Flaw {
        Y7_CHECKS_NO_CRC(CopyPlan.class, "Step onBatches(", "BatchHeader.hasValidCrc(batch, 0)", "true"),
        Y8_WRITES_NO_FILLERS(CopyPlan.class, "void fill(", "planned.addAll(Fillers.between(end, to));", ""),
        Y8_COPIES_CONTROL_BATCHES(CopyPlan.class, "String add(", "header.isRaftControl()", "false"),
        Y12_FETCHES_NO_BATCH_TWICE(CopyPlan.class, "long beginFetching(", "phase = last", "last = null; phase = last"),
        Y12_COMPARES_ONLY_OFFSETS(CopyPlan.class, "boolean isSame(", "ours.crc() == theirs.crc()", "true"),
        Y18_KEEPS_THE_PRODUCERS(ProducerStates.class, "void forgetAll(", "producers.clear();", "");

        private final Class<?> type;
        private final String method;
        private final String text;
        private final String replacement;

        Flaw(Class<?> type, String method, String text, String replacement) {
            this.type = type;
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
        assertThat(Mutant.changedSource(flaw.type, flaw.method, flaw.text, flaw.replacement))
                .contains(flaw.replacement);
    }

    @ParameterizedTest
    @EnumSource(Flaw.class)
    void theSimulationDetectsABrokenRule(Flaw flaw, @TempDir Path scratch) throws Exception {
        String finding = Mutant.of(flaw.type, flaw.method, flaw.text, flaw.replacement, scratch)
                .firstFinding(CopySimulation.class, "play", SEEDS);

        assertThat(finding).as("what the simulation finds").isNotNull();
        System.out.println(flaw + " " + finding);
    }
}
