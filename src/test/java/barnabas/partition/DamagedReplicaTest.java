package barnabas.partition;

import static barnabas.partition.ReplicaHost.produce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.events.EventKind;
import barnabas.log.directory.ReplicaRecord;
import barnabas.log.directory.StateLog;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Rule L8: a replica with a damaged log neither votes nor leads until it has copied the log from its leader. */
class DamagedReplicaTest extends ThreeReplicas {
    private static final Duration REPAIRED_MAX = Duration.ofSeconds(20);

    private ReplicaHost serving() {
        ReplicaHost leader = leader();
        for (int i = 0; i < 5; i++) {
            commit(leader, "value " + i);
        }
        awaitHighWatermark(5);
        return leader;
    }

    /** Flips a bit within the records of a batch, which the batch's CRC covers. */
    private static void flipABitAt(int position, ReplicaHost host) throws IOException {
        try (RandomAccessFile segment = new RandomAccessFile(
                host.folder().resolve("00000000000000000000.log").toFile(), "rw")) {
            segment.seek(position);
            int was = segment.read();
            segment.seek(position);
            segment.write(was ^ 0x10);
        }
    }

    private static List<Path> setAside(ReplicaHost host) throws IOException {
        try (Stream<Path> entries = Files.list(host.folder())) {
            return entries.filter(entry -> entry.getFileName().toString().startsWith("damaged-"))
                    .toList();
        }
    }

    private ReplicaRecord state(ReplicaHost host) {
        StateLog log = host.shared.stateLog();
        return log.state(ReplicaHost.ORDERS.topicIdPartition());
    }

    private void awaitRepaired(ReplicaHost host) {
        await("it is sound again").atMost(REPAIRED_MAX).until(() -> !state(host).damaged());
    }

    @Test
    void aDamagedReplicaCopiesTheLogFromItsLeaderAndKeepsTheDamagedFiles() throws IOException {
        ReplicaHost leader = serving();
        ReplicaHost hurt = followers(leader).get(0);
        int term = state(hurt).term();
        hurt.stop(actors.get(hurt));
        byte[] before = segments(hurt);
        flipABitAt(65, hurt);
        start(hurt);
        commit(leader, "more");
        awaitRepaired(hurt);
        awaitHighWatermark(6);
        assertThat(segments(hurt)).isEqualTo(segments(leader));
        assertThat(state(hurt).term()).isGreaterThanOrEqualTo(term);
        assertThat(setAside(hurt)).hasSize(1);
        assertThat(Files.readAllBytes(setAside(hurt).get(0).resolve("00000000000000000000.log")))
                .hasSameSizeAs(before);
        await("it is in sync again")
                .until(() -> links.inSync().contains(hurt.self().broker()));
    }

    @Test
    void aReplicaWithAnEmptiedSegmentCopiesTheLogFromItsLeader() throws IOException {
        ReplicaHost leader = leader();
        for (int i = 0; i < 6; i++) {
            commit(leader, "x".repeat(700_000)); // one in each segment
        }
        awaitHighWatermark(6);
        ReplicaHost hurt = followers(leader).get(0);
        hurt.stop(actors.get(hurt));
        byte[] before = segments(hurt);
        try (Stream<Path> files = Files.list(hurt.folder())) {
            List<Path> logs = files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList();
            Files.write(logs.get(logs.size() / 2), new byte[0]);
        }
        start(hurt);
        await("it has copied the log").atMost(REPAIRED_MAX).until(() -> Arrays.equals(segments(hurt), before));
        assertThat(setAside(hurt)).hasSize(1);
    }

    @Test
    void withoutALeaderADamagedReplicaKeepsItsFilesAndDoesNotVote() throws IOException {
        ReplicaHost leader = serving();
        ReplicaHost hurt = followers(leader).get(0);
        ReplicaHost other = followers(leader).get(1);
        hosts.forEach(host -> host.stop(actors.get(host)));
        flipABitAt(65, hurt);
        byte[] damaged = segments(hurt);
        actors.put(hurt, hurt.start(settings()));
        start(other);
        await("a damaged replica and another one are not a majority")
                .during(Duration.ofSeconds(3))
                .until(() -> !replicas.get(other).snapshot().leading());
        assertThat(segments(hurt)).isEqualTo(damaged);
        assertThat(hurt.opened).isEmpty();
        start(leader);
        replicas.put(hurt, ReplicaHost.next(hurt.opened));
        awaitRepaired(hurt);
        ReplicaHost now = leader();
        commit(now, "more");
        awaitHighWatermark(6);
        assertThat(segments(hurt)).isEqualTo(segments(now));
    }

