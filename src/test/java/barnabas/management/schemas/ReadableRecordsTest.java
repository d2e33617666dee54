package barnabas.management.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.CommandRun;
import barnabas.schema.SchemaReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Records with schemas in {@code /api}, in the console and in the commands, with one broker. */
class ReadableRecordsTest {
    @RegisterExtension
    static final RegistryBroker BROKER = new RegistryBroker("management.writable = true");

    private static final String LINE = "syntax = \"proto3\";\npackage shop;\nmessage Line {\n  string item = 1;\n}\n";
    private static final String ORDER =
            "syntax = \"proto3\"; package shop; import \"line.proto\"; message Order { Line line = 1; }";

    private final RegistryHttp registry = BROKER.registry();
    private final RegistryHttp api = BROKER.management().with("Content-Type", "application/json");

    private static String protobuf(String text) {
        return RegistryHttp.body(text, Map.of("schemaType", "PROTOBUF"));
    }

    private static String order(String text) {
        return RegistryHttp.body(
                text,
                Map.of("schemaType", "PROTOBUF", "references", List.of(new SchemaReference("line.proto", "line", 1))));
    }

    /** A topic whose keys have Avro, and whose values have Protobuf with a reference. */
    private void createTopic(String topic) throws Exception {
        BROKER.clients().createTopic(topic, 1, 1, Map.of());
        registry.post("/subjects/line/versions", protobuf(LINE)).ok();
        registry.post("/subjects/" + topic + "-value/versions", order(ORDER)).ok();
        registry.register(topic + "-key", "\"long\"").ok();
    }

    private CommandRun run(String input, String line) {
        return CommandRun.withInput(
                input, line + " --bootstrap " + BROKER.clients().bootstrap());
    }

    private String schemas() {
        return " --schemas " + registry.url();
    }

    private Document page(String path) {
        RegistryHttp.Answer page = api.get(path);
        assertThat(page.status()).as(page.text()).isEqualTo(200);
        return Jsoup.parse(page.text());
    }

    @Test
    void linesOfJsonAreEncodedAndComeBackAsJson() throws Exception {
        createTopic("lines");
        run(
                        "4711 {\"line\":{\"item\":\"pear\"}}\n".replace(' ', '|'),
                        "produce lines --key-separator | --key-subject lines-key" + schemas())
                .succeeded();
        run("plain\n\0\0\0\177\177?\n", "produce lines").succeeded();

        CommandRun decoded = run("", "consume lines --exit-at-end" + schemas());
        assertThat(decoded.out()).isEqualTo("{\"line\":{\"item\":\"pear\"}}\nplain\n\0\0\0\177\177?\n");
        assertThat(decoded.err()).contains("lines-0@2 is printed as it is stored. The schema 32639 cannot be read.");
        assertThat(run("", "consume lines --max 1").succeeded()).endsWith("\n\u0006\n\u0004pear\n");
        assertThat(run("", "consume lines --max 1 --format json").succeeded()).doesNotContain("Decoded");
        assertThat(run("", "consume lines --exit-at-end --format json" + schemas())
                                .succeeded()
                                .lines()
                                .findFirst()
                                .orElseThrow()
                        + "\n")
                .contains("\"keyDecoded\":4711,", "\"valueDecoded\":{\"line\":{\"item\":\"pear\"}}")
                .isEqualTo(api.get("/api/topics/lines/messages/download?filter=4711")
                        .text());
    }

    @Test
    void linesAsWindowsSavesThemAreWrittenWithoutAWarning() throws Exception {
        createTopic("saved");

        CommandRun written = run("\uFEFF{}\r\n\r\n{}\r\n\r\n", "produce saved" + schemas());

        assertThat(written.exitCode()).as(written.err()).isZero();
        assertThat(written.err()).isEmpty();
        assertThat(run("", "consume saved --exit-at-end" + schemas()).succeeded())
                .isEqualTo("{}\n{}\n");
    }

