package barnabas.format;

import barnabas.schema.SchemaError;
import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;

/** Compiles the patterns of JSON Schemas with RE2, which matches in linear time. Each method throws a {@link SchemaRefusal}. */
final class JsonPatterns {
    /** RE2 needs memory for each repetition of a pattern, and nested counts multiply. */
    private static final int SIZE_MAX = 10_000;

    private static final int CHARS_MAX = 2000;

    /** A count, an escape, a class of characters, or any other character. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)\\{(?:\\d+,)?(\\d{1,9}),?}|\\\\[xpP]\\{\\w*}|\\\\Q.*?\\\\E|\\\\.|\\[\\^?]?(?:\\[:\\^?\\w+:]|\\\\.|[^]])*]|.");

    private JsonPatterns() {}

    /** About how large the compiled pattern is. A count multiplies what precedes it. */
    static int instructions(String pattern) {
        Deque<Long> beforeGroups = new ArrayDeque<>();
        long size = 0;
        long ofLast = 0;
        for (Matcher token = TOKEN.matcher(pattern); token.find(); ) {
            if (token.group(1) != null) {
                long repeated = ofLast * Math.max(1, Integer.parseInt(token.group(1)));
                size += repeated - ofLast;
                ofLast = repeated;
            } else if (token.group().equals(")") && !beforeGroups.isEmpty()) {
                ofLast = size - beforeGroups.pop();
            } else {
                if (token.group().equals("(")) {
                    beforeGroups.push(size);
                }
                ofLast = token.group().startsWith("\\Q") ? token.group().length() : 1;
                size += ofLast;
            }
            if (size > SIZE_MAX || pattern.length() > CHARS_MAX) {
                throw SchemaError.TOO_LARGE.because("The pattern '" + pattern + "' is too large to be used.");
            }
        }
        return (int) size;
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
