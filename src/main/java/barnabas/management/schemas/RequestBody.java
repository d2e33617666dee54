package barnabas.management.schemas;

import barnabas.format.JsonText;
import barnabas.schema.Compatibility;
import barnabas.schema.Mode;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaLimits;
import barnabas.schema.SchemaReference;
import barnabas.schema.SchemaType;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON of a request. Unknown fields and nulls are ignored (rule R8), unless they ask for what is missing (rule R9). */
record RequestBody(JsonNode json) {
    static final RequestBody NONE = new RequestBody(JsonNodeFactory.instance.objectNode());

    /** A schema is a single token. Each further token would be an object on the heap. */
    private static final int TOKENS_MAX = 20_000;

    private static final int NESTING_MAX = 20;

    private static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(NESTING_MAX)
                            .maxTokenCount(TOKENS_MAX)
                            .build())
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** Settings of Confluent's registry that change which schemas are accepted, or how records are written. */
    private static final List<String> MISSING_SETTINGS = List.of(
            "alias",
            "compatibilityGroup",
            "compatibilityPolicy",
            "defaultMetadata",
            "overrideMetadata",
            "validateFields",
            "validateRules");

    static RequestBody parse(byte[] bytes) {
        try {
            JsonNode json = MAPPER.readTree(bytes);
            if (!json.isObject()) {
                throw SchemaError.BAD_REQUEST.because("The body has to be a JSON object.");
            }
            return new RequestBody(json);
        } catch (StreamConstraintsException beyondLimit) {
            throw SchemaError.TOO_LARGE.because("The body is beyond a limit: " + JsonText.limitOf(beyondLimit) + ".");
        } catch (JsonProcessingException invalid) {
            throw SchemaError.BAD_REQUEST.because("The body is not JSON: " + JsonText.describe(invalid));
        } catch (IOException wrongEncoding) {
            throw SchemaError.BAD_REQUEST.because("The body is not UTF-8: " + wrongEncoding.getMessage());
        }
    }

    // the body of a registration

    Schema schema() {
        refuseRules("ruleSet");
        if (!json.path("schema").isTextual()) {
            throw SchemaError.INVALID_SCHEMA.because("The field 'schema' has to be a string with the schema's text.");
        }
        Schema schema = new Schema(type(), json.get("schema").textValue(), references(), metadata());
        SchemaLimits.requireStorable(schema);
        return schema;
    }

    private SchemaType type() {
        return isEmpty(json.path("schemaType"))
                ? SchemaType.AVRO
                : choice("schemaType", SchemaType.values(), SchemaError.INVALID_SCHEMA);
    }

    private List<SchemaReference> references() {
        JsonNode references = json.path("references");
        if (!isEmpty(references) && !references.isArray()) {
            throw SchemaError.INVALID_SCHEMA.because("The field 'references' has to be an array.");
        }
        if (references.size() > SchemaLimits.REFERENCED_SCHEMAS_MAX) {
            throw SchemaError.TOO_LARGE.because(
                    "A schema can have " + SchemaLimits.REFERENCED_SCHEMAS_MAX + " references at most.");
        }
        return references.valueStream().map(RequestBody::reference).toList();
    }

    private static SchemaReference reference(JsonNode reference) {
        if (!reference.path("name").isTextual()
                || !reference.path("subject").isTextual()
                || !reference.hasNonNull("version")) {
            throw SchemaError.INVALID_SCHEMA.because(
                    "Each reference needs a name, a subject and a version: " + reference);
        }
        return new SchemaReference(
                reference.get("name").textValue(),
                Call.subjectNamed(reference.get("subject").textValue()),
                Call.versionNumbered(reference.get("version").asText()));
    }

    /** Clients differ in whether they leave out empty parts, and that must not make another schema. */
    private @Nullable String metadata() {
        JsonNode metadata = json.path("metadata");
        if (isEmpty(metadata)) {
            return null;
        }
        if (!(metadata instanceof ObjectNode object)) {
            throw SchemaError.INVALID_SCHEMA.because("The field 'metadata' has to be an object.");
        }
        return JsonText.sorted(object.deepCopy().removeIf(RequestBody::isEmpty));
    }

    /** Null unless the field has a positive number. Clients send 0 or -1 if they name no id or version. */
    @Nullable Integer positive(String field, SchemaError error) {
        JsonNode value = json.path(field);
        if (value.isMissingNode() || value.isNull()) {
            return null;
        }
        if (!value.isInt()) {
            throw error.because("The field '" + field + "' has to be a whole number up to " + Integer.MAX_VALUE + ".");
        }
        return value.intValue() > 0 ? value.intValue() : null;
    }

    // the body of a change of settings

    @Nullable Compatibility level() {
        refuseRules("defaultRuleSet");
        refuseRules("overrideRuleSet");
        for (String setting : MISSING_SETTINGS) {
            if (!isEmpty(json.path(setting)) && !json.get(setting).equals(BooleanNode.FALSE)) {
                throw SchemaError.INVALID_LEVEL.because("This registry does not have the setting '" + setting
                        + "', only 'compatibility' and 'normalize'.");
            }
        }
        if (json.hasNonNull("compatibilityLevel")
                && !json.get("compatibilityLevel").equals(json.get("compatibility"))) {
            throw SchemaError.INVALID_LEVEL.because(
                    "A change names the level in the field 'compatibility'. Only responses have 'compatibilityLevel'.");
        }
        return json.hasNonNull("compatibility")
                ? choice("compatibility", Compatibility.values(), SchemaError.INVALID_LEVEL)
                : null;
    }

    @Nullable Boolean normalize() {
        if (!json.hasNonNull("normalize")) {
            return null;
        }
        if (!json.get("normalize").isBoolean()) {
            throw SchemaError.INVALID_LEVEL.because("The field 'normalize' has to be true or false.");
        }
        return json.get("normalize").booleanValue();
    }

    Mode mode() {
        return choice("mode", Mode.values(), SchemaError.INVALID_MODE);
    }

    private <E extends Enum<E>> E choice(String field, E[] choices, SchemaError error) {
        return Arrays.stream(choices)
                .filter(choice ->
                        choice.name().equalsIgnoreCase(json.path(field).asText()))
                .findFirst()
                .orElseThrow(() ->
                        error.because("The field '" + field + "' has to be one of " + Arrays.toString(choices) + "."));
    }

    private void refuseRules(String field) {
        if (!isEmpty(json.path(field))) {
            throw SchemaError.HAS_RULES.because(
                    "The field '" + field + "' has rules, and this registry cannot store rules.");
        }
    }

    /** Whether a value says nothing: it is absent, null or an empty text, or has only such values. */
    private static boolean isEmpty(JsonNode value) {
        return value.isContainerNode()
                ? value.valueStream().allMatch(RequestBody::isEmpty)
                : value.asText("").isEmpty();
    }
}
