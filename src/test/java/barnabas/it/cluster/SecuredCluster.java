package barnabas.it.cluster;

import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.Users;
import barnabas.management.TestNode;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Three brokers whose ports need passwords and ACLs. Admin may do everything, and Anna may manage the names that begin with an a. */
final class SecuredCluster implements AutoCloseable {
    static final String PASSWORD = "ripe-pears";

    /** The management port's own user. */
    static final String OPERATOR = "operator";

    private final HttpClient http = HttpClient.newHttpClient();
    private final Cluster cluster = Cluster.barnabas(
            Users.administrator(PASSWORD),
            "kafka { protocol = SASL_PLAINTEXT, insecure = true }",
            "security.authorization = on",
            "management { user = " + OPERATOR + ", password = " + PASSWORD + ", writable = true }");
    private Admin admin;

    void start() throws Exception {
        // Not Cluster.start, whose client has no password.
        brokers().forEach(BrokerProcess::launch);
        BrokerProcess.awaitStarted(brokers());
        admin = clients("admin").admin();
        await("groups have their coordinators")
                .ignoreExceptions()
                .until(() -> admin.describeTopics(List.of("__consumer_offsets")).allTopicNames().get().values().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(partition -> partition.isr().size() == 3));
        Users.setPassword(admin, "anna", PASSWORD, ScramMechanism.SCRAM_SHA_512);
        admin.createAcls(Stream.of(ResourceType.TOPIC, ResourceType.GROUP)
                        .map(type -> new AclBinding(
                                new ResourcePattern(type, "a", PatternType.PREFIXED),
                                new AccessControlEntry("User:anna", "*", AclOperation.ALL, AclPermissionType.ALLOW)))
                        .toList())
                .all()
                .get();
        for (BrokerProcess broker : brokers()) {
            await("the broker knows Anna's ACLs")
                    .pollDelay(Duration.ZERO)
                    .until(() -> send("anna", broker, "GET", "/api/groups/a/configs", "")
                                    .statusCode()
                            == 200);
        }
    }

    List<BrokerProcess> brokers() {
        return List.of(cluster.broker(1), cluster.broker(2), cluster.broker(3));
    }

    Admin admin() {
        return admin;
    }

    Clients clients(String user) {
        return new Clients(
                cluster.bootstrap(),
                Map.of(
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "SCRAM-SHA-512",
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user
                                + "\" password=\"" + PASSWORD + "\";"));
    }

    /** Runs a command of {@code barnabas} that uses a Kafka port. */
    CommandRun command(String user, String line) throws IOException {
        Path settings = Files.write(
                cluster.broker(1).folder().resolve(user + ".properties"),
                clients(user).access().entrySet().stream().map(Object::toString).toList());
        return CommandRun.of(line + " --bootstrap " + cluster.bootstrap() + " --client-config " + settings);
    }

    HttpResponse<String> send(String user, BrokerProcess broker, String method, String path, String body)
            throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(broker.management().resolve(path))
                        .header("Authorization", TestNode.basic(user + ":" + PASSWORD))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .timeout(Duration.ofSeconds(30))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        if (admin != null) {
            admin.close();
        }
        cluster.close();
    }
}
