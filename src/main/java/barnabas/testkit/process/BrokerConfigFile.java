package barnabas.testkit.process;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The lines of a broker's configuration file. The kit does not parse them, because it depends only on the JDK. */
final class BrokerConfigFile {
    private static final Pattern PREFIX = Pattern.compile("(?m)^\\s*barnabas\\.");

    /** Each default under Kafka's name for it. */
    private final Map<String, String> defaults = new LinkedHashMap<>();

    private final List<String> given = new ArrayList<>();

    /** @param settings one or more, separated by commas or line breaks */
    void add(String settings) {
        given.add(PREFIX.matcher(settings).replaceAll(""));
    }

    void addDefault(String setting, String kafkaName) {
        defaults.put(kafkaName, setting);
    }

    /** A later line overrides an earlier one. But the broker refuses a setting that has both of its names in the file. */
    List<String> lines() {
        Stream<String> applying = defaults.entrySet().stream()
                .filter(byDefault -> given.stream().noneMatch(settings -> settings.contains(byDefault.getKey())))
                .map(Map.Entry::getValue);
        // The brace has a line of its own, because the settings may end with a comment.
        return Stream.concat(applying, given.stream())
                .map(settings -> "barnabas { " + settings + "\n}")
                .toList();
    }
}
