package barnabas.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.stream.Stream;

/** The drafts of JSON Schema. The comparison and the validator both take a document's draft from here (rule R16). */
enum JsonDraft {
    DRAFT_4("http://json-schema.org/draft-04/schema#"),
    DRAFT_6("http://json-schema.org/draft-06/schema#"),
    DRAFT_7("http://json-schema.org/draft-07/schema#"),
    DRAFT_2019("https://json-schema.org/draft/2019-09/schema"),
    DRAFT_2020("https://json-schema.org/draft/2020-12/schema");

    /** The library needs an absolute {@code $id}. Nothing is fetched from this address (rule R15). */
    static final String BASE = "https://schemas.invalid/";

    private final String address;

    /** The part of the address that people do not vary. */
    private final String core;

    JsonDraft(String address) {
        this.address = address;
        this.core = address.replaceAll("^https?://|/schema#?$", "");
    }

    /** Confluent's serializers take draft 7 for a document that names no draft, or an unknown one. */
    static JsonDraft of(JsonNode document) {
        String named = document.path("$schema").asText();
        return Stream.of(values())
                .filter(draft -> named.contains(draft.core))
                .findFirst()
                .orElse(DRAFT_7);
    }

    private boolean isBefore(JsonDraft other) {
        return compareTo(other) < 0;
    }

    boolean ignoresKeywordsBesideReference() {
        return isBefore(DRAFT_2019);
    }

    private boolean ignores(String keyword) {
        return switch (keyword) {
            case "title", "description", "$comment", "examples" -> true;
            case "const", "contains", "propertyNames" -> isBefore(DRAFT_6);
            case "if", "then", "else" -> isBefore(DRAFT_7);
            case "dependentRequired",
                    "dependentSchemas",
                    "maxContains",
                    "minContains",
                    "unevaluatedItems",
                    "unevaluatedProperties",
                    "$recursiveRef" -> isBefore(DRAFT_2019);
            case "prefixItems", "$dynamicRef" -> isBefore(DRAFT_2020);
            default -> false;
        };
    }

    /** Removes the keywords that only describe, and those that a document's draft does not have. */
    static void removeAllButConstraints(JsonNode document) {
        JsonDraft draft = of(document);
        JsonKeywords.changeAll(document, schema -> schema.properties().removeIf(each -> draft.ignores(each.getKey())));
    }

    /** A copy of a document that names its draft exactly, has an absolute id, and no forms of draft 4 in a later one. */
    static JsonNode forValidator(JsonNode document) {
        JsonDraft draft = of(document);
        JsonNode copy =
                JsonKeywords.changeAll(document.deepCopy(), draft == DRAFT_4 ? schema -> {} : JsonDraft::prepare);
        if (copy instanceof ObjectNode root) {
            root.put("$schema", draft.address);
            String id = draft == DRAFT_4 ? "id" : "$id";
            if (root.path(id).isTextual() && !root.get(id).textValue().contains(":")) {
                root.put(id, BASE + root.get(id).textValue());
            }
        }
        return copy;
    }

    private static void prepare(ObjectNode schema) {
        JsonNode id = schema.remove("id");
        if (id != null && id.isTextual()) {
            schema.putIfAbsent("$id", id);
        }
        Map.of("exclusiveMinimum", "minimum", "exclusiveMaximum", "maximum").forEach((exclusive, bound) -> {
            if (schema.path(exclusive).isBoolean() && schema.remove(exclusive).booleanValue() && schema.has(bound)) {
                schema.set(exclusive, schema.remove(bound));
            }
        });
    }
}
