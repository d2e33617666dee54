package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.gateway.RawClient;
import barnabas.it.KafkaTools;
import barnabas.it.RawLogin;
import barnabas.it.ToolSession;
import barnabas.it.Users;
import barnabas.testkit.process.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData.DescribeAclsResource;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs that keep users and ACLs as a file declares them, such as Terraform and Strimzi. They read after they have
 * written, from any broker, and repeat whatever differs.
 */
@Tag("cluster")
@Tag("side-by-side")
class DeclaredAccessIT {
    private static final String PASSWORD = "plums";

    private static final List<Integer> ports = FreePorts.take(3);
    private static final List<RawClient> connections = new ArrayList<>();
    private static Cluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        cluster = Cluster.barnabas(
                Users.administrator(PASSWORD), "security.super-users = [\"User:ANONYMOUS\", \"User:admin\"]");
        for (int i = 0; i < ports.size(); i++) {
            cluster.broker(i + 1)
                    .with("kafka.listeners.users { protocol = SASL_PLAINTEXT, mechanisms = [PLAIN],"
                            + " insecure = true, port = " + ports.get(i) + " }");
        }
        cluster.start();
        admin = cluster.admin();
        for (int port : ports) {
            RawClient connection = new RawClient(port);
            connections.add(connection);
            new RawLogin("PLAIN", "admin", PASSWORD).attempt(connection);
        }
    }

    @AfterAll
    static void stop() {
        connections.forEach(RawClient::close);
        if (cluster != null) {
            cluster.close();
        }
    }

    private static AclBinding acl(ResourceType type, String name, PatternType pattern, String principal, String host) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry(principal, host, AclOperation.READ, AclPermissionType.ALLOW));
    }

    private static void create(RawClient broker, AclBinding acl) {
        broker.send(
                ApiKeys.CREATE_ACLS,
                3,
                1,
                new CreateAclsRequestData().setCreations(List.of(CreateAclsRequest.aclCreation(acl))));
        assertThat(broker.receive(3, 1, new CreateAclsResponseData()).results())
                .extracting(AclCreationResult::errorCode)
                .containsExactly((short) 0);
    }

    private static DescribeAclsResponseData all(RawClient broker) {
        broker.send(
                ApiKeys.DESCRIBE_ACLS,
                3,
                2,
                new DescribeAclsRequest.Builder(AclBindingFilter.ANY)
                        .build((short) 3)
                        .data());
        return broker.receive(3, 2, new DescribeAclsResponseData());
    }

    @Test
    void aNewAclIsAtOnceInTheListsOfTheOtherBrokers() {
        for (int i = 0; i < 1000; i++) {
            String topic = "topic-" + i;
            create(connections.get(i % 3), acl(ResourceType.TOPIC, topic, PatternType.LITERAL, "User:anna", "*"));
            DescribeAclsResponseData response = all(connections.get((i + 1 + i / 3 % 2) % 3));
            assertThat(response.resources())
                    .extracting(DescribeAclsResource::resourceName)
                    .contains(topic);
        }
    }

    @Test
    void aNewUserIsAtOnceInTheListsOfTheOtherBrokers() throws Exception {
        for (int i = 0; i < 100; i++) {
            String user = "user-" + i;
            Users.setPassword(admin, user, PASSWORD, ScramMechanism.SCRAM_SHA_256);
            assertThat(connections)
                    .allSatisfy(
                            broker -> assertThat(user(broker, user).errorCode()).isZero());
        }
    }

    private static DescribeUserScramCredentialsResult user(RawClient broker, String name) {
        broker.send(
                ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                0,
                3,
                new DescribeUserScramCredentialsRequestData().setUsers(List.of(new UserName().setName(name))));
        return broker.receive(0, 3, new DescribeUserScramCredentialsResponseData())
                .results()
                .get(0);
    }

    /** Whatever comes back in another form would be created again and again. */
    @Test
    void aclsAndUsersAreReturnedExactlyAsTheyWereSet() throws Exception {
        List<AclBinding> acls = new ArrayList<>();
        for (String principal :
                List.of("User:anna", "User:CN=anna,OU=Ops\\, EU,O=Example", "User:*", "User:ä b", "Group:x")) {
            for (String host : List.of("*", "192.0.2.1", "2001:db8::1", "2001:DB8:0:0:0:0:0:1")) {
                acls.add(acl(ResourceType.TOPIC, "declared", PatternType.LITERAL, principal, host));
                acls.add(acl(ResourceType.GROUP, "Declared group ü", PatternType.PREFIXED, principal, host));
            }
        }
        acls.add(acl(ResourceType.TRANSACTIONAL_ID, "*", PatternType.LITERAL, "User:anna", "*"));
        admin.createAcls(acls).all().get(20, TimeUnit.SECONDS);
        assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get(20, TimeUnit.SECONDS))
                .filteredOn(acl -> !acl.pattern().name().startsWith("topic-"))
                .containsExactlyInAnyOrderElementsOf(acls);

        Map<String, UserScramCredentialsDescription> users = new HashMap<>();
        List<UserScramCredentialAlteration> changes = new ArrayList<>();
        for (String name : List.of("declared", "Declared user, ü=1")) {
            List<ScramCredentialInfo> infos = List.of(
                    new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096),
                    new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 16_384));
            users.put(name, new UserScramCredentialsDescription(name, infos));
            infos.forEach(info -> changes.add(new UserScramCredentialUpsertion(name, info, PASSWORD)));
        }
        admin.alterUserScramCredentials(changes).all().get(20, TimeUnit.SECONDS);
        assertThat(admin.describeUserScramCredentials().all().get(20, TimeUnit.SECONDS))
                .containsAllEntriesOf(users);
    }

    @Test
    @Tag("kafka")
    void anOperatorMovesAPartitionToAnotherBroker(@TempDir Path folder) throws Exception {
        KafkaTools.areThere();
        cluster.clients().createTopic("moved", 1, 1, Map.of());
        int from = cluster.describe("moved").partitions().get(0).leader().id();
        int to = from % 3 + 1;
        Path config = Files.writeString(
                folder.resolve("config"),
                "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config="
                        + "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"admin\" password=\""
                        + PASSWORD + "\";\n");
        Path plan = Files.writeString(
                folder.resolve("plan"),
                "{\"version\":1,\"partitions\":[{\"topic\":\"moved\",\"partition\":0,\"replicas\":[" + to + "]}]}");
        String[] arguments = {
            "--bootstrap-server",
            "127.0.0.1:" + ports.get(0),
            "--command-config",
            config.toString(),
            "--reassignment-json-file",
            plan.toString(),
            "--execute"
        };
        String tool = "org.apache.kafka.tools.reassign.ReassignPartitionsCommand";
        try (ToolSession tools = KafkaTools.session()) {
            assertThat(tools.run(tool, arguments).text())
                    .contains("Successfully started partition reassignment for moved-0");
            arguments[arguments.length - 1] = "--verify";
            await("the partition has moved")
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> tools.run(tool, arguments)
                            .text()
                            .contains("Reassignment of partition moved-0 is completed."));
        }
        assertThat(cluster.describe("moved").partitions().get(0).replicas())
                .extracting(node -> node.id())
                .containsExactly(to);
    }
}
