package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.KafkaTools;
import barnabas.it.ToolSession;
import barnabas.it.Users;
import barnabas.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's tools, with a password, print the same about a broker of Barnabas as about one of Apache Kafka. */
@Tag("kafka")
class SecuredToolsIT {
    private static final String ACLS = "org.apache.kafka.tools.AclCommand";
    private static final String TOPICS = "org.apache.kafka.tools.TopicCommand";
    private static final String CONFIGS = "org.apache.kafka.tools.ConfigCommand";
    private static final String GROUPS = "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand";
    private static final String REASSIGN = "org.apache.kafka.tools.reassign.ReassignPartitionsCommand";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";

    private static final String OPERATOR = "olga";
    private static final String STRANGER = "nora";

    /** What differs between two clusters, and what replaces it before their output is compared. */
    private static final Map<String, String> DIFFERENCES = Map.of(
            "TopicId: \\S+",
            "TopicId",
            "\"/tmp/[^\"]+/data\"",
            "FOLDER",
            // A new cluster of Apache Kafka has this setting, which is also the default.
            "min.insync.replicas=1,?",
            "",
            // Both name the missing permission, but of different requests.
            "Request .* needs \\S+ permission|(Topic a|Cluster a|A)uthorization failed",
            "REFUSED",
            // Both name the same cause in their own words.
            "Attempt to delete a user credential that does not exist|The user has no password for this mechanism\\.",
            "NO PASSWORD");

    @TempDir
    private static Path folder;

    /** Apache Kafka and Barnabas. */
    private static final List<Cluster> clusters = new ArrayList<>();

    private static final List<Integer> ports = FreePorts.take(2);
    private static ToolSession tools;

    @BeforeAll
    static void start() throws Exception {
        KafkaNode.assumeInstalled();
        clusters.add(Cluster.kafka(
                        1,
                        Map.of(
                                "listeners",
                                "SASL_PLAINTEXT://127.0.0.1:" + ports.get(0),
                                "listener.security.protocol.map",
                                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT",
                                "sasl.enabled.mechanisms",
                                "SCRAM-SHA-256",
                                "listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config",
                                SCRAM + ";",
                                "authorizer.class.name",
                                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                                "super.users",
                                "User:ANONYMOUS"))
                .start());
        clusters.add(Cluster.barnabas(
                        1,
                        "kafka.listeners.users { protocol = SASL_PLAINTEXT, mechanisms = [SCRAM-SHA-256], insecure = true,"
                                + " port = " + ports.get(1) + " }",
                        "security.super-users = [\"User:ANONYMOUS\"]")
                .start());
        for (Cluster cluster : clusters) {
            createUsers(cluster.admin());
        }
        tools = KafkaTools.session();
    }

    /** Creates an operator, who may do everything by ACLs, and a stranger without permissions. */
    private static void createUsers(Admin admin) throws Exception {
        for (String user : List.of(OPERATOR, STRANGER)) {
            Users.setPassword(admin, user, "plums", ScramMechanism.SCRAM_SHA_256);
            Files.writeString(
                    folder.resolve(user),
                    "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-256\nsasl.jaas.config=" + SCRAM
                            + " username=\"" + user + "\" password=\"plums\";\n");
        }
        List<AclBinding> acls = new ArrayList<>();
        Map.of(ResourceType.CLUSTER, "kafka-cluster", ResourceType.TOPIC, "*", ResourceType.GROUP, "*")
                .forEach((type, name) -> acls.add(new AclBinding(
                        new ResourcePattern(type, name, PatternType.LITERAL),
                        new AccessControlEntry("User:" + OPERATOR, "*", AclOperation.ALL, AclPermissionType.ALLOW))));
        admin.createAcls(acls).all().get(20, TimeUnit.SECONDS);
    }

    @AfterAll
    static void stop() {
        if (tools != null) {
            tools.close();
        }
        for (Cluster cluster : clusters) {
            cluster.close();
        }
    }

