package barnabas.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.serialization.SerializationExtension;
import barnabas.journal.JournalDriver.Replayed;
import barnabas.log.FaultyDisk;
import barnabas.log.LogFailedException;
import barnabas.log.SegmentFiles;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JournalDurabilityTest {
    private static final String PID = "actor|1";

    @TempDir
    Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"acked", "os"})
    void acknowledgedEventsAreThereAfterARestart(String flush) {
        try (var journal = new JournalDriver(JournalDriver.config(dir, flush), "barnabas.journal")) {
            journal.writeEach(PID, 1, 100);
        }
        try (var journal = new JournalDriver(JournalDriver.config(dir, flush), "barnabas.journal")) {
            Replayed replayed = journal.replay(PID);
            assertThat(replayed.events()).hasSize(100);
            assertThat(replayed.payloads()).first().isEqualTo("a-1");
            assertThat(replayed.payloads()).last().isEqualTo("a-100");
            journal.writeEach(PID, 101, 101);
        }
    }

    @Test
    void deletionAndTheHighestSequenceNumberOutliveARestart() {
        try (JournalDriver journal = JournalDriver.open(dir)) {
            journal.writeEach(PID, 1, 5);
            journal.writeEach("other", 1, 5);
            journal.deleteTo(PID, Long.MAX_VALUE);
            journal.deleteTo("other", 3);
        }
        try (JournalDriver journal = JournalDriver.open(dir)) {
            assertThat(journal.replay(PID).events()).isEmpty();
            assertThat(journal.replay(PID).highestSequenceNr()).isEqualTo(5);
            assertThat(journal.replay("other").sequenceNrs()).containsExactly(4L, 5L);
        }
    }

    /** If the process or the machine dies between a write and its flush, any part of the write may be on disk. */
    @ParameterizedTest
    @ValueSource(ints = {1, 60, 61, 62, 200})
    void aTornAtomicWriteIsLostAsAWhole(int left) throws IOException {
        long before;
        try (JournalDriver journal = JournalDriver.open(dir)) {
            journal.writeEach(PID, 1, 2);
            before = Files.size(segment());
            journal.write(List.of(journal.atomic(
                    journal.event(PID, 3, "x"), journal.event(PID, 4, "y"), journal.event(PID, 5, "z"))));
        }
        assertThat(Files.size(segment())).isGreaterThan(before + left);
        try (FileChannel file = FileChannel.open(segment(), StandardOpenOption.WRITE)) {
            file.truncate(before + left);
        }
        try (JournalDriver journal = JournalDriver.open(dir)) {
            Replayed replayed = journal.replay(PID);
            assertThat(replayed.payloads()).containsExactly("a-1", "a-2");
            assertThat(replayed.highestSequenceNr()).isEqualTo(2);
            journal.writeEach(PID, 3, 3);
        }
    }

    private EventLog eventLog(JournalDriver actor, SegmentFiles files) {
        return new EventLog(
                PID,
                new EventFolder(dir),
                new JournalSettings(dir, true, 1 << 20, 10),
                files,
                new EventCodec(SerializationExtension.get(actor.system), InstantSource.system()),
                new LongAdder());
    }

    @Test
    void afterAFailedWriteNoLaterEventIsStoredUntilTheRecoveryEvenIfTheLogWasClosed() throws IOException {
        var oneOpenLog = ConfigFactory.parseString("barnabas.journal.open-logs-max = 1")
                .withFallback(JournalDriver.config(dir, "acked"));
        try (var journal = new JournalDriver(oneOpenLog, "barnabas.journal")) {
            assertThat(journal.replay(PID).highestSequenceNr()).isZero();
            Path folder = dir.resolve("events").resolve(PersistenceIdFolder.name(PID));
            assertThat(folder).as("a recovery creates no folder").doesNotExist();

            Files.createSymbolicLink(folder, dir.resolve("nowhere"));
            JournalDriver.expectFailed(journal.write(List.of(journal.atomic(journal.event(PID, 1, "lost")))));
            Files.delete(folder);
            journal.writeEach("other", 1, 1);

            assertThat(JournalDriver.expectFailed(journal.write(List.of(journal.atomic(journal.event(PID, 2, "b"))))))
                    .hasMessageContaining("has lost an earlier write");
            assertThat(journal.replay(PID).events()).isEmpty();
            journal.writeEach(PID, 1, 1);
        }
    }

    @Test
    void afterAFailedFlushTheActorWritesAgainOnceItHasRecovered() throws IOException {
        FaultyDisk disk = new FaultyDisk();
        SegmentFiles files = disk.files();
        try (JournalDriver actor = JournalDriver.open(dir)) {
            EventLog log = eventLog(actor, files);
            log.write(List.of(actor.atomic(actor.event(PID, 1, "a"))));
            disk.forceFails = true;
            assertThatThrownBy(() -> log.write(List.of(actor.atomic(actor.event(PID, 2, "b")))))
                    .isInstanceOf(LogFailedException.class);
            disk.forceFails = false;
            assertThatThrownBy(() -> log.write(List.of(actor.atomic(actor.event(PID, 3, "c")))))
                    .as("sent before the actor knew of the failure")
                    .isInstanceOf(LogFailedException.class);
            long next = log.highestSequenceNr() + 1;
            assertThat(log.write(List.of(actor.atomic(actor.event(PID, next, "d")))))
                    .containsExactly(Optional.empty());
            log.close();
            assertThat(files.openCount()).isZero();
        }
    }

    @Test
    void damageInTheMiddleFailsTheRecoveryWithItsReason() throws IOException {
        try (JournalDriver journal = JournalDriver.open(dir)) {
            journal.writeEach(PID, 1, 3);
            journal.writeEach("other", 1, 1);
        }
        byte[] bytes = Files.readAllBytes(segment());
        bytes[80] ^= 1;
        Files.write(segment(), bytes);
        try (JournalDriver journal = JournalDriver.open(dir)) {
            assertThat(journal.replayFailure(PID)).hasMessageContaining("00000000000000000000.log");
            assertThat(journal.replay("other").sequenceNrs()).containsExactly(1L);
        }
    }

    @Test
    void aFolderInUseFailsRecoveriesWithItsReason() {
        try (JournalDriver first = JournalDriver.open(dir);
                JournalDriver second = JournalDriver.open(dir)) {
            first.writeEach(PID, 1, 1);
            assertThat(second.replayFailure(PID)).hasMessageContainingAll(dir.toString(), "in use");
            first.writeEach(PID, 2, 2);
        }
    }

    @Test
    void recoveriesFailWithTheNameOfAWrongSetting() {
        try (var journal = new JournalDriver(ConfigFactory.parseString("akka.loglevel = OFF"), "barnabas.journal")) {
            assertThat(journal.replayFailure(PID)).hasMessageContaining("barnabas.journal.dir");
        }
    }

    @Test
    void thereMayBeMoreActorsThanOpenLogs() {
        var config = ConfigFactory.parseString("barnabas.journal.open-logs-max = 3")
                .withFallback(JournalDriver.config(dir, "acked"));
        try (var journal = new JournalDriver(config, "barnabas.journal")) {
            for (int sequenceNr = 1; sequenceNr <= 3; sequenceNr++) {
                for (int actor = 0; actor < 20; actor++) {
                    journal.writeEach("actor" + actor, sequenceNr, sequenceNr);
                }
            }
            for (int actor = 0; actor < 20; actor++) {
                assertThat(journal.replay("actor" + actor).sequenceNrs()).containsExactly(1L, 2L, 3L);
            }
        }
    }

    @Test
    void journalsOfDifferentConfigPathsHaveTheirOwnFolders() {
        var config = ConfigFactory.parseString(
                        "barnabas.other.journal = ${barnabas.journal} { dir = \"" + dir.resolve("other") + "\" }")
                .withFallback(JournalDriver.config(dir, "acked"))
                .withFallback(ConfigFactory.defaultReference())
                .resolve();
        try (var one = new JournalDriver(config, "barnabas.other.journal")) {
            one.writeEach(PID, 1, 2);
        }
        try (JournalDriver plain = JournalDriver.open(dir)) {
            assertThat(plain.replay(PID).highestSequenceNr()).isZero();
        }
        try (JournalDriver other = JournalDriver.open(dir.resolve("other"))) {
            assertThat(other.replay(PID).highestSequenceNr()).isEqualTo(2);
        }
    }

    private Path segment() throws IOException {
        try (Stream<Path> files = Files.list(dir.resolve("events").resolve(PersistenceIdFolder.name(PID)))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
