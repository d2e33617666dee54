package barnabas.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorRef;
import akka.persistence.AtomicWrite;
import akka.persistence.JournalProtocol.LoopMessageSuccess;
import akka.persistence.JournalProtocol.WriteMessageSuccess;
import akka.persistence.NonPersistentRepr;
import akka.persistence.PersistentEnvelope;
import akka.persistence.PersistentRepr;
import barnabas.journal.JournalDriver.Replayed;
import barnabas.journal.PartitionEvent.BatchAppended;
import barnabas.journal.PartitionEvent.BatchesReplayed;
import barnabas.journal.PartitionEvent.Restored;
import barnabas.log.AbortedTransaction;
import barnabas.log.Flusher;
import barnabas.log.HangingDisk;
import barnabas.log.LogOptions;
import barnabas.log.LogStart;
import barnabas.log.PartitionLog;
import barnabas.log.SegmentFiles;
import barnabas.log.flush.FlushLogs;
import barnabas.log.producer.Checkpoint;
import barnabas.log.producer.ProducerStates;
import barnabas.model.BrokerId;
import barnabas.model.Position;
import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.ControlBatches.EndMarker;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PartitionJournalActorTest {
    private final SegmentFiles files = new SegmentFiles(SegmentFiles.OPEN_MAX);
    private Path dir;
    private JournalDriver journal;
    private PartitionPersistenceId id;
    private String pid;

    @BeforeAll
    void start(@TempDir Path temp) {
        dir = temp;
        journal = JournalDriver.ofPartitions(dir);
    }

    @AfterAll
    void stop() {
        journal.close();
    }

    @BeforeEach
    void recoverANewPartition() {
        id = partition("orders");
        pid = id.value();
        recover();
    }

    private static PartitionPersistenceId partition(String topic) {
        return new PartitionPersistenceId(new BrokerId(1), topic, 3, Uuid.randomUuid());
    }

    private Replayed recover() {
        return recover(id);
    }

    /** Prepares and recovers a log, as a replica does for its writer. */
    private Replayed recover(PartitionPersistenceId id) {
        logs().prepare(id, opening(LogStart.NEW, files));
        return journal.replay(id.value());
    }

    private OpenLogs.Opening opening(LogStart recorded, SegmentFiles on) {
        return new OpenLogs.Opening(LogOptions.DEFAULT, recorded, on, FlushLogs.unused(dir));
    }

    @Test
    void batchesAreWrittenUnchangedAndEveryByteIsCounted() throws IOException {
        long before = logs().bytesWritten();
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        for (int offset = 0; offset < 6; offset += 2) {
            sent.writeBytes(batch(offset, 0, 2).array());
        }
        append(1, batch(0, 0, 2), batch(2, 0, 2));
        append(3, batch(4, 0, 2));
        assertThat(segmentBytes()).isEqualTo(sent.toByteArray());
        assertThat(logs().bytesWritten() - before).isEqualTo(sent.size());
        assertThat(open(id).log().endOffset()).isEqualTo(6);
        assertThat(open(id).log().flushedOffset()).isZero();
    }

    @Test
    void recoveryReplaysHeadersOnly() {
        append(1, batch(0, 0, 2), batch(2, 1, 3));
        reopen();
        Replayed replayed = journal.replay(pid);
        assertThat(replayed.payloads())
                .containsExactly(
                        new BatchesReplayed(List.of(header(batch(0, 0, 2)), header(batch(2, 1, 3))), Map.of()));
        assertThat(replayed.sequenceNrs()).containsExactly(2L);
        assertThat(replayed.highestSequenceNr()).isEqualTo(2);
        append(3, batch(5, 1, 1));
        assertThat(journal.replay(pid, 3, Long.MAX_VALUE, Long.MAX_VALUE).payloads())
                .hasSize(1);
        assertThat(journal.replay(pid, 1, 2, 1).sequenceNrs()).containsExactly(1L);
    }

    /** Rule X31: headers do not show it. */
    @Test
    void recoveryShowsWhetherMarkersCommitOrAbort() {
        append(1, transactional(0), abortMarker(1));
        reopen();
        assertThat(journal.replay(pid).payloads())
                .containsExactly(new BatchesReplayed(
                        List.of(header(transactional(0)), header(abortMarker(1))),
                        Map.of(1L, new EndMarker(false, 0))));
    }

    @Test
    void recoveryBeginsWithTheCheckpoint() throws Exception {
        append(1, batch(0, 0, 2), batch(2, 1, 3));
        append(3, batch(5, 1, 1));
        Checkpoint checkpoint = new Checkpoint(new Position(1, 5), 2, ProducerStates.Snapshot.EMPTY);
        await(open(id).checkpoint(checkpoint));
        reopen();
        Replayed replayed = journal.replay(pid);
        assertThat(replayed.payloads()).first().isEqualTo(new Restored(checkpoint));
        assertThat(replayed.sequenceNrs()).containsExactly(2L, 3L);
        assertThat(replayed.highestSequenceNr()).isEqualTo(3);
        append(4, batch(6, 1, 1));
    }

    @Test
    void abortedTransactionsAreKnownAfterARestart() throws Exception {
        append(1, transactional(0), abortMarker(1), transactional(2), abortMarker(3));
        await(open(id).checkpoint(new Checkpoint(new Position(0, 2), 2, ProducerStates.Snapshot.EMPTY)));
        List<AbortedTransaction> both = List.of(new AbortedTransaction(7, 0, 1, 2), new AbortedTransaction(7, 2, 3, 4));
        assertThat(open(id).log().view().abortedTransactions(0, 4)).isEqualTo(both);
        reopen();
        assertThat(open(id).log().view().abortedTransactions(0, 4)).isEqualTo(both);
    }

    private static ByteBuffer transactional(long offset) {
        BatchFields fields = new BatchFields(offset, 0, 7, (short) 0, 0, true, false);
        return RecordBatches.build(fields, List.of(LogRecord.of(1_000, null, null)));
    }

    private static ByteBuffer abortMarker(long offset) {
        ByteBuffer marker = ControlBatches.endMarker(1_000, 7, (short) 0, new EndMarker(false, 0));
        BatchHeader.stampOffset(marker, 0, offset);
        BatchHeader.stampEpoch(marker, 0, 0);
        return marker;
    }

    @Test
    void aCheckpointBeyondTheEndOfTheLogIsIgnored() throws Exception {
        append(1, batch(0, 0, 2), batch(2, 1, 3));
        await(open(id).checkpoint(new Checkpoint(new Position(1, 5), 2, ProducerStates.Snapshot.EMPTY)));
        journal.close();
        cutSegmentTo(batch(0, 0, 2).remaining());
        open();
        assertThat(journal.replay(pid).payloads())
                .containsExactly(new BatchesReplayed(List.of(header(batch(0, 0, 2))), Map.of()));
        append(2, batch(2, 2, 9));
        reopen();
        assertThat(journal.replay(pid).highestSequenceNr()).isEqualTo(2);
    }

    @Test
    void theTornEndOfALogIsCutOff() throws IOException {
        append(1, batch(0, 0, 2), batch(2, 0, 3));
        journal.close();
        cutSegmentTo(batch(0, 0, 2).remaining() + 70);
        open();
        assertThat(journal.replay(pid).highestSequenceNr()).isEqualTo(1);
        append(2, batch(2, 1, 1));
    }

    @Test
    void aDamagedLogFailsTheRecoveryWithItsReason() throws Exception {
        append(1, batch(0, 0, 2));
        open(id).log().flush();
        journal.close();
        cutSegmentTo(30);
        journal = JournalDriver.ofPartitions(dir);
        logs().prepare(id, opening(new LogStart(0, 2), files));
        assertThat(journal.replayFailure(pid)).hasMessageContaining("flushed");
        assertThat(logs().find(id)).isEmpty();
        assertThat(JournalDriver.expectFailed(journal.write(writes(1, batch(0, 0, 1)))))
                .hasMessageContaining("no open log");
    }

    @Test
    void aWriteThatExpectsAnotherLogEndIsRefused() {
        append(1, batch(0, 0, 2));
        assertThat(JournalDriver.expectFailed(journal.write(writes(2, batch(3, 0, 1)))))
                .hasMessageContainingAll("ends at=2", "expected=3");
        append(2, batch(2, 0, 1));
    }

    @Test
    void aLateWriteOfAnEarlierIncarnationIsRefused() {
        append(1, batch(0, 0, 2));
        String former = journal.writer;
        journal.replay(pid);
        assertThat(JournalDriver.expectFailed(journal.write(writes(2, batch(2, 0, 1)))))
                .hasMessageContaining("earlier incarnation");
        journal.writer = "the new one";
        append(2, batch(2, 0, 1));
        journal.writer = former;
        assertThat(JournalDriver.expectFailed(journal.write(writes(3, batch(3, 0, 1)))))
                .hasMessageContaining("earlier incarnation");
        journal.writer = "the new one";
        append(3, batch(3, 0, 1));
    }

    @Test
    void afterATruncationWritesAreRefusedUntilTheNextRecovery() throws Exception {
        append(1, batch(0, 0, 2), batch(2, 0, 3));
        await(open(id).checkpoint(new Checkpoint(new Position(0, 5), 2, ProducerStates.Snapshot.EMPTY)));
        OpenLog before = open(id);
        await(before.truncate(2));
        assertThat(logs().find(id)).isEmpty();
        assertThat(JournalDriver.expectFailed(journal.write(writes(3, batch(2, 1, 1)))))
                .hasMessageContaining("no open log");
        assertThat(journal.replay(pid).payloads())
                .containsExactly(new BatchesReplayed(List.of(header(batch(0, 0, 2))), Map.of()));
        assertThatThrownBy(() -> await(before.truncate(0))).hasMessageContaining("no longer open");
        journal.writer = "the next";
        append(2, batch(2, 1, 1));
    }

    @Test
    void aLogThatIsClosedAfterATruncationCanBeReleased() throws Exception {
        append(1, batch(0, 0, 2), batch(2, 0, 3));
        OpenLog log = open(id);
        await(log.truncate(2));
        await(log.release());
        assertThatThrownBy(() -> log.log().flush()).hasMessageContaining("closed");
    }

    /** Rule L7. */
    @Test
    void theNextRecoveryReopensAFailedLog() {
        append(1, batch(0, 0, 2));
        open(id).log().close(); // refuses everything from now on, as after a failed write
        assertThat(JournalDriver.expectFailed(journal.write(writes(2, batch(2, 0, 1)))))
                .hasMessageContaining("closed");
        recover();
        journal.writer = "the next";
        append(2, batch(2, 0, 1));
    }

    @Test
    void aReleasedLogIsClosedAndOpensAgain() throws Exception {
        append(1, batch(0, 0, 2));
        OpenLog released = open(id);
        await(released.release());
        assertThat(logs().find(id)).isEmpty();
        assertThatThrownBy(() -> released.log().append(new ByteBuffer[] {batch(2, 0, 1)}, 2))
                .hasMessageContaining("closed");
        assertThat(JournalDriver.expectFailed(journal.write(writes(2, batch(2, 0, 1)))))
                .hasMessageContaining("no open log");
        assertThat(journal.replayFailure(pid))
                .as("the late recovery of a writer whose log has been released")
                .hasMessageContaining("cannot recover, because its log was not prepared");
        recover();
        journal.writer = "the next";
        append(2, batch(2, 0, 1));
    }

    @Test
    void aWriteThatWaitsDelaysNoOtherPartition() throws Exception {
        append(1, batch(0, 0, 2));
        PartitionPersistenceId other = partition("other");
        recover(other);
        CountDownLatch finish = new CountDownLatch(1);
        CompletionStage<Long> start = open(id).exclusively(log -> {
            awaitLatch(finish);
            log.advanceStart(1);
            return log.startOffset();
        });
        List<AtomicWrite> waits = writes(2, batch(2, 0, 1));
        journal.send(waits);
        for (int sequenceNr = 1; sequenceNr <= 3; sequenceNr++) {
            JournalDriver.expectEachWritten(journal.write(writes(other, sequenceNr, batch(sequenceNr - 1, 0, 1))), 1);
        }
        assertThat(open(id).log().endOffset()).isEqualTo(2);
        finish.countDown();
        JournalDriver.expectEachWritten(journal.answers(waits), 1);
        assertThat(await(start)).isEqualTo(1);
        assertThat(open(id).log().endOffset()).isEqualTo(3);
    }

    @Test
    void aWriteThatHangsInTheFileSystemDelaysNoOtherPartition() {
        append(1, batch(0, 0, 2));
        HangingDisk disk = new HangingDisk();
        PartitionPersistenceId slow = recoveredOn(disk);
        disk.hangWrites();
        List<AtomicWrite> hangs = writes(slow, 2, batch(1, 0, 1));
        journal.send(hangs);
        disk.awaitHanging();
        List<AtomicWrite> other = writes(2, batch(2, 0, 1));
        journal.send(other);
        expectAnswered(other);
        disk.release();
        expectAnswered(hangs);
    }

    @Test
    void aWriteDuringAFlushWaitsOnTheBlockingPool() {
        HangingDisk disk = new HangingDisk();
        PartitionPersistenceId flushed = recoveredOn(disk);
        // A write that arrives before the one in front has quite ended follows it to the pool.
        Awaitility.await()
                .pollInSameThread()
                .until(() -> writtenOn(disk, flushed).contains("default-dispatcher"));
        disk.hangFlushes();
        try (Flusher flusher = new Flusher(1)) {
            flusher.flush(open(flushed).log(), open(flushed).log().endOffset());
            disk.awaitHanging();
            assertThat(writtenOn(disk, flushed)).contains("journal-blocking-dispatcher");
            disk.release();
        }
    }

    @Test
    void theTimeOfAnAppendIncludesItsWaitForOtherWork() {
        OpenLogs.Opening opening = opening(LogStart.NEW, files);
        PartitionPersistenceId timed = partition("timed");
        logs().prepare(timed, opening);
        journal.replay(timed.value());
        append(1, batch(0, 0, 1));
        CountDownLatch finish = new CountDownLatch(1);
        open(timed).exclusively(log -> awaitLatch(finish));
        List<AtomicWrite> waits = writes(timed, 1, batch(0, 0, 1));
        journal.send(waits);
        append(2, batch(1, 0, 1)); // now the journal has the request that waits
        long held = System.nanoTime();
        for (int offset = 2; offset < 200; offset++) {
            append(offset + 1, batch(offset, 0, 1));
        }
        Duration waited = Duration.ofNanos(System.nanoTime() - held);
        finish.countDown();
        expectAnswered(waits);
        assertThat(opening.flushLog().counters().longestAppend()).isGreaterThan(waited);
    }

    /** A partition with one record. */
    private PartitionPersistenceId recoveredOn(HangingDisk disk) {
        PartitionPersistenceId created = partition("slow");
        logs().prepare(created, opening(LogStart.NEW, disk.files()));
        journal.replay(created.value());
        JournalDriver.expectEachWritten(journal.write(writes(created, 1, batch(0, 0, 1))), 1);
        return created;
    }

    /** Appends a record, and returns the name of the thread that has written it. */
    private String writtenOn(HangingDisk disk, PartitionPersistenceId partition) {
        long end = open(partition).log().endOffset();
        JournalDriver.expectEachWritten(journal.write(writes(partition, end + 1, batch(end, 0, 1))), 1);
        return disk.lastWriter();
    }

    /** Beginning a file flushes its folder, which can take long on a busy disk. */
    @Test
    void aWriteThatBeginsAFileDelaysNoOtherPartition() {
        append(1, batch(0, 0, 2));
        PartitionPersistenceId fresh = partition("fresh");
        recover(fresh);
        CountDownLatch finish = new CountDownLatch(1);
        for (int i = 0; i < 8; i++) {
            PartitionPersistenceId busy = partition("busy");
            recover(busy);
            open(busy).exclusively(log -> awaitLatch(finish)); // all threads of the blocking pool
        }
        List<AtomicWrite> begins = writes(fresh, 1, batch(0, 0, 1));
        journal.send(begins);
        List<AtomicWrite> other = writes(2, batch(2, 0, 1));
        journal.send(other);
        expectAnswered(other);
        finish.countDown();
        expectAnswered(begins);
    }

    @Test
    void aWriterGetsItsAnswersInTheOrderOfItsWrites() {
        append(1, batch(0, 0, 2));
        List<List<AtomicWrite>> sent = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            if (i % 10 == 0) {
                // The next write waits on the pool, and a slightly later one does not.
                open(id).exclusively(PartitionLog::endOffset);
            }
            List<AtomicWrite> writes = writes(2 + i, batch(2 + i, 0, 1));
            journal.send(writes);
            sent.add(writes);
        }
        sent.forEach(this::expectAnswered);
    }

    private void expectAnswered(List<AtomicWrite> writes) {
        List<Object> answers = journal.answers(writes);
        JournalDriver.expectEachWritten(answers, 1);
        assertThat(((WriteMessageSuccess) answers.getFirst()).persistent())
                .isSameAs(writes.get(0).payload().head());
    }

    @Test
    void anErrorIsReportedAndDoesNotStopLaterWork() {
        CompletionStage<Long> failing = open(id).exclusively(log -> {
            throw new AssertionError("a bug");
        });
        assertThatThrownBy(() -> await(failing)).hasRootCauseMessage("a bug");
        append(1, batch(0, 0, 2));
    }

    @Test
    void deferredMessagesReturnAfterTheEventsBeforeThem() {
        List<PersistentEnvelope> messages =
                List.of(writes(1, batch(0, 0, 2)).get(0), new NonPersistentRepr("later", ActorRef.noSender()));
        journal.send(messages);
        List<Object> answers = journal.answers(messages);
        JournalDriver.expectEachWritten(answers.subList(0, 1), 1);
        assertThat(answers.get(1))
                .isInstanceOfSatisfying(
                        LoopMessageSuccess.class,
                        looped -> assertThat(looped.message()).isEqualTo("later"));
        journal.send(messages.subList(1, 2));
        assertThat(journal.answers(messages.subList(1, 2))).last().isInstanceOf(LoopMessageSuccess.class);
    }

    @Test
    void aPartitionPersistsOnlyBatchesAndDeletesNoEvents() {
        PersistentRepr event = journal.event(pid, 1, "no batch");
        assertThat(JournalDriver.expectFailed(journal.write(List.of(journal.atomic(event)))))
                .hasMessageContaining("can only persist batches");
        append(1, batch(0, 0, 2));
        assertThat(journal.deletionFailure(pid, 1)).hasMessageContaining("retention deletes its segments");
        assertThat(journal.replay(pid).sequenceNrs()).containsExactly(1L);
    }

    @Test
    void otherPersistentActorsAreRefused() {
        assertThat(journal.replayFailure("actor|1")).hasMessageContaining("is not a partition");
        PersistentRepr event = journal.event("actor|1", 1, "x");
        assertThat(JournalDriver.expectFailed(journal.write(List.of(journal.atomic(event)))))
                .hasMessageContaining("no open log");
    }

    private void append(long sequenceNr, ByteBuffer... batches) {
        JournalDriver.expectEachWritten(journal.write(writes(sequenceNr, batches)), batches.length);
    }

    private List<AtomicWrite> writes(long sequenceNr, ByteBuffer... batches) {
        return writes(id, sequenceNr, batches);
    }

    /** One atomic write, as Akka sends it for a list of events. */
    private List<AtomicWrite> writes(PartitionPersistenceId id, long sequenceNr, ByteBuffer... batches) {
        List<PersistentRepr> events = new ArrayList<>();
        for (ByteBuffer batch : batches) {
            events.add(journal.event(id.value(), sequenceNr + events.size(), new BatchAppended(batch, header(batch))));
        }
        return List.of(journal.atomic(events));
    }

    private static ByteBuffer batch(long baseOffset, int epoch, int records) {
        LogRecord record = LogRecord.of(1000, null, ByteBuffer.wrap(new byte[20]));
        ByteBuffer built = RecordBatches.build(BatchFields.at(baseOffset, epoch), Collections.nCopies(records, record));
        // An array that contains only the batch.
        byte[] bytes = new byte[built.remaining()];
        built.get(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private static BatchHeader header(ByteBuffer batch) {
        return BatchHeader.read(batch, batch.position());
    }

    private OpenLogs logs() {
        return OpenLogs.get(journal.system);
    }

    private OpenLog open(PartitionPersistenceId id) {
        return logs().find(id).orElseThrow();
    }

    private void reopen() {
        journal.close();
        open();
    }

    private void open() {
        journal = JournalDriver.ofPartitions(dir);
        recover();
    }

    private Path segment() {
        return dir.resolve("partitions").resolve(id.folder().name()).resolve("00000000000000000000.log");
    }

    private byte[] segmentBytes() throws IOException {
        return Files.readAllBytes(segment());
    }

    private void cutSegmentTo(long size) throws IOException {
        try (FileChannel file = FileChannel.open(segment(), StandardOpenOption.WRITE)) {
            file.truncate(size);
        }
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        CompletableFuture<T> future = stage.toCompletableFuture();
        return future.get(20, TimeUnit.SECONDS);
    }

    private static boolean awaitLatch(CountDownLatch latch) {
        try {
            return latch.await(20, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
