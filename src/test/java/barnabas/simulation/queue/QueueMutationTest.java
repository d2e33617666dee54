package barnabas.simulation.queue;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.simulation.Mutant;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Breaks each safety rule of queues in turn. The simulation must then fail within a limited number of seeds. */
@Tag("mutation")
class QueueMutationTest {
    private static final int SEEDS = 500;
    private static final String STATES = "group.ShareStates";

    enum Flaw {
        Q7_IGNORES_THE_TOKEN(STATES, "void save(", " || current.token() != save.state().token()", ""),
        Q7_IGNORES_THE_SEQUENCE_NUMBER(STATES, "void save(", "save.state().sequence() <= current.sequence()", "false"),
        Q7_SAVE_IGNORES_WRITES_UNDER_WAY(STATES, "void save(", "entry.latest", "entry.committed"),
        Q7_OPEN_IGNORES_WRITES_UNDER_WAY(STATES, "void open(", "entry.latest", "entry.committed"),
        Q8_TRUSTS_DROP("queue.Deliveries", "void saveToDetectReset(", "open != null", "false"),
        Q11_DELIVERS_BEFORE_THE_START_IS_DURABLE(
                STATES,
                "void open(",
                "write(open.partition(), state, new Answer(ticket, new OpenedShare(Errors.NONE, state)), out);",
                """
                Answer answer = new Answer(ticket, new OpenedShare(Errors.NONE, state));
                if (before == null) out.answer(ticket, answer.response());
                out.write(new Write(group, false, records(open.partition(), state), before == null ? List.of() : List.of(answer)));
                """),
        Q11_SETS_THE_CURSOR_BACK_TO_AN_OLD_END("queue.SharePartition", "Errors onOpened(", " || !log.canServe()", ""),
        Q13_LOCKS_WITHOUT_A_LEASE("queue.Fetches", "boolean lockInPartition(", "!log.canServe()", "false"),
        Q13_MISSES_NEW_RECORDS("queue.Deliveries", "void onLogChanged(", "fetches.hasWaiting()", "false"),
        Q14_NAMES_WHAT_WAS_NOT_READ(
                "queue.Locks", "> keepLocksInResponse(", "ticket, found.inResponse(),", "ticket, locked,"),
        Q17_CONFIRMS_WITH_AN_EARLIER_SAVE(
                "queue.Saves", "void onCommitted(", " && waiters.getFirst().change() <= savedChange", ""),
        Q18_DOES_NOT_REPEAT_THE_BASE("queue.Saves", "void onFailed(", "? base : null", "? base : base"),
        Q22_LOCKS_BEFORE_IT_HAS_ALL_KEYS("queue.OpenRecords", "boolean mayLock(", "unreadKeyCount == 0 && ", ""),
        Q23_FREES_A_KEY_BEFORE_THE_SAVE(
                "queue.KeyOrder",
                "void chooseNext(",
                "queue.locked == 0 && queue.unsavedEnds == 0",
                "queue.locked == 0"),
        Q26_FORGETS_THE_MARK("queue.DelayedRecords", "void rebuild(", " && isAfterLastDequeued(due)", ""),
        Q26_DELAYS_A_RECORD_BEFORE_THE_MARK(
                "queue.Intake", "boolean takeIn(", "delayed.isAfterLastDequeued(due)", "true"),
        Q30_WRITES_A_LETTER_BEFORE_THE_SAVE(
                "queue.DeadRecords", "> savedAsDead(", "run.diedInChange <= saves.savedChange()", "true"),
        Q30_FINISHES_WITHOUT_A_LETTER("queue.Deliveries", "void onLettersWritten(", ".subList(0, count)", ""),
        Q39_GIVES_A_LAST_DELIVERY_TO_A_BUSY_MEMBER(
                "queue.LockCounts", "boolean hasLocks(", "all.containsKey(member)", "false"),
        Q39_GIVES_RECORDS_BESIDE_A_LAST_DELIVERY(
                "queue.LockCounts", "boolean holdsLastDelivery(", "lastDeliveries.containsKey(member)", "false"),
        Q40_SAVES_NO_FAILED_RECORDS("queue.Saves", "void markBaseChanged(", "needsBase = true", "needsBase = false"),
        Q40_DROPS_WITHOUT_AN_EVENT("queue.DeadRecords", "void dropIfDue(", "context.step().dropped().add", "List.of");

        private final String type;
        private final String method;
        private final String text;
        private final String replacement;

        Flaw(String type, String method, String text, String replacement) {
            this.type = "barnabas." + type;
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
