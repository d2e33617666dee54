package barnabas.format;

import barnabas.schema.SchemaError;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/** Compiles the patterns of JSON Schemas with RE2, which matches in linear time. Each method throws a {@link SchemaRefusal}. */
final class JsonPatterns {
    /** RE2 needs memory for each repetition of a pattern, and nested counts multiply. */
    private static final int SIZE_MAX = 10_000;

    private static final java.util.regex.Pattern COUNT = java.util.regex.Pattern.compile("(\\d{1,9}),?}");

    private JsonPatterns() {}

    /** About how large the compiled pattern is. */
    static int instructions(String pattern) {
        double size = COUNT.matcher(pattern)
                .results()
                .mapToDouble(count -> Math.max(1, Integer.parseInt(count.group(1))))
                .reduce(pattern.length(), (product, count) -> product * count);
        if (size > SIZE_MAX && (pattern.contains("(") || pattern.length() > SIZE_MAX / 10)) {
            throw SchemaError.TOO_LARGE.because("The pattern '" + pattern + "' is too large to be used.");
        }
        return (int) Math.min(size, SIZE_MAX);
    }

    static Pattern compile(String pattern) {
        instructions(pattern);
        try {
            return Pattern.compile(pattern);
        } catch (PatternSyntaxException unknownToRe2) {
            throw SchemaError.INVALID_SCHEMA.because("The pattern '" + pattern
                    + "' cannot be used, because RE2 does not know its syntax: " + unknownToRe2.getDescription() + ".");
        }
    }
}
