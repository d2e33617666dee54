package barnabas.mirror;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.TopicConfig;

/**
 * The settings of a topic or a group at the source.
 *
 * @param values all that are in effect, also the defaults
 * @param explicit the names of those that are set for the topic or the group itself
 * @param changed the names of those that somebody has set there at all, also for the brokers
 */
public record SourceSettings(Map<String, String> values, Set<String> explicit, Set<String> changed) {
    /** Apache Kafka has replaced this with a limit for each direction in 3.6, and has removed it in 4.0. */
    private static final String TIMESTAMP_DIFFERENCE = "message.timestamp.difference.max.ms";

    private static final String UNLIMITED = String.valueOf(Long.MAX_VALUE);

    /** The same under today's names. Where a source has both names, the old one counts unless the new one has a limit. */
    SourceSettings translated() {
        String difference = values.get(TIMESTAMP_DIFFERENCE);
        if (difference == null) {
            return this;
        }
        SourceSettings result =
                new SourceSettings(new HashMap<>(values), new HashSet<>(explicit), new HashSet<>(changed));
        result.values.remove(TIMESTAMP_DIFFERENCE);
        result.changed.remove(TIMESTAMP_DIFFERENCE);
        boolean isExplicit = result.explicit.remove(TIMESTAMP_DIFFERENCE);
        for (String name : List.of(
                TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG,
                TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG)) {
            if (values.getOrDefault(name, UNLIMITED).equals(UNLIMITED)) {
                result.values.put(name, difference);
                if (isExplicit) {
                    result.explicit.add(name);
                }
            }
        }
        return result;
    }
}
