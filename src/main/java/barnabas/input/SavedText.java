package barnabas.input;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Text as an editor or a shell has saved it: in UTF-8, UTF-16 or UTF-32, with or without a byte order mark, and with
 * the line ends of any system.
 *
 * @param text without the mark. Each line ends with {@code \n}, and {@link #UNKNOWN} stands for invalid bytes
 * @param fault where the first invalid byte is, and what to do; null if there is none
 */
public record SavedText(String text, @Nullable String fault) {
    public static final char UNKNOWN = '\uFFFD';

    private static final String MARK = "\uFEFF";

    /**
     * The first bytes of each wide encoding. Without a mark, {@code ..} is the first character, which is ASCII in all
     * files that we read.
     */
    private static final List<Map.Entry<String, Charset>> BEGINNINGS = List.of(
            Map.entry("fffe0000", Charset.forName("UTF-32LE")),
            Map.entry("0000feff", Charset.forName("UTF-32BE")),
            Map.entry("fffe.*|(?!00)..00..00", StandardCharsets.UTF_16LE),
            Map.entry("feff.*|00(?!00)..00..", StandardCharsets.UTF_16BE));

    public static SavedText of(byte[] bytes) {
        Charset charset = charset(bytes);
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        CharBuffer valid = CharBuffer.allocate(bytes.length);
        if (!charset.newDecoder().decode(rest, valid, true).isError()) {
            return new SavedText(plain(valid.flip().toString()), null);
        }
        String before = plain(valid.flip().toString());
        return new SavedText(
                plain(new String(bytes, charset)),
                "the byte 0x" + HexFormat.of().toHexDigits(rest.get()) + " at line "
                        + (before.chars().filter(each -> each == '\n').count() + 1) + ", column "
                        + (before.length() - before.lastIndexOf('\n')) + " is not " + charset
                        + "; save the text as UTF-8");
    }

    /** The encoding that the first four bytes show; UTF-8 if they show none. */
    public static Charset charset(byte[] bytes) {
        String beginning = HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, 4));
        return BEGINNINGS.stream()
                .filter(known -> beginning.matches(known.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(StandardCharsets.UTF_8);
    }

    private static String plain(String text) {
        return (text.startsWith(MARK) ? text.substring(1) : text)
                .replace("\r\n", "\n")
                .replace('\r', '\n');
    }

    /**
     * Reads a file of Java's properties. One that is not UTF-8 is taken for Latin-1, as Kafka's tools do.
     *
     * @throws IllegalArgumentException if it has an invalid escape
     */
    public static Map<String, String> properties(byte[] bytes) {
        SavedText saved = of(bytes);
        boolean isLatin1 = saved.fault() != null && charset(bytes).equals(StandardCharsets.UTF_8);
        // Also behind a mark, which Latin-1 shows as three letters.
        String text = isLatin1
                ? new String(bytes, StandardCharsets.ISO_8859_1).replaceFirst("^\u00EF\u00BB\u00BF", "")
                : saved.text();
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        } catch (IllegalArgumentException escape) {
            throw new IllegalArgumentException(
                    "a backslash before u needs four hexadecimal digits; in paths, write \\\\ or /", escape);
        }
        return properties.stringPropertyNames().stream()
                .collect(Collectors.toMap(name -> name, properties::getProperty));
    }
}
