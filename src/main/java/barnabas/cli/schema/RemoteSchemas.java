package barnabas.cli.schema;

import barnabas.cli.common.CommandFailure;
import barnabas.format.SchemaSource;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaId;
import barnabas.schema.SchemaReference;
import barnabas.schema.SchemaType;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.Set;

/**
 * Reads the schemas of records from any registry with Confluent's REST API. If the registry cannot answer at all, a method
 * throws a {@link CommandFailure}, so that a command does not go on as if the records had no schemas.
 */
record RemoteSchemas(RegistryClient registry) implements SchemaSource {
    /** These statuses concern one schema. */
    private static final Set<Integer> OF_SCHEMA = Set.of(403, 404, 422);

    @Override
    public Schema byId(SchemaId id) {
        return schemaIn(get((id instanceof SchemaId.Numeric ? "/schemas/ids/" : "/schemas/guids/") + id));
    }

    @Override
    public Schema byReference(SchemaReference reference) {
        return schemaIn(
                get(RegistryClient.pathOf(reference.subject()) + "/versions/" + reference.version() + "?deleted=true"));
    }

    @Override
    public Latest latestOf(String subject) {
        JsonNode version = get(RegistryClient.pathOf(subject) + "/versions/latest");
        return new Latest(version.path("id").asInt(), schemaIn(version));
    }

    /** Fails at once for a wrong address or login, also if no record would need a schema for hours. */
    void requireReachable() throws InterruptedException {
        RegistryClient.Answer answer = registry.get("/subjects?limit=1");
        if (answer.status() != 403) {
            answer.orFail();
        }
    }

    private JsonNode get(String path) {
        try {
            RegistryClient.Answer answer = registry.get(path);
            if (OF_SCHEMA.contains(answer.status())) {
                throw SchemaError.UNKNOWN_SCHEMA.because(answer.message());
            }
            return answer.orFail();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw CommandFailure.failed("The command was interrupted while it read a schema.", interrupted);
        }
    }

    private static Schema schemaIn(JsonNode json) {
        String type = json.path("schemaType").asText(SchemaType.AVRO.name());
        return new Schema(
                Arrays.stream(SchemaType.values())
                        .filter(known -> known.name().equals(type))
                        .findFirst()
                        .orElseThrow(() -> SchemaError.INVALID_SCHEMA.because("Its type " + type + " is unknown.")),
                json.path("schema").asText(),
                json.path("references")
                        .valueStream()
                        .map(reference -> new SchemaReference(
                                reference.path("name").asText(),
                                reference.path("subject").asText(),
                                reference.path("version").asInt()))
                        .toList(),
                null);
    }
}
