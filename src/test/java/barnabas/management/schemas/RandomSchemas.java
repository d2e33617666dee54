package barnabas.management.schemas;

import static barnabas.format.AvroTexts.field;
import static barnabas.format.AvroTexts.optional;
import static barnabas.format.AvroTexts.record;

import barnabas.format.AvroTexts;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Generates requests with Avro schemas from a seed. About half of them are damaged, in the schema or in the body. */
final class RandomSchemas {
    private static final List<String> PRIMITIVES =
            List.of("null", "boolean", "int", "long", "float", "double", "bytes", "string");
    private static final List<String> VALUES = List.of(
            "null", "0", "1.5", "true", "\"A\"", "\"\"", "[]", "{}", "\"NaN\"", "1e999", "-1", "\"R1\"", "\"ö😀\"");
    private static final Pattern TOKEN = Pattern.compile("\"[^\"]*\"|\\d+");

    private final Random random;
    private int names;

    RandomSchemas(long seed) {
        this.random = new Random(seed);
    }

    String nextBody() {
        names = 0;
        String schema = randomRecord(3);
        return switch (random.nextInt(10)) {
            case 0, 1, 2 -> RegistryHttp.body(withOtherToken(schema));
            case 3 -> RegistryHttp.body(withoutOneCharacter(schema));
            case 4 -> RegistryHttp.body(schema).substring(0, random.nextInt(40));
            default -> RegistryHttp.body(schema);
        };
    }

    private String randomRecord(int depth) {
        String name = (random.nextInt(8) == 0 ? "shop." : "") + "R" + names++;
        return record(name, AvroTexts.fields(random.nextInt(4), at -> switch (random.nextInt(8)) {
            case 0 -> field("f" + at, type(depth), oneOf(VALUES));
            case 1, 2, 3 -> optional("f" + at, type(depth));
            default -> field("f" + at, type(depth));
        }));
    }

    private String type(int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(11)) {
            case 3, 4 -> randomRecord(depth - 1);
            case 5 -> "{\"type\":\"array\",\"items\":" + type(depth - 1) + "}";
            case 6 -> "{\"type\":\"map\",\"values\":" + type(depth - 1) + ",\"note\":" + oneOf(VALUES) + "}";
            case 7 ->
                "{\"type\":\"enum\",\"name\":\"E" + names++ + "\",\"aliases\":[\"E1\"],\"symbols\":[\"A\",\"S"
                        + random.nextInt(2) + "\"]}";
            case 8 ->
                "{\"type\":\"fixed\",\"name\":\"F" + names++ + "\",\"size\":" + random.nextInt(3)
                        + ",\"logicalType\":\"decimal\",\"precision\":2}";
            case 9 -> "[" + type(depth - 1) + "," + type(depth - 1) + "]";
            case 10 -> "\"R" + random.nextInt(names + 1) + "\"";
            default -> "\"" + oneOf(PRIMITIVES) + "\"";
        };
    }

    private String withOtherToken(String text) {
        MatchResult token = oneOf(TOKEN.matcher(text).results().toList());
        return text.substring(0, token.start()) + oneOf(VALUES) + text.substring(token.end());
    }

    private String withoutOneCharacter(String text) {
        return new StringBuilder(text)
                .deleteCharAt(text.offsetByCodePoints(0, random.nextInt(text.codePointCount(0, text.length()))))
                .toString();
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
