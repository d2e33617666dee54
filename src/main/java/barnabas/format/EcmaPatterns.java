package barnabas.format;

import com.google.re2j.Matcher;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.MatchResult;

/** Translates what usual patterns of JSON Schemas write as JavaScript does, and RE2 in another way. */
final class EcmaPatterns {
    /** RE2 refuses a higher count. */
    private static final int COUNT_MAX = 1000;

    private static final java.util.regex.Pattern ESCAPE = java.util.regex.Pattern.compile(
            "(?s)\\\\u(?<high>[dD][89abAB]\\p{XDigit}{2})\\\\u(?<low>[dD][c-fC-F]\\p{XDigit}{2})|\\\\u(?<unit>\\p{XDigit}{4})|\\\\u\\{(?<point>\\p{XDigit}{1,6})}"
                    + "|\\\\(?<p>[pP])\\{(?:\\w+=)?(?<property>\\w+)}|\\\\.");

    private static final Map<String, String> CATEGORIES = Map.ofEntries(
            Map.entry("Letter", "L"),
            Map.entry("Uppercase_Letter", "Lu"),
            Map.entry("Lowercase_Letter", "Ll"),
            Map.entry("Mark", "M"),
            Map.entry("Number", "N"),
            Map.entry("Decimal_Number", "Nd"),
            Map.entry("Punctuation", "P"),
            Map.entry("Symbol", "S"),
            Map.entry("Separator", "Z"),
            Map.entry("Space_Separator", "Zs"),
            Map.entry("Control", "Cc"));

    private EcmaPatterns() {}

    static String withEscapesOfRe2(String pattern) {
        return ESCAPE.matcher(pattern)
                .replaceAll(escape -> java.util.regex.Matcher.quoteReplacement(translate(escape)));
    }

    private static String translate(MatchResult escape) {
        if (escape.group("high") != null) {
            return "\\x{"
                    + Integer.toHexString(
                            Character.toCodePoint((char) HexFormat.fromHexDigits(escape.group("high")), (char)
                                    HexFormat.fromHexDigits(escape.group("low"))))
                    + "}";
        }
        if (escape.group("property") != null) {
            return "\\" + escape.group("p") + "{"
                    + CATEGORIES.getOrDefault(escape.group("property"), escape.group("property")) + "}";
        }
        String digits = escape.group("unit") == null ? escape.group("point") : escape.group("unit");
        return digits == null ? escape.group() : "\\x{" + digits + "}";
    }

    /**
     * Repeats what has too high a count, with lower ones.
     *
     * @param tokens of the pattern. The first group of a count is its last number
     */
    static String withCountsOfRe2(Matcher tokens) {
        StringBuilder result = new StringBuilder();
        Deque<Integer> groups = new ArrayDeque<>();
        int lastBegins = 0;
        boolean isRewritten = false;
        while (tokens.find()) {
            String token = tokens.group();
            // A lazy count matches the same texts, but behind the new group its mark would make that group optional.
            boolean isLazyMark = isRewritten && token.equals("?");
            isRewritten = tokens.group(1) != null && Integer.parseInt(tokens.group(1)) > COUNT_MAX;
            if (isLazyMark) {
                continue;
            }
            if (isRewritten) {
                String repeated = result.substring(lastBegins);
                result.replace(lastBegins, result.length(), "(?:" + inParts(repeated, token) + ")");
                continue;
            }
            if (token.equals("(")) {
                groups.push(result.length());
            }
            lastBegins = token.equals(")") && !groups.isEmpty() ? groups.pop() : result.length();
            result.append(token);
        }
        return result.toString();
    }

    private static String inParts(String repeated, String count) {
        String[] bounds = count.substring(1, count.length() - 1).split(",", -1);
        int least = Integer.parseInt(bounds[0]);
        boolean isOpen = bounds[bounds.length - 1].isEmpty();
        int most = isOpen ? least : Integer.parseInt(bounds[bounds.length - 1]);
        StringBuilder parts = new StringBuilder();
        for (int done = 0; done < most; done += COUNT_MAX) {
            parts.append(repeated + "{" + Math.clamp(least - done, 0, COUNT_MAX) + ","
                    + Math.min(most - done, COUNT_MAX) + "}");
        }
        return parts + (isOpen ? repeated + "*" : "");
    }
}
