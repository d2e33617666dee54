package barnabas.it.cluster;

import static barnabas.it.cluster.MixedUse.TOPIC;
import static barnabas.it.cluster.RecoverCommand.doctor;
import static barnabas.it.cluster.RecoverCommand.recover;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.LiveFiles;
import barnabas.it.disk.Machine;
import barnabas.store.StoreFiles;
import barnabas.testkit.process.Folders;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows {@code docs/operating/recover.md} while a tiered topic is a queue and has an open transaction. */
@Tag("system")
class RecoveryProceduresIT {
    @TempDir
    private Path store;

    @TempDir
    private Path copies;

    private Cluster cluster;
    private MixedUse use;

    @FunctionalInterface
    private interface Procedure {
        void on(Node leader) throws Exception;
    }

    private void start(int brokers) throws Exception {
        configure(brokers);
        start();
    }

    private void configure(int brokers) {
        cluster = Cluster.barnabas(
                brokers,
                "tiering.store = \"" + store + "\"",
                "log.retention-check-interval = 200ms",
                "transactions.partitions = 1");
    }

    private void start() throws Exception {
        cluster.start();
        use = new MixedUse(cluster);
    }

    @AfterEach
    void close() {
        if (use != null) {
            use.close();
        }
        cluster.close();
    }

    /** The transaction stays open during the procedure, and is committed afterwards. */
    private void losesNothing(String name, Procedure procedure) throws Exception {
        System.out.println("procedure: " + name);
        use.begin();
        procedure.on(cluster.leader(TOPIC, 0));
        cluster.startStopped();
        use.commit();
        use.check();
    }

    @Test
    void oneOfThreeBrokersIsRepaired() throws Exception {
        start(3);
        Members members = new Members(cluster);
        losesNothing("down", leader -> {
            members.down(cluster.node(leader.id() % 3 + 1), leader);
            await().until(() -> Availability.countRestarts(leader) > 0);
            members.awaitAllUp();
        });
        losesNothing("leave", leader -> {
            members.leave(cluster.node(leader.id() % 3 + 1), leader);
            assertThat(cluster.broker(leader.id()).awaitEnd().exitCode()).isZero();
        });
        losesNothing("a damaged segment", leader -> {
            assertThat(leader.terminate()).isZero();
            Files.write(segmentWithRecords(leader), new byte[100]);
        });
        losesNothing("a missing state.log", leader -> {
            leader.kill();
            Files.delete(leader.dataDir().resolve("state.log"));
        });
        losesNothing("a missing flush log", leader -> {
            leader.kill();
            Files.deleteIfExists(leader.dataDir().resolve("flush-0.log"));
            Files.deleteIfExists(leader.dataDir().resolve("flush-1.log"));
        });
        losesNothing("a lost data directory", leader -> {
            leader.kill();
            Folders.delete(leader.dataDir());
        });
    }

    @Test
    void theDiskOfTheLeaderFailsAndIsRepaired() throws Exception {
        configure(3);
        try (Machine machine = new Machine(cluster.broker(1))) {
            start();
            use.moveTo(List.of(1, 2, 3));
            losesNothing("a disk that fails at each flush", leader -> {
                assertThat(leader.id()).isOne();
                machine.fail(
                        Machine.Call.FLUSH, Machine.Errno.EIO, leader.dataDir().toString());
                use.writeInTransaction();
                await("another broker leads").until(() -> !Objects.equals(cluster.leader(TOPIC, 0), leader));
                machine.repair();
            });
        }
    }

    @Test
    void aSingleBrokerIsRepaired() throws Exception {
        start(1);
        losesNothing("a damaged state.log", broker -> {
            assertThat(broker.terminate()).isZero();
            Files.delete(broker.dataDir().resolve("state.log"));
            assertThat(recover(broker, "--unsafe", "--yes").exitCode()).isZero();
        });
        losesNothing("an end that looks damaged", this::tearAndCutTheEnd);
    }

    private void tearAndCutTheEnd(Node broker) throws Exception {
        cluster.flushLog(broker).awaitEmptyCache();
        broker.kill();
        List<Path> segments = LiveFiles.segmentFiles(broker.partitionFolder(TOPIC, 0));
        Path last = segments.getLast();
        // A torn batch whose beginning is missing, and whose value is a later batch.
        byte[] batch = Files.readAllBytes(segmentWithRecords(broker));
        ByteBuffer.wrap(batch).putLong(0, 1000);
        Files.write(last, new byte[61], StandardOpenOption.APPEND);
        Files.write(last, batch, StandardOpenOption.APPEND);
        broker.start();
        Matcher message = await("the broker names the position")
                .until(
                        () -> Pattern.compile("has no valid batch at position=(\\d+)")
                                .matcher(broker.log()),
                        Matcher::find);
        assertThat(broker.terminate()).isZero();
        try (FileChannel segment = FileChannel.open(last, StandardOpenOption.WRITE)) {
            segment.truncate(Long.parseLong(message.group(1)));
        }
    }

