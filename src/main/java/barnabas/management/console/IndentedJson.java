package barnabas.management.console;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Indents JSON, and changes nothing but its white space. Written from a parsed tree, numbers and escapes would get
 * other forms, and a repeated key would vanish.
 */
final class IndentedJson {
    /** Deeply nested JSON can consist mostly of indentation, and be many times as long as the record. */
    static final int CHARS_MAX = 256 * 1024;

    private static final JsonFactory PARSERS = new JsonFactory();

    private final StringBuilder indented = new StringBuilder();
    private int depth;
    private boolean inString;
    private boolean escaped;
    private boolean justOpened;

    private IndentedJson() {}

    /** Null if the text is no JSON object or array, or if the result would be too long. */
    static @Nullable String of(String text) {
        if (!isObjectOrArray(text)) {
            return null;
        }
        IndentedJson json = new IndentedJson();
        for (int i = 0; i < text.length() && json.indented.length() <= CHARS_MAX; i++) {
            json.add(text.charAt(i));
        }
        return json.indented.length() <= CHARS_MAX ? json.indented.toString() : null;
    }

    private static boolean isObjectOrArray(String text) {
        try (JsonParser parser = PARSERS.createParser(text)) {
            JsonToken first = parser.nextToken();
            return first != null
                    && first.isStructStart()
                    && parser.skipChildren().nextToken() == null;
        } catch (IOException noJson) {
            return false;
        }
    }

    private void add(char character) {
        if (inString) {
            indented.append(character);
            inString = escaped || character != '"';
            escaped = !escaped && character == '\\';
        } else if (character == '}' || character == ']') {
            depth--;
            breakLineIf(!justOpened);
            justOpened = false;
            indented.append(character);
        } else if (!Character.isWhitespace(character)) {
            breakLineIf(justOpened);
            indented.append(character).append(character == ':' ? " " : "");
            inString = character == '"';
            justOpened = character == '{' || character == '[';
            depth += justOpened ? 1 : 0;
            breakLineIf(character == ',');
        }
    }

    private void breakLineIf(boolean wanted) {
        if (wanted) {
            indented.append('\n').append("  ".repeat(depth));
        }
    }
}
