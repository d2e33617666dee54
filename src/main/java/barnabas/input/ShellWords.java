package barnabas.input;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Writes a value into a command that the user is to paste, so that a shell reads it as one word and runs nothing of it. */
public final class ShellWords {
    private static final Pattern PLAIN = Pattern.compile("[\\w./-][\\w./:=@,+-]*");
    /** Messages enclose commands in backticks, and replace what cannot be printed. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[`\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private static final HexFormat ESCAPES = HexFormat.of().withPrefix("\\x");

    private ShellWords() {}

    public static String quoted(String value) {
        if (PLAIN.matcher(value).matches()) {
            return value;
        }
        return UNPRINTABLE.matcher(value).find()
                ? "$'" + ESCAPES.formatHex(value.getBytes(StandardCharsets.UTF_8)) + "'"
                : "'" + value.replace("'", "'\\''") + "'";
    }

    /** For the last word of a command, which must not be taken for an option. */
    public static String last(String value) {
        return (value.startsWith("-") ? "-- " : "") + quoted(value);
    }
}
