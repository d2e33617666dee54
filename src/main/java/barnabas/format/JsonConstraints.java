package barnabas.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the constraints of one reader's schema, without its combinations, with what a writer guarantees.
 *
 * @param written the writer's documents fit all of these schemas, so one of them that guarantees a constraint is enough
 * @param path the place in a document
 */
record JsonConstraints(JsonComparison comparison, JsonNode reader, List<JsonNode> written, String path) {
    /** The check does not understand these, so the writer must have them too, with the same meaning. */
    private static final List<String> TO_BE_EQUAL = List.of(
            "if",
            "then",
            "else",
            "contains",
            "minContains",
            "maxContains",
            "propertyNames",
            "unevaluatedItems",
            "unevaluatedProperties",
            "$dynamicRef",
            "$recursiveRef");

    private static final List<String> READ_WHOLE = List.of("const", "enum", "pattern", "type");

    private static final int CHARS_PER_STEP = 500;
    private static final int EXPONENTS_APART_MAX = 100;

    /** Equal numbers can be written in different ways. */
    private static final Comparator<JsonNode> VALUES = (one, other) -> one.isNumber() && other.isNumber()
            ? one.decimalValue().compareTo(other.decimalValue())
            : one.equals(other) ? 0 : 1;

    /** The types that documents can have which fit all of these schemas. Here, "number" stands for those with a fraction. */
    static List<String> typesOf(List<JsonNode> schemas) {
        List<String> types = new ArrayList<>(JsonKeywords.TYPES);
        for (JsonNode schema : schemas) {
            types.removeIf(type -> !allows(schema, type));
        }
        return types;
    }

    /** Each step of a comparison gets here, so this has no streams. */
    private static boolean allows(JsonNode schema, String type) {
        if (schema.equals(BooleanNode.FALSE) || (schema.has("type") && !names(schema.get("type"), type))) {
            return false;
        }
        if (schema.has("const")) {
            return typeOf(schema.get("const")).equals(type);
        }
        for (JsonNode value : schema.path("enum")) {
            if (typeOf(value).equals(type)) {
                return true;
            }
        }
        return !schema.has("enum");
    }

    private static boolean names(JsonNode types, String type) {
        for (JsonNode each : types.isArray() ? types : List.of(types)) {
            if (each.asText().equals(type) || (each.asText().equals("number") && type.equals("integer"))) {
                return true;
            }
        }
        return false;
    }

    private static Optional<List<JsonNode>> listedValues(JsonNode schema) {
        if (schema.has("const")) {
            return Optional.of(List.of(schema.get("const")));
        }
        return schema.has("enum") ? Optional.of(schema.get("enum").valueStream().toList()) : Optional.empty();
    }

    private static String typeOf(JsonNode value) {
        return value.isNumber() && value.canConvertToExactIntegral()
                ? "integer"
                : value.getNodeType().name().toLowerCase(Locale.ROOT);
    }

    static String describe(String path) {
        return path.isEmpty() ? "the record" : "the field '" + path + "'";
    }

    static String wrongType(String path, String type) {
        return describe(path) + " cannot be of the type " + type + ", as it can in those records";
    }

    /** Empty if the reader's constraints hold for all of the writer's documents of this type. */
    Optional<String> whyNot(String type) {
        comparison.step(stepsToRead(reader));
        if (!allows(reader, type)) {
            return Optional.of(wrongType(path, type));
        }
        return whyNotListed(type)
                .or(() -> whyNotOfType(type))
                .or(this::whyNotExcluded)
                .or(this::whyNotEqual);
    }

    /** A schema can be compared many times through references, so the size of its values has to count each time. */
    static int stepsToRead(JsonNode schema) {
        int steps = 0;
        for (String keyword : READ_WHOLE) {
            JsonNode value = schema.path(keyword);
            steps += (value.isContainerNode() ? value.toString() : value.asText()).length() / CHARS_PER_STEP;
        }
        return steps;
    }

