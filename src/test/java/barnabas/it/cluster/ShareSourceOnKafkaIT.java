package barnabas.it.cluster;

import barnabas.it.Clients;
import barnabas.it.Jobs;
import barnabas.it.ShareSourceContract;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The share source with Apache Kafka. */
@Tag("kafka")
class ShareSourceOnKafkaIT extends ShareSourceContract {
    private static Cluster cluster;

    @BeforeAll
    static void startKafka() throws Exception {
        KafkaNode.assumeInstalled();
        Map<String, String> settings = new HashMap<>(Jobs.KAFKA);
        settings.put("transaction.state.log.num.partitions", "1");
        settings.put("transaction.state.log.replication.factor", "1");
        settings.put("transaction.state.log.min.isr", "1");
        cluster = Cluster.kafka(1, settings);
        cluster.start();
    }

    @AfterAll
    static void stopKafka() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Override
    protected Clients clients() {
        return cluster.clients();
    }
}
