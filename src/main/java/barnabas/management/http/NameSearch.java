package barnabas.management.http;

import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/** Finds the names that contain a text, in any case. */
public record NameSearch(String text) implements Predicate<String> {
    public NameSearch {
        text = text.strip().toLowerCase(Locale.ROOT);
    }

    /** From the parameter {@code contains}. Without it, all names are found. */
    public static NameSearch of(Map<String, String> parameters) {
        return new NameSearch(parameters.getOrDefault("contains", ""));
    }

    @Override
    public boolean test(String name) {
        return name.toLowerCase(Locale.ROOT).contains(text);
    }
}
