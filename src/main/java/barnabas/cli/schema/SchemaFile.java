package barnabas.cli.schema;

import barnabas.cli.common.CommandFailure;
import barnabas.input.SavedText;
import barnabas.input.UserFiles;
import barnabas.schema.SchemaReference;
import barnabas.schema.SchemaType;
import barnabas.schema.VersionKey;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name a subject, and a file with a schema for it. */
final class SchemaFile {
    private static final Pattern REFERENCE = Pattern.compile("(?<name>[^=]+)=(?<subject>.+?)(:(?<version>\\d{1,9}))?");

    @Parameters(index = "0", paramLabel = "SUBJECT", description = "Usually TOPIC-value or TOPIC-key")
    private String subject = "";

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description = "The schema, such as order.avsc, order.proto or order.json")
    private Path file = Path.of("");

    @Option(
            names = "--type",
            paramLabel = "avro|protobuf|json",
            description =
                    "The schema's language. Default: protobuf if the file's name ends with .proto, json for .json, else avro")
    private @Nullable SchemaType type;

    @Option(
            names = "--reference",
            paramLabel = "NAME=SUBJECT[:VERSION]",
            description =
                    "A type or a file that the schema uses by its name, and where it is registered. Without a version, the"
                            + " latest. Can be repeated")
    private List<String> references = new ArrayList<>();

    String subject() {
        return subject;
    }

    Path file() {
        return file;
    }

    /** The body of a request with this schema. */
    Map<String, Object> body() {
        return Map.of(
                "schemaType",
                type == null ? typeByName() : type,
                "references",
                references.stream().map(SchemaFile::reference).toList(),
                "schema",
                text());
    }

    private SchemaType typeByName() {
        if (file.toString().endsWith(".proto")) {
            return SchemaType.PROTOBUF;
        }
        return file.toString().endsWith(".json") ? SchemaType.JSON : SchemaType.AVRO;
    }

    private String text() {
        try {
            SavedText saved = SavedText.of(UserFiles.bytes(file));
            if (saved.fault() != null) {
                throw CommandFailure.failed("Cannot read '" + file + "': " + saved.fault() + ".");
            }
            if (isSavedRequest(saved.text())) {
                throw CommandFailure.failed(
                        "'" + file
                                + "' is a request or a response of a registry, and no schema. Save the text of its field 'schema', for example with `jq -r .schema`.");
            }
            return saved.text();
        } catch (IOException unreadable) {
            throw CommandFailure.failed("Cannot read the schema: " + unreadable.getMessage() + ".", unreadable);
        }
    }

    /** As a JSON Schema, such a file would accept every record. */
    private static boolean isSavedRequest(String text) {
        try {
            JsonNode json = new ObjectMapper().readTree(text);
            return json.path("schema").isTextual()
                    && Stream.of("$schema", "type", "properties").noneMatch(json::has);
        } catch (JsonProcessingException noJson) {
            return false;
        }
    }

    private static SchemaReference reference(String written) {
        Matcher parts = REFERENCE.matcher(written);
        if (!parts.matches()) {
            throw CommandFailure.usage(
                    "--reference '" + written + "' is not NAME=SUBJECT[:VERSION], such as shop.Address=address:2.");
        }
        String version = parts.group("version");
        return new SchemaReference(
                parts.group("name"),
                parts.group("subject"),
                version == null ? VersionKey.LATEST : Integer.parseInt(version));
    }
}
