package barnabas.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.CommandRun;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Below feature level 3 there is no balancer, so the command makes the reassignments itself (rule W9). */
@Tag("system")
class DrainBeforeFinalizingIT {
    private static final String TOPIC = "orders";
    private static final int RECORDS = 600;

    @Test
    @Timeout(400)
    void aBrokerOfAnUpgradedClusterIsDrained() throws Exception {
        try (MixedCluster brokers = new MixedCluster(Version.release("0.1.0"))) {
            Cluster cluster = brokers.cluster();
            brokers.start();
            cluster.createTopic(TOPIC, 6, Map.of());
            try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of())) {
                for (int i = 0; i < RECORDS; i++) {
                    producer.send(new ProducerRecord<>(TOPIC, i % 6, null, new byte[1000]));
                }
            }
            for (Node node : cluster.nodes()) {
                brokers.stop(node);
                brokers.start(node, Version.NEW);
            }
            Node added = cluster.addBroker();
            brokers.start(added, Version.NEW);
            assertThat(cluster.broker(added.id()).get("/api/balance")).contains("feature level 3");

            CommandRun.of("cluster drain 1 --bootstrap " + added.bootstrap()).succeeded();
            brokers.stop(cluster.node(1));

            brokers.awaitInSync(added);
            assertThat(cluster.clients().readAll(TOPIC).values().stream().flatMap(List::stream))
                    .hasSize(RECORDS);
        }
    }
}
