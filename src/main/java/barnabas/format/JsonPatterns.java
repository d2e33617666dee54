package barnabas.format;

import barnabas.schema.SchemaError;
import barnabas.schema.SchemaRefusal;
import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Compiles the patterns of one JSON Schema with RE2, which matches in linear time. Equal patterns are compiled once. Each method
 * throws a {@link SchemaRefusal}.
 */
final class JsonPatterns {
    /** RE2 needs memory for each repetition of a pattern, and nested counts multiply. */
    private static final int SIZE_MAX = 10_000;

    /** For all different patterns of a schema. Compiled, they take about 10 MB. */
    private static final int TOTAL_SIZE_MAX = 50_000;

    /** RE2 keeps the ranges of a Unicode property for each place that names it. */
    private static final int SIZE_OF_PROPERTY = 25;

    private static final int CHARS_MAX = 2000;

    /** A count, an escape, a class of characters, or any other character. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)\\{(?:\\d+,)?(\\d{1,9}),?}|\\\\[xpP]\\{\\w*}|\\\\Q.*?\\\\E|\\\\.|\\[\\^?]?(?:\\[:\\^?\\w+:]|\\\\.|[^]])*]|.");

    private final Set<String> counted = new HashSet<>();
    private final Map<String, Pattern> compiled = new HashMap<>();
    private int totalSize;

    /** Adds a pattern to those of the schema, without compiling it. One that is too large by itself is never compiled. */
    void count(String pattern) {
        long size = counted.add(pattern) ? size(pattern) : Long.MAX_VALUE;
        if (size <= SIZE_MAX) {
            totalSize += (int) size + SIZE_OF_PROPERTY * (pattern.split("\\\\[pP]", -1).length - 1);
        }
        if (totalSize > TOTAL_SIZE_MAX) {
            throw SchemaError.TOO_LARGE.because(
                    "With their counts written out, the different patterns of the schema have more than "
                            + TOTAL_SIZE_MAX + " characters together.");
        }
    }

    Pattern compileOnce(String pattern) {
        count(pattern);
        return compiled.computeIfAbsent(pattern, JsonPatterns::compile);
    }

    /** About how large the compiled pattern is. */
    static int instructions(String pattern) {
        long size = size(pattern);
        if (size > SIZE_MAX) {
            throw SchemaError.TOO_LARGE.because("The pattern '" + pattern + "' is too large to be used.");
        }
        return (int) size;
    }

    /** A count multiplies what precedes it. Beyond the limit, the result is any higher number. */
    private static long size(String pattern) {
        if (pattern.length() > CHARS_MAX) {
            return Long.MAX_VALUE;
        }
        Deque<Long> beforeGroups = new ArrayDeque<>();
        long size = 0;
        long ofLast = 0;
        for (Matcher token = TOKEN.matcher(EcmaPatterns.withEscapesOfRe2(pattern));
                size <= SIZE_MAX && token.find(); ) {
            if (token.group(1) != null) {
                long repeated = Math.max(1, ofLast) * Math.max(1, Integer.parseInt(token.group(1)));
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
        }
        return size;
    }

    static Pattern compile(String pattern) {
        instructions(pattern);
        try {
            return Pattern.compile(EcmaPatterns.withCountsOfRe2(TOKEN.matcher(EcmaPatterns.withEscapesOfRe2(pattern))));
        } catch (PatternSyntaxException unknownToRe2) {
            throw SchemaError.INVALID_SCHEMA.because("The pattern '" + pattern
                    + "' cannot be used, because RE2 does not know its syntax: " + unknownToRe2.getDescription() + ".");
        }
    }
}
