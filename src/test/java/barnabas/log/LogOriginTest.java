package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import barnabas.log.directory.ReplicaRecord.Vote;
import barnabas.model.BrokerId;
import barnabas.model.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The start of a log, its epochs, and its reset (rules L1, L3, M6). */
class LogOriginTest {
    private static final LogOptions SMALL =
            LogOptions.DEFAULT.withSegmentBytes(2_000).withIndexIntervalBytes(256);
    private static final List<Vote> VOTERS =
            List.of(new Vote(new BrokerId(1), new Uuid(1, 1)), new Vote(new BrokerId(2), new Uuid(2, 2)));

    @TempDir
    Path folder;

    private PartitionLog open() throws IOException {
        return Logs.open(folder.resolve("t-0"), SMALL, 0);
    }

    private static void fill(PartitionLog log, int batches, int epoch) throws IOException {
        for (int i = 0; i < batches; i++) {
            long end = log.endOffset();
            log.append(Batches.one(end, epoch, 3, 100), end);
        }
    }

    @Test
    void aNewLogHasNoEpochsAndNoRecordedVoters() throws IOException {
        try (PartitionLog log = open()) {
            assertThat(log.origin()).isEqualTo(new LogOrigin(Position.START, List.of()));
            assertThat(log.view().epochStarts()).isEmpty();
        }
    }

    @Test
    void epochStartsHaveTheFirstOffsetOfEachEpoch() throws IOException {
        try (PartitionLog log = open()) {
            fill(log, 10, 2);
            fill(log, 1, 3);
            fill(log, 10, 7);
            assertThat(log.view().epochStarts()).containsExactly(entry(0L, 2), entry(30L, 3), entry(33L, 7));
        }
    }

    /** Rule U5. */
    @Test
    void anExplicitLogStartSurvivesARestartAndAReset() throws IOException {
        LogOrigin dropped = new LogOrigin(new Position(2, 30), VOTERS, 12);
        LogOrigin reset = new LogOrigin(new Position(5, 90), VOTERS, 0);
        try (PartitionLog log = open()) {
            fill(log, 20, 2);
            log.advanceStart(dropped, () -> {});
        }
        try (PartitionLog again = open()) {
            assertThat(again.origin()).isEqualTo(dropped);
            again.reset(reset);
        }
        try (PartitionLog again = open()) {
            assertThat(again.origin()).isEqualTo(reset);
        }
    }

    @Test
    void anEpochThatBeganBelowTheLogStartCountsFromTheLogStart() throws IOException {
        try (PartitionLog log = open()) {
            fill(log, 10, 2);
            fill(log, 10, 4);
            log.advanceStart(new LogOrigin(new Position(4, 33), VOTERS), () -> {});
            assertThat(log.view().epochStarts()).containsExactly(entry(33L, 4));
            assertThat(log.origin()).isEqualTo(new LogOrigin(new Position(4, 33), VOTERS));
        }
        try (PartitionLog again = open()) {
            assertThat(again.origin()).isEqualTo(new LogOrigin(new Position(4, 33), VOTERS));
        }
    }

    @Test
    void retentionKeepsTheVotersAtTheLogStart() throws IOException {
        try (PartitionLog log = open()) {
            fill(log, 20, 2);
            log.advanceStart(new LogOrigin(new Position(log.view().epochBelow(6), 6), VOTERS), () -> {});
            log.advanceStart(30);
            assertThat(log.origin().voters()).isEqualTo(VOTERS);
        }
    }

    @Test
    void aResetLogIsEmptyAndContinuesAtItsNewStart() throws IOException {
        LogOrigin origin = new LogOrigin(new Position(5, 1_000), VOTERS);
        try (PartitionLog log = open()) {
            fill(log, 20, 2);
            LogView before = log.view();
            log.reset(origin);
            assertThat(log.position()).isEqualTo(origin.position());
            assertThat(log.startOffset()).isEqualTo(1_000);
            // A reader of the old log finds nothing, and never gets bytes of the new log.
            fill(log, 1, 6);
            assertThat(before.read(0, 10_000, 60, true)).isEqualTo(ReadResult.NOTHING);
            log.flush();
        }
        try (PartitionLog again = open()) {
            assertThat(again.origin()).isEqualTo(origin);
            assertThat(again.endOffset()).isEqualTo(1_003);
        }
    }

    @Test
    void anInterruptedResetIsCompletedWhenTheLogIsOpenedAgain() throws IOException {
        try (PartitionLog log = open()) {
            fill(log, 20, 2);
            log.flush();
        }
        LogOrigin origin = new LogOrigin(new Position(5, 1_000), VOTERS);
        ResetFile.write(folder.resolve("t-0"), origin);
        try (PartitionLog again = open()) {
            assertThat(again.position()).isEqualTo(origin.position());
            assertThat(again.origin()).isEqualTo(origin);
        }
        assertThat(Files.exists(folder.resolve("t-0").resolve(ResetFile.NAME))).isFalse();
    }
}