    private Optional<String> whyNotOfType(String type) {
        return switch (type) {
            case "integer", "number" ->
                whyNotBounded("minimum", 1)
                        .or(() -> whyNotBounded("maximum", -1))
                        .or(() -> whyNotMultiple(type));
            case "string" ->
                whyNotSized("Length")
                        .or(() -> require(
                                "pattern", schema -> schema.path("pattern").equals(reader.get("pattern"))));
            case "array" ->
                whyNotSized("Items")
                        .or(this::whyNotUnique)
                        .or(() -> whyNoneOfWritten(writer -> new JsonChildren(this, writer).whyNotItems()));
            case "object" ->
                whyNotSized("Properties")
                        .or(() -> new JsonChildren(this, written.get(0)).whyNotRequired())
                        .or(() -> whyNoneOfWritten(writer -> new JsonChildren(this, writer).whyNotProperties()));
            default -> Optional.empty();
        };
    }

    /** A cause if the reader has this keyword, and none of the writer's schemas guarantees as much. */
    private Optional<String> require(String keyword, Predicate<JsonNode> guarantees) {
        return !reader.has(keyword) || written.stream().anyMatch(guarantees)
                ? Optional.empty()
                : Optional.of(describe(path) + " has '" + keyword + "'"
                        + (reader.get(keyword).isNumber() ? " " + reader.get(keyword) : "")
                        + ", which those records need not fit");
    }

    /** Empty if one of the writer's schemas has no cause. Otherwise the cause of the last, which is the most specific. */
    private Optional<String> whyNoneOfWritten(Function<JsonNode, Optional<String>> whyNot) {
        Optional<String> cause = Optional.empty();
        for (JsonNode writer : written) {
            cause = whyNot.apply(writer);
            if (cause.isEmpty()) {
                break;
            }
        }
        return cause;
    }

    private Optional<String> whyNotListed(String type) {
        return JsonComparison.first(List.of("const", "enum"), keyword -> {
            if (!reader.has(keyword) || type.equals("null")) {
                return Optional.empty();
            }
            List<JsonNode> accepted = keyword.equals("const")
                    ? List.of(reader.path(keyword))
                    : reader.path(keyword).valueStream().toList();
            Set<JsonNode> exactly = new HashSet<>(accepted);
            Predicate<JsonNode> isAccepted = value -> exactly.contains(value) || isAmong(value, accepted);
            return require(
                    keyword,
                    schema -> listedValues(schema)
                            .filter(values -> values.stream()
                                    .filter(value -> typeOf(value).equals(type))
                                    .allMatch(isAccepted))
                            .isPresent());
        });
    }

    private boolean isAmong(JsonNode value, List<JsonNode> values) {
        comparison.step(values.size() / 100);
        return values.stream().anyMatch(each -> each.equals(VALUES, value));
    }

    private Optional<String> whyNotSized(String measure) {
        String min = "min" + measure;
        String max = "max" + measure;
        return require(min, schema -> compare(schema.path(min), reader.path(min)) >= 0)
                .or(() -> require(max, schema -> schema.has(max) && compare(schema.path(max), reader.path(max)) <= 0));
    }

    /** A missing number counts as 0. */
    private static int compare(JsonNode one, JsonNode other) {
        return one.decimalValue().compareTo(other.decimalValue());
    }

    private record Bound(JsonNode value, boolean isExclusive) {}

    /** In draft 4, {@code exclusiveMinimum} says whether the minimum is exclusive. In later drafts, it is a bound itself. */
    private static Stream<Bound> bounds(JsonNode schema, String keyword) {
        JsonNode exclusive = schema.path(exclusive(keyword));
        return Stream.of(new Bound(schema.path(keyword), exclusive.booleanValue()), new Bound(exclusive, true))
                .filter(bound -> bound.value().isNumber());
    }

    private static String exclusive(String keyword) {
        return "exclusiveM" + keyword.substring(1);
    }

