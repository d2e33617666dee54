package barnabas.cli.common;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Locale;

/** The output format of a command: text for people, or JSON for programs. */
public enum Format {
    TEXT,
    JSON;

    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** One line of JSON, ended with {@code \n}. */
    public static String json(Object value) {
        try {
            return MAPPER.writeValueAsString(value) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(value + " cannot be written as JSON", e);
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
