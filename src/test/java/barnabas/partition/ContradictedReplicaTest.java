package barnabas.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/**
 * Rule A1: a majority has lost committed records, as after old backups were restored, and one replica still has them.
 */
class ContradictedReplicaTest extends ThreeReplicas {
    private ReplicaHost leader;
    private ReplicaHost left;
    private byte[] committed;

    private void aMajorityLosesCommittedRecords(long deletedBelow) {
        ReplicaHost first = leader();
        for (int i = 0; i < 5; i++) {
            commit(first, "value " + i);
        }
        awaitHighWatermark(5);
        ReplicaHost.result(replicas.get(first).deleteRecords(deletedBelow).toCompletableFuture());
        await("all replicas have deleted them")
                .until(() -> replicas.values().stream()
                        .allMatch(replica -> replica.snapshot().logStartOffset() >= deletedBelow));
        left = followers(first).get(0);
        hosts.forEach(host -> host.stop(actors.get(host)));
        committed = segments(left);
        List<ReplicaHost> others = followers(left);
        for (ReplicaHost host : others) {
            host.storage.remove().toCompletableFuture().join();
            host.shared
                    .stateLog()
                    .update(ReplicaHost.ORDERS.topicIdPartition(), state -> state.withTerm(10))
                    .toCompletableFuture()
                    .join();
        }
        others.forEach(this::start);
        leader = leader();
        commit(leader, "another");
    }

    private void startLeft() {
        left.happened.clear();
        actors.put(left, left.start(settings()));
    }

    private void awaitOffline() {
        await("it reports that it is offline")
                .until(() -> left.happened.stream().anyMatch(ContradictedReplicaTest::isOffline));
    }

    private static boolean isOffline(Event event) {
        return event.kind() == EventKind.REPLICA_OFFLINE && event.cause().contains("barnabas cluster recover");
    }

    @Test
    void aContradictedReplicaKeepsItsRecordsAndStaysOfflineAfterRestarts() throws IOException {
        aMajorityLosesCommittedRecords(0);
        startLeft();
        awaitOffline();
        left.stop(actors.get(left));
        left.opened.clear();
        startLeft();
        awaitOffline();
        await("it is not opened again")
                .during(Duration.ofMillis(500))
                .atMost(Duration.ofSeconds(5))
                .until(left.opened::isEmpty);
        assertThat(segments(left)).isEqualTo(committed);
        commit(leader, "the others go on");
    }

    /** The disk is full exactly when the contradiction is to be recorded. */
    private void startLeftWithAFullDisk() {
        left.onEvent = event -> {
            if (event.kind() == EventKind.LOG_CONTRADICTED) {
                left.stateLog.fill();
            }
        };
        startLeft();
        awaitOffline();
        // The first attempt writes twice, because the file of spare room is deleted in between.
        await("two attempts have failed").until(() -> left.stateLog.refusedWrites() >= 3);
        assertThat(left.storage.isContradicted()).isFalse();
    }

    @Test
    void aContradictionIsRecordedAsSoonAsTheDiskHasRoom() throws IOException {
        aMajorityLosesCommittedRecords(0);
        startLeftWithAFullDisk();
        left.stateLog.heal();
        await("it is recorded").until(() -> left.storage.isContradicted());
        assertThat(segments(left)).isEqualTo(committed);
    }

    @Test
    void aContradictionIsRecordedBeforeTheReplicaStops() {
        aMajorityLosesCommittedRecords(0);
        startLeftWithAFullDisk();
        left.stateLog.heal();
        left.stop(actors.get(left));
        assertThat(left.storage.isContradicted()).isTrue();
    }

    @Test
    void aContradictedReplicaFollowsAgainAfterAnOperatorHasDiscardedItsRecords() throws IOException {
        aMajorityLosesCommittedRecords(0);
        startLeft();
        awaitOffline();
        left.stop(actors.get(left));
        left.storage.setAside().toCompletableFuture().join();
        left.opened.clear();
        start(left);
        awaitHighWatermark(replicas.get(leader).snapshot().highWatermark());
        assertThat(segments(left)).isEqualTo(segments(leader));
    }

    @Test
    void aContradictedReplicaRefusesBatches() {
        aMajorityLosesCommittedRecords(0);
        startLeft();
        awaitOffline();
        ByteBuffer batch = Batches.of("refused");
        CompletableFuture<ProduceResult> reply = new CompletableFuture<>();

        actors.get(left)
                .tell(new Produce(
                        batch, BatchHeader.read(batch, 0), (short) -1, 1000, Sender.WithoutTransactions.OTHER, reply));

        assertThat(ReplicaHost.result(reply).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    /** Its votes would pass its start on to the next leader, which would delete the new records below it. */
    @Test
    void aReplicaThatHasDeletedTheContradictedRecordsGoesOfflineToo() {
        aMajorityLosesCommittedRecords(4);
        commit(leader, "two", "three", "four", "five", "six");

        startLeft();

        awaitOffline();
    }
}
