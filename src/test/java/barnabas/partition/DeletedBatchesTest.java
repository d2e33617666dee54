package barnabas.partition;

import static barnabas.partition.ReplicaHost.produce;
import static barnabas.partition.ReplicaHost.result;
import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import barnabas.config.TopicSettings;
import barnabas.config.TopicSettings.Cleanup;
import barnabas.config.TopicSettings.Flush;
import barnabas.log.AbortedTransaction;
import barnabas.log.producer.Checkpoint;
import barnabas.log.producer.CheckpointFile;
import barnabas.log.producer.ProducerStates.Active;
import barnabas.transaction.EndRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules L9 and X24: what a replica knows of batches that are gone. Each batch has a segment of its own. */
class DeletedBatchesTest {
    private static final long TRANSACTIONAL = 7;
    private static final long IDEMPOTENT = 8;

    @TempDir
    Path dir;

    private TopicSettings settings = ReplicaHost.settings(Flush.ACKED, Cleanup.DELETE, 1, 100);
    private ReplicaHost host;
    private ActorRef<ReplicaCommand> actor;
    private Replica replica;

    @BeforeEach
    void open() {
        host = new ReplicaHost(dir);
        start();
    }

    @AfterEach
    void close() {
        host.close();
    }

    private void start() {
        actor = host.start(settings);
        replica = host.nextOpened();
    }

    /** A clean stop stores a checkpoint at the end of the log. */
    private void restart() {
        host.stop(actor);
        start();
    }

    private void crash() {
        host.kit.stop(actor);
        start();
    }

    private long append(ByteBuffer batch) {
        ProduceResult result = result(replica.append(batch, 60_000).toCompletableFuture());
        assertThat(result.error()).isEqualTo(Errors.NONE);
        return result.baseOffset();
    }

    private void writeInTransaction(int sequence) {
        append(Batches.transactional(TRANSACTIONAL, 0, sequence, "in a transaction"));
    }

    private void end(boolean commit) {
        EndRequest request = new EndRequest(
                TRANSACTIONAL,
                (short) 1,
                commit,
                1,
                true,
                70,
                replica.snapshot().leaderEpoch());
        assertThat(result(replica.endTransaction(request).toCompletableFuture()))
                .isEqualTo(Errors.NONE);
    }

    private void writeOthers(int count) {
        for (int i = 0; i < count; i++) {
            append(Batches.keyed("key", "value"));
        }
    }

    private void deleteBelow(long offset) {
        assertThat(result(replica.deleteRecords(offset).toCompletableFuture()).lowWatermark())
                .isEqualTo(offset);
    }

    private Checkpoint stored() throws IOException {
        return CheckpointFile.read(host.folder()).orElseThrow();
    }

    private List<Active> producers() {
        return result(replica.producers().toCompletableFuture()).active();
    }

    private void assertNoTransactionIsOpen() {
        assertThat(replica.snapshot().lastStableOffset())
                .isEqualTo(replica.snapshot().latestOffset());
        assertThat(producers()).noneMatch(producer -> producer.transactionStart() >= 0);
    }

    /** Offsets 0 and 1 lie below the checkpoint. Offset 2 is a batch of the same producer as 1, and 3 is the marker. */
    private void commitAfterACheckpoint() {
        writeInTransaction(0);
        append(Batches.idempotent(IDEMPOTENT, 0, 0, "first"));
        restart();
        append(Batches.idempotent(IDEMPOTENT, 0, 1, "second"));
        end(true);
        writeOthers(2);
    }

    private void assertDeletedBatchesAreRemembered() throws IOException {
        assertThat(stored().endOffset())
                .isGreaterThanOrEqualTo(replica.snapshot().logStartOffset());
        crash();
        assertNoTransactionIsOpen();
        assertThat(append(Batches.idempotent(IDEMPOTENT, 0, 1, "second")))
                .as("a repeated batch")
                .isEqualTo(2);
        assertThat(produce(replica, -1, Batches.idempotent(TRANSACTIONAL, 0, 1, "fenced"))
                        .error())
                .isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
    }

