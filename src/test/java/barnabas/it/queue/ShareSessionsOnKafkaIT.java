package barnabas.it.queue;

import barnabas.it.Jobs;
import barnabas.it.KafkaTools;
import barnabas.it.cluster.Cluster;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Shows that {@link SessionContract} expects what Apache Kafka does. */
@Tag("kafka")
class ShareSessionsOnKafkaIT extends SessionContract {
    @AutoClose
    private static Cluster kafka;

    @BeforeAll
    static void startKafka() throws Exception {
        Map<String, String> settings = new HashMap<>(Jobs.KAFKA);
        settings.put("auto.create.topics.enable", "true");
        settings.remove("group.share.heartbeat.interval.ms");
        kafka = Cluster.kafka(KafkaTools.jars(), settings).start();
    }

    @Override
    protected String bootstrap() {
        return kafka.bootstrap();
    }

    @Override
    protected boolean isKafka() {
        return true;
    }
}
