package barnabas.cli.common;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses durations as users write them: 90s, 10m, 2h or 1d. */
public final class Ago {
    private static final Pattern AGO = Pattern.compile("(\\d{1,6})(s|m|h|d)");

    private Ago() {}

    /** Null if the text is no such duration. */
    public static @Nullable Duration parse(String text) {
        Matcher ago = AGO.matcher(text.toLowerCase(Locale.ROOT));
        return !ago.matches()
                ? null
                : Duration.parse(
                        ago.group(2).equals("d") ? "P" + ago.group(1) + "D" : "PT" + ago.group(1) + ago.group(2));
    }
}
