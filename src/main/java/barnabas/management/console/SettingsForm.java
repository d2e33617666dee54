package barnabas.management.console;

import barnabas.config.Units;
import barnabas.management.http.Api;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The fields for the settings of a topic or group. An empty field stands for the default. Each field has a hidden one
 * with its former value, so that saving does not undo what somebody else has changed meanwhile.
 */
final class SettingsForm {
    private static final String FORMER = "former:";

    /** Stands for a value that is set and empty. */
    private static final String EMPTY_VALUE = "\"\"";

    /** Only lists of throttled replicas are longer. They would make the form too large. */
    private static final int EDITABLE_CHARS_MAX = 1024;

    private SettingsForm() {}

    /**
     * The rows of the form: {@code first} has the settings that are common, set, or entered, and {@code others} the
     * rest of those with an effect.
     *
     * @param answer a response with {@code configs}
     */
    static Map<String, List<Map<String, @Nullable Object>>> rows(
            Api.Answer answer, Predicate<String> shown, Predicate<String> common, Form form) {
        List<Map<String, @Nullable Object>> first = new ArrayList<>();
        List<Map<String, @Nullable Object>> others = new ArrayList<>();
        for (JsonNode config : answer.tree().path("configs")) {
            String name = config.path("name").asText();
            boolean isSet = config.hasNonNull("value") || !form.text(name).isEmpty() || form.isWrong(name);
            if (isSet || (shown.test(name) && config.path("hasEffect").asBoolean())) {
                (isSet || common.test(name) ? first : others).add(row(name, config, form));
            }
        }
        return Map.of("first", first, "others", others);
    }

    private static Map<String, @Nullable Object> row(String name, JsonNode config, Form form) {
        String present =
                config.hasNonNull("value") ? text(name, config.get("value").asText()) : "";
        boolean wasSent = form.has(FORMER + name);
        Map<String, @Nullable Object> row = new HashMap<>();
        row.put("name", name);
        row.put("meaning", config.path("meaning").asText());
        row.put(
                "byDefault",
                config.hasNonNull("defaultValue")
                        ? Units.withUnit(name, config.get("defaultValue").asText())
                        : null);
        row.put("value", wasSent ? form.value(name) : present);
        row.put("former", wasSent ? form.value(FORMER + name) : present);
        row.put("editable", present.length() <= EDITABLE_CHARS_MAX);
        return row;
    }

    private static String text(String name, String value) {
        return value.isEmpty() ? EMPTY_VALUE : Units.withUnit(name, value);
    }

    /** The settings that the user has changed, for the field {@code configs} of a request. */
    static Map<String, @Nullable String> changes(Form form) {
        Map<String, @Nullable String> changes = new TreeMap<>();
        for (String name : form.values().keySet()) {
            String value = form.text(name);
            if (form.has(FORMER + name) && !value.equals(form.text(FORMER + name))) {
                changes.put(name, value.isEmpty() ? null : value.equals(EMPTY_VALUE) ? "" : value);
            }
        }
        return changes;
    }

    /** The changed settings with their units, so that the user sees what a bare number means. */
    static Map<String, String> describeChanges(Form form) {
        Map<String, String> described = new TreeMap<>();
        changes(form)
                .forEach((name, value) ->
                        described.put(name, value == null ? "the default" : text(name, Units.toKafka(name, value))));
        return described;
    }
}
