package barnabas.released;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the metrics from a text for Prometheus, each with its type and the names of its labels: {@code gauge
 * kafka_topic_partitions{topic}}.
 */
public final class Metrics {
    private static final Pattern TYPE = Pattern.compile("# TYPE (\\S+) (\\S+)");
    private static final Pattern SAMPLE = Pattern.compile("([^{ ]+)(?:\\{(.*)})? \\S+");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");

    private Metrics() {}

    /** Fails for every released metric that the text lacks, or has with another type or other labels. */
    public static void requireReleased(String text) {
        Released.requireAll("metrics.txt", of(text));
    }

    public static Set<String> of(String text) {
        Set<String> metrics = new TreeSet<>();
        Map<String, String> types = new HashMap<>();
        for (String line : text.split("\n", -1)) {
            Matcher type = TYPE.matcher(line);
            Matcher sample = SAMPLE.matcher(line);
            if (type.matches()) {
                types.put(type.group(1), type.group(2));
            } else if (!line.startsWith("#") && sample.matches()) {
                String name = sample.group(1);
                String family = types.containsKey(name) ? name : name.replaceFirst("_(bucket|sum|count)$", "");
                String labels = LABEL.matcher(sample.group(2) == null ? "" : sample.group(2))
                        .results()
                        .map(label -> label.group(1))
                        .sorted()
                        .collect(Collectors.joining(","));
                metrics.add(types.get(family) + " " + name + (labels.isEmpty() ? "" : "{" + labels + "}"));
            }
        }
        return metrics;
    }
}
