package barnabas.management.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.management.doctor.QueueState.Partition;
import barnabas.management.doctor.QueueState.Records;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StuckQueueTest {
    private static final Records LOCKED = new Records(0, 0, 10, 0, 0, 0);

    private static Partition due(int partition, double seconds, @Nullable Records records) {
        return new Partition("mails", "id", partition, 0L, 10L, 10L, seconds, records, 0, null, null, List.of(), 0);
    }

    private static String text(int members, Partition... partitions) {
        return StuckQueue.text(new QueueState("mailers", members, List.of(partitions)));
    }

    @Test
    void aQueueThatMovesOrHasNotBegunHasNoObstacle() {
        Partition notBegun = new Partition("mails", "id", 1, null, null, null, null, null, 0, null, null, List.of(), 0);

        assertThat(text(2, due(0, 299, LOCKED), notBegun))
                .isEqualTo("Share group mailers has 2 members, and a lag of 10 records in 2 partitions.\n");
    }

    @Test
    void theAdviceOnAnOldRecordDependsOnWhatItWaitsFor() {
        assertThat(text(0, due(0, 660, null)))
                .contains("a record of mails-0 has been due for 11 min", "has no members");
        assertThat(text(1, due(0, 660, null))).contains("no member fetches");
        assertThat(text(1, due(0, 660, LOCKED))).contains("consumers are slow");
        assertThat(text(1, due(0, 660, new Records(0, 0, 1, 9, 0, 0)))).contains("back-off");
        assertThat(text(1, due(0, 660, new Records(0, 10, 0, 0, 0, 0)))).contains("still poll");
    }

    @Test
    void failedRecordsAreNamedWithTheCommandThatSendsThemBack() {
        Partition failed = new Partition("mails", "id", 0, 10L, 10L, 0L, 0.0, null, 0, null, null, List.of(), 7);

        assertThat(text(1, failed))
                .contains(
                        "7 records of mails-0 have failed in all their attempts", "`barnabas group redeliver mailers`");
    }

    @Test
    void blockedDeadLettersAreNamedRatherThanTheFullPartitionThatTheyCause() {
        Partition both = new Partition(
                "mails", "id", 0, 0L, 10L, 10L, 660.0, LOCKED, 0, "10000 are open", "no \u001b[2Jtopic", List.of(), 0);

        assertThat(text(1, both))
                .contains("dead letters of mails-0 cannot be written: no ")
                .doesNotContain("10000", "\u001b");
    }

    @Test
    void partitionsWithTheSameObstacleShareALine() {
        Partition silent = new Partition("mails", "id", 3, 0L, null, null, null, null, 0, null, null, List.of(), 0);

        assertThat(text(0, due(0, 660, null), due(1, 700, null), due(2, 800, null), silent)
                        .lines())
                .containsExactly(
                        "Share group mailers has 0 members, and a lag of at least 30 records in 4 partitions.",
                        "Problem: a record of mails-0 has been due for 11 min; likewise in 2 more partitions",
                        "  -> the group has no members: start a consumer, or delete the group",
                        "Problem: the leader of mails-3 does not answer",
                        "  -> `barnabas why` with the partition shows the reason");
    }

    @Test
    void theLagOfSilentLeadersIsUnknownAndNotZero() {
        assertThat(text(1, new Partition("mails", "id", 3, 0L, null, null, null, null, 0, null, null, List.of(), 0)))
                .contains("and an unknown lag in 1 partitions");
    }
}
