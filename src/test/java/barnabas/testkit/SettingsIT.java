package barnabas.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import barnabas.it.Clients;
import barnabas.management.schemas.RegistryHttp;
import barnabas.testkit.process.FreePorts;
import java.net.URI;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The settings that a test gives to the kit. */
@Tag("cluster")
@Tag("side-by-side")
class SettingsIT {
    @Test
    void eachSettingOfAStringAppliesAndKafkasNamesOverrideTheDefaultsOfTheKit() throws Exception {
        try (BarnabasCluster cluster = BarnabasCluster.start(
                        1,
                        "offsets.topic.num.partitions=1, transaction.state.log.num.partitions=2",
                        "group.initial.rebalance.delay.ms=7\nnum.partitions=5\nbarnabas.rack=cellar # a comment");
                Admin admin = new Clients(cluster.bootstrapServers()).admin()) {
            ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
            Config config = admin.describeConfigs(List.of(broker)).all().get().get(broker);

            assertThat(List.of(
                            "offsets.topic.num.partitions",
                            "transaction.state.log.num.partitions",
                            "group.initial.rebalance.delay.ms",
                            "num.partitions",
                            "broker.rack"))
                    .map(name -> config.get(name).value())
                    .containsExactly("1", "2", "7", "5", "cellar");
        }
    }

    @Test
    void withLoginsTheKitAndItsRegistryWorkForAnAnonymousSuperUser() throws Exception {
        try (BarnabasCluster cluster = BarnabasCluster.start(
                1,
                "kafka.listeners.login { host = 127.0.0.1, protocol = SASL_PLAINTEXT, port = "
                        + FreePorts.take(1).getFirst() + " }",
                "security.super-users = [\"User:ANONYMOUS\"]")) {
            cluster.createTopic("orders", 1);

            assertThat(new RegistryHttp(URI.create(cluster.schemaRegistryUrl()))
                            .register("orders-value", "\"string\"")
                            .ok()
                            .path("id")
                            .asInt())
                    .isPositive();
        }
    }

    @Test
    void whenAclsRefuseTheKitTheMessageNamesTheErrorAndTheSettingThatHelps() {
        try (BarnabasCluster cluster = BarnabasCluster.start(1, "security.authorization = on")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.createTopic("orders", 1))
                    .withMessageContainingAll("TOPIC_AUTHORIZATION_FAILED", "User:ANONYMOUS");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.leader("orders", 0))
                    .withMessageContaining("TOPIC_AUTHORIZATION_FAILED");
        }
    }
}
