package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.access.Credentials;
import barnabas.it.Clients;
import barnabas.testkit.process.FreePorts;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An open cluster is closed as {@code docs/operating/secure.md} describes. */
@Tag("cluster")
class ClosingClusterIT {
    private static final String PASSWORD = "SCRAM-SHA-512="
            + Credentials.write(Credentials.create(
                            org.apache.kafka.common.security.scram.internals.ScramMechanism.SCRAM_SHA_512, "apples"))
                    .value();

    private final Cluster cluster = Cluster.barnabas();
    private ClusterTls tls;

    @AfterEach
    void close() {
        cluster.close();
        if (tls != null) {
            tls.delete();
        }
    }

    @Test
    void clientsMoveOneAfterTheOtherAndBrokersStopOnce() throws Exception {
        cluster.start();
        cluster.createTopic("orders", 1, Map.of());
        write(cluster.clients(), "open");
        AccessSettings.allow(cluster.admin());

        // A second listener, with users and without refusals.
        tls = ClusterTls.create(3);
        List<Integer> ports = FreePorts.take(3);
        for (Node node : cluster.nodes()) {
            cluster.broker(node.id())
                    .with(
                            "kafka.listeners.closed { protocol = SASL_SSL, client-certificates = none, port = %d, tls { %s } }"
                                    .formatted(ports.get(node.id() - 1), tls.files(node.id())))
                    .with("security { users { admin = \"" + PASSWORD + "\" }, super-users = [\"User:admin\"] }")
                    .with("security.authorization = observe");
            assertThat(node.terminate()).isZero();
            node.start();
            cluster.awaitInSync("orders", Duration.ofSeconds(60));
        }
        String closed = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        try (Admin admin = new Clients(closed, login("admin", "apples")).admin()) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "anna", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), "pears")))
                    .all()
                    .get(20, TimeUnit.SECONDS);
        }
        Clients anna = new Clients(closed, login("anna", "pears"));
        write(anna, "observed");
        write(cluster.clients(), "still open");

        // The one stop of all brokers.
        for (Node node : cluster.nodes()) {
            assertThat(node.terminate()).isZero();
        }
        for (Node node : cluster.nodes()) {
            tls.barnabas(node.id()).forEach(cluster.broker(node.id())::with);
            cluster.broker(node.id())
                    .with("security { authorization = on, super-users = [\"User:admin\", \"User:CN=admin\"] }");
            node.launch();
        }
        cluster.nodes().forEach(Node::awaitStarted);
        assertThatThrownBy(() -> write(anna, "denied")).hasRootCauseInstanceOf(TopicAuthorizationException.class);
        Clients administrator = new Clients(cluster.bootstrap(), tls.client());
        try (Admin admin = administrator.admin()) {
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                            new AccessControlEntry("User:anna", "*", AclOperation.WRITE, AclPermissionType.ALLOW))))
                    .all()
                    .get(20, TimeUnit.SECONDS);
        }
        write(anna, "allowed");
        assertThat(administrator.readAll("orders").get(0))
                .extracting(record -> new String(record.value(), StandardCharsets.UTF_8))
                .containsExactly("open", "observed", "still open", "allowed");
    }

    private static void write(Clients clients, String value) throws Exception {
        try (Producer<byte[], byte[]> producer = clients.producer(Map.of())) {
            producer.send(new ProducerRecord<>("orders", value.getBytes(StandardCharsets.UTF_8)))
                    .get(60, TimeUnit.SECONDS);
        }
    }

    private Map<String, Object> login(String user, String password) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("security.protocol", "SASL_SSL");
        settings.put("sasl.mechanism", "SCRAM-SHA-512");
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user + "\" password=\""
                        + password + "\";");
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", tls.folder().resolve("ca.pem").toString());
        return settings;
    }
}
