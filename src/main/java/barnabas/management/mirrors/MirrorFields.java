package barnabas.management.mirrors;

import barnabas.management.http.Refusal;
import barnabas.metadata.MirrorImage;
import barnabas.mirror.TopicSelection;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The body of a request that creates or changes a mirror. A field that is missing is null. */
record MirrorFields(
        @Nullable String topics,
        @Nullable String exclude,
        @Nullable Long throttle) {
    static final Set<String> NAMES = Set.of("topics", "exclude", "throttle");

    /** @throws Refusal if a field is invalid */
    static MirrorFields parse(JsonNode body) {
        MirrorFields fields =
                new MirrorFields(text(body, "topics"), text(body, "exclude"), throttle(body.path("throttle")));
        if ("".equals(fields.topics())) {
            throw Refusal.badField("topics", "'topics' is empty. Write '.*' for all topics.");
        }
        fields.selection();
        return fields;
    }

    static @Nullable String text(JsonNode body, String field) {
        if (body.has(field) && !body.path(field).isTextual()) {
            throw Refusal.badField(field, "'" + field + "' must be a text.");
        }
        return body.path(field).textValue();
    }

    private static @Nullable Long throttle(JsonNode bytes) {
        if (bytes.isMissingNode()) {
            return null;
        }
        if (!bytes.isNull() && !(bytes.isIntegralNumber() && bytes.canConvertToLong() && bytes.asLong() >= 0)) {
            throw Refusal.badField(
                    "throttle", "'throttle' must be bytes per second, 0 for a pause, or null for no limit.");
        }
        return bytes.asLong(MirrorImage.NO_THROTTLE);
    }

    TopicSelection selection() {
        try {
            return new TopicSelection(Objects.requireNonNullElse(topics, ""), Objects.requireNonNullElse(exclude, ""));
        } catch (IllegalArgumentException invalid) {
            throw Refusal.badRequest(String.valueOf(invalid.getMessage()));
        }
    }
}
