package barnabas.format;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Protobuf schemas for tests of the limits. */
public final class ProtobufTexts {
    private ProtobufTexts() {}

    /** By words of the error that each has to get. */
    public static Map<String, String> beyondLimits() {
        return Map.of(
                "nested more than 100", "message M {".repeat(5000) + "}".repeat(5000),
                "more than 100 deep", "message M { " + "map<bool,".repeat(50_000),
                "blocks in braces", repeated(50_000, "message M%d{}"),
                "words", "option (a) = [" + "1,".repeat(300_000) + "1];",
                "comments in a row", "//a\n".repeat(200_000),
                "characters with its full names",
                        "message M {".repeat(95) + "reserved " + "'',".repeat(150_000) + "'';" + "}".repeat(95),
                "full name of", "package " + "p".repeat(400) + "; message " + "M".repeat(400) + " {}",
                "declarations", "enum E {" + repeated(40_000, "A%1$d=%1$d;") + "}");
    }

    private static String repeated(int count, String format) {
        return IntStream.range(0, count)
                .mapToObj(number -> String.format(format, number))
                .collect(Collectors.joining());
    }
}
