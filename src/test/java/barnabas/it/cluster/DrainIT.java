package barnabas.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator moves a cluster from its founder to another broker, and back, with the commands alone (W9 to W11). */
@Tag("cluster")
@Tag("side-by-side")
class DrainIT {
    private static final String TOPIC = "orders";

    private static BrokerProcess broker(int id) {
        return BrokerProcess.create()
                .with("broker-id = " + id)
                .with("balance.initial-mode = off")
                .with("groups.offsets-partitions = 2")
                .with("groups.offsets-replication-factor = 1");
    }

    private static CommandRun run(BrokerProcess at, String command) {
        return CommandRun.of(command + " -b " + at.bootstrap());
    }

    private static TopicPartitionInfo partition(Admin admin) throws Exception {
        return admin.describeTopics(List.of(TOPIC))
                .allTopicNames()
                .get()
                .get(TOPIC)
                .partitions()
                .get(0);
    }

    @Test
    void theFounderIsDrainedAndRemovedAndReturnsLikeANewBroker() throws Exception {
        try (BrokerProcess founder = broker(1).start();
                BrokerProcess heir = broker(2)) {
            Clients.of(founder).createTopic(TOPIC, 1, 1, Map.of());
            try (var producer = Clients.of(founder).producer(Map.of())) {
                producer.send(new ProducerRecord<>(TOPIC, "kept".getBytes(UTF_8)))
                        .get();
            }
            assertThat(run(founder, "cluster drain 1").err()).contains("Broker 1 cannot be drained");
            heir.with("cluster.seeds = [\"127.0.0.1:" + founder.managementPort() + "\"]")
                    .with("cluster.voters = [1]")
                    .start();
            assertThat(run(heir, "cluster remove 1").err()).contains("barnabas cluster drain 1");

            assertThat(run(heir, "cluster drain 1").succeeded())
                    .contains("barnabas cluster drain 1 --cancel", "Broker 1 has no replicas any more");
            assertThat(run(heir, "topic create pair -r 2").err()).contains("has 1 besides 1 draining");
            assertThat(run(heir, "cluster remove 1").err()).contains("Broker 1 is online: stop it first.");
            founder.kill();
            assertThat(run(heir, "cluster remove 1").succeeded()).startsWith("Broker 1 was removed.");

            await("the address is forgotten")
                    .until(() ->
                            Files.readString(heir.dataDir().resolve("peers")).isEmpty());
            assertThat(run(heir, "topic replicate orders 2").err()).contains("the cluster has 1");
            assertThat(Clients.of(heir).readAll(TOPIC).get(0)).hasSize(1);

            founder.start();
            assertThat(run(heir, "cluster drain 1 --cancel").succeeded()).isEqualTo("Broker 1 was not draining.\n");
            assertThat(run(heir, "topic replicate --all 2").succeeded()).contains(TOPIC, "__consumer_offsets");
            try (Admin admin = Clients.of(heir).admin(new HashMap<>())) {
                await("the second replica").until(() -> partition(admin).isr().size() == 2);
                assertThat(run(heir, "cluster drain 2 --leaders-only").succeeded())
                        .endsWith("Broker 2 does not lead any partition now.\n");
                assertThat(partition(admin).leader().id()).isEqualTo(1);
            }
            assertThat(run(heir, "cluster drain 2 --cancel").succeeded()).startsWith("Broker 2 may lead");
        }
    }
}
