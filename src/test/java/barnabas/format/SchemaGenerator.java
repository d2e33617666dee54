package barnabas.format;

import barnabas.schema.Schema;
import barnabas.schema.SchemaType;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes a schema from a list of random numbers. Two lists that differ in a few numbers give schemas that are alike, as two
 * versions of a subject are.
 */
final class SchemaGenerator {
    private static final int CHOICES = 2000;

    private final int[] choices;

    private SchemaGenerator(int[] choices) {
        this.choices = choices;
    }

    static SchemaGenerator of(Random random) {
        return new SchemaGenerator(random.ints(CHOICES, 0, Integer.MAX_VALUE).toArray());
    }

    SchemaGenerator changed(Random random) {
        return new SchemaGenerator(IntStream.of(choices)
                .map(choice -> random.nextInt(8) == 0 ? random.nextInt(Integer.MAX_VALUE) : choice)
                .toArray());
    }

    /** @param place names a decision, so that a change of one leaves the others as they are */
    private String pick(String place, String... options) {
        return options[choices[Math.floorMod(place.hashCode(), CHOICES)] % options.length];
    }

    private boolean often(String place) {
        return pick(place + "?", "y", "y", "y", "n").equals("y");
    }

    Schema avro() {
        return Schemas.of(SchemaType.AVRO, avroRecord("R", 0));
    }

    private String avroRecord(String name, int depth) {
        return Stream.of("a", "b", "c")
                .filter(field -> often(name + field))
                .map(field -> {
                    String type = avroType(name + field, depth);
                    return "{'name':'" + field + "','type':"
                            + pick(
                                    name + field + "n",
                                    type,
                                    "['null'," + type + "],'default':null",
                                    "['null','boolean'," + type + "],'default':null")
                            + "}";
                })
                .collect(Collectors.joining(",", "{'type':'record','name':'" + name + "','fields':[", "]}"));
    }

    private String avroType(String name, int depth) {
        String simple = pick(name + "s", "'int'", "'long'", "'float'", "'double'", "'string'", "'bytes'");
        return switch (depth > 1
                ? ""
                : pick(name, "", "", "logical", "logical", "record", "array", "map", "enum", "fixed")) {
            case "logical" ->
                pick(
                        name + "l",
                        "{'type':'long','logicalType':'timestamp-millis'}",
                        "{'type':'long','logicalType':'timestamp-micros'}",
                        "{'type':'int','logicalType':'date'}",
                        "{'type':'bytes','logicalType':'decimal','precision':200,'scale':2}",
                        "{'type':'bytes','logicalType':'decimal','precision':300,'scale':2}",
                        "{'type':'bytes','logicalType':'decimal','precision':200,'scale':4}");
            case "record" -> avroRecord(name, depth + 1);
            case "array" -> "{'type':'array','items':" + avroType(name + "i", depth + 1) + "}";
            case "map" -> "{'type':'map','values':" + avroType(name + "v", depth + 1) + "}";
            case "enum" ->
                "{'type':'enum','name':'" + name + "','symbols':"
                        + pick(name + "e", "['A']", "['B','A']", "['B'],'default':'B'") + "}";
            case "fixed" -> "{'type':'fixed','name':'" + name + "','size':" + pick(name + "f", "2", "3") + "}";
            default -> simple;
        };
    }

    Schema protobuf() {
        return Schemas.of(
                SchemaType.PROTOBUF,
                "syntax = 'proto2'; " + protobufMessage("M", "N") + protobufMessage("N", "Empty")
                        + " message Empty {}");
    }

