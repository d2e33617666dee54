package barnabas.events;

import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Makes text from unknown sources safe to print: it stays on one line, and a terminal shows it instead of interpreting
 * it.
 */
public final class Printable {
    /** Control characters, characters that change the direction of text or are invisible, and line breaks. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\n\\t]]");

    private Printable() {}

    /** The text, with {@code ?} in place of each such character. */
    public static String of(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("?");
    }

    /** The text with its lines and tabs, and with each other control character as an escape that JSON understands too. */
    public static String withEscapes(String text) {
        return CONTROL.matcher(text)
                .replaceAll(control ->
                        "\\\\u" + HexFormat.of().toHexDigits(control.group().charAt(0)));
    }
}