    /** Runs a tool with both clusters. It must print the same, and end with the same exit code. */
    private static void same(String user, String tool, List<String> arguments) throws IOException {
        assertThat(run(ports.get(1), user, tool, arguments))
                .as("%s: %s %s", user, tool, arguments)
                .isEqualTo(run(ports.get(0), user, tool, arguments));
    }

    private static void sameForOperator(String tool, String... arguments) throws IOException {
        same(OPERATOR, tool, List.of(arguments));
    }

    private static void sameForStranger(String tool, String... arguments) throws IOException {
        same(STRANGER, tool, List.of(arguments));
    }

    private static String run(int port, String user, String tool, List<String> arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of("--bootstrap-server", "127.0.0.1:" + port));
        all.addAll(List.of("--command-config", folder.resolve(user).toString()));
        all.addAll(arguments);
        ToolSession.Result result = tools.run(tool, all.toArray(String[]::new));
        return comparable(result.text().replace(":" + port, ":PORT")) + "\nexit code " + result.code();
    }

    /** Without what differs between two clusters. Both list users and ACLs in any order. */
    private static String comparable(String printed) {
        String text = printed;
        for (Map.Entry<String, String> each : DIFFERENCES.entrySet()) {
            text = text.replaceAll(each.getKey(), each.getValue());
        }
        return Arrays.stream(text.split("\n\n"))
                .map(part -> part.lines()
                        .filter(line -> !line.startsWith("\tat "))
                        .sorted()
                        .collect(Collectors.joining("\n")))
                .sorted()
                .collect(Collectors.joining("\n\n"));
    }

    @Test
    void aclsAreAddedListedAndRemoved() throws Exception {
        String[] add = {"--add", "--allow-principal", "User:bert"};
        sameForOperator(ACLS, with(add, "--operation", "Read", "--topic", "orders"));
        sameForOperator(ACLS, with(add, "--producer", "--topic", "news", "--transactional-id", "t"));
        sameForOperator(ACLS, with(add, "--producer", "--idempotent", "--topic", "news"));
        sameForOperator(ACLS, with(add, "--consumer", "--topic", "news", "--group", "billing"));
        String[] sales = {"--topic", "sales-", "--resource-pattern-type", "prefixed"};
        sameForOperator(ACLS, with(sales, "--add", "--deny-principal", "User:CN=carl,O=X", "--deny-host", "192.0.2.1"));
        sameForOperator(ACLS, "--list");
        sameForOperator(ACLS, "--list", "--topic", "sales-eu", "--resource-pattern-type", "match");
        sameForOperator(ACLS, "--list", "--principal", "User:bert");

        String[] remove = {"--remove", "--force"};
        sameForOperator(ACLS, with(remove, "--allow-principal", "User:bert", "--producer", "--topic", "news"));
        sameForOperator(ACLS, with(sales, remove));
        sameForOperator(ACLS, "--list");
        sameForStranger(ACLS, "--list");
        sameForStranger(ACLS, with(add, "--operation", "All", "--topic", "*"));
    }

    @Test
    void topicsAreCreatedDescribedAndDeleted() throws Exception {
        String[] fruit = {"--topic", "fruit"};
        sameForOperator(TOPICS, with(fruit, "--create", "--partitions", "2", "--config", "cleanup.policy=compact"));
        sameForOperator(TOPICS, with(fruit, "--create"));
        sameForOperator(TOPICS, with(fruit, "--alter", "--partitions", "3"));
        sameForOperator(TOPICS, with(fruit, "--describe"));
        sameForOperator(TOPICS, "--list", "--exclude-internal");
        sameForStranger(TOPICS, "--list");
        sameForStranger(TOPICS, with(fruit, "--describe"));
        sameForStranger(TOPICS, with(fruit, "--delete"));
        sameForStranger(TOPICS, "--create", "--topic", "other");
        sameForOperator(TOPICS, with(fruit, "--delete"));
        sameForOperator(TOPICS, with(fruit, "--delete"));
    }

    @Test
    void usersAreCreatedDescribedAndDeleted() throws Exception {
        String[] dora = {"--entity-type", "users", "--entity-name", "dora"};
        String[] add = with(dora, "--alter", "--add-config");
        sameForOperator(CONFIGS, with(add, "SCRAM-SHA-256=[iterations=8192,password=plums]"));
        sameForOperator(CONFIGS, with(add, "SCRAM-SHA-512=[password=plums]"));
        sameForOperator(CONFIGS, with(add, "SCRAM-SHA-256=[iterations=100,password=plums]"));
        // Apache Kafka lists the mechanisms of a user in the order of a hash map.
        for (int port : ports) {
            assertThat(run(port, OPERATOR, CONFIGS, List.of(with(dora, "--describe")))
                            .split(" are |, |\n"))
                    .containsExactlyInAnyOrder(
                            "SCRAM credential configs for user-principal 'dora'",
                            "SCRAM-SHA-256=iterations=8192",
                            "SCRAM-SHA-512=iterations=4096",
                            "exit code 0");
        }
        sameForStranger(CONFIGS, with(dora, "--describe"));
        String[] delete = with(dora, "--alter", "--delete-config");
        sameForStranger(CONFIGS, with(delete, "SCRAM-SHA-256"));
        sameForOperator(CONFIGS, with(delete, "SCRAM-SHA-256"));
        sameForOperator(CONFIGS, with(delete, "SCRAM-SHA-256"));
        sameForOperator(CONFIGS, "--describe", "--entity-type", "users");
    }

    @Test
    void settingsOfTopicsAreChangedAndDescribed() throws Exception {
        sameForOperator(TOPICS, "--create", "--topic", "set");
        String[] alter = {"--topic", "set", "--alter", "--add-config", "cleanup.policy=compact"};
        sameForStranger(CONFIGS, alter);
        sameForOperator(CONFIGS, alter);
        sameForOperator(CONFIGS, "--topic", "set", "--describe");
        sameForStranger(CONFIGS, "--topic", "set", "--describe");
    }

    @Test
    void groupsAreListedResetAndDeleted() throws Exception {
        sameForOperator(TOPICS, "--create", "--topic", "read");
        for (Cluster cluster : clusters) {
            var offsets = Map.of(new TopicPartition("read", 0), new OffsetAndMetadata(0));
            cluster.admin().alterConsumerGroupOffsets("readers", offsets).all().get(20, TimeUnit.SECONDS);
        }
        String[] readers = {"--group", "readers"};
        String[] reset = with(readers, "--reset-offsets", "--to-latest", "--topic", "read", "--execute");
        sameForOperator(GROUPS, "--list");
        sameForOperator(GROUPS, with(readers, "--describe"));
        sameForOperator(GROUPS, with(readers, "--describe", "--state"));
        sameForOperator(GROUPS, reset);
        sameForStranger(GROUPS, "--list");
        sameForStranger(GROUPS, with(readers, "--describe"));
        sameForStranger(GROUPS, reset);
        sameForStranger(GROUPS, with(readers, "--delete"));
        sameForOperator(GROUPS, with(readers, "--delete"));
        sameForOperator(GROUPS, with(readers, "--delete"));
    }

    @Test
    void partitionsAreReassigned() throws Exception {
        sameForOperator(TOPICS, "--create", "--topic", "moved");
        Path topics = Files.writeString(folder.resolve("topics"), "{\"version\":1,\"topics\":[{\"topic\":\"moved\"}]}");
        Path plan = Files.writeString(
                folder.resolve("plan"),
                "{\"version\":1,\"partitions\":[{\"topic\":\"moved\",\"partition\":0,\"replicas\":[1]}]}");
        String[] planned = {"--reassignment-json-file", plan.toString()};
        sameForOperator(REASSIGN, "--generate", "--broker-list", "1", "--topics-to-move-json-file", topics.toString());
        sameForOperator(REASSIGN, with(planned, "--execute"));
        sameForOperator(REASSIGN, with(planned, "--verify"));
        sameForOperator(REASSIGN, "--list");
        sameForStranger(REASSIGN, "--list");
        sameForStranger(REASSIGN, with(planned, "--execute"));
    }

    private static String[] with(String[] some, String... more) {
        List<String> all = new ArrayList<>(List.of(some));
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }
}
