package barnabas.format;

import barnabas.schema.SchemaError;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The keywords of JSON Schema, and which values they take. Other keywords only describe, and constrain nothing. */
final class JsonKeywords {
    static final List<String> TYPES = List.of("null", "boolean", "integer", "number", "string", "array", "object");

    /** Their value is a schema, or an array of schemas. */
    private static final Set<String> WITH_SCHEMAS = Set.of(
            "additionalItems",
            "additionalProperties",
            "allOf",
            "anyOf",
            "contains",
            "else",
            "if",
            "items",
            "not",
            "oneOf",
            "prefixItems",
            "propertyNames",
            "then",
            "unevaluatedItems",
            "unevaluatedProperties");

    /** Their value is an object with a schema for each name. */
    private static final Set<String> WITH_NAMED_SCHEMAS =
            Set.of("$defs", "definitions", "dependencies", "dependentSchemas", "patternProperties", "properties");

    private static final Set<String> WITH_ARRAY = Set.of("allOf", "anyOf", "enum", "oneOf", "prefixItems", "required");

    private static final Set<String> WITH_NUMBER = Set.of(
            "maxItems",
            "maxLength",
            "maxProperties",
            "maximum",
            "minItems",
            "minLength",
            "minProperties",
            "minimum",
            "multipleOf");

    private JsonKeywords() {}

    static boolean isSchema(JsonNode json) {
        return json.isObject() || json.isBoolean();
    }

    static boolean hasSchemas(String keyword) {
        return WITH_SCHEMAS.contains(keyword);
    }

    /** The values directly within a schema that have to be schemas too. */
    static List<JsonNode> subschemas(JsonNode schema) {
        List<JsonNode> inner = new ArrayList<>();
        schema.forEachEntry((keyword, value) -> {
            if (WITH_NAMED_SCHEMAS.contains(keyword)) {
                // A dependency can also be a list of names.
                value.valueStream()
                        .filter(each -> !(keyword.equals("dependencies") && each.isArray()))
                        .forEach(inner::add);
            } else if (WITH_SCHEMAS.contains(keyword)) {
                (value.isArray() ? value.valueStream() : Stream.of(value)).forEach(inner::add);
            }
        });
        return inner;
    }

    /** Changes the document and each schema within it, and returns the document. */
    static JsonNode changeAll(JsonNode document, Consumer<ObjectNode> change) {
        for (Deque<JsonNode> open = new ArrayDeque<>(List.of(document)); !open.isEmpty(); ) {
            if (open.remove() instanceof ObjectNode schema) {
                change.accept(schema);
                open.addAll(subschemas(schema));
            }
        }
        return document;
    }

    /** Checks the keywords of one schema, without those of its subschemas. */
    static void requireValid(JsonNode schema) {
        if (!isSchema(schema)) {
            throw SchemaError.INVALID_SCHEMA.because(
                    "A JSON Schema has to be an object, true or false, and not " + schema + ".");
        }
        schema.forEachEntry((keyword, value) -> {
            if (!takes(keyword, value)) {
                throw SchemaError.INVALID_SCHEMA.because(
                        "The keyword '" + keyword + "' cannot have the value " + value + ".");
            }
        });
    }

    private static boolean takes(String keyword, JsonNode value) {
        if (keyword.equals("type")) {
            return (value.isArray() ? value.valueStream() : Stream.of(value))
                    .allMatch(type -> TYPES.contains(type.asText()));
        }
        if (keyword.equals("pattern") || keyword.equals("$ref")) {
            return value.isTextual();
        }
        return (!WITH_ARRAY.contains(keyword) || value.isArray())
                && (!WITH_NUMBER.contains(keyword) || value.isNumber())
                && (!WITH_NAMED_SCHEMAS.contains(keyword) || value.isObject());
    }
}
