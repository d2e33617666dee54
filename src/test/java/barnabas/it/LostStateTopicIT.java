package barnabas.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.upgrade.Version;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Rule X43, when {@code __transaction_state} is gone and no transactional producer is left to create it. Release 0.3.0 has let
 * clients delete it.
 */
@Tag("cluster")
@Tag("side-by-side")
class LostStateTopicIT {
    @Test
    void anOpenTransactionIsAborted() throws Exception {
        try (BrokerProcess broker = BrokerProcess.create().with("transactions.partitions = 1")) {
            loseTheTopic(broker.from(Version.release("0.3.0").distribution()).start());
            broker.kill();
            broker.from(BrokerProcess.DISTRIBUTION)
                    .with("transactions.timeout-max = 1s")
                    .with("transactions.repair-interval = 1s")
                    .start();

            await("the transaction is aborted")
                    .untilAsserted(() -> assertThat(broker.get("/api/events?kind=transaction-repaired"))
                            .contains("orders"));
        }
    }

    private static void loseTheTopic(BrokerProcess broker) throws Exception {
        Clients clients = Clients.of(broker);
        clients.createTopic("orders", 1, Map.of());
        Producer<byte[], byte[]> lost = clients.producer(Map.of("transactional.id", "lost"));
        try {
            lost.initTransactions();
            lost.beginTransaction();
            lost.send(new ProducerRecord<>("orders", "undecided".getBytes(UTF_8)))
                    .get();
            try (Admin admin = clients.admin()) {
                admin.deleteTopics(List.of("__transaction_state")).all().get();
            }
        } finally {
            lost.close(Duration.ZERO); // a graceful close would abort the transaction
        }
    }
}
