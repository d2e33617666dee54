package barnabas.log.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.log.directory.ReplicaRecord.AckedFrom;
import barnabas.log.directory.ReplicaRecord.Vote;
import barnabas.log.file.DurableFiles;
import barnabas.model.BrokerId;
import barnabas.model.Starts;
import barnabas.model.TopicIdPartition;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateLogTest {
    private static final Uuid TOPIC = Uuid.randomUuid();
    private static final TopicIdPartition PARTITION = partition(0);
    private static final Vote VOTE = new Vote(new BrokerId(2), Uuid.randomUuid());

    @TempDir
    Path root;

    /** Flushes that wait until the test runs them. */
    private final ArrayDeque<Runnable> flushes = new ArrayDeque<>();
    /** Retries that wait until the test runs them. */
    private final ArrayDeque<Runnable> retries = new ArrayDeque<>();

    @BeforeEach
    void makeFile() throws IOException {
        StateFile.create(root);
    }

    @Test
    void aChangeIsNeitherAcknowledgedNorVisibleBeforeItsFlush() {
        try (StateLog log = open()) {
            CompletableFuture<ReplicaRecord> answer =
                    log.update(PARTITION, state -> state.withVote(3, VOTE)).toCompletableFuture();
            assertThat(answer).isNotDone();
            assertThat(log.state(PARTITION)).isEqualTo(ReplicaRecord.NEW);
            runFlushes();
            assertThat(answer).isCompletedWithValue(log.state(PARTITION));
            assertThat(log.state(PARTITION).vote()).isEqualTo(VOTE);
        }
    }

    @Test
    void aReopenedFileHasAllChanges() {
        ReplicaRecord closed;
        try (StateLog log = open()) {
            log.update(PARTITION, state -> state.withVote(3, VOTE));
            log.update(PARTITION, state -> state.withStarts(Starts.at(7)).opened(BootId.current(), AckedFrom.DISK));
            log.update(PARTITION, state -> state.closed(20, 19));
            log.update(partition(1), state -> state.withTerm(9));
            runFlushes();
            closed = log.state(PARTITION);
        }
        try (StateLog log = open()) {
            assertThat(log.damage()).isEmpty();
            assertThat(log.state(PARTITION))
                    .isEqualTo(closed)
                    .isEqualTo(new ReplicaRecord(
                            3, VOTE, Starts.at(7), 20, 19, true, false, false, AckedFrom.DISK, BootId.current()));
            assertThat(log.state(partition(1)).term()).isEqualTo(9);
            assertThat(log.partitions()).containsExactlyInAnyOrder(PARTITION, partition(1));
        }
    }

    /** Rule U5. */
    @Test
    void entriesWithOneStartAndWithTwoShareAFrame() throws IOException {
        List<Starts> starts = List.of(new Starts(9, 0), Starts.at(7), new Starts(30, 20));
        try (StateLog log = open()) {
            for (int number = 0; number < starts.size(); number++) {
                Starts moved = starts.get(number);
                log.update(partition(number), state -> state.withStarts(moved));
            }
            runFlushes();
        }
        try (StateLog log = open()) {
            assertThat(IntStream.range(0, 3)
                            .mapToObj(number -> log.state(partition(number)).starts()))
                    .isEqualTo(starts);
        }
    }

    @Test
    void tenThousandVotesShareOneFlush() {
        FlakyChannel.Disk disk = new FlakyChannel.Disk();
        try (StateLog log = StateLog.open(root, flushes::add, disk, (pause, step) -> retries.add(step))) {
            List<CompletableFuture<ReplicaRecord>> answers = new ArrayList<>();
            for (int i = 0; i < 10_000; i++) {
                answers.add(log.update(partition(i), state -> state.withVote(1, VOTE))
                        .toCompletableFuture());
            }
            int before = disk.forces();
            runFlushes();
            assertThat(answers).allMatch(CompletableFuture::isDone);
            assertThat(disk.forces()).isEqualTo(before + 1);
        }
        try (StateLog log = open()) {
            assertThat(log.partitions()).hasSize(10_000);
        }
    }

    @Test
    void aRefusedChangeDoesNotAffectOthers() {
        try (StateLog log = open()) {
            log.update(PARTITION, state -> state.withVote(3, VOTE));
            Vote other = new Vote(new BrokerId(4), Uuid.randomUuid());
            CompletableFuture<ReplicaRecord> second =
                    log.update(PARTITION, state -> state.withVote(3, other)).toCompletableFuture();
            CompletableFuture<ReplicaRecord> third = log.update(PARTITION, state -> state.withStarts(Starts.at(5)))
                    .toCompletableFuture();
            runFlushes();
            assertThat(second).isCompletedExceptionally();
            assertThat(third.join())
                    .isEqualTo(ReplicaRecord.NEW.withVote(3, VOTE).withStarts(Starts.at(5)));
        }
    }

    @Test
    void aRemovedPartitionIsForgotten() {
        try (StateLog log = open()) {
            log.update(PARTITION, state -> state.withTerm(3));
            log.remove(PARTITION);
            runFlushes();
        }
        try (StateLog log = open()) {
            assertThat(log.partitions()).isEmpty();
            assertThat(log.state(PARTITION)).isEqualTo(ReplicaRecord.NEW);
        }
    }

    @Test
    void afterAFailedFlushAllChangesFailUntilTheFileIsWrittenAgain() {
        FlakyChannel.Disk disk = new FlakyChannel.Disk();
        try (StateLog log = StateLog.open(root, flushes::add, disk, (pause, step) -> retries.add(step))) {
            disk.failForces();
            var lost = log.update(PARTITION, state -> state.withTerm(1)).toCompletableFuture();
            runFlushes();
            assertThat(lost).isCompletedExceptionally();
            assertThat(log.update(PARTITION, state -> state.withTerm(2)).toCompletableFuture())
                    .isCompletedExceptionally();
            retries.remove().run();
            assertThat(log.update(PARTITION, state -> state.withTerm(3)).toCompletableFuture())
                    .as("the disk still fails")
                    .isCompletedExceptionally();
            disk.heal();
            retries.remove().run();
            var kept = log.update(PARTITION, state -> state.withVote(4, VOTE)).toCompletableFuture();
            runFlushes();
            assertThat(kept.join().vote()).isEqualTo(VOTE);
            assertThat(log.lost().toCompletableFuture()).isNotDone();
        }
        try (StateLog log = open()) {
            assertThat(log.damage()).isEmpty();
            assertThat(log.state(PARTITION).vote()).isEqualTo(VOTE);
        }
    }

    @Test
    void aFailureToCloseTheOldFileDoesNotUndoTheRecovery() {
        FlakyChannel.Disk disk = new FlakyChannel.Disk();
        StateLog log = StateLog.open(root, flushes::add, disk, (pause, step) -> retries.add(step));
        disk.failForces();
        log.update(PARTITION, state -> state.withTerm(1));
        runFlushes();
        disk.heal();
        disk.failCloses();

        retries.remove().run();

        assertThat(retries).isEmpty();
        var kept = log.update(PARTITION, state -> state.withTerm(2)).toCompletableFuture();
        runFlushes();
        assertThat(kept).isCompleted();
    }

    @Test
    void afterSeveralFailedRetriesTheFileIsReportedAsLostUntilItCanBeWrittenAgain() {
        FlakyChannel.Disk disk = new FlakyChannel.Disk();
        try (StateLog log = StateLog.open(root, flushes::add, disk, (pause, step) -> retries.add(step))) {
            disk.failForces();
            log.update(PARTITION, state -> state.withTerm(1));
            runFlushes();
            for (int tries = 0; tries < 5; tries++) {
                assertThat(log.lost().toCompletableFuture()).isNotDone();
                retries.remove().run();
            }
            assertThat(log.lost().toCompletableFuture()).isCompleted();

            disk.heal();
            retries.remove().run();
            assertThat(retries).isEmpty();
            assertThat(log.lost().toCompletableFuture()).isNotDone();
            var written = log.update(PARTITION, state -> state.withTerm(2)).toCompletableFuture();
            runFlushes();
            assertThat(written).isCompleted();
        }
    }

    /**
     * The previous process may have been killed between a write and its flush. A power failure could still remove what
     * it wrote.
     */
    @Test
    void theContentIsFlushedAgainBeforeItIsUsed() throws IOException {
        writeTerm(root, 5);
        FlakyChannel.Disk disk = new FlakyChannel.Disk();
        try (StateLog log = StateLog.open(root, flushes::add, disk, (pause, step) -> retries.add(step))) {
            assertThat(log.state(PARTITION).term()).isEqualTo(5);
            assertThat(disk.flushedBytes()).isEqualTo(Files.size(root.resolve("state.log")));
        }
    }

    /** On a full disk, records can be deleted only after their new log start was recorded. */
    @Test
    void aLogStartCanBeRecordedOnAFullDisk() {
        FlakyChannel.Disk disk = new FlakyChannel.Disk();
        try (StateLog log = StateLog.open(root, flushes::add, disk, (pause, step) -> retries.add(step))) {
            log.update(PARTITION, state -> state.withTerm(1));
            runFlushes();
            disk.fillBut(root.resolve("state.log.spare"));
            log.update(PARTITION, state -> state.withStarts(Starts.at(50)));
            runFlushes();
            assertThat(log.state(PARTITION).starts().localStart()).isEqualTo(50);
        }
        try (StateLog log = open()) {
            assertThat(log.state(PARTITION).starts().localStart()).isEqualTo(50);
        }
    }

    @Test
    void aFlushOnAFullDiskFailsOnlyItsOwnChanges() {
        FlakyChannel.Disk disk = new FlakyChannel.Disk();
        try (StateLog log = StateLog.open(root, flushes::add, disk, (pause, step) -> retries.add(step))) {
            disk.findNoRoomWhenFlushed();
            var refused = log.update(PARTITION, state -> state.withTerm(1)).toCompletableFuture();
            runFlushes();
            assertThat(refused).isCompletedExceptionally();
            disk.heal();
            var kept = log.update(PARTITION, state -> state.withTerm(2)).toCompletableFuture();
            runFlushes();
            assertThat(kept.join().term()).isEqualTo(2);
        }
    }

    @Property(tries = 40)
    void aTornLastFrameIsRemoved(@ForAll @IntRange(min = 1, max = 100) int kept) throws IOException {
        Path folder = Files.createTempDirectory("state");
        StateFile.create(folder);
        long whole = writeTerm(folder, 1);
        writeTerm(folder, 2);
        assertThat(Files.size(folder.resolve("state.log"))).isEqualTo(whole + 101);
        cut(folder, whole + kept);
        try (StateLog log = StateLog.open(folder, Runnable::run, UnaryOperator.identity(), (pause, step) -> {})) {
            assertThat(log.damage()).isEmpty();
            assertThat(log.state(PARTITION).term()).isEqualTo(1);
            assertThat(log.update(PARTITION, state -> state.withTerm(3)).toCompletableFuture())
                    .isDone();
        }
        try (StateLog log = StateLog.open(folder, Runnable::run, UnaryOperator.identity(), (pause, step) -> {})) {
            assertThat(log.state(PARTITION).term()).isEqualTo(3);
        }
        DurableFiles.deleteTree(folder);
    }

    @Property(tries = 40)
    void aFlippedBitBeforeTheLastFrameIsDamage(@ForAll @IntRange(min = 0, max = 8 * 117 - 1) int bit)
            throws IOException {
        Path folder = Files.createTempDirectory("state");
        StateFile.create(folder);
        writeTerm(folder, 1);
        writeTerm(folder, 2);
        Path file = folder.resolve("state.log");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bit / 8] ^= (byte) (1 << (bit % 8));
        Files.write(file, bytes);
        try (StateLog log = StateLog.open(folder, Runnable::run, UnaryOperator.identity(), (pause, step) -> {})) {
            assertThat(log.damage()).isPresent();
            assertThatThrownBy(() -> log.update(PARTITION, state -> state.withTerm(3))
                            .toCompletableFuture()
                            .join())
                    .hasMessageContaining("damaged");
        }
        assertThat(Files.readAllBytes(file)).isEqualTo(bytes);
        DurableFiles.deleteTree(folder);
    }

    @Test
    void aMissingFileIsDamage() throws IOException {
        Files.delete(root.resolve("state.log"));
        try (StateLog log = open()) {
            assertThat(log.damage()).contains("it is missing");
        }
    }

    @Test
    void aDamagedFileIsRenamedAndTheDirectoryGetsANewId() throws IOException {
        Path dir = root.resolve("broker");
        Uuid before;
        try (DataDirectory directory = DataDirectory.open(dir, new BrokerId(1), Optional.of("castle"))) {
            before = directory.meta().directoryId();
            Files.write(dir.resolve("state.log"), new byte[] {1, 2, 3});
            Path aside = directory.replaceDirectoryId(4711);
            assertThat(Files.readAllBytes(aside)).containsExactly(1, 2, 3);
            assertThat(aside).hasFileName("state.log.damaged-4711");
            assertThat(directory.meta().directoryId()).isNotEqualTo(before);
        }
        try (DataDirectory directory = DataDirectory.open(dir, new BrokerId(1), Optional.of("castle"));
                StateLog log = StateLog.open(directory, Runnable::run)) {
            assertThat(log.damage()).isEmpty();
            assertThat(directory.meta().directoryId()).isNotEqualTo(before);
            assertThat(directory.meta().voters())
                    .as("the founding voter keeps the old directory id")
                    .containsExactly(new DirectoryMeta.Voter(new BrokerId(1), before));
        }
    }

    @Test
    void aReplicaStaysMarkedAsDamagedUntilItIsRepaired() {
        try (StateLog log = open()) {
            log.update(
                    PARTITION, state -> state.withVote(3, VOTE).withFlushed(20).withStarts(Starts.at(7)));
            log.update(PARTITION, ReplicaRecord::asDamaged);
            log.update(
                    PARTITION,
                    state ->
                            state.opened(BootId.current(), AckedFrom.PAGE_CACHE).withFlushed(5));
            log.update(partition(1), ReplicaRecord::asContradicted);
            runFlushes();
        }
        try (StateLog log = open()) {
            ReplicaRecord state = log.state(PARTITION);
            assertThat(state.damaged()).isTrue();
            assertThat(state.ackedFrom()).isEqualTo(AckedFrom.PAGE_CACHE);
            assertThat(state.contradicted()).isFalse();
            assertThat(log.state(partition(1)).contradicted()).isTrue();
            assertThat(state.vote()).isEqualTo(VOTE);
            assertThat(state.starts().localStart()).isZero();
            assertThat(state.flushedOffset()).isEqualTo(5);
            log.update(PARTITION, sick -> sick.sound(BootId.current()));
            runFlushes();
            assertThat(log.state(PARTITION).damaged()).isFalse();
        }
    }

    @Test
    void outdatedEntriesAreRemovedByARewrite() throws IOException {
        try (StateLog log = open()) {
            electThousand(log, 1, 15);
        }
        // A thousand entries take 85,000 bytes, and 15 times as much was written.
        assertThat(Files.size(root.resolve("state.log"))).isLessThan(1 << 19);
        assertThat(root.resolve("state.log.new")).doesNotExist();
        try (StateLog log = open()) {
            assertThat(log.damage()).isEmpty();
            assertThat(log.partitions()).hasSize(1_000);
            assertThat(log.partitions())
                    .allMatch(partition -> log.state(partition).term() == 15);
        }
    }

    /** Writes one frame of 85,016 bytes for each term. */
    private void electThousand(StateLog log, int firstTerm, int lastTerm) {
        for (int term = firstTerm; term <= lastTerm; term++) {
            int next = term;
            for (int partition = 0; partition < 1_000; partition++) {
                log.update(partition(partition), state -> state.withTerm(next));
            }
            runFlushes();
        }
    }

    @Test
    void aRewriteThatFailsOnAFullDiskIsRepeatedLater() throws IOException {
        Path file = root.resolve("state.log");
        FlakyChannel.Disk disk = new FlakyChannel.Disk();
        try (StateLog log = StateLog.open(root, flushes::add, disk, (pause, step) -> retries.add(step))) {
            electThousand(log, 1, 12);
            disk.fillBut(100_000);
            electThousand(log, 13, 13); // the file exceeds 1 MiB, so a rewrite is due
            assertThat(log.state(PARTITION).term()).isEqualTo(13);
            assertThat(root.resolve("state.log.new")).doesNotExist();
            disk.heal();
            electThousand(log, 14, 24);
            assertThat(Files.size(file)).isGreaterThan(2_000_000);
            electThousand(log, 25, 27);
            assertThat(Files.size(file)).isLessThan(1 << 19);
        }
        try (StateLog log = open()) {
            assertThat(log.damage()).isEmpty();
            assertThat(log.partitions())
                    .hasSize(1_000)
                    .allMatch(partition -> log.state(partition).term() == 27);
        }
    }

    @Test
    void anInterruptedRewriteIsIgnored() throws IOException {
        writeTerm(root, 5);
        Files.writeString(root.resolve("state.log.new"), "half a rewrite");
        try (StateLog log = open()) {
            assertThat(log.state(PARTITION).term()).isEqualTo(5);
        }
    }

    @Test
    void changesAfterClosingFail() {
        StateLog log = open();
        log.close();
        assertThat(log.update(PARTITION, state -> state.withTerm(1)).toCompletableFuture())
                .isCompletedExceptionally();
    }

    @Test
    void onlyRecordsAcknowledgedFromThePageCacheBeforeARebootMayBeLost() {
        Uuid earlier = Uuid.randomUuid();
        Uuid now = Uuid.randomUuid();
        ReplicaRecord cached = ReplicaRecord.NEW.opened(earlier, AckedFrom.PAGE_CACHE);
        assertThat(cached.mayHaveLost(now, false))
                .as("independent of the topic's present settings")
                .isTrue();
        assertThat(cached.mayHaveLost(earlier, true)).isFalse();
        assertThat(cached.closed(5, 5).mayHaveLost(now, true)).isFalse();
        assertThat(ReplicaRecord.NEW.opened(earlier, AckedFrom.DISK).mayHaveLost(now, true))
                .isFalse();
    }

    @Test
    void withoutARecordedFlushModeTheTopicsSettingDecidesWhetherRecordsMayBeLost() {
        ReplicaRecord old = ReplicaRecord.NEW.opened(Uuid.randomUuid(), AckedFrom.UNKNOWN);
        assertThat(old.mayHaveLost(Uuid.randomUuid(), true)).isTrue();
        assertThat(old.mayHaveLost(Uuid.randomUuid(), false)).isFalse();
    }

    @Test
    void changingTheFlushSettingDoesNotHideLostRecords() {
        Uuid earlier = Uuid.randomUuid();
        Uuid now = Uuid.randomUuid();
        ReplicaRecord cached = ReplicaRecord.NEW.opened(earlier, AckedFrom.PAGE_CACHE);
        assertThat(cached.acking(AckedFrom.DISK, now).mayHaveLost(now, false)).isTrue();
        assertThat(cached.acking(AckedFrom.DISK, earlier).mayHaveLost(now, false))
                .isFalse();
    }

    @Test
    void aFullDiskFailsOnlyTheChangesThatDoNotFit() {
        FlakyChannel.Disk disk = new FlakyChannel.Disk();
        try (StateLog log = StateLog.open(root, flushes::add, disk, (pause, step) -> retries.add(step))) {
            log.update(PARTITION, state -> state.withTerm(1));
            runFlushes();
            disk.fillBut(1);
            CompletableFuture<ReplicaRecord> refused =
                    log.update(PARTITION, state -> state.withTerm(2)).toCompletableFuture();
            runFlushes();
            assertThat(refused).isCompletedExceptionally();
            assertThat(log.state(PARTITION).term()).isEqualTo(1);
            disk.heal();
            log.update(PARTITION, state -> state.withTerm(3));
            runFlushes();
            assertThat(log.state(PARTITION).term()).isEqualTo(3);
        }
        try (StateLog log = open()) {
            assertThat(log.damage()).isEmpty();
            assertThat(log.state(PARTITION).term()).isEqualTo(3);
        }
    }

    private StateLog open() {
        return StateLog.open(root, flushes::add, UnaryOperator.identity(), (pause, step) -> {});
    }

    private void runFlushes() {
        while (!flushes.isEmpty()) {
            flushes.remove().run();
        }
    }

    private static long writeTerm(Path folder, int term) throws IOException {
        try (StateLog log = StateLog.open(folder, Runnable::run, UnaryOperator.identity(), (pause, step) -> {})) {
            log.update(PARTITION, state -> state.withTerm(term));
        }
        return Files.size(folder.resolve("state.log"));
    }

    private static void cut(Path folder, long size) throws IOException {
        try (var channel = FileChannel.open(folder.resolve("state.log"), StandardOpenOption.WRITE)) {
            channel.truncate(size);
        }
    }

    private static TopicIdPartition partition(int partition) {
        return new TopicIdPartition(TOPIC, partition);
    }
}
