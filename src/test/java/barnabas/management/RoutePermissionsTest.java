package barnabas.management;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Acl;
import barnabas.access.Acls;
import barnabas.access.Authorizer;
import barnabas.access.CertificateNames;
import barnabas.access.Credentials;
import barnabas.access.KnownUsers;
import barnabas.access.Users;
import barnabas.events.Events;
import barnabas.management.access.Access;
import barnabas.management.access.Visitors;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.Secret;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Anna may read the topic 'orders', and nothing else. Bert has no ACL. */
class RoutePermissionsTest {
    private static TestNode node;
    private static ManagementServer server;

    @BeforeAll
    static void start() throws Exception {
        node = new TestNode("");
        for (String topic : List.of("orders", "secret")) {
            node.metadata.publish(node.metadata
                    .image()
                    .replay(new MetadataRecord.TopicCreated(
                            Uuid.randomUuid(),
                            topic,
                            List.of(new PartitionImage(0, List.of(new BrokerId(1)))),
                            Map.of())));
        }
        Secret pears = Credentials.write(Credentials.create(ScramMechanism.SCRAM_SHA_256, "pears"));
        Users users = Users.NONE
                .with("anna", ScramMechanism.SCRAM_SHA_256, pears)
                .with("bert", ScramMechanism.SCRAM_SHA_256, pears);
        Acls acls = Acls.NONE.with(new Acl(
                ResourceType.TOPIC,
                PatternType.LITERAL,
                "orders",
                "User:anna",
                "*",
                AclOperation.READ,
                AclPermissionType.ALLOW));
        node.visitors = new Visitors(
                new KnownUsers(users, () -> Users.NONE),
                new Authorizer(
                        Authorizer.Mode.ON,
                        Set.of(),
                        false,
                        () -> acls,
                        (client, request, wanted, because, refused) -> {}),
                CertificateNames.DEFAULT,
                null,
                Events.NONE,
                null,
                () -> false);
        server = node.start(new Access("admin", "no one knows", true), 0);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static HttpResponse<String> send(String method, String path, String credentials) {
        return send(method, path, method.equals("POST") ? "{\"name\":\"new\"}" : "", credentials);
    }

    private static HttpResponse<String> send(String method, String path, String body, String credentials) {
        return node.send(TestNode.request(server, path)
                .header("Authorization", TestNode.basic(credentials))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body)));
    }

    /** The names are those of the open paths, and of the other segments by which routes differ. */
    @ParameterizedTest
    @ValueSource(strings = {"orders", "ready", "alive", "openapi.json", "transactions", "messages", "stream"})
    void aUserWithoutAclsIsRefusedEveryOperationButTheListsAndTheDescription(String name) {
        List<String> served = Operation.all().stream()
                .filter(operation -> send(operation.method(), operation.pathFor(name), operation.body(), "bert:pears")
                                .statusCode()
                        != 403)
                .map(Operation::toString)
                .toList();

        assertThat(served)
                .containsExactlyInAnyOrder(
                        "GET /api/topics",
                        "GET /api/topic-defaults",
                        "GET /api/groups",
                        "GET /api/transactions",
                        "GET /api/schemas",
                        "GET /api",
                        "GET /api/openapi.json");
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /api/topics/orders, 200",
        "GET, /api/topics/secret, 403",
        "GET, /api/topics/imagined, 403",
        "GET, /api/topics/secret/messages, 403",
        "POST, /api/topics/orders/messages, 403",
        "DELETE, /api/topics/orders, 403",
        "POST, /api/topics, 403",
        "POST, /api/topics/orders/partitions/0/leader, 403",
        "GET, /api/groups/billing, 403",
        "POST, /api/groups/billing/offsets, 403",
        "GET, /api/transactions, 200",
        "GET, /api/transactions/copy, 403",
        "POST, /api/transactions/copy/abort, 403",
        "GET, /api/topics/secret/partitions/0/transactions, 403",
        "GET, /api/brokers, 403",
        "GET, /api/cluster, 403",
        "POST, /api/cluster/voters, 403",
        "GET, /api/events, 403",
        "GET, /api/log-levels, 403",
        "GET, /metrics, 403",
        "GET, /cluster/members, 403",
        "GET, /bootstrap/seed-nodes, 403",
        "GET, /cluster/members/ready, 403",
        "GET, /cluster/shards/alive, 403",
        "GET, /topics/secret, 403",
        "GET, /topics/ready, 403",
        "GET, /api/openapi.json, 200",
        "GET, /alive, 200"
    })
    void aUserMayDoWhatItsAclsAllow(String method, String path, int status) throws Exception {
        assertThat(send(method, path, "anna:pears").statusCode()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "GET, /api/topics/a, DESCRIBE on TOPIC 'a'",
                "DELETE, /api/topics/a, DELETE on TOPIC 'a'",
                "GET, /api/topics/a/configs, DESCRIBE_CONFIGS on TOPIC 'a'",
                "POST, /api/topics/a/configs, ALTER_CONFIGS on TOPIC 'a'",
                "POST, /api/topics/a/partitions, ALTER on TOPIC 'a'",
                "GET, /api/groups/a/configs, DESCRIBE_CONFIGS on GROUP 'a'",
                "POST, /api/groups/a/configs, ALTER_CONFIGS on GROUP 'a'",
                "POST, /api/topics/a/empty, DELETE on TOPIC 'a'",
                "GET, /api/topics/a/messages/download, READ on TOPIC 'a'",
                "GET, /api/groups?topic=a, DESCRIBE on TOPIC 'a'",
                "GET, /api/groups/a/dead-letters, DESCRIBE on GROUP 'a'",
                "GET, /api/groups/~.., DESCRIBE on GROUP '..'",
                "GET, /api/groups/~~., DESCRIBE on GROUP '~.'",
                "GET, /api/groups/~a, DESCRIBE on GROUP '~a'",
                "GET, /api/cluster/configs, DESCRIBE_CONFIGS on the cluster",
                "POST, /api/cluster/configs, ALTER_CONFIGS on the cluster",
                "GET, /api/users, DESCRIBE on the cluster",
                "GET, /api/acls, DESCRIBE on the cluster",
                "GET, /api/quotas, DESCRIBE_CONFIGS on the cluster",
                "GET, /api/doctor, DESCRIBE on the cluster",
                "GET, /api/topics/a/messages, READ on TOPIC 'a'",
                "GET, /api/topics/a/messages/stream, READ on TOPIC 'a'",
                "POST, /api/topics/a/messages, WRITE on TOPIC 'a'",
                "GET, /api/topics/a/partitions/0/transactions, READ on TOPIC 'a'",
                "POST, /api/topics/a/partitions/0/leader, ALTER on the cluster",
                "POST, /api/topics/a/partitions/0/replicas, ALTER on the cluster",
                "PUT, /cluster/members/barnabas@127.0.0.1:1, ALTER on the cluster",
                "DELETE, /cluster/members/barnabas@127.0.0.1:1, ALTER on the cluster",
                "GET, /api/groups/a, DESCRIBE on GROUP 'a'",
                "DELETE, /api/groups/a, DELETE on GROUP 'a'",
                "POST, /api/groups/a/offsets, READ on GROUP 'a'",
                "POST, /api/groups/a/redeliver, READ on GROUP 'a'",
                "GET, /api/transactions/a, DESCRIBE on TRANSACTIONAL_ID 'a'",
                "POST, /api/transactions/a/abort, WRITE on TRANSACTIONAL_ID 'a'",
                "GET, /api/cluster/voters, DESCRIBE on the cluster",
                "POST, /api/cluster/voters, ALTER on the cluster",
                "GET, /api/balance, DESCRIBE on the cluster",
                "POST, /api/balance/release, ALTER on the cluster",
                "GET, /api/log-levels, DESCRIBE_CONFIGS on the cluster",
                "POST, /api/log-levels, ALTER_CONFIGS on the cluster",
                "GET, /api/events/stream, DESCRIBE on the cluster",
                "GET, /metrics, DESCRIBE on the cluster",
                "GET, /api/castles, DESCRIBE on the cluster",
                "PUT, /cluster, ALTER on the cluster"
            })
    void eachRouteRequiresThePermissionOfItsKafkaApi(String method, String path, String permission) {
        assertThat(send(method, path, "bert:pears").body()).contains("bert needs an ACL for " + permission + ".");
    }

    @Test
    void aBodyOfTheWrongTypeIsRefusedByItsOwnRouteAndNotForAnotherPermission() {
        HttpResponse<String> answer = node.send(TestNode.request(server, "/api/topics")
                .header("Authorization", TestNode.basic("bert:pears"))
                .header("Content-Type", "text/plain")
                .POST(BodyPublishers.ofString("orders")));

        assertThat(answer.statusCode()).isEqualTo(415);
    }

    @Test
    void aRefusalSaysWhatIsMissing() throws Exception {
        assertThat(send("DELETE", "/api/topics/orders", "anna:pears").body())
                .contains("anna needs an ACL for DELETE on TOPIC 'orders'.");
    }

    @Test
    void listsLeaveOutWhatTheUserMayNotSee() throws Exception {
        for (String path : List.of("/api/topics", "/topics")) {
            assertThat(send("GET", path, "anna:pears").body())
                    .contains("orders")
                    .doesNotContain("secret");
            assertThat(send("GET", path, "admin:no one knows").body()).contains("orders", "secret");
        }
    }

    @Test
    void theConsoleBeginsWithTheTopicsIfTheClusterIsHidden() throws Exception {
        HttpResponse<String> answer = send("GET", "/", "anna:pears");
        assertThat(answer.statusCode()).isEqualTo(303);
        assertThat(answer.headers().firstValue("Location")).contains("/topics");
    }

    @Test
    void aWrongPasswordIsRefused() throws Exception {
        for (String wrong : List.of("anna:plums", "anna:", "nobody:pears")) {
            assertThat(send("GET", "/api/topics", wrong).statusCode()).isEqualTo(401);
        }
    }
}
