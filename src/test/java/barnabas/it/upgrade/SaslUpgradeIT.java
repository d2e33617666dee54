package barnabas.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.Users;
import barnabas.it.cluster.Cluster;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Only the Kafka ports ask for a login. The brokers must still find each other when their management ports close. */
@Tag("system")
class SaslUpgradeIT {
    private static final String PASSWORD = "ripe-pears";
    private static final String DOWNLOAD = "/api/topics/orders/messages/download";

    @Test
    void eachUpgradedBrokerRejoinsAndNoLongerGivesRecordsAway() throws Exception {
        Version old = Version.release(Version.NEWEST_RELEASE);
        try (Cluster cluster = Cluster.barnabas(
                Users.administrator(PASSWORD), "kafka { protocol = SASL_PLAINTEXT, insecure = true }")) {
            List<BrokerProcess> brokers = List.of(cluster.broker(1), cluster.broker(2), cluster.broker(3));
            brokers.forEach(broker -> broker.from(old.distribution()).launch());
            BrokerProcess.awaitStarted(brokers);
            Clients clients = new Clients(cluster.bootstrap(), Users.login("admin", PASSWORD));
            clients.createTopic("orders", 1, 3, Map.of());

            for (int id = 1; id <= brokers.size(); id++) {
                BrokerProcess broker = cluster.broker(id);
                clients.fill("orders", 1, 10);
                assertThat(broker.get(DOWNLOAD)).as("before the upgrade").contains("\"offset\"");

                assertThat(cluster.node(id).terminate()).isZero();
                broker.from(Version.NEW.distribution());
                cluster.node(id).start();

                awaitInSync(clients);
                assertThat(broker.get(DOWNLOAD)).contains("ANONYMOUS").doesNotContain("\"offset\"");
                await().until(() -> !broker.get("/ready").contains("Not Healthy"));
            }

            assertThat(clients.readAll("orders").get(0)).hasSize(30);
        }
    }

    private static void awaitInSync(Clients clients) {
        try (Admin admin = clients.admin()) {
            await().ignoreExceptions()
                    .until(() -> admin.describeTopics(List.of("orders"))
                                    .allTopicNames()
                                    .get()
                                    .get("orders")
                                    .partitions()
                                    .getFirst()
                                    .isr()
                                    .size()
                            == 3);
        }
    }
}
