package barnabas.management.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.management.mirrors.MirrorViews;
import barnabas.management.mirrors.MirrorViews.MirrorPartition;
import barnabas.management.mirrors.MirrorViews.MirrorProblem;
import java.util.List;
import org.junit.jupiter.api.Test;

class MirrorChecksTest {
    private final DoctorReport findings = new DoctorReport();

    private static MirrorPartition partition(String state, String reason, Double lagSeconds) {
        return new MirrorPartition("orders", 0, state, reason, 5L, 5L, 0L, lagSeconds, null, 5L);
    }

    private void check(
            double groupsAge, List<String> fileFaults, List<MirrorProblem> problems, MirrorPartition... partitions) {
        new MirrorChecks(findings)
                .check(new MirrorViews.Mirror(
                        new MirrorViews.MirrorSummary("main", "id", ".*", "", null, false, 1, 0, 0, "answers"),
                        new MirrorViews.CopyProgress(5, 0L, 0L, 0.4, null, "The figures."),
                        null,
                        problems,
                        1,
                        List.of(),
                        groupsAge,
                        fileFaults,
                        List.of(partitions),
                        List.of(),
                        1.0,
                        List.of()));
    }

    @Test
    void aShortWaitAndARefusedSettingAreNoProblems() {
        check(
                5,
                List.of(),
                List.of(new MirrorProblem("orders", "setting", "no")),
                partition(MirrorViews.WAITING, "away", 9.0));

        assertThat(findings.text()).startsWith("ok   mirror main: topics that it copies: 1. The figures.\n");
    }

    @Test
    void eachFaultIsNamedWithItsReason() {
        check(
                61,
                List.of("On broker 2, the file is missing"),
                List.of(new MirrorProblem("jobs", "conflict", "the name is taken")),
                partition(MirrorViews.STOPPED, "it is gone", null),
                partition(MirrorViews.WAITING, "away", 61.0),
                partition(MirrorViews.COPYING, null, 600.0),
                partition(MirrorViews.PROMOTING, null, null));

        assertThat(findings.text())
                .contains(
                        "BAD  mirror main: On broker 2, the file is missing",
                        "BAD  mirror main: jobs is not copied: the name is taken",
                        "BAD  mirror main: partitions have stopped: 1, such as orders-0: it is gone",
                        "may lack more than a minute: 1, such as orders-0: away",
                        "note mirror main: partitions are more than a minute behind",
                        "BAD  mirror main: the promotion is not complete",
                        "last copied 61 s ago")
                .endsWith("6 problems found.\n");
    }
}