    @Test
    void aLineThatDoesNotFitStopsTheCommandAndIsNamedWithItsField() throws Exception {
        createTopic("unfit");

        CommandRun refused = run("{}\r\n{\"line\":{\"colour\":1}}\n{}\n", "produce unfit" + schemas());

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err())
                .contains("Line 2 has a value that cannot be encoded", "the field 'line.colour' is not in the schema");
        assertThat(run("", "consume unfit --exit-at-end" + schemas()).succeeded())
                .isEqualTo("{}\n");
        assertThat(run("{}", "produce unfit --subject nobody" + schemas()).err())
                .contains("'nobody'");
        assertThat(run("{}", "produce unfit --subject line").err()).contains("add --schemas URL");
    }

    @Test
    void theConsoleWritesShowsAndSearchesDecodedRecords() throws Exception {
        createTopic("shown");
        RegistryHttp form = BROKER.management()
                .with("Content-Type", "application/x-www-form-urlencoded")
                .with("Origin", api.url().toString());
        String subjects = "keySubject=shown-key&valueSubject=shown-value&key=4711&value=";

        RegistryHttp.Answer refused =
                form.post("/topics/shown/messages", subjects + URLEncoder.encode("{\"colour\":1}", UTF_8));
        RegistryHttp.Answer written = form.post(
                "/topics/shown/messages", subjects + URLEncoder.encode("{\"line\":{\"item\":\"<b>pear\"}}", UTF_8));
        api.post("/api/topics/shown/messages", "{\"valueBase64\":\"AAAAf38=\"}").ok();

        assertThat(Jsoup.parse(refused.text()).select("#fault").text())
                .contains("the field 'colour' is not in the schema");
        assertThat(written.status()).isEqualTo(303);
        assertThat(page("/topics/shown/messages?filter=4711").select("td.data").eachText())
                .containsExactly("4711", "{\"line\":{\"item\":\"<b>pear\"}}");
        assertThat(page("/topics/shown/messages/0/0")
                        .select("details[open] pre")
                        .text())
                .contains("\"item\": \"<b>pear\"");
        assertThat(page("/topics/shown/messages/0/1").select(".notice.warn").text())
                .contains("The schema 32639 cannot be read.");
        JsonNode value = api.get("/api/topics/shown/messages?bytes=4").ok().at("/messages/0/value");
        assertThat(value.at("/decoded/json").asText()).isEqualTo("{\"li");
        assertThat(value.at("/decoded/cut").asBoolean()).isTrue();
        assertThat(value.path("text").asText()).isEqualTo("\0\0\0\0");
    }

    @Test
    void aNewValueOfACopiedRecordLosesTheHeaderThatNamedTheOldSchema() throws Exception {
        createTopic("copied");
        api.post(
                        "/api/topics/copied/messages",
                        "{\"value\":\"old\",\"headers\":[{\"key\":\"__value_schema_id\",\"valueBase64\":\"AAAAf38=\"}]}")
                .ok();

        api.post(
                        "/api/topics/copied/messages",
                        "{\"copyOf\":{\"topic\":\"copied\",\"partition\":0,\"offset\":0},\"value\":\"{\\\"item\\\":\\\"fig\\\"}\",\"valueSubject\":\"line\"}")
                .ok();

        assertThat(api.get("/api/topics/copied/messages")
                        .ok()
                        .at("/messages/1/value/decoded/json")
                        .asText())
                .isEqualTo("{\"item\":\"fig\"}");
    }

    @Test
    void thePageOfASubjectShowsItsLevelItsTopicAndWhatHasChanged() throws Exception {
        BROKER.clients().createTopic("changed", 1, 1, Map.of());
        registry.post("/subjects/changed-value/versions", protobuf(LINE)).ok();
        registry.post("/subjects/changed-value/versions", protobuf(LINE.replace("item = 1;", "name = 1; // <script>")))
                .ok();
        registry.put("/config/changed-value", "{\"compatibility\":\"FULL\"}").ok();
        registry.register("changed%2F..", "\"int\"").ok();

        Document subject = page("/schemas/changed-value");

        assertThat(subject.select("#facts").text()).contains("level is FULL.", "The topic changed uses");
        assertThat(subject.select("del").text()).isEqualTo("−   string item = 1;");
        assertThat(subject.select("ins").text()).isEqualTo("+   string name = 1; // <script>");
        assertThat(page("/schemas/changed-value?version=1&against=").select("ins, del"))
                .isEmpty();
        assertThat(api.get("/schemas/changed-value?version=x").status()).isEqualTo(404);
        Elements links = page("/schemas?contains=changed").select("tbody th a");
        assertThat(links.eachText()).containsExactly("changed-value", "changed/..");
        assertThat(page(links.get(1).attr("href")).select("pre").text()).contains("\"int\"");
        assertThat(api.get("/api/schemas?contains=changed&limit=1")
                        .ok()
                        .path("next")
                        .asText())
                .isEqualTo("changed-value");
    }

    /** Other registries have refused descriptors, failed to serialize a schema with references, or not found their own text. */
    @Test
    void bothFormsOfAProtobufSchemaWithAReferenceAreServedAndFound() throws Exception {
        createTopic("forms");
        int id =
                registry.get("/subjects/forms-value/versions/1").ok().path("id").asInt();

        JsonNode serialized =
                registry.get("/schemas/ids/" + id + "?format=serialized").ok();
        String descriptor = serialized.path("schema").asText();

        assertThat(FileDescriptorProto.parseFrom(Base64.getDecoder().decode(descriptor))
                        .getDependencyList())
                .containsExactly("line.proto");
        assertThat(serialized.path("schemaType").asText()).isEqualTo("PROTOBUF");
        assertThat(serialized.at("/references/0/subject").asText()).isEqualTo("line");
        assertThat(registry.post("/subjects/forms-value/versions", order(descriptor))
                        .ok()
                        .path("id")
                        .asInt())
                .isEqualTo(id);
        // Python keeps the response of a registration, and its deserializer then expects a descriptor.
        assertThat(List.of("/subjects/forms-value/versions", "/subjects/forms-value"))
                .map(path -> registry.post(path, order(descriptor))
                        .ok()
                        .path("schema")
                        .asText())
                .containsOnly(descriptor);
        String normal = registry.post("/subjects/normal/versions?normalize=true", order(ORDER.replace("Order", "Bill")))
                .ok()
                .path("schema")
                .asText();
        assertThat(registry.post("/subjects/normal?normalize=true", order(normal))
                        .ok()
                        .path("version")
                        .asInt())
                .isEqualTo(1);
        BROKER.restart();
        assertThat(BROKER.registry()
                        .get("/subjects/forms-value/versions/1/schema?format=serialized")
                        .text())
                .isEqualTo(descriptor);
    }

    @Test
    void aRegistrationNamesThePatternsWithWhichBarnabasCannotWrite() {
        String schema = "{\"allOf\":[{\"pattern\":\"^a\"},{\"pattern\":\"^(?=a)\"}]}";

        JsonNode answer = registry.post(
                        "/subjects/ahead/versions", RegistryHttp.body(schema, Map.of("schemaType", "JSON")))
                .ok();

        assertThat(answer.path("warnings")).singleElement().asString().contains("'^(?=a)' cannot be used");
    }
}