    /** The direction is 1 if a higher bound is stricter, and -1 if a lower one is. */
    private Optional<String> whyNotBounded(String keyword, int direction) {
        Predicate<JsonNode> guarantees = schema -> bounds(reader, keyword)
                .allMatch(wanted -> bounds(schema, keyword).anyMatch(given -> {
                    int stricter = direction * compare(given.value(), wanted.value());
                    return stricter > 0 || (stricter == 0 && (given.isExclusive() || !wanted.isExclusive()));
                }));
        return require(exclusive(keyword), guarantees).or(() -> require(keyword, guarantees));
    }

    private Optional<String> whyNotMultiple(String type) {
        BigDecimal divisor = reader.path("multipleOf").decimalValue();
        return require(
                "multipleOf",
                schema -> isMultiple(schema.path("multipleOf").decimalValue(), divisor)
                        || (type.equals("integer") && isMultiple(BigDecimal.ONE, divisor)));
    }

    /** The division of numbers such as 1e999999999 would fill the heap. */
    private static boolean isMultiple(BigDecimal number, BigDecimal divisor) {
        return number.signum() > 0
                && divisor.signum() > 0
                && Math.abs((long) number.scale() - divisor.scale()) < EXPONENTS_APART_MAX
                && number.remainder(divisor).signum() == 0;
    }

    private Optional<String> whyNotUnique() {
        return require(
                "uniqueItems",
                schema -> schema.path("uniqueItems").booleanValue()
                        || !reader.path("uniqueItems").booleanValue());
    }

    /** The writer has to exclude all that the reader excludes. */
    private Optional<String> whyNotExcluded() {
        return require(
                "not",
                schema -> schema.has("not")
                        && comparison
                                .reversed()
                                .whyNot(schema.get("not"), reader.get("not"), path)
                                .isEmpty());
    }

    private Optional<String> whyNotEqual() {
        // These keywords depend on each other, so all of them have to be equal in one of the writer's schemas.
        Predicate<JsonNode> hasAllEqual = schema ->
                TO_BE_EQUAL.stream().allMatch(keyword -> isEqual(keyword, schema)) && evaluatesAsMuchAs(schema);
        return TO_BE_EQUAL.stream().filter(reader::has).findFirst().flatMap(keyword -> require(keyword, hasAllEqual));
    }

    /** What is left for {@code unevaluatedProperties} and {@code unevaluatedItems} depends on the other keywords. */
    private boolean evaluatesAsMuchAs(JsonNode writer) {
        if (!reader.has("unevaluatedProperties") && !reader.has("unevaluatedItems")) {
            return true;
        }
        comparison.step(writer.path("properties").size()
                + writer.path("patternProperties").size());
        boolean hasAllNames = Stream.of("properties", "patternProperties")
                .allMatch(keyword -> writer.path(keyword)
                        .propertyStream()
                        .allMatch(named -> reader.path(keyword).has(named.getKey())));
        boolean hasAllRests = Stream.of("additionalProperties", "items", "additionalItems", "prefixItems")
                .filter(writer::has)
                .allMatch(keyword -> reader.has(keyword)
                        && (!writer.get(keyword).isArray()
                                || reader.get(keyword).size()
                                        >= writer.get(keyword).size()));
        boolean combines = Stream.of("$ref", "allOf", "anyOf", "oneOf", "dependentSchemas", "if")
                .anyMatch(writer::has);
        return hasAllNames && hasAllRests && !combines;
    }

    /** Equal texts can refer to different schemas, so schemas are equal if each accepts the other. */
    private boolean isEqual(String keyword, JsonNode writer) {
        JsonNode read = reader.path(keyword);
        JsonNode wrote = writer.path(keyword);
        if (keyword.startsWith("$") && !read.isMissingNode()) {
            return false; // What such a reference names is only known while a record is checked.
        }
        boolean areSchemas = JsonKeywords.hasSchemas(keyword) && !read.isMissingNode() && !wrote.isMissingNode();
        return !areSchemas
                ? read.equals(wrote)
                : comparison.whyNot(read, wrote, path).isEmpty()
                        && comparison.reversed().whyNot(wrote, read, path).isEmpty();
    }
}
