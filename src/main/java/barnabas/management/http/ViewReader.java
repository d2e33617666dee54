package barnabas.management.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;

/** Reads a response of the management port into the record that defines it. */
public final class ViewReader {
    /** A newer broker may have further fields. */
    private static final ObjectReader READER = new ObjectMapper()
            .reader()
            .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .with(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);

    /** A view that has got further fields since a release, so that the response of an older broker lacks some. */
    public interface Extended {}

    private ViewReader() {}

    public static <T> T read(JsonNode body, Class<T> view) throws JsonProcessingException {
        return Extended.class.isAssignableFrom(view)
                ? READER.without(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                        .treeToValue(body, view)
                : READER.treeToValue(body, view);
    }
}
