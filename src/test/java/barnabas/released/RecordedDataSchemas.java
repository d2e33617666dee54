package barnabas.released;

import static barnabas.format.AvroTexts.field;
import static barnabas.format.AvroTexts.order;
import static barnabas.format.AvroTexts.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.management.schemas.RegistryHttp;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/** Schemas of each format, with a reference, settings and deletions. Each run on the same data adds some of each kind. */
final class RecordedDataSchemas {
    private static final String ORDERS = "orders-value";
    private static final String FROZEN = "frozen-value";
    private static final String FACT = "schema ";

    private final RegistryHttp registry;

    RecordedDataSchemas(BrokerProcess broker) {
        this.registry = new RegistryHttp(broker.schemaRegistry());
    }

    static boolean areIn(RecordedData recorded) {
        return recorded.lines().anyMatch(line -> line.startsWith(FACT));
    }

    void create() {
        registry.register(FROZEN, record("Address", field("city", "string"))).ok();
        registry.put("/mode/" + FROZEN, "{\"mode\":\"READONLY\"}").ok();
        registry.put("/config", "{\"compatibility\":\"FULL\"}").ok();
        registry.put("/config/" + ORDERS, "{\"compatibility\":\"BACKWARD_TRANSITIVE\"}")
                .ok();
    }

    void write(int run) {
        registry.register(ORDERS, order(2 * run)).ok();
        int newest = registry.register(ORDERS, order(2 * run + 1))
                .ok()
                .path("version")
                .asInt();
        registry.delete("/subjects/" + ORDERS + "/versions/" + newest).ok();

        String customer = record("Customer" + run, field("home", "Address"));
        add("customers-" + run, RegistryHttp.bodyWithReference(customer, "Address", FROZEN));
        String click = "syntax = \"proto3\"; message Click" + run + " { int64 id = 1; }";
        add("clicks-" + run, RegistryHttp.body(click, Map.of("schemaType", "PROTOBUF")));
        String note = "{\"type\":\"string\",\"maxLength\":" + (100 + run) + "}";
        add("notes-" + run, RegistryHttp.body(note, Map.of("schemaType", "JSON")));

        // This schema has the highest id, which no other one may ever get.
        registry.register("gone", record("Gone" + run, field("id", "long"))).ok();
        registry.delete("/subjects/gone").ok();
        registry.delete("/subjects/gone?permanent=true").ok();
    }

    private void add(String subject, String body) {
        registry.post("/subjects/" + subject + "/versions", body).ok();
    }

    void read(RecordedData data) {
        for (JsonNode version : versionsWithDeletedOnes()) {
            String subject = version.path("subject").asText();
            String path = "/subjects/" + subject + "/versions/" + version.path("version");
            data.add(
                    FACT + subject + " " + version.path("version"),
                    "id " + version.path("id") + ", status "
                            + registry.get(path).status() + ", type "
                            + version.path("schemaType").asText("AVRO") + ", references " + version.path("references")
                            + ", text " + version.path("schema"));
        }
        data.add("compatibility of all subjects", registry.get("/config").ok().path("compatibilityLevel"));
        data.add(
                "compatibility of " + ORDERS,
                registry.get("/config/" + ORDERS).ok().path("compatibilityLevel"));
        data.add("mode of " + FROZEN, registry.get("/mode/" + FROZEN).ok().path("mode"));
    }

    private JsonNode versionsWithDeletedOnes() {
        return await().until(() -> registry.get("/schemas?deleted=true"), answer -> answer.status() != 503)
                .ok();
    }

    void assertThatIdsContinue(RecordedData recorded) {
        if (areIn(recorded)) {
            int highestKept = versionsWithDeletedOnes()
                    .valueStream()
                    .mapToInt(version -> version.path("id").asInt())
                    .max()
                    .orElseThrow();
            assertThat(registry.get("/schemas/ids/" + highestKept + "?fetchMaxId=true")
                            .ok()
                            .path("maxId")
                            .asInt())
                    .as("the id of a schema that was deleted for good")
                    .isEqualTo(highestKept + 1);
            assertThat(registry.register(ORDERS, order(100)).ok().path("id").asInt())
                    .as("the next id in data that have a mirror (rule R23)")
                    .isGreaterThan(1 << 30);
        }
    }
}
