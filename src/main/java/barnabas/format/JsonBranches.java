package barnabas.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The branches of one {@code anyOf} or {@code oneOf}. A choice of many constants needs no comparison of each with each. */
final class JsonBranches {
    private final List<JsonNode> all;
    private final Map<Object, List<JsonNode>> byConstant = new HashMap<>();
    private final List<JsonNode> others = new ArrayList<>();

    JsonBranches(JsonNode branches) {
        this.all = branches.valueStream().toList();
        for (JsonNode branch : all) {
            (isConstant(branch) ? byConstant.computeIfAbsent(constantOf(branch), _ -> new ArrayList<>()) : others)
                    .add(branch);
        }
    }

    /** Those that may accept the documents which fit all of these schemas, or else one that says why it does not. */
    Stream<JsonNode> candidatesFor(List<JsonNode> written) {
        return written.stream()
                .filter(JsonBranches::isConstant)
                .findFirst()
                .map(schema -> byConstant.getOrDefault(constantOf(schema), List.of()))
                .map(equal -> equal.isEmpty() && others.isEmpty()
                        ? all.stream().limit(1)
                        : Stream.concat(equal.stream(), others.stream()))
                .orElseGet(all::stream);
    }

    /** A draft may ignore what is beside a reference. */
    private static boolean isConstant(JsonNode schema) {
        return !schema.has("$ref")
                && (schema.path("const").isTextual() || schema.path("const").isNumber());
    }

    private static Object constantOf(JsonNode schema) {
        JsonNode constant = schema.get("const");
        return constant.isNumber() ? constant.decimalValue().stripTrailingZeros() : constant.textValue();
    }
}
