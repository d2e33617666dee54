package barnabas.simulation.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.group.CopiedOffsets;
import barnabas.group.CopiedOffsetsSimulation;
import barnabas.log.producer.ProducerStates;
import barnabas.mirror.CopyPlan;
import barnabas.mirror.PromotionCheck;
import barnabas.mirror.SourceGroup;
import barnabas.simulation.Mutant;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Breaks each rule of copying and promoting in turn. The simulation must then fail within a limited number of seeds. */
@Tag("mutation")
class CopyMutationTest {
    private static final int SEEDS = 500;

    enum Flaw {
        Y7_CHECKS_NO_CRC(CopyPlan.class, "Step onBatches(", "BatchHeader.hasValidCrc(batch, 0)", "true"),
        Y8_WRITES_NO_FILLERS(CopyPlan.class, "void fill(", "planned.addAll(Fillers.between(end, to));", ""),
        Y8_COPIES_CONTROL_BATCHES(CopyPlan.class, "String add(", "header.isRaftControl()", "false"),
        Y12_FETCHES_NO_BATCH_TWICE(CopyPlan.class, "long beginFetching(", "phase = last", "last = null; phase = last"),
        Y12_TRUSTS_A_NEW_CONNECTION(CopyPlan.class, "Step onResponse(", "ofSession != session", "false"),
        Y12_COMPARES_ONLY_OFFSETS(CopyPlan.class, "boolean isSame(", "ours.crc() == theirs.crc()", "true"),
        Y18_KEEPS_THE_PRODUCERS(ProducerStates.class, "void forgetAll(", "producers.clear();", ""),
        Y15_COPIES_AN_OFFSET_ABOVE_OUR_END(
                SourceGroup.class, "CopyOffsets copy(", "Math.min(at.offset(), report.end())", "at.offset()"),
        Y15_OVERWRITES_A_GROUP_WITH_MEMBERS(CopiedOffsets.class, "Errors validate(", "group.hasMembers()", "false"),
        Y15_OVERWRITES_A_CLIENTS_OFFSET(
                CopiedOffsets.class, "offsetRecords() {", "ownOffset(copied).isPresent()", "false"),
        Y15_SHOWS_CLIENTS_A_FOREIGN_EPOCH(CopiedOffsets.class, "int withoutMark(", "Position.NO_EPOCH", "leaderEpoch"),
        Y16_OVERWRITES_AN_OPENED_PARTITION(CopiedOffsets.class, "shareRecords() {", "present.token() == TOKEN", "true"),
        Y19_IGNORES_STOPS(PromotionCheck.class, "String ofCopy(", "stop != null", "false"),
        Y19_IGNORES_WAITS(PromotionCheck.class, "String ofCopy(", "copy.waitsFor() != null", "false"),
        Y19_IGNORES_PRODUCERS(PromotionCheck.class, "String ofCopy(", "copy.idleMs() < IDLE_MIN_MS", "false"),
        Y19_IGNORES_TRANSACTIONS(
                PromotionCheck.class, "String ofCopy(", "report.lastStableOffset() < report.end()", "false"),
        Y19_IGNORES_THE_LAG(PromotionCheck.class, "offsetsBeyondReports(Map", "report.end() < sourceEnd", "false"),
        Y19_IGNORES_MISSING_TOPICS(PromotionCheck.class, "ofTopics(", "plan.additions().keySet()", "List.<String>of()"),
        Y19_IGNORES_REPLACED_TOPICS(PromotionCheck.class, "ofTopics(", "plan.gone().values()", "List.<String>of()"),
        Y19_IGNORES_CONFLICTS(PromotionCheck.class, "ofTopics(", "plan.problems()", "List.of()"),
        Y19_IGNORES_MEMBERS(PromotionCheck.class, "ofGroups(", "group.hasMembers()", "false"),
        Y19_IGNORES_OPEN_COMMITS(PromotionCheck.class, "ofGroups(", "group.isCommitting()", "false");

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

        private Class<?> simulation() {
            if (type == PromotionCheck.class) {
                return PromotionSimulation.class;
            }
            return type == CopiedOffsets.class || type == SourceGroup.class
                    ? CopiedOffsetsSimulation.class
                    : CopySimulation.class;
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
                .firstFinding(flaw.simulation(), "play", SEEDS);

        assertThat(finding).as("what the simulation finds").isNotNull();
        System.out.println(flaw + " " + finding);
    }
}
