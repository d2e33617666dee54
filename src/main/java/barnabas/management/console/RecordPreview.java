package barnabas.management.console;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Prepares a key, a value or a header from {@code /api} for display. */
final class RecordPreview {
    /** How many bytes are shown in hexadecimal. */
    static final int HEX_BYTES_MAX = 4096;

    /** How many characters of a text are shown in a list. */
    static final int PREVIEW_CHARS_MAX = 160;

    private static final int HEX_LINE_BYTES = 16;

    private RecordPreview() {}

    /** A key with control characters is no text. It is often a number, whose bytes happen to be valid UTF-8. */
    static Map<String, @Nullable Object> asKey(Map<String, @Nullable Object> data) {
        if (!(data.get("text") instanceof String text) || text.chars().noneMatch(Character::isISOControl)) {
            return data;
        }
        Map<String, @Nullable Object> binary = new HashMap<>(data);
        binary.put("text", null);
        binary.put("base64", Base64.getEncoder().encodeToString(bytes(data)));
        return binary;
    }

    /** Empty unless the data name a schema. */
    static Map<String, @Nullable Object> decoded(Map<String, @Nullable Object> data) {
        return MessageListPage.data(data, "decoded");
    }

    static boolean isDecoded(Map<String, @Nullable Object> data) {
        return decoded(data).get("json") != null;
    }

    /** One line, for a list. */
    static String preview(Map<String, @Nullable Object> data) {
        if (size(data) < 0) {
            return "";
        }
        Object text = isDecoded(data) ? decoded(data).get("json") : data.get("text");
        String all = text == null ? hexLine(bytes(data)) : text.toString();
        String shown = cut(all, PREVIEW_CHARS_MAX);
        return shown.length() < all.length() ? shown + "…" : all;
    }

    /**
     * All forms of the data, for the page of one message. {@code text} is null if the data is not text, and
     * {@code json} if it is not JSON.
     *
     * @param most the limit, in characters for text and in bytes for other data
     */
    static Map<String, @Nullable Object> detailView(Map<String, @Nullable Object> data, int most) {
        Map<String, @Nullable Object> shown = new HashMap<>();
        String text = data.get("text") instanceof String all ? cut(all, most) : null;
        byte[] given = bytes(data);
        byte[] bytes = text == null
                ? Arrays.copyOf(given, Math.min(given.length, most))
                : text.getBytes(StandardCharsets.UTF_8);
        boolean cut = Boolean.TRUE.equals(data.get("cut")) || bytes.length < given.length;
        shown.put("size", size(data));
        shown.put("cut", cut);
        shown.put("text", text);
        shown.put("json", text == null || cut ? null : IndentedJson.of(text));
        shown.put("hex", size(data) < 0 ? null : hex(bytes));
        shown.put("decoded", decoded(data).isEmpty() ? null : decoded(data));
        if (decoded(data).get("json") instanceof String json) {
            shown.put("decodedJson", Objects.requireNonNullElse(IndentedJson.of(json), json));
        } else {
            shown.put("decodedJson", null);
        }
        shown.put("given", bytes.length);
        shown.put("hexGiven", Math.min(bytes.length, HEX_BYTES_MAX));
        return shown;
    }

    /** The first characters of a text, without cutting a surrogate pair in two. */
    private static String cut(String text, int characters) {
        return text.length() <= characters
                ? text
                : text.substring(
                        0, text.offsetByCodePoints(0, Math.min(characters, text.codePointCount(0, text.length()))));
    }

    private static int size(Map<String, @Nullable Object> data) {
        return data.get("size") instanceof Number size ? size.intValue() : -1;
    }

    private static byte[] bytes(Map<String, @Nullable Object> data) {
        Object text = data.get("text");
        Object base64 = data.get("base64");
        if (text != null) {
            return text.toString().getBytes(StandardCharsets.UTF_8);
        }
        return base64 == null ? new byte[0] : Base64.getDecoder().decode(base64.toString());
    }

    private static String hexLine(byte[] bytes) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < bytes.length && line.length() <= PREVIEW_CHARS_MAX; i++) {
            line.append(String.format("%02x ", bytes[i]));
        }
        return line.toString().strip();
    }

    /**
     * A hexadecimal dump with 16 bytes in each line. A line begins with the position of its first byte, and ends with
     * the printable characters.
     */
    static String hex(byte[] bytes) {
        StringBuilder dump = new StringBuilder();
        int end = Math.min(bytes.length, HEX_BYTES_MAX);
        for (int line = 0; line < end; line += HEX_LINE_BYTES) {
            StringBuilder printed = new StringBuilder();
            dump.append(String.format("%06x  ", line));
            for (int i = line; i < line + HEX_LINE_BYTES; i++) {
                dump.append(i < end ? String.format("%02x ", bytes[i]) : "   ");
                if (i < end) {
                    printed.append(bytes[i] >= 0x20 && bytes[i] < 0x7f ? (char) bytes[i] : '.');
                }
            }
            dump.append(' ').append(printed).append('\n');
        }
        return dump.toString();
    }
}
