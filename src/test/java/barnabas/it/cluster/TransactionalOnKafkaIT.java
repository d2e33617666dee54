package barnabas.it.cluster;

import barnabas.it.TransactionalContract;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Transactions of the client with Apache Kafka. */
@Tag("kafka")
class TransactionalOnKafkaIT extends TransactionalContract {
    private static List<KafkaNode> nodes = List.of();

    @BeforeAll
    static void startKafka() throws Exception {
        KafkaNode.assumeInstalled();
        nodes = KafkaNode.cluster(
                1,
                Map.of(
                        "offsets.topic.num.partitions",
                        "4",
                        "transaction.state.log.num.partitions",
                        "4",
                        "transaction.state.log.replication.factor",
                        "1",
                        "transaction.state.log.min.isr",
                        "1"));
        for (KafkaNode node : nodes) {
            node.launch();
        }
        nodes.forEach(KafkaNode::awaitStarted);
    }

    @AfterAll
    static void stopKafka() {
        nodes.forEach(KafkaNode::close);
    }

    static String address() {
        return nodes.get(0).bootstrap();
    }

    @Override
    protected boolean confirmsAbortsOfFencedProducers() {
        return true;
    }

    @Override
    protected String bootstrap() {
        return address();
    }
}
