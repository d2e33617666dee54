package barnabas.management.schemas;

import static barnabas.format.AvroTexts.field;
import static barnabas.format.AvroTexts.order;
import static barnabas.format.AvroTexts.record;
import static barnabas.management.schemas.RegistryHttp.body;
import static barnabas.management.schemas.RegistryHttp.bodyWithReference;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.config.TopicConfigs;
import barnabas.management.schemas.RegistryHttp.Answer;
import barnabas.model.InternalTopicNames;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The REST API of a whole broker. Each test has subjects of its own. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RegistryRoutesTest {
    @RegisterExtension
    static final RegistryBroker BROKER = new RegistryBroker("log.cleaner.check-interval = 100ms");

    private static final String TOPIC = InternalTopicNames.SCHEMAS;

    private final RegistryHttp http = BROKER.registry();

    private static Set<String> topics() throws Exception {
        try (Admin admin = BROKER.clients().admin()) {
            return admin.listTopics(new ListTopicsOptions().listInternal(true))
                    .names()
                    .get();
        }
    }

    @Test
    @Order(0)
    void readsFindNothingAndOnlyTheFirstChangeCreatesTheTopic() throws Exception {
        assertThat(http.get("/subjects").ok()).isEmpty();
        assertThat(http.get("/config").text()).isEqualTo("{\"compatibilityLevel\":\"BACKWARD\"}");
        assertThat(http.get("/schemas/ids/1").errorCode()).isEqualTo(40403);
        assertThat(http.delete("/subjects/first").errorCode()).isEqualTo(40401);
        try (Admin admin = BROKER.clients().admin()) {
            for (String name : List.of(TOPIC, "__barnabas.schemas")) {
                assertThatThrownBy(() -> admin.createTopics(List.of(new NewTopic(name, 1, (short) 1)))
                                .all()
                                .get())
                        .hasMessageContaining("schema registry");
            }
        }
        assertThat(topics()).doesNotContain(TOPIC);

        assertThat(http.register("first", order(1)).ok().path("id").asInt()).isEqualTo(1);

        assertThat(topics()).contains(TOPIC);
    }

    @Test
    void clientsCannotChangeTheTopic() throws Exception {
        http.register("guarded", order(1)).ok();
        try (Admin admin = BROKER.clients().admin();
                Producer<byte[], byte[]> tool = BROKER.clients().producer(Map.of("client.id", "__admin_client"))) {
            List<Future<?>> changes = List.of(
                    admin.deleteTopics(List.of(TOPIC)).all(),
                    admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(2)))
                            .all(),
                    admin.deleteRecords(Map.of(new TopicPartition(TOPIC, 0), RecordsToDelete.beforeOffset(1)))
                            .all(),
                    configure(admin, "cleanup.policy", "delete"),
                    configure(admin, TopicConfigs.FLUSH, "os"),
                    tool.send(new ProducerRecord<>(TOPIC, new byte[1], null)));

            assertThat(changes)
                    .allSatisfy(change -> assertThatThrownBy(change::get)
                            .cause()
                            .isInstanceOfAny(InvalidRequestException.class, InvalidTopicException.class));
        }
    }

    private static Future<Void> configure(Admin admin, String key, String value) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        return admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC), List.of(change)))
                .all();
    }

    @Test
    void aSchemaIsReadInEachWayWithItsReferences() {
        http.register("common%2Faddress", record("Address", field("city", "string")))
                .ok();
        String person = record("Person", field("home", "Address"));
        JsonNode registered = http.post(
                        "/subjects/people-value/versions", bodyWithReference(person, "Address", "common/address"))
                .ok();
        int id = registered.path("id").asInt();

        List<String> paths = List.of(
                "/schemas/ids/" + id + "?subject=any&format=serialized",
                "/schemas/guids/" + registered.path("guid").asText(),
                "/subjects/people-value/versions/latest",
                "/subjects/:.:people-value/versions/-1/");
        assertThat(paths).allSatisfy(path -> {
            JsonNode found = http.get(path).ok();
            assertThat(found.path("schema").asText()).isEqualTo(person);
            assertThat(found.path("references"))
                    .hasToString("[{\"name\":\"Address\",\"subject\":\"common/address\",\"version\":1}]");
            assertThat(found.has("schemaType")).isFalse();
        });
        assertThat(http.get("/schemas/ids/" + id + "/schema").text()).isEqualTo(person);
        assertThat(http.get("/schemas/ids/" + id + "/versions").text())
                .isEqualTo("[{\"subject\":\"people-value\",\"version\":1}]");
        assertThat(http.get("/schemas/ids/" + id + "?fetchMaxId=true")
                        .ok()
                        .path("maxId")
                        .asInt())
                .isEqualTo(id);
        assertThat(http.get("/subjects/common%2Faddress/versions/1/referencedby")
                        .text())
                .isEqualTo("[" + id + "]");
        assertThat(http.delete("/subjects/common%2Faddress").errorCode()).isEqualTo(42206);
    }

    /** Rule R13. The expected value is the output of {@code printf '"boolean"' | md5sum}. */
    @Test
    void theGuidIsTheMd5OfTheText() {
        assertThat(http.register("flags", "{\"type\":\"boolean\"}")
                        .ok()
                        .path("guid")
                        .asText()
                        .replace("-", ""))
                .isEqualTo("01f692b30d4a1c8a3e600b1440637f8f");
    }

    @Test
    void theTextThatWasReturnedIsFoundAgain() {
        http.register("again", "{\"z\":1,\"a\":2,\"type\":\"bytes\"}").ok();
        String returned =
                http.get("/subjects/again/versions/1").ok().path("schema").asText();

        assertThat(http.post("/subjects/again?normalize=true", body(returned))
                        .ok()
                        .path("version")
                        .asInt())
                .isEqualTo(1);
    }

    @Test
    void nullsAndUnknownFieldsAreIgnoredAndMetadataIsKept() {
        String lenient =
                "{\"schema\":\"\\\"float\\\"\",\"metadata\":null,\"ruleSet\":{\"domainRules\":[]},\"references\":null,"
                        + "\"schemaType\":null,\"id\":-1,\"colour\":\"red\"}";
        int plain = http.with("Accept", "text/html")
                .post("/subjects/lenient/versions?unknown=1", lenient)
                .ok()
                .path("id")
                .asInt();

        Map<String, ?> metadata = Map.of("metadata", Map.of("properties", Map.of("owner", "ada")));
        int described = http.post("/subjects/lenient/versions", body("\"float\"", metadata))
                .ok()
                .path("id")
                .asInt();

        assertThat(described).isNotEqualTo(plain);
        assertThat(http.get("/schemas/ids/" + described)
                        .ok()
                        .at("/metadata/properties/owner")
                        .asText())
                .isEqualTo("ada");
        assertThat(http.get("/associations/resources/-/orders?resourceType=topic")
                        .text())
                .isEqualTo("[]");
    }

    @Test
    void listsAreFilteredAndSliced() {
        List.of("list-a", "list-b", "list-c")
                .forEach(subject -> http.register(subject, order(1)).ok());
        http.register("list-a", order(2)).ok();
        http.delete("/subjects/list-b").ok();

        assertThat(http.get("/subjects?subjectPrefix=list-").text()).isEqualTo("[\"list-a\",\"list-c\"]");
        assertThat(http.get("/subjects?subjectPrefix=list-&deletedOnly=true").text())
                .isEqualTo("[\"list-b\"]");
        assertThat(http.get("/subjects?subjectPrefix=:*:list-&deleted=true&offset=1&limit=1")
                        .text())
                .isEqualTo("[\"list-b\"]");
        assertThat(http.get("/schemas?subjectPrefix=list-").ok().findValuesAsText("version"))
                .containsExactly("1", "2", "1");
        assertThat(http.get("/schemas?subjectPrefix=list-&latestOnly=true").ok().findValuesAsText("version"))
                .containsExactly("2", "1");
    }

    @Test
    void aLevelIsSetReadAndDeleted() {
        http.register("levels", "\"int\"").ok();
        assertThat(http.get("/config/levels").errorCode()).isEqualTo(40408);
        assertThat(http.get("/mode/levels").errorCode()).isEqualTo(40409);
        assertThat(http.post("/compatibility/subjects/levels/versions/latest?verbose=true", body("\"string\""))
                        .ok()
                        .path("messages"))
                .hasSize(1);
        assertThat(http.register("levels", "\"string\"").errorCode()).isEqualTo(409);

        assertThat(http.put("/config/levels", "{\"compatibility\":\"none\"}").text())
                .isEqualTo("{\"compatibility\":\"NONE\"}");
        http.register("levels", "\"string\"").ok();

        assertThat(http.delete("/config/levels").text()).isEqualTo("{\"compatibilityLevel\":\"NONE\"}");
        assertThat(http.get("/config/levels?defaultToGlobal=true").text())
                .isEqualTo("{\"compatibilityLevel\":\"BACKWARD\"}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET  | /nothing                     |                                                     | 404
            PUT  | /subjects                    | {}                                                  | 405
            GET  | /subjects/bad/versions/0     |                                                     | 42202
            GET  | /subjects/bad%00/versions    |                                                     | 42208
            GET  | /subjects/:.other:a/versions |                                                     | 42208
            GET  | /subjects?limit=many         |                                                     | 400
            GET  | /schemas/ids/one             |                                                     | 40403
            POST | /subjects/bad/versions       | {"schema":                                          | 400
            POST | /subjects/bad/versions       |                                                     | 400
            POST | /subjects/bad/versions       | {"schema":{"type":"int"}}                           | 42201
            POST | /subjects/bad/versions       | {"schema":"{}"}                                     | 42201
            POST | /subjects/bad/versions       | {"schema":"{}","schemaType":"XML"}                  | 42201
            POST | /subjects/bad/versions       | {"schema":"[]","references":[{"name":"A"}]}         | 42201
            POST | /subjects/bad/versions       | {"schema":"[]","id":77}                             | 42205
            POST | /subjects/bad/versions       | {"schema":"[]","ruleSet":{"domainRules":[{"a":1}]}} | 42210
            PUT  | /config/bad                  | {"compatibility":"SIDEWAYS"}                        | 42203
            PUT  | /config/bad                  | {"compatibility":"NONE","alias":"other"}            | 42203
            PUT  | /mode/bad                    | {"mode":"ASLEEP"}                                   | 42204
            """)
    void badInputGetsItsErrorAndChangesNothing(String method, String path, @Nullable String body, int code) {
        assertThat(http.send(method, path, body == null ? "" : body).errorCode())
                .isEqualTo(code);

        assertThat(http.get("/subjects?subjectPrefix=bad&deleted=true").ok()).isEmpty();
        assertThat(http.get("/config/bad").errorCode()).isEqualTo(40408);
    }

    @Test
    void formsAndPagesOfOtherSitesAreRefused() {
        assertThat(http.with("Content-Type", "application/x-www-form-urlencoded")
                        .register("form", order(1))
                        .errorCode())
                .isEqualTo(415);
        RegistryHttp foreign = http.with("Origin", "https://example.org");
        assertThat(List.of("/subjects/a/versions", "/config", "/mode", "/compatibility/subjects/a/versions"))
                .allSatisfy(path -> assertThat(
                                foreign.post(path, body(order(1))).errorCode())
                        .isEqualTo(40301));
    }

    @Test
    void deletionsOutlastCompactionAndARestart() throws Exception {
        int gone = http.register("kept", order(901)).ok().path("id").asInt();
        int hidden = http.register("kept", order(902)).ok().path("id").asInt();
        int highest = http.register("kept", order(903)).ok().path("id").asInt();
        List.of("1", "2", "3", "1?permanent=true", "3?permanent=true")
                .forEach(version ->
                        http.delete("/subjects/kept/versions/" + version).ok());
        awaitCompactionOf("schema/" + highest);

        BROKER.restart();

        assertThat(http.get("/subjects/kept/versions?deleted=true").text()).isEqualTo("[2]");
        assertThat(http.get("/subjects/kept/versions").errorCode()).isEqualTo(40401);
        assertThat(http.get("/schemas/ids/" + gone).errorCode()).isEqualTo(40403);
        assertThat(http.get("/schemas/ids/" + hidden).ok().path("schema").asText())
                .isEqualTo(order(902));
        assertThat(http.register("kept", order(904)).ok().path("id").asInt()).isGreaterThan(highest);
    }

    /** Waits until the topic has no record with this key, and not even its tombstone. */
    private void awaitCompactionOf(String key) throws Exception {
        try (Admin admin = BROKER.clients().admin()) {
            configure(admin, "delete.retention.ms", "0").get();
            configure(admin, "min.cleanable.dirty.ratio", "0").get();
            // This comes last. A compaction with the default retention would keep the tombstones for a day.
            configure(admin, "segment.ms", "50").get();
        }
        AtomicBoolean normalize = new AtomicBoolean();
        await().until(() -> {
            normalize.set(!normalize.get());
            http.put("/config/rolls", "{\"normalize\":" + normalize + "}").ok(); // Only a write closes the segment.
            return BROKER.clients().readAll(TOPIC).values().stream()
                    .flatMap(List::stream)
                    .noneMatch(record -> new String(record.key(), UTF_8).equals(key));
        });
    }

    /** Whatever is sent, the answer is no failure of the server, and an accepted schema can be read and found again. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void generatedAndDamagedSchemasGetProperAnswers(long seed) {
        RandomSchemas schemas = new RandomSchemas(seed);
        Map<Integer, Integer> answers = new HashMap<>();
        for (int round = 0; round < Integer.getInteger("fuzz.rounds", 250); round++) {
            String subject = "fuzz-" + seed + "-" + round / 3;
            String body = schemas.nextBody();
            Answer checked = http.post("/compatibility/subjects/" + subject + "/versions?verbose=true", body);
            Answer registered = http.post("/subjects/" + subject + "/versions?normalize=" + (round % 5 == 0), body);
            int code = registered.status() == 200 ? 200 : registered.errorCode();
            answers.merge(code, 1, Integer::sum);

            assertThat(code).as("%s: %s", body, registered).isIn(200, 400, 409, 42201, 42209);
            assertThat(checked.status() == 200
                            && checked.json().path("is_compatible").asBoolean())
                    .as("%s: %s", body, checked)
                    .isEqualTo(code == 200);
            if (code == 200) {
                int id = registered.json().path("id").asInt();
                String stored =
                        http.get("/schemas/ids/" + id).ok().path("schema").asText();
                assertThat(http.post("/subjects/" + subject, body(" " + stored))
                                .ok()
                                .path("id")
                                .asInt())
                        .as(body)
                        .isEqualTo(id);
            }
        }
        assertThat(answers).containsKeys(200, 400, 409, 42201);
    }

    @Test
    void theNewestVersionWithSomePropertiesIsFound() {
        for (String release : List.of("1", "2", "3")) {
            Map<String, String> properties = Map.of("major", release.equals("3") ? "2" : "1", "release", release);
            http.post(
                            "/subjects/marked-value/versions",
                            body("\"int\"", Map.of("metadata", Map.of("properties", properties))))
                    .ok();
        }

        assertThat(http.get("/subjects/marked-value/metadata?key=major&value=1")
                        .ok()
                        .path("version")
                        .asInt())
                .isEqualTo(2);
        assertThat(http.get("/subjects/marked-value/metadata?key=major&key=release&value=1&value=1")
                        .ok()
                        .path("version")
                        .asInt())
                .isEqualTo(1);
        assertThat(http.get("/subjects/marked-value/metadata?key=major&value=3").errorCode())
                .isEqualTo(40403);
        assertThat(http.get("/subjects/marked-value/metadata?key=major").status())
                .isEqualTo(400);
    }
}
