package barnabas.server.config;

import com.typesafe.config.ConfigUtil;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of a {@code server.properties} while they are translated, and the translation so far. */
final class KafkaFile {
    /** A line of Kafka's file. */
    record Entry(String key, String value) {
        List<String> list() {
            return split(",");
        }

        List<String> split(String separator) {
            return Stream.of(value.split(separator, -1))
                    .map(String::trim)
                    .filter(element -> !element.isEmpty())
                    .toList();
        }
    }

    private final Map<String, String> given;
    private final Set<String> taken = new HashSet<>();
    private final List<String> lines = new ArrayList<>();
    private final Set<String> notes = new LinkedHashSet<>();

    KafkaFile(Map<String, String> given) {
        this.given = given;
    }

    /** The first of these keys that is set. It overrides the others, so all of them count as translated. */
    Optional<Entry> take(List<String> keys) {
        taken.addAll(keys);
        return keys.stream()
                .filter(given::containsKey)
                .findFirst()
                .map(key -> new Entry(key, given.getOrDefault(key, "")));
    }

    Optional<Entry> take(String key) {
        return take(List.of(key));
    }

    /** What was not taken. */
    SortedMap<String, String> rest() {
        SortedMap<String, String> rest = new TreeMap<>(given);
        rest.keySet().removeAll(taken);
        return rest;
    }

    /**
     * Adds a line to the translation.
     *
     * @param value in HOCON
     * @param source the key in Kafka's file
     */
    void write(String setting, String value, String source) {
        lines.add("  %-45s # %s".formatted(setting + " = " + value, source));
    }

    /** The translation is printed and ends up in logs, so it refers to an environment variable for each password. */
    void writeSecret(String setting, Entry password) {
        String variable = password.key().toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
        write(setting, "${" + variable + "}", password.key());
        note("Set the environment variable " + variable + " to the value of " + password.key() + ".");
    }

    /** Adds what the user has to know or do. */
    void note(String sentence) {
        notes.add(sentence);
    }

    List<String> lines() {
        return List.copyOf(lines);
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    static String plain(String value) {
        return value.matches("-?\\w[\\w-]*") && !value.equals("null") ? value : quoted(value);
    }

    static String quoted(String value) {
        return ConfigUtil.quoteString(value);
    }

    static String list(List<String> values) {
        return values.stream().map(KafkaFile::plain).collect(Collectors.joining(", ", "[", "]"));
    }
}
