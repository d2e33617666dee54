package barnabas.it.cluster;

import static barnabas.it.cluster.RecoverCommand.recover;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.cluster.RecoverCommand.Ended;
import barnabas.testkit.process.Folders;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rule M9: two of three brokers lose their data, including the majority of the metadata. */
@Tag("cluster")
class RecoverIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final Cluster cluster = Cluster.barnabas();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void theSurvivorContinuesWithNewBrokers() throws Exception {
        cluster.start();
        cluster.createTopic("orders", 3, Map.of());
        cluster.createTopic("never-written", 1, Map.of());
        send(300);
        awaitSameSizes();
        cluster.awaitInSync("__consumer_offsets", TIMEOUT);
        Node survivor = cluster.node(2);
        assertThat(recover(survivor, "--lost", "1,3").said()).contains("Nothing was changed: ", "in use");
        for (Node node : cluster.nodes()) {
            node.kill();
        }
        for (int lost : new int[] {1, 3}) {
            Folders.delete(cluster.node(lost).dataDir());
        }

        Ended shown = recover(survivor, "--lost", "1,3");
        assertThat(shown.exitCode()).isZero();
        assertThat(shown.said())
                .contains("__cluster_metadata-0", "orders-0", "orders-1", "orders-2", "never-written-0")
                .contains("Add --unsafe");
        assertThat(recover(survivor, "--lost", "3").said()).contains("Nothing to recover.");
        assertThat(recover(survivor, "--lost", "1,3", "--unsafe").said())
                .as("without confirmation")
                .contains("LOST", "Nothing was changed.");
        Ended done = recover(survivor, "--lost", "1,3", "--unsafe", "--yes");
        assertThat(done.exitCode()).as(done.said()).isZero();
        assertThat(done.said())
                .as("partitions of the metadata, orders, never-written and __consumer_offsets")
                .contains("Recovered 9 partitions.");

        cluster.startStopped();
        cluster.awaitInSync("orders", TIMEOUT);
        cluster.awaitInSync("never-written", TIMEOUT);
        assertThat(records(cluster)).isEqualTo(300);
        send(100);
        assertThat(records(cluster)).isEqualTo(400);
        cluster.node(2).kill();
        await("the new brokers accept writes without the survivor")
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> {
                    send(1);
                    return true;
                });
    }

    /** Rule B6: the command appends to the logs, so it must replay the flush log BEFORE. */
    @Test
    @Tag("system")
    void theSurvivorOfAPowerCutKeepsWhatWasOnlyInItsFlushLog() throws Exception {
        try (MachineCluster machines = new MachineCluster()) {
            Cluster cut = machines.start();
            Node survivor = cut.node(2);
            long acknowledged;
            try (Workload workload = machines.keepBusy("orders")) {
                workload.finishWriting();
                acknowledged = workload.history().verdict().counts().acked();
            }
            assertThat(Run.divergent(cut, "orders", MachineCluster.PARTITIONS)).isEmpty();
            long written = bytes(cut.broker(2));
            machines.cutPower(cut.nodes());
            machines.wipe(cut.node(1));
            machines.wipe(cut.node(3));
            assertThat(bytes(cut.broker(2))).isLessThan(written);

            Ended done = recover(survivor, "--lost", "1,3", "--unsafe", "--yes");

            assertThat(done.exitCode()).as(done.said()).isZero();
            assertThat(bytes(cut.broker(2))).isGreaterThanOrEqualTo(written);
            assertThat(cut.flushLog(survivor).tokenFiles()).isEmpty();
            machines.restart(cut.nodes());
            cut.awaitInSync("orders", TIMEOUT);
            assertThat(records(cut)).isEqualTo(acknowledged);
        }
    }

    private static long bytes(BrokerProcess broker) {
        return IntStream.range(0, MachineCluster.PARTITIONS)
                .mapToObj(partition -> broker.segments("orders", partition))
                .flatMap(segments -> segments.values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    /** An acknowledged record may be missing on one of the three brokers for a moment. */
    private void awaitSameSizes() {
        cluster.nodes().forEach(node -> cluster.flushLog(node).awaitEmptyCache());
        await("all brokers have all records").atMost(TIMEOUT).until(() -> {
            Set<List<Map<String, Long>>> segments = new HashSet<>();
            for (Node node : cluster.nodes()) {
                BrokerProcess broker = ((BarnabasNode) node).broker();
                segments.add(List.of(
                        broker.segments("orders", 0), broker.segments("orders", 1), broker.segments("orders", 2)));
            }
            return segments.size() == 1;
        });
    }

    private static int records(Cluster cluster) {
        return cluster.clients().readAll("orders").values().stream()
                .mapToInt(List::size)
                .sum();
    }

    private void send(int records) throws Exception {
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of("acks", "all"))) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>("orders", i % 3, null, new byte[100]))
                        .get(60, TimeUnit.SECONDS);
            }
        }
    }
}
