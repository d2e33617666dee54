package barnabas.format;

import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Builds the texts of Avro schemas for tests. */
public final class AvroTexts {
    private AvroTexts() {}

    public static String record(String name, String... fields) {
        return "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":[" + String.join(",", fields) + "]}";
    }

    /** A field whose type is a name, or JSON. */
    public static String field(String name, String type) {
        return "{\"name\":\"" + name + "\",\"type\":" + json(type) + "}";
    }

    public static String field(String name, String type, String byDefault) {
        return "{\"name\":\"" + name + "\",\"type\":" + json(type) + ",\"default\":" + byDefault + "}";
    }

    public static String optional(String name, String type) {
        return field(name, "[\"null\"," + json(type) + "]", "null");
    }

    private static String json(String type) {
        return type.startsWith("{") || type.startsWith("[") ? type : "\"" + type + "\"";
    }

    /** A record that is compatible with all others of this method, and equal only to that with the same number. */
    public static String order(int variant) {
        return record("Order", field("id", "long"), optional("note" + variant, "string"));
    }

    /** Schemas that are small enough as text, but would take Avro's library very long or fill the heap. By their names. */
    public static Map<String, String> beyondLimits() {
        String longNamespace = "n".repeat(500_000);
        return Map.of(
                "each record uses the one before twice", doubling(30, "int"),
                "a union of chained records", chainedUnion(512),
                "a union of many small types",
                        "[" + fields(3000, at -> "{\"type\":\"fixed\",\"name\":\"F" + at + "\",\"size\":1}") + "]",
                "deep JSON", "{\"type\":\"array\",\"items\":".repeat(5000) + "\"int\"" + "}".repeat(5000),
                "deep through names",
                        record(
                                "Top",
                                fields(
                                        200,
                                        at -> field(
                                                "f" + at,
                                                record("R" + at, field("v", at == 0 ? "int" : "R" + (at - 1)))))),
                "many tokens", "{\"type\":\"int\",\"padding\":[" + "{},".repeat(300_000) + "{}]}",
                "a long namespace of many types",
                        record(longNamespace + ".Top", fields(5000, at -> field("f" + at, record("R" + at)))),
                "a default with exponentially many readings", ambiguousDefault(45),
                "a default that contains itself", record("Loop", field("next", "Loop", "{}")),
                "a long text", "{\"type\":\"int\",\"note\":\"" + "d".repeat(1 << 20) + "\"}");
    }

    public static String fields(int count, IntFunction<String> field) {
        return IntStream.range(0, count).mapToObj(field).collect(Collectors.joining(","));
    }

    public static String doubling(int levels, String innermost) {
        String type = record("R0", field("v", innermost));
        for (int level = 1; level < levels; level++) {
            type = record("R" + level, field("a", type), field("b", "R" + (level - 1)));
        }
        return type;
    }

    private static String chainedUnion(int records) {
        return "[" + fields(records, at -> record("R" + at, field("v", at % 40 == 0 ? "int" : "R" + (at - 1)))) + "]";
    }

    private static String ambiguousDefault(int depth) {
        String other = record("B", field("x", "[\"A\",\"B\"]"));
        String first = record("A", field("x", "[\"A\"," + other + "]"));
        return record("Top", field("f", first, "{\"x\":".repeat(depth) + "1" + "}".repeat(depth)));
    }
}