    /** The survivor has the open transaction, but neither its commit nor what came after it. */
    @Test
    void mostVotersAreLostForGood() throws Exception {
        start(3);
        use.begin();
        Node survivor = cluster.node(1);
        assertThat(survivor.terminate()).isZero();
        MixedUse.Snapshot kept = use.snapshot();
        loseAHistory();

        RecoverCommand.Ended done = RecoverCommand.recoverAlone(cluster, survivor);
        cluster.startStopped();

        assertThat(done.said()).contains("remote restore jobs --as NAME --history 1");
        List<String> lost = use.snapshot().committed();
        use.goBackTo(kept);
        use.restartProducer();
        use.check();
        assertThat(remote("restore jobs --as newest --bootstrap " + cluster.bootstrap())
                        .exitCode())
                .isOne();
        remote("restore jobs --as lost --history 1 --bootstrap " + cluster.bootstrap())
                .succeeded();
        assertThat(cluster.clients().readValues("lost", "read_committed")).isEqualTo(lost);
    }

    @Test
    void theBetterOfTwoSurvivorsIsChosen() throws Exception {
        start(3);
        Node behind = cluster.addBroker();
        cluster.startStopped();
        use.moveTo(List.of(1, 2, 3, 4));
        assertThat(behind.terminate()).isZero();
        use.begin();
        killAll();

        assertThat(endOfChoice(cluster.node(1))).isGreaterThan(endOfChoice(behind));
        assertThat(RecoverCommand.recoverAlone(cluster, cluster.node(1)).exitCode())
                .isZero();
        cluster.startStopped();

        use.commit();
        use.check();
    }

    /** The column END of the queue, which has the verdict {@code choose} without brokers 2 and 3. */
    private static long endOfChoice(Node survivor) throws Exception {
        String said = recover(survivor, "--lost", "2,3").said();
        Matcher row = Pattern.compile("jobs-0 +choose +\\[.*] +\\d+ +(\\d+)").matcher(said);
        assertThat(row.find()).as(said).isTrue();
        return Long.parseLong(row.group(1));
    }

    @Test
    void theRecordsOfALeaderThatHasForgottenOthersAreRight() throws Exception {
        MixedUse.Snapshot lost = contradictBrokerThree();

        assertThat(recover(cluster.node(3), "--unsafe", "--yes").said()).contains("replace");
        cluster.startStopped();

        await().untilAsserted(() -> assertThat(doctor(cluster)).contains("nothing is uploaded"));
        remote("restore jobs --as lost --bootstrap " + cluster.bootstrap()).succeeded();
        assertThat(cluster.clients().readValues("lost", "read_committed")).isEqualTo(lost.committed());
        Matcher remedy = Pattern.compile("its end, is above (\\d+)").matcher(doctor(cluster));
        assertThat(remedy.find()).isTrue();
        try (Stream<Path> files = StoreFiles.in(store)) {
            for (Path object :
                    files.filter(file -> file.toString().endsWith(".segment")).toList()) {
                if (Long.parseLong(object.getFileName().toString().split("_", -1)[1])
                        > Long.parseLong(remedy.group(1))) {
                    Files.delete(object);
                }
            }
        }
        use.check();
    }

    @Test
    void theRecordsOfTheContradictedReplicaAreRight() throws Exception {
        MixedUse.Snapshot ofBrokerThree = contradictBrokerThree();
        use.goBackTo(ofBrokerThree);
        killAll();

        assertThat(RecoverCommand.recoverAlone(cluster, cluster.node(3)).exitCode())
                .isZero();
        cluster.startStopped();

        use.check();
    }

    /**
     * Brokers 1 and 2 go on from snapshots of their machines. Returns what only broker 3 has, which is stopped then.
     */
    private MixedUse.Snapshot contradictBrokerThree() throws Exception {
        start(3);
        use.begin();
        List<Node> restored = List.of(cluster.node(1), cluster.node(2));
        cluster.pause();
        for (Node node : restored) {
            DataCopies.copy(node.dataDir(), copies.resolve("copy-" + node.id()));
        }
        cluster.resume();
        MixedUse.Snapshot copied = use.snapshot();
        loseAHistory();
        MixedUse.Snapshot lost = use.snapshot();
        for (Node node : restored) {
            DataCopies.putBack(copies.resolve("copy-" + node.id()), node.dataDir());
            node.launch();
        }
        restored.forEach(Node::awaitStarted);
        use.goBackTo(copied);
        use.restartProducer();
        for (int i = 0; i < 3; i++) {
            use.write();
            use.work();
        }
        cluster.node(3).launch();
        await("broker 3 finds the contradictions")
                .untilAsserted(() -> assertThat(cluster.node(3).log())
                        .contains("partition=jobs-0 stays offline", "partition=__transaction_state-0 stays offline")
                        .containsPattern("partition=__consumer_offsets-. stays offline"));
        cluster.node(3).kill();
        return lost;
    }

    /** Commits, writes, works and uploads, and then kills all brokers. */
    private void loseAHistory() throws Exception {
        use.commit();
        use.write();
        use.work();
        cluster.awaitOnlyInStore(TOPIC);
        killAll();
    }

    private void killAll() throws InterruptedException {
        for (Node node : cluster.nodes()) {
            node.kill();
        }
    }

    private static Path segmentWithRecords(Node node) throws Exception {
        return LiveFiles.segmentFiles(node.partitionFolder(TOPIC, 0)).stream()
                .filter(file -> file.toFile().length() > 0)
                .findFirst()
                .orElseThrow();
    }

    private CommandRun remote(String command) {
        return CommandRun.of("remote " + command + " --store " + store);
    }
}
