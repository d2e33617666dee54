package barnabas.format;

import barnabas.schema.Analysis;
import barnabas.schema.SchemaError;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A JSON Schema with the documents that it refers to. A {@code $ref} resolves among these, and is never fetched (rule R15). */
final class JsonDocuments {
    private static final int SCHEMAS_MAX = 100_000;

    /** Each schema with a {@code $ref} keeps an address that begins with its base. */
    private static final int ADDRESS_CHARS_MAX = 1000;

    private final JsonNode root;
    private final JsonDraft draft;
    private final List<Analysis.Dependency> dependencies;

    /** The documents of the dependencies, in their order. */
    private final List<JsonNode> referenced;

    private final List<JsonNode> ownSchemas = new ArrayList<>();

    /** The documents by their names, and schemas by their {@code $id} and their anchors. */
    private final Map<String, JsonNode> byAddress = new HashMap<>();

    /** For each schema with a {@code $ref}, the address against which that is resolved. */
    private final IdentityHashMap<JsonNode, String> bases = new IdentityHashMap<>();

    /** For the same schemas, the drafts of their documents. */
    private final IdentityHashMap<JsonNode, JsonDraft> drafts = new IdentityHashMap<>();

    private final Set<String> patterns = new HashSet<>();

    private int schemaCount;

    private JsonDocuments(JsonNode root, List<Analysis.Dependency> dependencies, List<JsonNode> referenced) {
        this.root = root;
        this.draft = JsonDraft.of(root);
        this.dependencies = dependencies;
        this.referenced = referenced;
        byAddress.put("", root);
        index(root, "", draft, true);
        for (int number = 0; number < referenced.size(); number++) {
            JsonNode document = referenced.get(number);
            String name = dependencies.get(number).name();
            byAddress.putIfAbsent(name, document);
            index(document, name, JsonDraft.of(document), false);
        }
    }

    static JsonDocuments of(Analysis.Resolved resolved) {
        String text = resolved.schema().text();
        List<String> referenced = resolved.dependencies().stream()
                .map(each -> each.schema().text())
                .toList();
        JsonText.requireFewTokens(
                Stream.concat(Stream.of(text), referenced.stream()).toList());
        return new JsonDocuments(
                JsonText.parse(text),
                resolved.dependencies(),
                referenced.stream().map(JsonText::parse).toList());
    }

    /** What a comparison looks at. This instance is of no use afterwards, because a copy would not fit into a small heap. */
    JsonDocuments reduceToConstraints() {
        JsonDraft.removeAllButConstraints(root);
        referenced.forEach(JsonDraft::removeAllButConstraints);
        return new JsonDocuments(root, dependencies, referenced);
    }

    private void index(JsonNode schema, String outerBase, JsonDraft ofDocument, boolean isOwn) {
        if (++schemaCount > SCHEMAS_MAX) {
            throw SchemaError.TOO_LARGE.because("The schema has more than " + SCHEMAS_MAX + " subschemas.");
        }
        String base = outerBase;
        JsonNode id = schema.has("$id") ? schema.get("$id") : schema.path("id");
        if (id.isTextual()) {
            String address = resolve(outerBase, id.textValue());
            byAddress.putIfAbsent(address.endsWith("#") ? documentOf(address) : address, schema);
            base = documentOf(address);
        }
        if (schema.path("$anchor").isTextual()) {
            byAddress.putIfAbsent(resolve(base, "#" + schema.get("$anchor").textValue()), schema);
        }
        if (schema.has("$ref")) {
            bases.put(schema, base);
            drafts.put(schema, ofDocument);
        }
        if (isOwn) {
            ownSchemas.add(schema);
        }
        if (schema.path("pattern").isTextual()) {
            patterns.add(schema.get("pattern").textValue());
        }
        schema.path("patternProperties").fieldNames().forEachRemaining(patterns::add);
        for (JsonNode inner : JsonKeywords.subschemas(schema)) {
            index(inner, base, ofDocument, isOwn);
        }
    }

    /** What a schema's {@code $ref} names. A reference may have its name as it is written, or as it resolves. */
    JsonNode targetOf(JsonNode schema) {
        String written = schema.path("$ref").asText();
        JsonNode target = at(resolve(bases.getOrDefault(schema, ""), written));
        target = target.isMissingNode() && !written.startsWith("#") ? at(written) : target;
        if (!JsonKeywords.isSchema(target)) {
            throw SchemaError.INVALID_SCHEMA.because(
                    "The $ref '" + written + "' names no schema in this one or in its references. Nothing is fetched.");
        }
        return target;
    }

    private JsonNode at(String address) {
        String document = documentOf(address);
        String fragment = address.substring(Math.min(address.length(), document.length() + 1));
        if (!fragment.isEmpty() && !fragment.startsWith("/")) {
            return byAddress.getOrDefault(address, MissingNode.getInstance());
        }
        JsonNode whole = byAddress.getOrDefault(document, MissingNode.getInstance());
        try {
            return whole.at(URLDecoder.decode(fragment.replace("+", "%2B"), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException notEncoded) {
            return whole.at(fragment);
        }
    }

    private static String documentOf(String address) {
        return address.contains("#") ? address.substring(0, address.indexOf('#')) : address;
    }

    private static String resolve(String base, String reference) {
        if (base.length() + reference.length() > ADDRESS_CHARS_MAX) {
            throw SchemaError.TOO_LARGE.because(
                    "An $id or a $ref has more than " + ADDRESS_CHARS_MAX + " characters with its base.");
        }
        if (reference.startsWith("#")) {
            return base + reference;
        }
        try {
            return base.isEmpty()
                    ? reference
                    : new URI(base).resolve(new URI(reference)).toString();
        } catch (URISyntaxException noAddress) {
            return reference;
        }
    }

    JsonNode root() {
        return root;
    }

    /** Up to draft 7, the keywords beside a {@code $ref} do not count. */
    boolean isOnlyReference(JsonNode schema) {
        return schema.has("$ref") && drafts.getOrDefault(schema, draft).ignoresKeywordsBesideReference();
    }

    /**
     * The document that a validator means by an absolute address: the one with this name or {@code $id}, else the one whose name
     * leads there from the root, else the one whose name is the longest end of the address.
     */
    Optional<JsonNode> documentAt(String absolute) {
        String address = absolute.startsWith(JsonDraft.BASE) ? absolute.substring(JsonDraft.BASE.length()) : absolute;
        String base = documentOf(root.path(root.has("$id") ? "$id" : "id").asText(""));
        return Optional.ofNullable(byAddress.get(address))
                .or(() -> dependencies.stream()
                        .map(Analysis.Dependency::name)
                        .filter(name -> resolve(base, name).equals(address))
                        .findFirst()
                        .map(byAddress::get))
                .or(() -> dependencies.stream()
                        .map(Analysis.Dependency::name)
                        .filter(name -> address.endsWith("/" + name))
                        .max(Comparator.comparingInt(String::length))
                        .map(byAddress::get));
    }

    /** The root and its subschemas, without those of the dependencies. */
    List<JsonNode> ownSchemas() {
        return ownSchemas;
    }

    /** The different patterns of all documents. */
    Set<String> patterns() {
        return patterns;
    }

    int schemaCount() {
        return schemaCount;
    }
}
