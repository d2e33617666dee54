package barnabas.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.cluster.Cluster;
import barnabas.store.DirectoryStore;
import barnabas.tier.StoreCatalog;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the operators' page on tiered storage: a cluster is lost, and a new one restores its topic (rules U28, U30).
 */
@Tag("cluster")
class RestoreIT {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 2;

    @TempDir
    private Path store;

    @TempDir
    private Path folder;

    @Test
    void theCommittedRecordsOutliveAllBrokers() throws Exception {
        List<String> steps = Page.at("docs/operating/tiered-storage.md").blocks().stream()
                .filter(block -> block.language().equals("sh"))
                .map(Page.Block::text)
                .toList();
        String[] settings = {"tiering.store = \"" + store + "\"", "log.retention-check-interval = 500ms"};
        List<String> committed;
        try (Cluster lost = Cluster.barnabas(settings).start()) {
            shell(lost.bootstrap()).run(steps.get(0));
            fill(lost);
            lost.clients().awaitMarkers(TOPIC);
            committed = read(lost.clients(), TOPIC);
            awaitUploads(lost);
        }
        assertThat(committed).hasSize(2 * 4 * 50);

        try (BrokerProcess broker = BrokerProcess.create().with(settings[0]).start()) {
            String printed = shell(broker.bootstrap()).run(steps.get(1));

            assertThat(printed)
                    .containsPattern("\norders +2 ")
                    .contains("Restored 400 records into 'orders-restored'")
                    .doesNotContain("LOST");
            assertThat(read(Clients.of(broker), "orders-restored")).isEqualTo(committed);
        }
    }

    private Shell shell(String bootstrap) {
        return new Shell(folder, Map.of("BARNABAS_BOOTSTRAP", bootstrap, "BARNABAS_TIERING_STORE", store.toString()));
    }

    /** Every third transaction is aborted. A leader dies in the middle of one, after its first upload. */
    private void fill(Cluster cluster) throws Exception {
        var age = new AlterConfigOp(new ConfigEntry("segment.ms", "300"), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC), List.of(age)))
                .all()
                .get();
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of("transactional.id", "shop"))) {
            producer.initTransactions();
            for (int transaction = 0; transaction < 12; transaction++) {
                if (transaction == 6) {
                    awaitUploads(cluster);
                }
                producer.beginTransaction();
                for (int i = 0; i < 50; i++) {
                    byte[] name = (transaction + "-" + i).getBytes(StandardCharsets.UTF_8);
                    producer.send(new ProducerRecord<>(
                            TOPIC, i % PARTITIONS, name, name, List.of(new RecordHeader("name", name))));
                }
                producer.flush();
                if (transaction == 7) {
                    cluster.leader(TOPIC, 0).kill();
                }
                if (transaction % 3 == 1) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }
    }

    private void awaitUploads(Cluster cluster) {
        Map<Integer, List<ConsumerRecord<byte[], byte[]>>> written =
                cluster.clients().readAll(TOPIC);
        await("the store has all records")
                .untilAsserted(() -> assertThat(StoreCatalog.read(new DirectoryStore(store))
                                .topics()
                                .get(0)
                                .partitions())
                        .hasSize(PARTITIONS)
                        .allMatch(stored -> written.get(stored.number()).stream()
                                .allMatch(record ->
                                        record.offset() < stored.newest().endOffset())));
    }

    private static List<String> read(Clients clients, String topic) {
        return new TreeMap<>(clients.readAll(topic, Map.of("isolation.level", "read_committed")))
                .values().stream()
                        .flatMap(List::stream)
                        .map(record -> record.partition() + " " + record.timestamp() + " "
                                + Arrays.toString(record.key()) + Arrays.toString(record.value()) + record.headers())
                        .toList();
    }
}
