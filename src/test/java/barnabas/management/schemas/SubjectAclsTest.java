package barnabas.management.schemas;

import static barnabas.format.AvroTexts.order;
import static barnabas.format.AvroTexts.record;
import static barnabas.management.schemas.RegistryHttp.body;
import static barnabas.management.schemas.RegistryHttp.bodyWithReference;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.access.Credentials;
import barnabas.format.AvroTexts;
import barnabas.management.schemas.RegistryHttp.Answer;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Rules R18 and R19, with the users and ACLs of a whole broker. */
class SubjectAclsTest {
    private static final String PASSWORD = "pears";

    @RegisterExtension
    static final RegistryBroker BROKER = new RegistryBroker(
            "management { password = pears, writable = true }, security { authorization = on, super-users = [\"User:ANONYMOUS\"] }\n"
                    + Stream.of("producer", "consumer", "owner", "clerk")
                            .map(SubjectAclsTest::declare)
                            .collect(Collectors.joining()));

    private final RegistryHttp admin = as("admin");
    private final RegistryHttp producer = as("producer");
    private final RegistryHttp consumer = as("consumer");
    private final RegistryHttp owner = as("owner");

    private static RegistryHttp as(String user) {
        return BROKER.registry().as(user, PASSWORD);
    }

    /** Users from the metadata could not log in, because anybody can create them here. */
    private static String declare(String user) {
        ScramMechanism scram = ScramMechanism.SCRAM_SHA_256;
        return "security.users." + user + " = \"" + scram.mechanismName() + "="
                + Credentials.write(Credentials.create(scram, PASSWORD)).value() + "\"\n";
    }

    @BeforeAll
    static void createAcls() throws Exception {
        try (Admin admin = BROKER.clients().admin()) {
            admin.createAcls(List.of(
                            allow("producer", AclOperation.WRITE),
                            allow("consumer", AclOperation.READ),
                            allow("owner", AclOperation.ALL),
                            allow("clerk", AclOperation.ALL, "bills")))
                    .all()
                    .get();
        }
        as("admin").register("orders-value", order(1)).ok();
        as("admin").register("salaries-value", record("Salary")).ok();
    }

    private static AclBinding allow(String user, AclOperation operation) {
        return allow(user, operation, "orders");
    }

    private static AclBinding allow(String user, AclOperation operation, String topic) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    private static void assertForbidden(Answer answer, String needed) {
        assertThat(answer.errorCode()).isEqualTo(40301);
        assertThat(answer.text()).contains("needs an ACL for " + needed);
    }

    @Test
    void theManagementPortDecodesAndEncodesOnlyWithSchemasThatTheUserMayRead() throws Exception {
        BROKER.clients().createTopic("bills", 1, 1, Map.of());
        admin.post(
                        "/subjects/bills-key/versions",
                        RegistryHttp.bodyWithReference(
                                record("Key", AvroTexts.field("of", "Salary")), "Salary", "salaries-value"))
                .ok();
        Function<String, RegistryHttp> api = user ->
                BROKER.management().with("Content-Type", "application/json").as(user, PASSWORD);
        String body =
                "{\"key\":\"{\\\"of\\\":{}}\",\"keySubject\":\"bills-key\",\"value\":\"{}\",\"valueSubject\":\"salaries-value\"}";

        assertThat(api.apply("clerk").post("/api/topics/bills/messages", body).status())
                .isEqualTo(403);
        api.apply("admin").post("/api/topics/bills/messages", body).ok();

        assertThat(api.apply("admin").get("/api/topics/bills/messages").ok().findValuesAsText("json"))
                .containsExactly("{\"of\":{}}", "{}");
        assertThat(api.apply("clerk").get("/api/topics/bills/messages").ok().findValuesAsText("failure"))
                .hasSize(2)
                .allSatisfy(failure -> assertThat(failure).contains("an ACL for DESCRIBE"));
        assertThat(api.apply("clerk").get("/api/schemas").ok().findValuesAsText("name"))
                .contains("bills-key")
                .doesNotContain("salaries-value");
    }

