package barnabas.it.cluster;

import static barnabas.it.cluster.RecoverCommand.recover;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.BrokerProcess;
import barnabas.it.upgrade.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules U4, U29, U32 and U33, with the commands of an operator: a single broker goes on from an older copy. */
@Tag("cluster")
@Tag("side-by-side")
class OlderCopyIT {
    private static final String TOPIC = "orders";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final List<String> FIRST = values("first", 10);
    private static final List<String> LOST = values("lost", 100);
    private static final List<String> NEWER = values("newer", 150);

    @TempDir
    private Path store;

    @TempDir
    private Path folder;

    private Cluster cluster;
    private Node broker;

    @BeforeEach
    void create() {
        cluster = Cluster.barnabas(
                1,
                "tiering.store = \"" + store + "\"",
                "log.retention-check-interval = 200ms",
                "transactions.partitions = 1");
        broker = cluster.node(1);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Leaves the broker stopped, with the data of the copy. */
    private void uploadRecordsAndLoseThem() throws Exception {
        cluster.start();
        cluster.createTopic(TOPIC, 1, Map.of());
        write(FIRST);
        assertThat(broker.terminate()).isZero();
        DataCopies.copy(broker.dataDir(), folder.resolve("copy"));
        broker.start();
        write(LOST);
        moveIntoTheStore();
        putTheCopyBack();
    }

    private void putTheCopyBack() throws Exception {
        broker.kill();
        DataCopies.putBack(folder.resolve("copy"), broker.dataDir());
    }

    @Test
    void withoutACommandTheUploadsStopUntilTheRecovery() throws Exception {
        uploadRecordsAndLoseThem();
        broker.start();
        write(NEWER);
        cluster.tier(TOPIC, Duration.ofMillis(50));
        awaitFinding("nothing is uploaded and no local segment is deleted", "cluster recover --unsafe");
        broker.kill();
        broker.start();
        awaitFinding("nothing is uploaded and no local segment is deleted");
        assertThat(cluster.offset(PARTITION, OffsetSpec.earliestLocal())).isZero();

        broker.kill();
        assertThat(recover(broker, "--unsafe", "--yes").said()).contains("--history 1");
        broker.start();

        cluster.awaitOnlyInStore(TOPIC);
        assertThat(read(TOPIC)).isEqualTo(both(FIRST, NEWER));
        assertThat(doctor()).contains("tiered partitions: 1").doesNotContain("BAD  store");
        assertThat(remote("verify " + TOPIC).succeeded()).contains("history 1 of 2", "history 2 of 2, the newest");
    }

    @Test
    void eachRecoveryFromOneCopyLeavesAHistoryThatCanBeRestored() throws Exception {
        uploadRecordsAndLoseThem();
        assertThat(recover(broker, "--unsafe", "--yes").said())
                .contains("The store has records of orders-0 up to offset 109", "(retention.ms)", "--history 1");
        broker.start();
        write(NEWER);
        moveIntoTheStore();
        putTheCopyBack();
        Files.move(store, folder.resolve("unmounted"));
        assertThat(recover(broker).said()).contains("The store cannot be listed", store + " does not exist");
        Files.move(folder.resolve("unmounted"), store);
        assertThat(recover(broker, "--unsafe", "--yes").said()).contains("--history 1", "--history 2");
        broker.start();
        write(List.of("last"));
        moveIntoTheStore();

        assertThat(cluster.clients()
                        .readAll(TOPIC)
                        .get(0)
                        .get(FIRST.size())
                        .leaderEpoch()
                        .orElseThrow())
                .isGreaterThan(20_000);
        assertThat(remote("list").succeeded()).contains("history 1 of 3: offsets 0-109", "history 3 of 3, the newest");
        CommandRun unasked = restore("newest", "");
        assertThat(unasked.exitCode()).isOne();
        assertThat(unasked.out()).contains("NOT RESTORED: partition 0 has history 1 of 3");
        assertThat(read("newest")).isEqualTo(both(FIRST, List.of("last")));
        restore("one", " --history 1").succeeded();
        restore("two", " --history 2").succeeded();
        assertThat(read("one")).isEqualTo(both(FIRST, LOST));
        assertThat(read("two")).isEqualTo(both(FIRST, NEWER));
        assertThat(restore("four", " --history 4").err()).contains("has no history 4");
    }

    @Test
    @Tag("system")
    void theTwoHistoriesThatAnOlderReleaseHasLeftAreFoundAndTheNewerOneIsServed() throws Exception {
        cluster.broker(1).from(Version.release("0.2.0").distribution());
        uploadRecordsAndLoseThem();
        broker.start();
        // While its log is short, that release overlooks the lost history, and uploads the newer one beside it.
        moveIntoTheStore();
        write(NEWER);
        moveIntoTheStore();
        assertThat(broker.terminate()).isZero();

        cluster.broker(1).from(BrokerProcess.DISTRIBUTION).start();

        awaitFinding("two histories with the same epoch", "--history N");
        CommandRun older = remote("verify " + TOPIC + " --history 1");
        assertThat(older.exitCode()).isOne();
        restore("newer", " --history 2").succeeded();
        assertThat(read("newer")).isEqualTo(both(FIRST, NEWER));
        removeExclusiveObjects(older.out());
        await().until(() -> !doctor().contains("two histories"));
        assertThat(read(TOPIC)).isEqualTo(both(FIRST, NEWER));
    }

    private static List<String> values(String name, int count) {
        return IntStream.range(0, count).mapToObj(number -> name + " " + number).toList();
    }

    private static List<String> both(List<String> first, List<String> then) {
        return Stream.concat(first.stream(), then.stream()).toList();
    }

    private void write(List<String> values) throws Exception {
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of("linger.ms", 0))) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(TOPIC, value.getBytes(UTF_8)))
                        .get();
            }
        }
    }

    private List<String> read(String topic) {
        return cluster.clients().readValues(topic, "read_committed");
    }

    private void moveIntoTheStore() throws Exception {
        cluster.tier(TOPIC, Duration.ofMillis(50));
        cluster.awaitOnlyInStore(TOPIC);
    }

    private void awaitFinding(String... texts) {
        await().untilAsserted(() -> assertThat(doctor()).contains(texts));
    }

    private String doctor() {
        return RecoverCommand.doctor(cluster);
    }

    private CommandRun remote(String command) {
        return CommandRun.of("remote " + command + " --store " + store);
    }

    private CommandRun restore(String as, String options) {
        return remote("restore " + TOPIC + " --as " + as + " --bootstrap " + cluster.bootstrap() + options);
    }

    /** Gives up the history whose objects {@code barnabas remote verify --history N} has listed. */
    private void removeExclusiveObjects(String verified) throws Exception {
        List<String> lines = verified.lines()
                .filter(line -> line.startsWith("Only in history"))
                .toList();
        assertThat(lines).as(verified).isNotEmpty();
        for (String line : lines) {
            Files.delete(store.resolve(line.substring(line.indexOf(": ") + 2)));
        }
    }

    /** The segment with the records is the same in both histories, and the markers come behind it. */
    @Test
    void aTransactionThatOnlyTheLostHistoryHasCommittedStaysAborted() throws Exception {
        cluster.start();
        cluster.createTopic(TOPIC, 1, Map.of());
        cluster.tier(TOPIC, Duration.ofMillis(50));
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of("transactional.id", "shop"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, "in doubt".getBytes(UTF_8)))
                    .get();
            await("the segment is closed")
                    .until(() -> cluster.broker(1).segments(TOPIC, 0).size() > 1);
            assertThat(broker.terminate()).isZero();
            DataCopies.copy(broker.dataDir(), folder.resolve("copy"));
            broker.start();
            producer.commitTransaction();
        }
        write(List.of("lost"));
        cluster.awaitOnlyInStore(TOPIC);
        putTheCopyBack();
        assertThat(recover(broker, "--unsafe", "--yes").exitCode()).isZero();
        broker.start();

        try (Producer<byte[], byte[]> successor = cluster.clients().producer(Map.of("transactional.id", "shop"))) {
            successor.initTransactions();
        }
        write(List.of("newer"));
        cluster.awaitOnlyInStore(TOPIC);

        assertThat(read(TOPIC)).containsExactly("newer");
        restore("lost", " --history 1").succeeded();
        assertThat(read("lost")).containsExactly("in doubt", "lost");
    }
}
