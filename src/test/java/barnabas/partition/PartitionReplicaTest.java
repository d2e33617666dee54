package barnabas.partition;

import static barnabas.partition.ReplicaHost.ORDERS;
import static barnabas.partition.ReplicaHost.produce;
import static barnabas.partition.ReplicaHost.result;
import static barnabas.partition.ReplicaHost.send;
import static barnabas.partition.ReplicaHost.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import barnabas.config.TopicSettings;
import barnabas.config.TopicSettings.Cleanup;
import barnabas.config.TopicSettings.Flush;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.journal.OpenLogs;
import barnabas.log.PartitionLog;
import barnabas.model.Starts;
import barnabas.records.BatchHeader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartitionReplicaTest {
    @TempDir
    Path dir;

    private ReplicaHost host;

    @BeforeEach
    void open() {
        host = new ReplicaHost(dir);
    }

    @AfterEach
    void close() {
        host.close();
    }

    @Test
    void batchesAreReadAsTheyWereProduced() {
        Replica replica = host.open(Flush.ACKED);
        ByteBuffer first = Batches.of("a", "b");
        assertThat(produce(replica, 1, first).baseOffset()).isZero();
        assertThat(produce(replica, -1, Batches.of("c")).baseOffset()).isEqualTo(2);
        assertThat(replica.snapshot().highWatermark()).isEqualTo(3);
        FetchResult fetched = replica.fetch(0, -1, first.capacity(), true);
        assertThat(fetched.error()).isEqualTo(Errors.NONE);
        assertThat(BatchHeader.hasValidCrc(fetched.records(), fetched.records().position()))
                .isTrue();
        assertThat(BatchHeader.read(fetched.records(), fetched.records().position())
                        .nextOffset())
                .isEqualTo(2);
    }

    /** Only the journal writes to the log. It writes the batches of the clients, with offset and epoch filled in. */
    @Test
    void theSegmentsContainExactlyTheBytesThatTheJournalWrote() throws IOException {
        host.start(settings(Flush.OS, Cleanup.DELETE, 1, 200));
        Replica replica = host.nextOpened();
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        for (int i = 0; i < 10; i++) {
            ByteBuffer batch = Batches.of("value " + i);
            ByteBuffer kept = batch.duplicate();
            produce(replica, 1, batch);
            byte[] stamped = new byte[kept.remaining()];
            kept.get(stamped);
            sent.writeBytes(stamped);
        }
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        List<Path> segments = segments();
        for (Path segment : segments) {
            written.writeBytes(Files.readAllBytes(segment));
        }
        assertThat(segments).hasSizeGreaterThan(2);
        assertThat(OpenLogs.get(host.kit.system()).bytesWritten()).isEqualTo(written.size());
        assertThat(written.toByteArray()).isEqualTo(sent.toByteArray());
    }

    private List<Path> segments() throws IOException {
        try (Stream<Path> files = Files.list(host.folder())) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void withFlushAckedAnAcknowledgedBatchIsFlushed() {
        Replica replica = host.open(Flush.ACKED);
        produce(replica, 1, Batches.of("a"));
        assertThat(host.log().log().flushedOffset()).isEqualTo(1);
    }

    @Test
    void withFlushOsAnAcknowledgedBatchIsWritten() {
        Replica replica = host.open(Flush.OS);
        produce(replica, -1, Batches.of("a"));
        assertThat(replica.snapshot().highWatermark()).isEqualTo(1);
        assertThat(host.log().log().flushedOffset()).isZero();
    }

    /** Rules B1 and B4: the second flush joins the flush log. */
    @Test
    void anAcknowledgedBatchIsSafeBeforeItsSegmentIsFlushed() {
        Replica replica = host.open(Flush.ACKED);
        for (String value : List.of("a", "b", "c")) {
            produce(replica, 1, Batches.of(value));
        }
        assertThat(host.log().log().safeOffset()).isEqualTo(3);
        assertThat(host.log().log().flushedOffset()).isEqualTo(2);
    }

    /** Rule B11. */
    @Test
    void withFlushOsALogIsFlushedInTheBackgroundLongBeforeItsCheckpoint() {
        Replica replica = host.open(Flush.OS);
        String value = "v".repeat((int) LogAppender.BACKGROUND_FLUSH_BYTES / 16);
        for (int i = 0; i < 15; i++) {
            produce(replica, 1, Batches.of(value));
        }
        assertThat(host.log().log().flushedOffset()).isZero();
        produce(replica, 1, Batches.of(value));
        await().until(() -> host.log().log().flushedOffset() == 16);
        assertThat(host.shared.flushLog().counters().frames()).isZero();
    }

    @Test
    void requestsThatArriveDuringAWriteAreAnsweredInTheirOrder() {
        Replica replica = host.open(Flush.ACKED);
        CountDownLatch resume = new CountDownLatch(1);
        host.holdWrites(resume);
        List<Integer> answered = new ArrayList<>();
        List<CompletableFuture<ProduceResult>> sent = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            int number = i;
            CompletableFuture<ProduceResult> answer = send(replica, i % 2 == 0 ? 1 : -1, Batches.of("value " + i));
            sent.add(answer.whenComplete((done, failed) -> answered.add(number)));
        }
        assertThat(sent).noneMatch(CompletableFuture::isDone);
        assertThat(replica.snapshot().logEndOffset()).isZero();
        resume.countDown();
        sent.forEach(ReplicaHost::result);
        assertThat(answered)
                .containsSubsequence(0, 2, 4)
                .containsSubsequence(1, 3)
                .hasSize(5);
        assertThat(sent).extracting(answer -> answer.join().baseOffset()).containsExactly(0L, 1L, 2L, 3L, 4L);
    }

    /** Rule A5. */
    @Test
    void aResentBatchWaitsForItsOriginalAndGetsItsOffset() {
        Replica replica = host.open(Flush.ACKED);
        CountDownLatch resume = new CountDownLatch(1);
        host.holdWrites(resume);
        CompletableFuture<ProduceResult> original = send(replica, -1, Batches.idempotent(5, 0, 0, "a"));
        CompletableFuture<ProduceResult> resent = send(replica, -1, Batches.idempotent(5, 0, 0, "a"));
        CompletableFuture<ProduceResult> gap = send(replica, -1, Batches.idempotent(5, 0, 9, "z"));
        assertThat(original).isNotDone();
        assertThat(resent).isNotDone();
        resume.countDown();
        assertThat(result(gap).error()).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(result(original).baseOffset()).isZero();
        assertThat(result(resent)).isEqualTo(result(original));
        assertThat(replica.snapshot().logEndOffset()).isEqualTo(1);
    }

    @Test
    void aProduceRequestWithoutAcksIsDoneWhenItsBatchIsWritten() {
        Replica replica = host.open(Flush.ACKED);
        CountDownLatch resume = new CountDownLatch(1);
        host.holdWrites(resume);
        CompletableFuture<ProduceResult> unacked = send(replica, 0, Batches.idempotent(5, 0, 0, "a"));
        // The replica answers this question after it has accepted the request.
        result(replica.producers().toCompletableFuture());
        assertThat(unacked).isNotDone();
        resume.countDown();
        assertThat(result(unacked).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void aRequestThatWaitsTooLongTimesOut() {
        Replica replica = host.open(Flush.ACKED);
        CountDownLatch resume = new CountDownLatch(1);
        host.holdWrites(resume);
        CompletableFuture<ProduceResult> patient = send(replica, -1, Batches.of("a"));
        ProduceResult hurried =
                result(replica.produce(Batches.of("b"), (short) -1, 0).toCompletableFuture());
        assertThat(hurried.error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
        assertThat(patient).isNotDone();
        resume.countDown();
        assertThat(result(patient).error()).isEqualTo(Errors.NONE);
    }

    /** Rule A4. */
    @Test
    void withTooFewReplicasInTouchNothingIsWrittenForAcksAll() {
        host.start(settings(Flush.ACKED, Cleanup.DELETE, 2, 1 << 20));
        Replica replica = host.nextOpened();
        assertThat(produce(replica, -1, Batches.of("a")).error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(produce(replica, 1, Batches.of("b")).baseOffset()).isZero();
    }

    @Test
    void aRestartedReplicaKnowsItsProducersAndLeadsInANewEpoch() {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.ACKED));
        Replica replica = host.nextOpened();
        int epoch = replica.snapshot().leaderEpoch();
        produce(replica, 1, Batches.idempotent(5, 0, 0, "a", "b"));
        host.stop(actor);
        assertThat(host.shared.stateLog().state(ORDERS.topicIdPartition()).clean())
                .isTrue();
        assertThat(produce(replica, 1, Batches.of("late")).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        Replica next = host.open(Flush.ACKED);
        assertThat(next.snapshot().leaderEpoch()).isGreaterThan(epoch);
        assertThat(host.shared.stateLog().state(ORDERS.topicIdPartition()).clean())
                .isFalse();
        assertThat(produce(next, 1, Batches.idempotent(5, 0, 0, "a", "b")).baseOffset())
                .isZero();
        assertThat(produce(next, 1, Batches.idempotent(5, 0, 2, "c")).baseOffset())
                .isEqualTo(2);
    }

    @Test
    void aReplicaThatIsKilledRepeatedlyStillWritesCheckpointsAndReplaysFewBatches() {
        int batches = (int) LogAppender.CHECKPOINT_BATCHES / 2 + 1;
        for (int life = 0; life < 2; life++) {
            ActorRef<ReplicaCommand> actor = host.start(settings(Flush.OS));
            Replica replica = host.nextOpened();
            for (int i = 1; i < batches; i++) {
                send(replica, 0, Batches.of("small"));
            }
            produce(replica, 1, Batches.of("last"));
            if (life == 1) {
                Path checkpoint = host.folder().resolve("checkpoint");
                await("there is a checkpoint").until(() -> Files.exists(checkpoint));
            }
            host.kit.stop(actor);
        }
        Replica replica = host.open(Flush.OS);
        assertThat(replica.snapshot().logEndOffset()).isGreaterThanOrEqualTo(2L * batches);
        assertThat(host.log().batchesReplayed()).isLessThan(batches);
    }

    @Test
    void anEmptyLogIsMarkedAsCleanToo() {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.ACKED));
        host.nextOpened();
        assertThat(host.shared.stateLog().state(ORDERS.topicIdPartition()).clean())
                .isFalse();
        host.stop(actor);
        assertThat(host.shared.stateLog().state(ORDERS.topicIdPartition()).clean())
                .isTrue();
    }

    @Test
    void aReplicaWhoseActorIsStoppedReleasesItsLog() {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.OS));
        Replica replica = host.nextOpened();
        produce(replica, 1, Batches.idempotent(5, 0, 0, "a"));
        host.kit.stop(actor, Duration.ofSeconds(ReplicaHost.PATIENCE_SECONDS));
        assertThat(ReplicaHost.next(host.closed)).isSameAs(replica);
        Replica next = host.open(Flush.OS);
        assertThat(produce(next, 1, Batches.idempotent(5, 0, 0, "a")).baseOffset())
                .isZero();
        assertThat(next.snapshot().highWatermark()).isEqualTo(1);
    }

    @Test
    void aCrashedReplicaRefusesWaitingRequestsAndServesAgain() {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.ACKED));
        Replica replica = host.nextOpened();
        produce(replica, 1, Batches.of("a"));
        CountDownLatch resume = new CountDownLatch(1);
        host.holdWrites(resume);
        CompletableFuture<ProduceResult> waiting = send(replica, 1, Batches.of("b"));
        CountDownLatch woken = new CountDownLatch(1);
        replica.awaitChange(woken::countDown);
        actor.tell(new ReplicaCommand.Retarget(null, null));
        assertThat(result(waiting).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(ReplicaHost.await(woken)).isTrue();
        assertThat(ReplicaHost.next(host.closed)).isSameAs(replica);
        resume.countDown();
        Replica next = host.nextOpened();
        assertThat(next).isNotSameAs(replica);
        assertThat(produce(next, 1, Batches.of("c")).error()).isEqualTo(Errors.NONE);
        assertThat(next.snapshot().leaderEpoch())
                .isGreaterThan(replica.snapshot().leaderEpoch());
    }

    /**
     * Crashes the replica by a produce request whose header belongs to another batch. Callers cannot send such a
     * request.
     */
    @Test
    void aRequestThatCrashesAReplicaIsNotWorthRepeating() {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.ACKED));
        host.nextOpened();
        assertThat(result(crash(actor)).error()).isEqualTo(Errors.UNKNOWN_SERVER_ERROR);
        assertThat(produce(host.nextOpened(), 1, Batches.of("a")).error()).isEqualTo(Errors.NONE);
    }

    private static CompletableFuture<ProduceResult> crash(ActorRef<ReplicaCommand> actor) {
        CompletableFuture<ProduceResult> reply = new CompletableFuture<>();
        BatchHeader header = BatchHeader.read(Batches.of("x"), 0);
        actor.tell(
                new Produce(ByteBuffer.allocate(0), header, (short) 1, 1000, Sender.WithoutTransactions.OTHER, reply));
        return reply;
    }

    /** Rule L7. */
    @Test
    void afterAFailedWriteReadsContinueAndWritesResume() throws IOException {
        host.start(settings(Flush.ACKED, Cleanup.DELETE, 1, 100));
        Replica replica = host.nextOpened();
        produce(replica, 1, Batches.of("a"));
        // Takes the place of the next segment's file.
        Path obstacle = Files.createDirectory(host.folder().resolve("00000000000000000001.log"));
        CompletableFuture<ProduceResult> failing = send(replica, 0, Batches.of("b"));
        assertThat(result(failing).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(produce(replica, 1, Batches.of("c")).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(replica.fetch(0, -1, 1000, true).records().remaining()).isPositive();
        Files.delete(obstacle);
        assertThat(host.nextOpened()).isSameAs(replica);
        assertThat(produce(replica, 1, Batches.of("d")).baseOffset()).isEqualTo(1);
    }

    /** This happens when a disk accepts writes but every flush fails. No other replica can lead this partition. */
    @Test
    void aSingleReplicaServesCommittedRecordsWhileItsLogCannotBeOpened() throws IOException {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.ACKED, Cleanup.DELETE, 1, 100));
        Replica replica = host.nextOpened();
        produce(replica, 1, Batches.of("a"));
        Path noNextSegment = Files.createDirectory(host.folder().resolve("00000000000000000001.log"));
        Path noOpening = Files.createDirectories(host.folder().resolve("log-start"));
        assertThat(produce(replica, 1, Batches.of("b")).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        Files.delete(noNextSegment);
        for (int i = 0; i < 5; i++) {
            assertThat(produce(replica, 1, Batches.of("c")).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
            assertThat(replica.snapshot().leading()).isTrue();
            assertThat(replica.fetch(0, -1, 1000, true).records().remaining()).isPositive();
            assertThat(replica.fetch(1, -1, 1000, true).error()).isEqualTo(Errors.NONE);
            assertThat(result(replica.listOffset(-1, -1).toCompletableFuture()).offset())
                    .isEqualTo(1);
        }
        assertThat(host.shared.links().leader(ORDERS.topicIdPartition())).isPresent();
        assertThat(host.opened).isEmpty();
        Files.delete(noOpening);
        assertThat(host.nextOpened()).isSameAs(replica);
        assertThat(produce(replica, 1, Batches.of("d")).baseOffset()).isEqualTo(1);
        host.stop(actor);
        assertThat(host.shared.links().leader(ORDERS.topicIdPartition())).isEmpty();
    }

    /**
     * The broker was killed after it had recorded the log start and before it had deleted the records, or its disk was
     * full.
     */
    @Test
    void recordsBelowTheRecordedLogStartAreDeletedWhenTheLogIsOpened() throws IOException {
        ActorRef<ReplicaCommand> first = host.start(settings(Flush.ACKED, Cleanup.DELETE, 1, 100));
        Replica written = host.nextOpened();
        for (int i = 0; i < 5; i++) {
            produce(written, 1, Batches.of("value " + i));
        }
        host.stop(first);
        assertThat(segments()).hasSize(5);
        host.shared
                .stateLog()
                .update(ORDERS.topicIdPartition(), state -> state.withStarts(Starts.at(3)))
                .toCompletableFuture()
                .join();
        host.start(settings(Flush.ACKED, Cleanup.DELETE, 1, 100));
        Replica replica = host.nextOpened();
        assertThat(replica.snapshot().logStartOffset()).isEqualTo(3);
        await().untilAsserted(() -> assertThat(segments()).hasSize(2));
        assertThat(produce(replica, 1, Batches.of("more")).baseOffset()).isEqualTo(5);
    }

    @Test
    void aDamagedLogIsReportedOnceAndCanBeDeleted() throws IOException {
        ActorRef<ReplicaCommand> first = host.start(settings(Flush.ACKED));
        produce(host.nextOpened(), 1, Batches.of("a"));
        host.stop(first);
        Files.write(segments().get(0), new byte[] {1, 2, 3});
        try (LoggedLines logged = LoggedLines.of(PartitionReplica.class)) {
            ActorRef<ReplicaCommand> damaged = host.start(settings(Flush.ACKED));
            logged.await("is offline");
            assertThat(host.opened.poll()).isNull();
            // Meanwhile, further attempts to open the log fail. They must not be logged.
            CompletableFuture<Void> later =
                    CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(800, TimeUnit.MILLISECONDS));
            result(later);
            assertThat(logged.lines())
                    .filteredOn(line -> line.contains("offline"))
                    .hasSize(1);
            assertThat(logged.lines().get(0)).contains("Damaged");
            damaged.tell(new ReplicaCommand.Delete());
            host.awaitEnd(damaged);
        }
        assertThat(host.folder()).doesNotExist();
        assertThat(host.shared.stateLog().partitions()).doesNotContain(ORDERS.topicIdPartition());
    }

    @Test
    void aReplicaWhoseLogCannotBeOpenedCanBeStopped() throws IOException {
        ActorRef<ReplicaCommand> first = host.start(settings(Flush.ACKED));
        produce(host.nextOpened(), 1, Batches.of("a"));
        host.stop(first);
        Files.write(segments().get(0), new byte[] {1, 2, 3});
        try (LoggedLines logged = LoggedLines.of(PartitionReplica.class)) {
            ActorRef<ReplicaCommand> damaged = host.start(settings(Flush.ACKED));
            damaged.tell(new ReplicaCommand.Stop());
            host.awaitEnd(damaged);
            logged.await("is offline");
        }
    }

    @Test
    void aReplicaOfADeletedTopicRemovesItsFilesAndRefusesRequests() {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.ACKED));
        Replica replica = host.nextOpened();
        produce(replica, 1, Batches.of("a"));
        CountDownLatch resume = new CountDownLatch(1);
        host.holdWrites(resume);
        CompletableFuture<ProduceResult> waiting = send(replica, 1, Batches.of("b"));
        actor.tell(new ReplicaCommand.Delete());
        assertThat(result(waiting).error()).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        resume.countDown();
        host.awaitEnd(actor);
        assertThat(host.folder()).doesNotExist();
        assertThat(host.shared.stateLog().partitions()).doesNotContain(ORDERS.topicIdPartition());
        assertThat(replica.fetch(0, -1, 1000, true).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aReplicaCanBeDeletedWhileItsLogIsBeingOpened() {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.ACKED));
        actor.tell(new ReplicaCommand.Delete());
        host.awaitEnd(actor);
        assertThat(host.shared.stateLog().partitions()).doesNotContain(ORDERS.topicIdPartition());
    }

    /** Rule V7. */
    @Test
    void afterAChangeToFlushOsNoRecordIsAcknowledgedFromTheWriteCache() {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.ACKED));
        Replica replica = host.nextOpened();
        PartitionLog log = host.log().log();
        await("a record is cached").until(() -> {
            produce(replica, 1, Batches.of("a"));
            return log.hasCachedBytes();
        });

        actor.tell(new ReplicaCommand.Reconfigure(settings(Flush.OS)));

        await("a record is acknowledged before it is safe")
                .until(() -> produce(replica, 1, Batches.of("b")).baseOffset() >= log.safeOffset());
        assertThat(log.hasCachedBytes()).isFalse();
    }

    @Test
    void newSettingsApplyToTheNextProduceRequest() {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.OS));
        Replica replica = host.nextOpened();
        produce(replica, 1, Batches.of("a"));
        actor.tell(new ReplicaCommand.Reconfigure(settings(Flush.ACKED)));
        produce(replica, 1, Batches.of("b"));
        assertThat(host.log().log().flushedOffset()).isEqualTo(2);
        actor.tell(new ReplicaCommand.Reconfigure(settings(Flush.OS)));
        // state.log must record the change first (rule M5), so the next record can still be flushed.
        await("a record is acknowledged before it is flushed").until(() -> {
            long offset = produce(replica, 1, Batches.of("c")).baseOffset();
            return host.log().log().flushedOffset() <= offset;
        });
    }

    @Test
    void retentionDeletesSegmentsAndForgetsSilentProducers() {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.ACKED, Cleanup.DELETE, 1, 100));
        Replica replica = host.nextOpened();
        produce(replica, 1, Batches.idempotent(5, 0, 0, "a"));
        produce(replica, 1, Batches.of("b"));
        host.now.updateAndGet(now -> now.plus(Duration.ofHours(2)));
        actor.tell(new ReplicaCommand.ApplyRetention(true));
        await("the first segment is deleted").until(() -> replica.snapshot().logStartOffset() == 1);
        assertThat(produce(replica, 1, Batches.idempotent(5, 0, 0, "a")).baseOffset())
                .isEqualTo(2);
    }

    @Test
    void nothingIsDeletedByAgeWhileTheClockMayBeWrong() {
        ActorRef<ReplicaCommand> actor = host.start(ReplicaHost.keptForAnHour());
        Replica replica = host.nextOpened();
        produce(replica, 1, Batches.idempotent(5, 0, 0, "a"));
        produce(replica, 1, Batches.of("b"));
        host.now.updateAndGet(now -> now.plus(Duration.ofDays(3650)));

        host.clockTrusted.set(false);
        actor.tell(new ReplicaCommand.ApplyRetention(true));
        assertThat(produce(replica, 1, Batches.idempotent(5, 0, 0, "a")).baseOffset())
                .as("the producer is known still")
                .isZero();
        assertThat(result(host.storage
                                .prepareRetention(host.log(), 2, TopicSettings.Tiering.OFF)
                                .toCompletableFuture())
                        .byRetention())
                .isZero();

        host.clockTrusted.set(true);
        actor.tell(new ReplicaCommand.ApplyRetention(true));
        await("the segments are dropped").until(() -> replica.snapshot().logStartOffset() == 2);
    }

    @Test
    void retentionBySizeContinuesWhileTheClockMayBeWrong() {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.ACKED, Cleanup.DELETE, 1, 100));
        Replica replica = host.nextOpened();
        produce(replica, 1, Batches.of("a"));
        produce(replica, 1, Batches.of("b"));

        host.clockTrusted.set(false);
        actor.tell(new ReplicaCommand.ApplyRetention(true));
        await("the first segment is dropped").until(() -> replica.snapshot().logStartOffset() == 1);
    }

    @Test
    void noLogIsCompactedWhileTheClockMayBeWrong() {
        host.start(ReplicaHost.compacted(1, 100));
        Replica replica = host.nextOpened();
        for (int i = 0; i < 5; i++) {
            produce(replica, 1, Batches.keyed("k", "v" + i));
        }
        long bytes = host.log().log().sizeBytes();

        host.clockTrusted.set(false);
        compact(replica);
        assertThat(host.log().log().sizeBytes()).isEqualTo(bytes);

        host.clockTrusted.set(true);
        compact(replica);
        assertThat(host.log().log().sizeBytes()).isLessThan(bytes);
    }

    private void compact(Replica replica) {
        result(new ReplicaCompaction(host.shared, ORDERS)
                .clean(
                        host.log(),
                        replica.snapshot().highWatermark(),
                        ReplicaHost.compacted(1, 100).compaction())
                .toCompletableFuture());
    }

    @Test
    void retentionDeletesNothingFromACompactedLog() {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.ACKED, Cleanup.COMPACT, 1, 100));
        Replica replica = host.nextOpened();
        produce(replica, 1, Batches.keyed("k", "a"));
        produce(replica, 1, Batches.keyed("k", "b"));
        actor.tell(new ReplicaCommand.ApplyRetention(true));
        assertThat(result(replica.deleteRecords(0).toCompletableFuture()).lowWatermark())
                .isZero();
    }

    @Test
    void aCompactedLogKeepsTheNewestRecordOfEachKeyAndItsProducersAlsoAfterARestart() {
        ActorRef<ReplicaCommand> actor = host.start(ReplicaHost.compacted(1, 200));
        Replica replica = host.nextOpened();
        for (int i = 0; i < 30; i++) {
            assertThat(produce(replica, 1, Batches.keyed(5, i, "k" + i % 2, "v" + i))
                            .error())
                    .isEqualTo(Errors.NONE);
        }
        assertThat(produce(replica, 1, Batches.of("no key")).error()).isEqualTo(Errors.INVALID_RECORD);
        long before = replica.sizeBytes();
        actor.tell(new ReplicaCommand.Compact());
        // Compaction works segment by segment. Records that it has not reached yet would be missing after the restart.
        await("the compaction has ended").until(() -> RecordsOf.replica(replica).size() == 4);
        List<String> records = RecordsOf.replica(replica);
        assertThat(records).contains("28 k0=v28", "29 k1=v29").doesNotContain("0 k0=v0");
        assertThat(replica.sizeBytes()).isLessThan(before);
        assertThat(replica.snapshot().logEndOffset()).isEqualTo(30);

        host.stop(actor);
        host.start(ReplicaHost.compacted(1, 200));
        Replica again = host.nextOpened();
        assertThat(RecordsOf.replica(again)).isEqualTo(records);
        for (int i = 25; i < 30; i++) {
            assertThat(produce(again, 1, Batches.keyed(5, i, "k" + i % 2, "v" + i))
                            .baseOffset())
                    .as("a batch sent again")
                    .isEqualTo(i);
        }
        assertThat(produce(again, 1, Batches.keyed(5, 31, "k", "v")).error())
                .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(produce(again, 1, Batches.keyed(5, 30, "k", "v")).baseOffset())
                .isEqualTo(30);
    }

    @Test
    void aReplicaThatIsDeletedDuringACompactionLeavesNoFiles() {
        ActorRef<ReplicaCommand> actor = host.start(ReplicaHost.compacted(1, 200));
        Replica replica = host.nextOpened();
        for (int i = 0; i < 200; i++) {
            produce(replica, 1, Batches.keyed("k" + i % 7, "v" + i));
        }
        actor.tell(new ReplicaCommand.Compact());
        actor.tell(new ReplicaCommand.Delete());
        host.awaitEnd(actor);
        assertThat(host.folder()).doesNotExist();
    }

    @Test
    void theFailureOfALogIsForgottenWithItsFiles() throws IOException {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.ACKED, Cleanup.DELETE, 1, 100));
        Replica replica = host.nextOpened();
        produce(replica, 1, Batches.of("a"));
        Files.createDirectory(host.folder().resolve("00000000000000000001.log")); // fails the next write
        Files.createDirectory(host.folder().resolve("log-start")); // and each opening
        assertThat(produce(replica, 1, Batches.of("b")).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        actor.tell(new ReplicaCommand.Delete());
        host.awaitEnd(actor);
        assertThat(produce(host.open(Flush.ACKED), 1, Batches.of("c")).baseOffset())
                .isZero();
    }

    @Test
    void recordsAreDeletedUpToTheHighWatermarkAndStayDeleted() {
        ActorRef<ReplicaCommand> actor = host.start(settings(Flush.ACKED));
        Replica replica = host.nextOpened();
        produce(replica, 1, Batches.of("a", "b", "c"));
        assertThat(result(replica.deleteRecords(2).toCompletableFuture()))
                .isEqualTo(new Replica.DeletedRecords(Errors.NONE, 2));
        assertThat(result(replica.deleteRecords(9).toCompletableFuture()).error())
                .isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        assertThat(replica.fetch(1, -1, 1000, true).error()).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        host.stop(actor);
        Replica next = host.open(Flush.ACKED);
        assertThat(next.snapshot().logStartOffset()).isEqualTo(2);
        assertThat(result(next.deleteRecords(-1).toCompletableFuture()).lowWatermark())
                .isEqualTo(3);
    }

    /** Rule L8: no other replica has the damaged records, so this one continues to serve the rest. */
    @Test
    void aSingleReplicaReportsWhatItCannotReadAndServesTheRest() throws Exception {
        ActorRef<ReplicaCommand> first = host.start(settings(Flush.ACKED));
        Replica written = host.nextOpened();
        for (int i = 0; i < 5; i++) {
            produce(written, 1, Batches.of("x".repeat(10_000)));
        }
        host.stop(first);
        Path segment = host.folder().resolve("00000000000000000000.log");
        byte[] bytes = Files.readAllBytes(segment);
        bytes[15_000] ^= 1;
        Files.write(segment, bytes);

        Replica replica = host.open(Flush.ACKED);
        assertThat(replica.fetch(0, -1, 1 << 20, true).records().remaining()).isLessThan(15_000);
        assertThat(replica.fetch(1, -1, 1 << 20, true).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        Event told;
        do {
            told = ReplicaHost.next(host.happened);
        } while (told.kind() != EventKind.LOG_DAMAGED);
        assertThat(told.cause()).contains("offsets=1-1");
        assertThat(replica.fetch(2, -1, 1 << 20, true).records().hasRemaining()).isTrue();
        assertThat(produce(replica, -1, Batches.of("more")).error()).isEqualTo(Errors.NONE);
    }
}
