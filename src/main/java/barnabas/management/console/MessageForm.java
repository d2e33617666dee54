package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import barnabas.management.http.Api;
import barnabas.management.http.Parameters;
import barnabas.management.http.Refusal;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The form with which a message is written, or sent again. */
record MessageForm(Form form) {
    private static final String KEY = "key";
    private static final String VALUE = "value";
    private static final String HEADERS = "headers";
    private static final String TOMBSTONE = "tombstone";

    /** These fields have the same names in the form and in the request. */
    private static final List<String> ENCODING = List.of("keySubject", "keyMessage", "valueSubject", "valueMessage");

    /** A longer text may not fit into the request for {@code /api}. */
    private static final int EDITABLE_CHARS_MAX = 16 * 1024;

    /** {@code /api} shows no more headers than these, so a message with so many may have further ones. */
    private static final int HEADERS_SHOWN_MAX = 50;

    /** A browser returns other control characters changed, or not at all. */
    private static final Pattern LINE = Pattern.compile("[\\P{Cc}\\t]*");

    private static final Pattern LINES = Pattern.compile("[\\P{Cc}\\t\\n]*");

    /**
     * A stored message that is to be sent again.
     *
     * @param message as {@code /api} shows it
     */
    record Original(MessagePage.Place place, JsonNode message) {
        /** What the form has at first. It lacks the fields whose bytes a browser could not return unchanged. */
        Map<String, String> fields() {
            Map<String, String> fields = new HashMap<>(Map.of("topic", place.topic()));
            text(message.path(KEY), LINE).ifPresent(text -> fields.put(KEY, text));
            text(message.path(VALUE), LINES).ifPresent(text -> fields.put(VALUE, text));
            headerLines().ifPresent(text -> fields.put(HEADERS, text));
            if (message.at("/value/size").asInt() < 0) {
                fields.put(TOMBSTONE, "1");
            }
            return fields;
        }

        private static Optional<String> text(JsonNode data, Pattern allowed) {
            return Optional.ofNullable(
                            data.path("size").asInt() < 0
                                    ? ""
                                    : data.path("text").textValue())
                    .filter(text -> !data.path("cut").asBoolean() && text.length() <= EDITABLE_CHARS_MAX)
                    .filter(text -> allowed.matcher(text).matches());
        }

        private Optional<String> headerLines() {
            StringJoiner lines = new StringJoiner("\n");
            for (JsonNode header : message.path(HEADERS)) {
                String name = header.path("name").asText();
                Optional<String> value = text(header.path(VALUE), LINE);
                if (value.isEmpty() || header.at("/value/size").asInt() < 0 || !isHeaderName(name)) {
                    return Optional.empty();
                }
                lines.add(name + ": " + value.get());
            }
            return Optional.of(lines.toString())
                    .filter(text -> text.length() <= EDITABLE_CHARS_MAX
                            && message.path(HEADERS).size() < HEADERS_SHOWN_MAX);
        }

        private static boolean isHeaderName(String name) {
            return !name.isEmpty()
                    && !name.contains(":")
                    && name.equals(name.strip())
                    && LINE.matcher(name).matches();
        }
    }

    /**
     * Writes the message, and redirects to its page.
     *
     * @param original provides each part that the user has not changed, byte for byte; null for a new message
     * @param again shows the form with its error
     */
    CompletionStage<HttpResponse> send(
            Api api, String topic, @Nullable Original original, Function<Form, CompletionStage<HttpResponse>> again) {
        Map<String, @Nullable Object> record;
        try {
            record = record(original);
        } catch (Refusal wrong) {
            return again.apply(form.refused(wrong.answer()));
        }
        return api.post(Api.uri(List.of("topics", topic, "messages"), Map.of()), record)
                .thenCompose(answer -> answer.isOk()
                        ? Pages.seeOther(TopicForms.place(topic) + "/messages/"
                                + answer.body().get("partition") + "/"
                                + answer.body().get("offset") + "?written")
                        : again.apply(form.refused(answer)));
    }

    /** The body of the request. Throws a {@link Refusal} if a field is wrong. */
    Map<String, @Nullable Object> record(@Nullable Original original) {
        Form before = original == null ? null : Form.of(original.fields());
        Map<String, @Nullable Object> record = new HashMap<>();
        if (original != null) {
            record.put("copyOf", original.place());
        }
        if (!form.text("partition").isEmpty()) {
            record.put("partition", Parameters.number(form.values(), "partition", 0, Integer.MAX_VALUE, 0));
        }
        if (isEdited(before, KEY)) {
            record.put(KEY, typed(KEY).isEmpty() ? null : typed(KEY));
        }
        if (isEdited(before, VALUE) || isEdited(before, TOMBSTONE)) {
            record.put(VALUE, value());
        }
        if (isEdited(before, HEADERS)) {
            record.put(HEADERS, headers());
        }
        ENCODING.stream()
                .filter(field -> !form.text(field).isEmpty())
                .forEach(field -> record.put(field, form.text(field)));
        return record;
    }

    private boolean isEdited(@Nullable Form before, String field) {
        return before == null || !typed(field).equals(before.value(field));
    }

    /** A browser sends each line break as CR LF. */
    private String typed(String field) {
        return form.value(field).replace("\r\n", "\n");
    }

    private @Nullable String value() {
        if (form.has(TOMBSTONE) && !typed(VALUE).isEmpty()) {
            throw Refusal.badField(VALUE, "The value has text, but 'Null value' is chosen. Remove one of them.");
        }
        return form.has(TOMBSTONE) ? null : typed(VALUE);
    }

    /** Each line is {@code name: value}. One space after the colon does not belong to the value. */
    private List<Map<String, String>> headers() {
        List<Map<String, String>> headers = new ArrayList<>();
        for (String line : typed(HEADERS).split("\n", -1)) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                headers.add(Map.of(
                        KEY,
                        line.substring(0, colon).strip(),
                        VALUE,
                        line.substring(colon + 1).replaceFirst("^ ", "")));
            } else if (!line.isBlank()) {
                throw Refusal.badField(
                        HEADERS, "Write each header as 'name: value'. This line is wrong: '" + line + "'.");
            }
        }
        return headers;
    }
}