    @Test
    void producersAndMarkersSurviveDeleteRecordsAndACrash() throws IOException {
        commitAfterACheckpoint();
        deleteBelow(5);
        assertDeletedBatchesAreRemembered();
    }

    @Test
    void producersAndMarkersSurviveRetentionAndACrash() throws IOException {
        commitAfterACheckpoint();
        actor.tell(new ReplicaCommand.ApplyRetention(true));
        await("retention has deleted the marker").until(() -> replica.snapshot().logStartOffset() > 3);
        assertDeletedBatchesAreRemembered();
    }

    @Test
    void aTransactionAcrossTheLogStartStaysOpenAndCanBeAborted() {
        writeInTransaction(0);
        writeOthers(1);
        writeInTransaction(1);
        writeOthers(1);
        deleteBelow(2);
        crash();
        assertThat(replica.snapshot().lastStableOffset()).isEqualTo(2);
        end(false);
        crash();
        assertThat(replica.fetchToSend(2, -1, 1 << 20, true, READ_COMMITTED).abortedTransactions())
                .extracting(AbortedTransaction::producerId)
                .containsExactly(TRANSACTIONAL);
    }

    /** Rule X14: replicas that have not opened their log since the deletion still wait for the marker. */
    @Test
    void aTransactionWhoseBatchesAreAllDeletedStillGetsItsMarker() {
        writeInTransaction(0);
        writeOthers(2);
        deleteBelow(2);
        restart();
        end(true);
        assertThat(replica.snapshot().logEndOffset()).isEqualTo(4);
    }

    @Test
    void aCheckpointBelowTheFirstSegmentLosesItsTransactionAndKeepsItsProducers() throws IOException {
        commitAfterACheckpoint();
        Checkpoint outdated = stored();
        deleteBelow(5);
        host.stop(actor);
        CheckpointFile.write(host.folder(), outdated);
        start();
        assertNoTransactionIsOpen();
        assertThat(producers()).extracting(Active::producerId).containsExactly(TRANSACTIONAL, IDEMPOTENT);
    }

    /** Release 0.1.0 recovered from such a checkpoint, and carried the transaction into its later ones. */
    @Test
    void aCurrentCheckpointLosesATransactionOfWhichNoBatchIsLeft() throws IOException {
        commitAfterACheckpoint();
        Checkpoint outdated = stored();
        deleteBelow(5);
        host.stop(actor);
        CheckpointFile.write(
                host.folder(), new Checkpoint(stored().position(), stored().sequenceNr(), outdated.producers()));
        start();
        assertNoTransactionIsOpen();
    }

    @Test
    void aTransactionWhoseMarkerWasCompactedAwayStaysEndedAfterACrash() {
        settings = ReplicaHost.compacted(1, 1000);
        restart();
        writeOthers(1);
        writeInTransaction(0);
        restart();
        writeOthers(1); // compaction keeps the first batch of an epoch
        end(false);
        writeOthers(30);
        await("the marker is gone").until(() -> {
            host.now.updateAndGet(now -> now.plus(Duration.ofHours(2)));
            writeOthers(15);
            actor.tell(new ReplicaCommand.Compact());
            return host.log().log().tombstonesBelow() > 3;
        });
        crash();
        assertNoTransactionIsOpen();
    }

    @Test
    void segmentsThatCannotBeReadAreDeletedAllTheSame() throws IOException {
        commitAfterACheckpoint();
        Files.write(host.folder().resolve("00000000000000000003.log"), new byte[10]);
        deleteBelow(5);
        crash();
        assertNoTransactionIsOpen();
        assertThat(append(Batches.idempotent(IDEMPOTENT, 0, 2, "third"))).isEqualTo(6);
    }
}