    @Test
    void aLoginIsRequired() {
        assertThat(BROKER.registry().get("/subjects").errorCode()).isEqualTo(401);
        assertThat(BROKER.registry()
                        .as("producer", "apples")
                        .register("orders-value", order(1))
                        .errorCode())
                .isEqualTo(401);
    }

    @Test
    void theAclsOfTheTopicAreEnoughForItsProducersAndConsumers() {
        int id = producer.register("orders-value", order(2)).ok().path("id").asInt();
        producer.put("/config/orders-value", "{\"compatibility\":\"BACKWARD\"}").ok();

        assertThat(consumer.get("/schemas/ids/" + id).ok().path("schema").asText())
                .isEqualTo(order(2));
        assertThat(consumer.register("orders-value", " " + order(2))
                        .ok()
                        .path("id")
                        .asInt())
                .isEqualTo(id);
        assertForbidden(consumer.register("orders-value", order(3)), "WRITE on TOPIC 'orders'");
    }

    @Test
    void eachChangeNeedsItsPermission() {
        String none = "{\"compatibility\":\"NONE\"}";
        owner.register("orders-key", "\"string\"").ok();

        assertForbidden(consumer.put("/config/orders-key", "{\"compatibility\":\"BACKWARD\"}"), "WRITE");
        assertForbidden(producer.put("/config/orders-key", none), "ALTER_CONFIGS");
        assertForbidden(producer.delete("/config/orders-key"), "ALTER_CONFIGS");
        assertForbidden(producer.delete("/subjects/orders-key"), "DELETE");
        assertForbidden(producer.delete("/subjects/orders-key/versions/1"), "DELETE");
        List.of(
                        owner.put("/config", none),
                        owner.delete("/config"),
                        owner.put("/mode/orders-key", "{\"mode\":\"IMPORT\"}"),
                        owner.delete("/mode"),
                        owner.post("/subjects/orders-key/versions", body("\"int\"", Map.of("id", 99))))
                .forEach(answer -> assertForbidden(answer, "ALTER_CONFIGS on the cluster"));
        owner.put("/config/orders-key", none).ok();
        owner.delete("/subjects/orders-key").ok();
    }

    @Test
    void nothingOfAHiddenSubjectIsShown() {
        JsonNode salary = admin.get("/subjects/salaries-value/versions/1").ok();
        String byId = "/schemas/ids/" + salary.path("id");
        admin.get(byId).ok(); // The broker has the schema in its cache now.

        Stream.of(
                        byId,
                        byId + "/schema",
                        byId + "/subjects",
                        byId + "/versions",
                        "/schemas/guids/" + salary.path("guid").asText(),
                        "/subjects/salaries-value/versions",
                        "/subjects/salaries-value/versions/1",
                        "/subjects/salaries-value/versions/1/schema",
                        "/subjects/salaries-value/versions/1/referencedby",
                        "/subjects/salaries-value/metadata",
                        "/config/salaries-value",
                        "/mode/salaries-value")
                .forEach(path -> assertForbidden(owner.get(path), "DESCRIBE"));
        Stream.of(
                        "/subjects/salaries-value",
                        "/subjects/salaries-value/versions",
                        "/compatibility/subjects/salaries-value/versions")
                .forEach(path -> assertForbidden(owner.post(path, body(record("Salary"))), "DESCRIBE"));
        assertForbidden(
                owner.post("/subjects/orders/versions", bodyWithReference("\"Salary\"", "Salary", "salaries-value")),
                "DESCRIBE");
        assertThat(owner.get("/subjects").text() + owner.get("/schemas").text())
                .contains("orders-value")
                .doesNotContain("alar");
    }

    @Test
    void aChangeAndARefusalAreEventsThatNameTheUser() {
        producer.register("orders-value", order(4)).ok();
        consumer.register("orders-value", order(5));

        RegistryHttp management = BROKER.management().as("admin", PASSWORD);
        await().untilAsserted(() -> {
            assertThat(management.get("/api/events?kind=schemas-changed").text())
                    .contains("\"by\":\"User:producer\"", "\"subject\":\"orders-value\"");
            assertThat(management.get("/api/events?kind=access-denied").text()).contains("User:consumer");
        });
    }
}
