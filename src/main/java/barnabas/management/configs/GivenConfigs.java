package barnabas.management.configs;

import barnabas.config.DoubtfulTimes;
import barnabas.config.Units;
import barnabas.management.http.Refusal;
import barnabas.metadata.ConfigChanges;
import barnabas.model.Outcome;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.jspecify.annotations.Nullable;

/**
 * The settings in the body of a request.
 *
 * @param values as Kafka's tools write them. Null returns a setting to its default
 * @param doubts a sentence for each value that probably does not mean what the user thinks
 */
public record GivenConfigs(Map<String, @Nullable String> values, List<String> doubts) {

    /**
     * Reads an object such as {@code {"retention.ms":"7d"}}.
     *
     * @param keys returns null for a name that is not known
     * @throws Refusal if a name is not known, or a value cannot be read
     */
    public static GivenConfigs parse(JsonNode given, Function<String, @Nullable ConfigKey> keys) {
        Map<String, @Nullable String> values = new TreeMap<>();
        Map<String, String> typed = new TreeMap<>();
        for (Map.Entry<String, JsonNode> config : given.properties()) {
            String name = config.getKey();
            // The controller would remove any name without complaint, so a typing error would change nothing.
            if (config.getValue().isNull() && keys.apply(name) == null) {
                throw Refusal.badField(name, "There is no setting " + name + ".");
            }
            values.put(name, config.getValue().isNull() ? null : value(name, config.getValue()));
            typed.put(name, config.getValue().asText());
        }
        return new GivenConfigs(
                values, DoubtfulTimes.retentionWithoutUnit(typed).stream().toList());
    }

    private static String value(String name, JsonNode value) {
        if (value.isContainerNode()) {
            throw Refusal.badField(
                    name,
                    "The value of " + name + " must be a text or a number. Write a list as one text with commas.");
        }
        try {
            return Units.toKafka(name, value.asText());
        } catch (IllegalArgumentException e) {
            throw Refusal.badField(name, name + ": " + e.getMessage() + ".");
        }
    }

    /** Those that are not to have their defaults. */
    public Map<String, String> set() {
        Map<String, String> set = new TreeMap<>();
        values.forEach((name, value) -> {
            if (value != null) {
                set.put(name, value);
            }
        });
        return set;
    }

    /** The settings that a topic or the cluster has after these changes. */
    Map<String, String> appliedTo(Map<String, String> present) {
        Map<String, String> after = new TreeMap<>(present);
        after.keySet().removeAll(values.keySet());
        after.putAll(set());
        return after;
    }

    List<ConfigChanges.Change> changes() {
        List<ConfigChanges.Change> changes = new ArrayList<>();
        values.forEach((name, value) -> changes.add(
                new ConfigChanges.Change(name, value == null ? ConfigChanges.Op.DELETE : ConfigChanges.Op.SET, value)));
        return changes;
    }

    /** The first of these settings that a refusal names, or null. Kafka's errors have no field for it. */
    public @Nullable String namedIn(Outcome outcome) {
        return Stream.of(String.valueOf(outcome.message()).split("\\.?([^\\w.]+|$)"))
                .filter(values::containsKey)
                .findFirst()
                .orElse(null);
    }
}