    /** If the replica restarts during the repair, its log is intact but incomplete. */
    @Test
    void aReplicaCountsAsDamagedAfterARestartUntilItHasCaughtUpWithItsLeader() throws IOException {
        ReplicaHost leader = serving();
        ReplicaHost hurt = followers(leader).get(0);
        hurt.stop(actors.get(hurt));
        hurt.storage.setAside().toCompletableFuture().join();
        ReplicaHost other = followers(leader).get(1);
        List.of(leader, other).forEach(host -> host.stop(actors.get(host)));
        start(hurt);
        start(other);
        assertThat(replicas.get(hurt).snapshot().logEndOffset()).isZero();
        await("a replica with an emptied log and another one are not a majority")
                .during(Duration.ofSeconds(3))
                .until(() -> hosts.stream()
                        .noneMatch(host -> replicas.get(host).snapshot().leading()));
        assertThat(state(hurt).damaged()).isTrue();
        start(leader);
        awaitRepaired(hurt);
        assertThat(segments(hurt)).isEqualTo(segments(leader()));
    }

    /**
     * When a log is opened, flushed batches are not read, because the index points past them. So the damage is found
     * later.
     */
    @Test
    void aLeaderDoesNotServeDamagedRecordsAndCopiesThemFromAnotherReplica() throws IOException {
        ReplicaHost hurt = leader();
        for (int i = 0; i < 5; i++) {
            commit(hurt, "x".repeat(10_000));
        }
        awaitHighWatermark(5);
        hurt.stop(actors.get(hurt));
        flipABitAt(5_000, hurt);
        start(hurt);
        commit(leader(), "more");
        awaitHighWatermark(6);
        await("it leads again").atMost(REPAIRED_MAX).until(() -> {
            replicas.get(leader()).transfer(hurt.self().broker());
            return leader() == hurt;
        });
        Replica damaged = replicas.get(hurt);
        assertThat(damaged.fetch(0, -1, 1 << 20, true).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(damaged.damaged()).isTrue();

        await("its files are moved aside")
                .atMost(REPAIRED_MAX)
                .until(() -> !setAside(hurt).isEmpty());
        replicas.put(hurt, ReplicaHost.next(hurt.opened));
        awaitRepaired(hurt);
        ReplicaHost now = leader();
        assertThat(now).isNotSameAs(hurt);
        commit(now, "after");
        awaitHighWatermark(7);
        assertThat(segments(hurt)).isEqualTo(segments(now));
        assertThat(replicas.get(hurt).fetch(0, -1, 1 << 20, true).error()).isEqualTo(Errors.NONE);
        assertThat(replicas.get(hurt).damaged()).isFalse();
    }

    @Test
    void aScrubFindsDamageAndTheReplicaRepairsIt() throws IOException {
        ReplicaHost leader = serving();
        ReplicaHost hurt = followers(leader).get(0);
        replicas.get(hurt).scrub(bytes -> true);
        assertThat(replicas.get(hurt).damaged()).as("nothing has changed yet").isFalse();

        flipABitAt(65, hurt);
        replicas.get(hurt).scrub(bytes -> true);
        assertThat(replicas.get(hurt).damaged()).isTrue();

        await("its files are aside")
                .atMost(REPAIRED_MAX)
                .until(() -> !setAside(hurt).isEmpty());
        replicas.put(hurt, ReplicaHost.next(hurt.opened));
        awaitRepaired(hurt);
        commit(leader(), "after");
        awaitHighWatermark(6);
        assertThat(segments(hurt)).isEqualTo(segments(leader()));
        assertThat(hurt.happened).anySatisfy(event -> {
            assertThat(event.kind()).isEqualTo(EventKind.LOG_DAMAGED);
            assertThat(event.cause()).contains("has a damaged batch at position=");
        });
        replicas.get(hurt).scrub(bytes -> true);
        assertThat(replicas.get(hurt).damaged()).isFalse();
    }

    @Test
    void aScrubCanBeEndedEarly() {
        ReplicaHost leader = serving();
        List<Integer> read = new ArrayList<>();

        replicas.get(leader).scrub(bytes -> {
            read.add(bytes);
            return read.size() < 2;
        });

        assertThat(read).hasSize(2);
    }

    /**
     * When a log is opened, flushed batches are not read. So a leader may find the damage only when a follower needs
     * the records.
     */
    @Test
    void aLeaderThatCannotReadCommittedRecordsForAFollowerIsRepairedFromAnotherReplica() throws IOException {
        ReplicaHost first = serving();
        ReplicaHost away = followers(first).get(0);
        away.stop(actors.get(away));
        // Long enough that the beginning of the log no longer counts as recently written.
        for (int i = 0; i < 40; i++) {
            commit(first, "x".repeat(500_000));
        }
        flipABitAt(5_000, first);
        start(away);
        await("another leads").atMost(REPAIRED_MAX).until(() -> leader() != first);
        ReplicaHost second = leader();
        await("it was damaged")
                .atMost(REPAIRED_MAX)
                .until(() -> !setAside(first).isEmpty());
        replicas.put(first, ReplicaHost.next(first.opened));
        awaitRepaired(first);
        commit(second, "after");
        awaitHighWatermark(replicas.get(second).snapshot().highWatermark());
        assertThat(produce(replicas.get(second), -1, Batches.of("b")).error()).isEqualTo(Errors.NONE);
        assertThat(setAside(first)).hasSize(1);
    }
}
