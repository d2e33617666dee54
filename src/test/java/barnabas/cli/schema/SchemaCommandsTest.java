package barnabas.cli.schema;

import static barnabas.format.AvroTexts.field;
import static barnabas.format.AvroTexts.order;
import static barnabas.format.AvroTexts.record;
import static barnabas.management.schemas.RegistryHttp.body;
import static barnabas.management.schemas.RegistryHttp.bodyWithReference;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.CommandRun;
import barnabas.management.schemas.RegistryBroker;
import barnabas.management.schemas.RegistryHttp;
import barnabas.testkit.process.FreePorts;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaCommandsTest {
    @RegisterExtension
    static final RegistryBroker SOURCE = new RegistryBroker("");

    @RegisterExtension
    static final RegistryBroker TARGET = new RegistryBroker("");

    private final RegistryHttp source = SOURCE.registry();
    private final RegistryHttp target = TARGET.registry();

    @TempDir
    private Path folder;

    private static CommandRun run(RegistryHttp registry, String line) {
        return CommandRun.of("schema " + line + " --registry " + registry.url());
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void aFileIsRegisteredListedAndShown() throws IOException {
        Path address = Files.write(
                folder.resolve("address.avsc"),
                ("\uFEFF" + record("Address") + "\r\n").getBytes(StandardCharsets.UTF_16LE));
        Path person = file("person.avsc", record("Person", field("home", "Address")));
        run(source, "register shown/address " + address).succeeded();

        assertThat(run(source, "register shown-value " + person + " --reference Address=shown/address")
                        .succeeded())
                .contains("is version 1 of shown-value");

        assertThat(run(source, "list --prefix shown").succeeded())
                .containsPattern("SUBJECT +VERSION +ID +TYPE\nshown-value +1 +\\d+ +AVRO\nshown/address ");
        assertThat(run(source, "show shown-value").succeeded()).isEqualToIgnoringWhitespace(Files.readString(person));
        assertThat(run(source, "show shown-value 2").err()).contains("There is no version 2 of 'shown-value'");
    }

    @Test
    void aJsonSchemaIsKnownByTheNameOfItsFileAndIsReadWithItsType() throws IOException {
        run(source, "register json-value " + file("order.json", "{\"type\": \"object\"}"))
                .succeeded();
        JsonNode id = source.get("/subjects/json-value/versions/1").ok().path("id");

        assertThat(source.get("/schemas/ids/" + id).ok().path("schemaType").asText())
                .isEqualTo("JSON");
        assertThat(run(source, "check json-value --type avro " + file("avro.json", order(1)))
                        .out())
                .contains("has the type JSON");
    }

    @Test
    void aCheckNamesTheFieldAndExitsWithOne() throws IOException {
        Path first = file("first.avsc", order(1));
        assertThat(run(source, "check checked-value " + first).succeeded()).contains("is compatible");
        run(source, "register checked-value " + first).succeeded();

        CommandRun check = run(
                source,
                "check checked-value "
                        + file("next.avsc", record("Order", field("id", "long"), field("price", "int"))));

        assertThat(check.exitCode()).isEqualTo(1);
        assertThat(check.out()).contains("is not compatible with checked-value", "the field 'price' of Order");
        assertThat(source.get("/subjects/checked-value/versions").text()).isEqualTo("[1]");
    }

    @Test
    void anImportKeepsEveryIdAndCanBeRepeatedFromAnExport() {
        source.register("z-address", record("Address", field("zip", "int"))).ok();
        source.post(
                        "/subjects/a-person/versions",
                        bodyWithReference(record("Person", field("home", "Address")), "Address", "z-address"))
                .ok();
        List.of(11, 12, 13)
                .forEach(variant ->
                        source.register("copied-value", order(variant)).ok());
        int highest =
                source.get("/subjects/copied-value/versions/3").ok().path("id").asInt();
        List.of(
                        "a-person",
                        "z-address",
                        "copied-value/versions/1",
                        "copied-value/versions/3",
                        "copied-value/versions/3?permanent=true")
                .forEach(path -> source.delete("/subjects/" + path).ok());
        source.put("/config/copied-value", "{\"compatibility\":\"FULL\"}").ok();
        source.put("/mode/a-person", "{\"mode\":\"READONLY\"}").ok();
        source.put("/config/future-value", "{\"compatibility\":\"FORWARD\"}").ok();
        Path export = folder.resolve("schemas.json");
        run(source, "export " + export).succeeded();

        assertThat(run(target, "import --from " + source.url()).succeeded()).contains("--finish");
        assertThat(target.register("new-value", order(14)).errorCode()).isEqualTo(42205);
        assertARepetitionNamesWhatTheSourceHasRemoved();
        run(target, "import --from " + export).succeeded();
        run(target, "import --finish --from " + source.url()).succeeded();

        assertThat(List.of(
                        "/schemas?deleted=true",
                        "/config/copied-value",
                        "/config/future-value",
                        "/mode/a-person",
                        "/mode"))
                .allSatisfy(path -> assertThat(target.get(path).ok())
                        .isEqualTo(source.get(path).ok()));
        assertThat(target.register("new-value", order(14)).ok().path("id").asInt())
                .isEqualTo(highest + 1);
        assertAnImportNamesWhatIsTaken(highest + 1);

        target.delete("/mode/a-person").ok();
        // The file is older than the source's last schema, whose id records may have.
        run(target, "import --force --finish --from " + export).succeeded();
        assertThat(target.register("newer-value", order(16)).ok().path("id").asInt())
                .isGreaterThan(1 << 30);
    }

    private void assertARepetitionNamesWhatTheSourceHasRemoved() {
        target.post(
                        "/subjects/removed/versions",
                        body(
                                order(12),
                                Map.of(
                                        "id",
                                        source.get("/subjects/copied-value/versions/2")
                                                .ok()
                                                .path("id"))))
                .ok();

        CommandRun repeated = run(target, "import --finish --from " + source.url());

        assertThat(repeated.exitCode()).isEqualTo(1);
        assertThat(repeated.err()).contains("The source does not have version 1 of 'removed'");
        target.delete("/subjects/removed").ok();
        target.delete("/subjects/removed?permanent=true").ok();
    }

    private void assertAnImportNamesWhatIsTaken(int id) {
        source.register("late-value", order(15)).ok();
        assertThat(run(target, "import --from " + source.url()).err()).contains("--force");

        CommandRun forced = run(target, "import --force --finish --from " + source.url());

        assertThat(forced.exitCode()).isEqualTo(1);
        assertThat(forced.err())
                .contains("Not copied: version 1 of 'late-value'. The id " + id + " belongs to another schema.");
        assertThat(target.get("/schemas/ids/" + id).ok().path("schema").asText())
                .isEqualTo(order(14));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "{\"format\":1,\"config\":{},\"subjects\":[{\"name\":\"a\"",
                "{\"format\":1}",
                "\"string\""
            })
    void aFileThatIsNoWholeExportChangesNothing(String text) throws IOException {
        CommandRun refused = run(target, "import --force --from " + file("broken.json", text));

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("broken.json", "barnabas schema export");
        assertThat(target.get("/mode").text()).contains("READWRITE");
    }

    @Test
    void theNextAddressIsTriedAndAPasswordInAnAddressIsNotShown() {
        List<Integer> unused = FreePorts.take(1);
        String closed = "127.0.0.1:" + unused.get(0);

        assertThat(CommandRun.of("schema list -r " + closed + "," + source.url())
                        .succeeded())
                .startsWith("SUBJECT");
        assertThat(CommandRun.of("schema list -r " + closed).err()).contains("cannot be reached", "schemas.enabled");
        assertThat(CommandRun.of("schema list -r http://ada:pears@" + closed).err())
                .contains("BARNABAS_SCHEMAS_PASSWORD")
                .doesNotContain("pears");
        FreePorts.release(unused);
    }

    @Test
    void aSavedRequestAnExportInLatin1AndTheNameOfAResponseAreRefused() throws IOException {
        Path request = file("saved.json", "{\"schema\": \"\\\"string\\\"\"}");
        assertThat(run(source, "register saved-value " + request).err())
                .contains("is a request or a response of a registry");

        source.register(
                        "latin-value",
                        "{\"type\": \"fixed\", \"name\": \"F\", \"size\": 1, \"doc\": \"Gr\u00fc\u00dfe\"}")
                .ok();
        Path export = folder.resolve("latin.json");
        run(source, "export " + export).succeeded();
        Files.writeString(export, Files.readString(export), StandardCharsets.ISO_8859_1);
        assertThat(run(target, "import --from " + export).err()).contains("Cannot read", "UTF-8");

        assertThat(source.put("/config/latin-value", "{\"compatibilityLevel\":\"FULL\"}")
                        .errorCode())
                .isEqualTo(42203);
    }

    @Test
    void aPatternThatWeCannotMatchIsNamedWhenItsSchemaIsRegistered() throws IOException {
        CommandRun registered =
                run(source, "register ahead-value " + file("ahead.json", "{\"pattern\": \"^(?!admin)\"}"));

        assertThat(registered.succeeded()).contains("is version 1 of ahead-value");
        assertThat(registered.err()).contains("The pattern '^(?!admin)' cannot be used");
    }
}
