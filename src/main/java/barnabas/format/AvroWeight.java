package barnabas.format;

import barnabas.schema.SchemaError;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Estimates from the JSON of an Avro schema how much work and memory Avro's library will need for it (rule R17). Each type
 * weighs 1, and a named type counts at each use, up to a recursion. A union's weight is multiplied by its number of named types.
 * Names weigh by their length, because the library copies them into aliases and messages.
 */
final class AvroWeight {
    static final int WEIGHT_MAX = 100_000;

    private static final int CHARS_PER_WEIGHT = 256;
    private static final Set<String> RECORDS = Set.of("record", "error");
    private static final Set<String> OTHER_NAMED_TYPES = Set.of("enum", "fixed");

    /** A type's JSON, and the namespace in which the names within it are resolved. */
    private record Type(JsonNode json, String namespace) {
        String kind() {
            return json.path("type").asText("");
        }

        boolean isRecord() {
            return RECORDS.contains(kind());
        }

        boolean isNamed() {
            return isRecord() || OTHER_NAMED_TYPES.contains(kind());
        }
    }

    private final Map<String, Type> definitions = new HashMap<>();
    private final Set<JsonNode> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The work of the current pass. It is never above the weight, and ends the pass at the limit. */
    private long work;

    private AvroWeight() {}

    /** Returns the weight. Throws a {@link barnabas.schema.SchemaRefusal} if the text is no JSON, too deep or too heavy. */
    static long requireWithinLimits(String text, List<String> dependencies) {
        JsonText.requireFewTokens(
                Stream.concat(Stream.of(text), dependencies.stream()).toList());
        AvroWeight weight = new AvroWeight();
        dependencies.forEach(dependency -> weight.define(inScope(JsonText.parse(dependency), "")));
        Type root = inScope(JsonText.parse(text), "");
        weight.define(root);
        weight.work = 0;
        return weight.of(root, 1);
    }

    /** A named type sets the namespace for what it contains. */
    private static Type inScope(JsonNode json, String outer) {
        if (!new Type(json, outer).isNamed()) {
            return new Type(json, outer);
        }
        String name = json.path("name").asText("");
        int dot = name.lastIndexOf('.');
        return new Type(
                json, dot >= 0 ? name.substring(0, dot) : json.path("namespace").asText(outer));
    }

    private static List<Type> contained(Type type) {
        JsonNode json = type.json();
        Stream<JsonNode> inner;
        if (json.isArray()) {
            inner = json.valueStream();
        } else if (type.isRecord()) {
            inner = json.path("fields").valueStream().map(field -> field.path("type"));
        } else {
            inner = Stream.of(json.get("items"), json.get("values")).filter(Objects::nonNull);
        }
        return inner.map(each -> inScope(each, type.namespace())).toList();
    }

    /** The first pass, because Avro allows the use of a name before its definition. */
    private void define(Type type) {
        charge(type);
        if (type.isNamed()) {
            String name = type.json().path("name").asText("");
            definitions.putIfAbsent(type.namespace() + "." + name.substring(name.lastIndexOf('.') + 1), type);
        }
        contained(type).forEach(this::define);
    }

    private long of(Type use, int depth) {
        if (depth > JsonText.NESTING_MAX) {
            throw SchemaError.TOO_LARGE.because(
                    "The types of the schema are nested more than " + JsonText.NESTING_MAX + " deep.");
        }
        Type type = resolve(use);
        long weight = charge(type);
        if (!enclosing.add(type.json())) {
            return weight;
        }
        List<Type> contained = contained(type);
        for (Type inner : contained) {
            weight = requireLight(weight + of(inner, depth + 1));
        }
        enclosing.remove(type.json());
        // Avro compares each branch of a reader's union with each of a writer's, and keeps all results.
        long namedBranches = type.json().isArray()
                ? contained.stream().filter(branch -> resolve(branch).isNamed()).count()
                : 1;
        return requireLight(weight * Math.max(1, namedBranches));
    }

    /** The definition of a type that is given by its name. As in Avro, a name without a namespace is tried last. */
    private Type resolve(Type use) {
        String name = use.json().isTextual() ? use.json().textValue() : use.kind();
        if (use.isNamed() || name.isEmpty()) {
            return use;
        }
        Type defined = definitions.get(name.contains(".") ? name : use.namespace() + "." + name);
        return defined != null ? defined : definitions.getOrDefault("." + name, use);
    }

    /** Returns the weight of a type without what it contains. */
    private long charge(Type type) {
        JsonNode json = type.json();
        long nameChars =
                type.namespace().length() + (long) json.path("name").asText("").length();
        long symbolChars = json.path("symbols")
                .valueStream()
                .mapToLong(symbol -> symbol.asText("").length() + 1L)
                .sum();
        long weight = (1L + json.path("aliases").size()) * (1 + nameChars / CHARS_PER_WEIGHT)
                + symbolChars / CHARS_PER_WEIGHT;
        work = requireLight(work + weight);
        return weight;
    }

    private static long requireLight(long weight) {
        if (weight > WEIGHT_MAX) {
            throw SchemaError.TOO_LARGE.because("The schema has more than " + WEIGHT_MAX
                    + " types, if a named type counts" + " at each use, and a union once for each of its named types.");
        }
        return weight;
    }
}
