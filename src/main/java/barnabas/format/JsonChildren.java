package barnabas.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares what a reader's schema and one of a writer's say about the items of arrays and the properties of objects.
 *
 * @param writer one of the schemas that the writer's documents fit
 */
record JsonChildren(JsonConstraints outer, JsonNode writer) {
    private static final List<String> DEPENDENCIES = List.of("dependencies", "dependentRequired", "dependentSchemas");

    private static final int SHOWN_NAME_CHARS_MAX = 100;

    private JsonNode reader() {
        return outer.reader();
    }

    private Optional<String> compare(JsonNode read, JsonNode written, String path) {
        return read.isMissingNode() ? Optional.empty() : outer.comparison().whyNot(read, written, path);
    }

    // arrays

    Optional<String> whyNotItems() {
        int positions = Math.max(prefix(reader()).size(), prefix(writer).size());
        outer.comparison().step(positions);
        // The last position stands for all further ones.
        List<Integer> all = IntStream.rangeClosed(0, positions).boxed().toList();
        return JsonComparison.first(
                all,
                at -> compare(
                        item(reader(), at), item(writer, at), outer.path() + (at < positions ? "[" + at + "]" : "[]")));
    }

    /** Draft 2020-12 has other keywords for a tuple than the drafts before. */
    private static JsonNode prefix(JsonNode schema) {
        return schema.path("items").isArray() ? schema.get("items") : schema.path("prefixItems");
    }

    private static JsonNode item(JsonNode schema, int position) {
        if (position < prefix(schema).size()) {
            return prefix(schema).path(position);
        }
        return schema.path(schema.path("items").isArray() ? "additionalItems" : "items");
    }

    // objects

    /** Rule R16: a reader fills in the default of a required property. */
    Optional<String> whyNotRequired() {
        Set<String> guaranteed = outer.written().stream()
                .flatMap(schema -> schema.path("required").valueStream())
                .map(JsonNode::asText)
                .collect(Collectors.toSet());
        outer.comparison().step((guaranteed.size() + reader().path("required").size()) / 10);
        return reader().path("required")
                .valueStream()
                .map(JsonNode::asText)
                .filter(name -> !guaranteed.contains(name)
                        && !reader().path("properties").path(name).has("default"))
                .findFirst()
                .map(name -> JsonConstraints.describe(pathOf(name))
                        + " is required and has no default, but those records can lack it");
    }

    Optional<String> whyNotProperties() {
        JsonNode read = reader().path("properties");
        // A property with listed values tells the branches of a choice apart, and ends most of their comparisons.
        return whyNotProperties(read, name -> listsValues(read.get(name)))
                .or(() -> whyNotProperties(read, name -> !listsValues(read.get(name))))
                .or(() -> whyNotProperties(writer.path("properties"), name -> !read.has(name)))
                .or(this::whyNotFurtherProperties)
                .or(this::whyNotDependencies);
    }

    private static boolean listsValues(JsonNode schema) {
        return schema.has("const") || schema.has("enum");
    }

    private Optional<String> whyNotProperties(JsonNode properties, Predicate<String> isChosen) {
        return JsonComparison.first(
                properties::fieldNames, name -> isChosen.test(name) ? whyNotProperty(name) : Optional.empty());
    }

    private Optional<String> whyNotProperty(String name) {
        outer.comparison().step(1);
        List<JsonNode> written = schemasOf(writer, name);
        return JsonComparison.first(schemasOf(reader(), name), read -> {
            Optional<String> cause = Optional.empty();
            for (JsonNode one : written) {
                cause = compare(read, one, pathOf(name)).map(inner -> explain(name, read, one, inner));
                if (cause.isEmpty()) {
                    break;
                }
            }
            return cause;
        });
    }

    /** The two usual mistakes get words of their own. */
    private String explain(String name, JsonNode read, JsonNode written, String cause) {
        String field = JsonConstraints.describe(pathOf(name));
        if (read.equals(BooleanNode.FALSE)) {
            return field + " is not allowed, but those records can have it";
        }
        return written.isMissingNode() || written.equals(BooleanNode.TRUE)
                ? field + " can have any value in those records, because their schema allows additional properties"
                : cause;
    }

    /** All schemas that a property has to fit. A missing one allows everything. */
    private List<JsonNode> schemasOf(JsonNode object, String name) {
        List<JsonNode> schemas = new ArrayList<>();
        if (object.path("properties").has(name)) {
            schemas.add(object.get("properties").get(name));
        }
        object.path("patternProperties").forEachEntry((pattern, schema) -> {
            if (matches(pattern, name)) {
                schemas.add(schema);
            }
        });
        return schemas.isEmpty() ? List.of(object.path("additionalProperties")) : schemas;
    }

    private boolean matches(String pattern, String name) {
        outer.comparison()
                .step(1 + (pattern.length() + JsonPatterns.instructions(pattern)) * (1 + name.length() / 100) / 100);
        return JsonPatterns.compile(pattern).matcher(name).find();
    }

    /** The properties that neither schema names. Different patterns may match the same names. */
    private Optional<String> whyNotFurtherProperties() {
        JsonNode readPatterns = reader().path("patternProperties");
        JsonNode writtenPatterns = writer.path("patternProperties");
        JsonNode readRest = reader().path("additionalProperties");
        JsonNode writtenRest = writer.path("additionalProperties");
        return compare(readRest, writtenRest, pathOf("*"))
                .map(cause -> readRest.equals(BooleanNode.FALSE)
                        ? JsonConstraints.describe(outer.path())
                                + " allows no additional properties, but those records can have some"
                        : cause)
                .or(() -> JsonComparison.first(
                        writtenPatterns.properties(),
                        written -> readPatterns.has(written.getKey())
                                ? Optional.empty()
                                : compare(readRest, written.getValue(), pathOf(written.getKey()))))
                .or(() -> JsonComparison.first(
                        readPatterns.properties(),
                        read -> JsonComparison.first(
                                writtenPatterns.has(read.getKey())
                                        ? List.of(writtenPatterns.get(read.getKey()))
                                        : Stream.concat(Stream.of(writtenRest), writtenPatterns.valueStream())
                                                .toList(),
                                written -> compare(read.getValue(), written, pathOf(read.getKey())))));
    }

    /** What has to hold if an object has a certain property: further properties, or a schema. */
    private Optional<String> whyNotDependencies() {
        return JsonComparison.first(
                DEPENDENCIES,
                keyword -> JsonComparison.first(reader().path(keyword).properties(), read -> {
                    JsonNode written = writer.path(keyword).path(read.getKey());
                    outer.comparison().step(1 + (read.getValue().size() + written.size()) / 10);
                    boolean isGuaranteed = read.getValue().isArray()
                            ? read.getValue()
                                    .valueStream()
                                    .allMatch(written.valueStream().collect(Collectors.toSet())::contains)
                            : compare(read.getValue(), written, outer.path()).isEmpty();
                    return isGuaranteed
                            ? Optional.empty()
                            : Optional.of(JsonConstraints.describe(pathOf(read.getKey())) + " has " + keyword
                                    + " that those records need not fit");
                }));
    }

    /** Names can have any length, and a path is built for each comparison. */
    private String pathOf(String name) {
        String shown = name.length() > SHOWN_NAME_CHARS_MAX ? name.substring(0, SHOWN_NAME_CHARS_MAX) + "…" : name;
        return outer.path().isEmpty() ? shown : outer.path() + "." + shown;
    }
}
