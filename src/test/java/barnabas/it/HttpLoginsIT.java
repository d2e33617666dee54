package barnabas.it;

import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.resource.ResourceType.CLUSTER;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Acl;
import barnabas.access.Permissions;
import barnabas.management.schemas.RegistryHttp;
import barnabas.testkit.process.FreePorts;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ports for HTTP give nobody more than the Kafka ports do, and their password cannot be passed from there. */
@Tag("cluster")
@Tag("side-by-side")
class HttpLoginsIT {
    private static final String SASL = "kafka.protocol = SASL_PLAINTEXT";
    private static final String DOWNLOAD = "/api/topics/orders/messages/download";

    private static BrokerProcess broker(String... settings) {
        BrokerProcess broker = BrokerProcess.create().with(Users.administrator("apples"));
        broker.enableSchemaRegistry();
        List.of(settings).forEach(broker::with);
        return broker;
    }

    private static Clients asAdmin(BrokerProcess broker) {
        return new Clients(broker.bootstrap(), Users.login("admin", "apples"));
    }

    private static void allow(Admin admin, String user, AclOperation operation, ResourceType type, String name)
            throws Exception {
        Acl acl = new Acl(type, PatternType.LITERAL, name, "User:" + user, "*", operation, AclPermissionType.ALLOW);
        admin.createAcls(List.of(acl.binding())).all().get();
    }

    @Test
    void whileKafkaClientsLogInARequestWithoutALoginIsAnonymous() throws Exception {
        try (BrokerProcess broker = broker(SASL, "security.exposed = refuse").start();
                Admin admin = asAdmin(broker).admin()) {
            asAdmin(broker).createTopic("orders", 1, 1, Map.of());
            RegistryHttp management = new RegistryHttp(broker.management());
            RegistryHttp registry = new RegistryHttp(broker.schemaRegistry());
            registry.as("admin", "apples")
                    .register("orders-value", "\"string\"")
                    .ok();

            assertThat(management.get(DOWNLOAD).status()).isEqualTo(403);
            assertThat(management.get("/metrics").text()).contains("ANONYMOUS needs an ACL for DESCRIBE", "log in");
            assertThat(management.get("/cluster/members").status()).isEqualTo(403);
            assertThat(registry.delete("/subjects/orders-value").status()).isEqualTo(403);
            assertThat(management.get("/").status())
                    .as("a browser asks for a login")
                    .isEqualTo(401);
            assertThat(List.of("/alive", "/ready"))
                    .allSatisfy(
                            path -> assertThat(management.get(path).status()).isEqualTo(200));
            assertThat(management.as("admin", "pears").get(DOWNLOAD).status()).isEqualTo(401);
            assertThat(management.as("admin", "apples").get(DOWNLOAD).status()).isEqualTo(200);

            Users.setPassword(admin, "prometheus", "plums", ScramMechanism.SCRAM_SHA_512);
            allow(admin, "prometheus", DESCRIBE, CLUSTER, Permissions.CLUSTER);
            allow(admin, "ANONYMOUS", READ, TOPIC, "orders");

            assertThat(management.as("prometheus", "plums").get("/metrics").status())
                    .isEqualTo(200);
            assertThat(management.get(DOWNLOAD).status()).isEqualTo(200);
        }
    }

    @Test
    void aPortThatIsDeclaredInsecureServesEverybodyAndTheOtherOneDoesNot() {
        try (BrokerProcess broker = broker(SASL, "management.insecure = true").start()) {
            assertThat(new RegistryHttp(broker.management()).get("/metrics").status())
                    .isEqualTo(200);
            assertThat(new RegistryHttp(broker.schemaRegistry())
                            .register("orders-value", "\"string\"")
                            .status())
                    .isEqualTo(403);
        }
    }

    @Test
    void aUserWhomAnybodyCanCreateDoesNotPassThePassword() throws Exception {
        try (BrokerProcess broker = broker("management { user = operator, password = cherries }")
                        .start();
                Admin stranger = new Clients(broker.bootstrap()).admin()) {
            Users.setPassword(stranger, "guest", "figs", ScramMechanism.SCRAM_SHA_512);

            for (RegistryHttp port :
                    List.of(new RegistryHttp(broker.management()), new RegistryHttp(broker.schemaRegistry()))) {
                RegistryHttp.Answer refused = port.as("guest", "figs").get("/");
                assertThat(refused.status()).isEqualTo(401);
                assertThat(refused.text()).contains("without a login can create users");
                assertThat(port.as("operator", "cherries").get("/").status()).isEqualTo(200);
                assertThat(port.as("admin", "apples").get("/").status()).isEqualTo(200);
            }
        }
    }

    @Test
    void besideAListenerWithoutALoginTheAclsDecideWhetherUsersAreTrusted() throws Exception {
        String open = "kafka.listeners.open { protocol = PLAINTEXT, port = "
                + FreePorts.take(1).getFirst() + " }";
        try (BrokerProcess broker =
                        broker(SASL, open, "management.password = cherries").start();
                Admin admin = asAdmin(broker).admin()) {
            Users.setPassword(admin, "kim", "figs", ScramMechanism.SCRAM_SHA_512);
            RegistryHttp kim = new RegistryHttp(broker.management()).as("kim", "figs");
            assertThat(kim.get("/api/topics").status()).isEqualTo(200);

            allow(admin, "*", ALTER, CLUSTER, Permissions.CLUSTER);

            assertThat(kim.get("/api/topics").status()).isEqualTo(401);
        }
    }
}
