package barnabas.management;

import static barnabas.management.SecuredNode.ANNA;
import static barnabas.management.SecuredNode.ROOT;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.resource.ResourceType.CLUSTER;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Authorizer;
import barnabas.access.Permissions;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may change what. Anna may read the group 'billing', which has offsets in 'orders' and 'wages'. */
class ChangePermissionsTest {
    private static final String SEEK = "/api/groups/billing/offsets";

    private static SecuredNode broker;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = new SecuredNode(folder);
        broker.topic("orders", Map.of());
        broker.topic("wages", Map.of());
        broker.commit("audit", "orders", 3);
        broker.commit("audit", "wages", 4);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @BeforeEach
    void reset() {
        broker.reset();
        broker.allow(READ, GROUP, "billing");
        broker.commit("billing", "orders", 7);
        broker.commit("billing", "wages", 8);
    }

    private static List<String> committed() {
        return TestNode.json(broker.get(ROOT, "/api/groups/billing")).findValuesAsText("committed");
    }

    private static void assertRefused(HttpResponse<String> answer, String missing) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(403);
        assertThat(answer.body()).contains("anna needs an ACL for " + missing + ".");
    }

    @Test
    void offsetsAreOnlySetInTopicsThatTheUserMayRead() {
        broker.allow(READ, TOPIC, "orders");
        broker.allow(DESCRIBE, TOPIC, "wages");

        for (String body : List.of(
                "{\"to\":0}",
                "{\"to\":0,\"topics\":[\"orders\",\"wages\"]}",
                "{\"to\":0,\"partitions\":[{\"topic\":\"wages\",\"partition\":0}]}")) {
            assertRefused(broker.post(ANNA, SEEK, body), "READ on TOPIC 'wages'");
        }
        assertThat(committed()).containsExactly("7", "8");

        broker.post(ANNA, SEEK, "{\"to\":0,\"topics\":[\"orders\"]}");
        assertThat(committed()).containsExactly("0", "8");
    }

    @Test
    void aRefusalDoesNotRevealWhetherATopicExists() {
        assertRefused(broker.post(ANNA, SEEK, "{\"to\":0,\"topics\":[\"imagined\"]}"), "READ on TOPIC 'imagined'");
    }

    @Test
    void offsetsInHiddenTopicsStayAsTheyAre() {
        broker.allow(READ, TOPIC, "orders");

        assertThat(broker.post(ANNA, SEEK, "{\"to\":0}").body()).doesNotContain("wages");
        assertThat(committed()).containsExactly("0", "8");
    }

    @Test
    void offsetsAreOnlyCopiedFromAGroupThatTheUserMayDescribe() {
        broker.allow(READ, TOPIC, "orders");
        assertRefused(broker.post(ANNA, SEEK, "{\"toGroup\":\"audit\"}"), "DESCRIBE on GROUP 'audit'");
        assertThat(committed()).containsExactly("7", "8");

        broker.allow(DESCRIBE, GROUP, "audit");
        broker.post(ANNA, SEEK, "{\"toGroup\":\"audit\"}");
        assertThat(committed()).containsExactly("3", "8");
    }

    /** This broker has no controller, so a request that is permitted gets 503. */
    @Test
    void creatingATopicNeedsCreateOnItOrOnTheCluster() {
        broker.allow(CREATE, TOPIC, "anna-notes");
        assertThat(broker.post(ANNA, "/api/topics", "{\"name\":\"anna-notes\"}").statusCode())
                .isEqualTo(503);
        assertRefused(broker.post(ANNA, "/api/topics", "{\"name\":\"notes\"}"), "CREATE on TOPIC 'notes'");

        broker.allow(CREATE, CLUSTER, Permissions.CLUSTER);
        assertThat(broker.post(ANNA, "/api/topics", "{\"name\":\"notes\"}").statusCode())
                .isEqualTo(503);
    }

    @Test
    void observeReportsTheCreationThatWouldBeRefused(@TempDir Path folder) throws Exception {
        try (SecuredNode observing = new SecuredNode(folder, Authorizer.Mode.OBSERVE)) {
            assertThat(observing
                            .post(ANNA, "/api/topics", "{\"name\":\"notes\"}")
                            .statusCode())
                    .isEqualTo(503);
            assertThat(observing.denied).containsExactly(new Permissions.Wanted(CREATE, TOPIC, "notes"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Origin, https://evil.example",
        "Origin, http://127.0.0.1:1",
        "Origin, null",
        "Sec-Fetch-Site, cross-site",
        "Sec-Fetch-Site, same-site"
    })
    void everyChangeFromAnotherOriginIsRefused(String header, String value) {
        List<Operation> changes = new ArrayList<>(Operation.all());
        changes.removeIf(operation -> operation.method().equals("GET"));
        changes.add(new Operation("PUT", "/cluster", ""));
        for (Operation change : changes) {
            HttpResponse<String> answer = broker.node.send(broker.request(ROOT, change.pathFor("billing"))
                    .header(header, value)
                    .method(change.method(), BodyPublishers.noBody()));

            assertThat(answer.statusCode()).as("%s", change).isEqualTo(403);
            assertThat(answer.body()).contains("another origin");
        }
        assertThat(committed()).containsExactly("7", "8");
    }

    @Test
    void aProgramOrAPageOfThisPortMayAbortWithoutABody() throws Exception {
        String own = "http://127.0.0.1:" + broker.server.address().getPort();
        for (Map<String, String> headers : List.of(
                Map.<String, String>of(),
                Map.of("Origin", own),
                Map.of("Origin", "https://proxy.example", "Sec-Fetch-Site", "same-origin"))) {
            String id = "copy-" + headers.size();
            broker.begin(id, "orders");
            HttpRequest.Builder abort = broker.request(ROOT, "/api/transactions/" + id + "/abort");
            headers.forEach(abort::header);

            assertThat(broker.node.send(abort.POST(BodyPublishers.noBody())).statusCode())
                    .isEqualTo(200);
        }
    }
}
