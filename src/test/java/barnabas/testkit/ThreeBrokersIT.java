package barnabas.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each test ends its faults, so all share one cluster. */
@Tag("cluster")
class ThreeBrokersIT {
    @RegisterExtension
    static final BarnabasExtension BARNABAS = BarnabasExtension.withBrokers(3);

    private final BarnabasCluster cluster = BARNABAS.cluster();
    private final Clients clients = new Clients(cluster.bootstrapServers());

    @Test
    void anotherBrokerLeadsAfterAKill() throws Exception {
        writeThroughFault("killed", Broker::kill, Broker::restart);
    }

    @Test
    void anotherBrokerLeadsDuringAPause() throws Exception {
        writeThroughFault("paused", Broker::pause, Broker::resume);
    }

    @Test
    void anotherBrokerLeadsWhileClientsStillReachAnIsolatedOne() throws Exception {
        writeThroughFault("isolated", Broker::isolate, leader -> {
            assertThat(answersClients(leader)).isTrue();
            leader.reconnect();
        });
    }

    private static boolean answersClients(Broker broker) {
        try {
            return broker.requests().metadata(List.of()).brokerCount() > 0;
        } catch (IOException refused) {
            return false;
        }
    }

    private void writeThroughFault(String topic, Consumer<Broker> begin, Consumer<Broker> end) throws Exception {
        cluster.createTopic(topic, 1);
        try (Producer<byte[], byte[]> producer = clients.producer(Map.of("request.timeout.ms", 1000))) {
            producer.send(new ProducerRecord<>(topic, new byte[1])).get();
            Broker leader = cluster.leader(topic, 0);

            begin.accept(leader);
            assertThat(cluster.leader(topic, 0)).isNotSameAs(leader);
            producer.send(new ProducerRecord<>(topic, new byte[1])).get();
            end.accept(leader);
        }
        awaitAllInSync(topic);
        assertThat(clients.readAll(topic).get(0)).hasSize(2);
    }

    private void awaitAllInSync(String topic) {
        try (Admin admin = clients.admin()) {
            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(admin.describeTopics(List.of(topic))
                                    .allTopicNames()
                                    .get()
                                    .get(topic)
                                    .partitions())
                            .allSatisfy(partition -> assertThat(partition.isr()).hasSize(3)));
        }
    }

    @Test
    void aBrokerThatRunsStopsCleanlyBeforeItRestarts() throws IOException {
        cluster.createTopic("rolled", 1);
        Broker broker = cluster.leader("rolled", 0);
        long pid = broker.process().pid();

        broker.pause();
        broker.restart();

        assertThat(broker.process().pid()).isNotEqualTo(pid);
        try (InputStream events = broker.management()
                .resolve("/api/events?kind=broker-stopping&broker=" + broker.id())
                .toURL()
                .openStream()) {
            assertThat(events).asString(StandardCharsets.UTF_8).contains("it was told to stop");
        }
        assertThat(answersClients(broker)).isTrue();
    }

    @Test
    void brokersRestartOneAfterTheOtherWhenAllWereKilled() {
        cluster.createTopic("outage", 1);
        clients.fill("outage", 1, 10);
        cluster.brokers().forEach(Broker::kill);

        cluster.brokers().get(2).restart();
        assertThatIllegalStateException()
                .isThrownBy(() -> cluster.createTopic("without-majority", 1))
                .withMessageContaining("[broker 1 (not running), broker 2 (not running), broker 3]");
        cluster.brokers().get(1).restart();
        assertThat(clients.readAll("outage").get(0)).hasSize(10);
        cluster.createTopic("without-the-first", 3);

        cluster.brokers().get(0).restart();
        awaitAllInSync("without-the-first");
    }
}
