package barnabas.it.queue;

import barnabas.it.cluster.Cluster;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The dead letters of Apache Kafka. */
@Tag("kafka")
class DeadLettersOnKafkaIT extends DeadLetterContract {
    @AutoClose
    private static Cluster kafka;

    @BeforeAll
    static void startKafka() throws Exception {
        kafka = ShareBrokers.kafka();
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