    private String protobufMessage(String name, String inner) {
        StringBuilder fields = new StringBuilder();
        Map<String, String> oneofs = new TreeMap<>();
        for (int number = 1; number <= 4; number++) {
            String place = name + number;
            String type = pick(
                    place,
                    "int32",
                    "int64",
                    "uint64",
                    "sint32",
                    "sint64",
                    "fixed32",
                    "sfixed32",
                    "float",
                    "string",
                    "bytes",
                    inner,
                    inner);
            String field = type + " f" + number + " = " + number;
            switch (often(place)
                    ? pick(place + "l", "optional", "optional", "required", "repeated", "packed", "x", "x", "y")
                    : "") {
                case "" -> {}
                case "x", "y" -> oneofs.merge(pick(place + "o", "x", "x", "y"), field + ";", String::concat);
                case "required" -> fields.append("required " + field + ";");
                case "repeated" -> fields.append("repeated " + field + ";");
                case "packed" -> fields.append("repeated " + field + (type.contains("32") ? " [packed = true];" : ";"));
                default -> fields.append("optional " + field + ";");
            }
        }
        oneofs.forEach((oneof, members) -> fields.append("oneof " + oneof + " {" + members + "}"));
        return "message " + name + " {" + fields + "}";
    }

    Schema json() {
        return Schemas.of(SchemaType.JSON, jsonSchema("", 0));
    }

    private String jsonSchema(String place, int depth) {
        String kind = depth > 1
                ? pick(place, "number", "string", "other")
                : pick(
                        place, "object", "object", "array", "tuple", "anyOf", "allOf", "not", "number", "string",
                        "other");
        Function<String, String> inner = name -> jsonSchema(place + name, depth + 1);
        return switch (kind) {
            case "object" ->
                "{'type':'object','properties':{"
                        + Stream.of("a", "b")
                                .filter(name -> often(place + name))
                                .map(name -> "'" + name + "':" + inner.apply(name))
                                .collect(Collectors.joining(","))
                        + "}"
                        + pick(
                                place + "r",
                                "",
                                "",
                                ",'required':['a']",
                                ",'maxProperties':1",
                                ",'dependencies':{'a':['b']}")
                        + pick(
                                place + "p",
                                "",
                                ",'additionalProperties':false",
                                ",'additionalProperties':" + inner.apply("p"),
                                ",'patternProperties':{'^[bc]':" + inner.apply("p") + "}")
                        + "}";
            case "array" ->
                "{'type':'array','items':" + inner.apply("i")
                        + pick(place + "m", "", ",'minItems':1", ",'maxItems':1", ",'uniqueItems':true") + "}";
            case "tuple" ->
                "{'items':[" + inner.apply("i") + "]"
                        + pick(place + "t", "", ",'additionalItems':false", ",'additionalItems':" + inner.apply("j"))
                        + "}";
            case "anyOf", "allOf" -> "{'" + kind + "':[" + inner.apply("i") + "," + inner.apply("j") + "]}";
            case "not" -> "{'not':" + inner.apply("i") + "}";
            case "number" ->
                "{'type':" + pick(place + "n", "'integer'", "'number'", "['number','null']")
                        + pick(
                                place + "b",
                                "",
                                ",'minimum':1",
                                ",'exclusiveMinimum':1",
                                ",'maximum':2",
                                ",'multipleOf':2",
                                ",'multipleOf':0.5")
                        + "}";
            case "string" ->
                "{'type':'string'"
                        + pick(
                                place + "s",
                                "",
                                ",'minLength':1",
                                ",'maxLength':1",
                                ",'pattern':'a'",
                                ",'enum':['a','bb']")
                        + "}";
            default ->
                pick(
                        place + "o",
                        "{}",
                        "{'type':'null'}",
                        "{'enum':[1,'a',null]}",
                        "{'const':1}",
                        "{'const':1.0}",
                        "{'const':'a'}",
                        "{'minimum':2}");
        };
    }

    /** Any small document, of which many fit a generated schema. */
    static String jsonDocument(Random random, int depth) {
        return switch (random.nextInt(depth > 1 ? 1 : 3)) {
            case 1 ->
                Stream.generate(() -> jsonDocument(random, depth + 1))
                        .limit(random.nextInt(3))
                        .collect(Collectors.joining(",", "[", "]"));
            case 2 ->
                Stream.of("a", "b", "c", "d")
                        .filter(name -> random.nextInt(3) == 0)
                        .map(name -> "\"" + name + "\":" + jsonDocument(random, depth + 1))
                        .collect(Collectors.joining(",", "{", "}"));
            default ->
                List.of("null", "true", "0", "1", "1.5", "2", "3", "0.25", "\"\"", "\"a\"", "\"bb\"")
                        .get(random.nextInt(11));
        };
    }
}
