package barnabas.metadata;

import barnabas.config.BrokerConfigLayers;
import barnabas.config.RecordLosses;
import barnabas.config.TopicConfigs;
import barnabas.config.TopicSettings;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/** Keeps the records of a stopped or paused copy, which may be the only ones that are left (rule Y27). */
public final class HeldCopies {
    public static final Map<String, @Nullable String> UNLIMITED_RETENTION =
            Map.of(TopicConfig.RETENTION_MS_CONFIG, "-1", TopicConfig.RETENTION_BYTES_CONFIG, "-1");

    private HeldCopies() {}

    /** Whether this topic is a copy that is paused, or that has a stopped partition. */
    public static boolean isHeld(MetadataImage image, TopicImage topic) {
        MirroredTopic origin = topic.origin();
        if (origin == null || !topic.isMirrored()) {
            return false;
        }
        MirrorImage mirror = image.mirrors().get(origin.mirror());
        return !origin.stops().isEmpty() || (mirror != null && mirror.isPaused());
    }

    /** Whether a user may change this setting here, although it comes from the source. */
    static boolean mayChange(MetadataImage image, TopicImage topic, String key) {
        return UNLIMITED_RETENTION.containsKey(key) && isHeld(image, topic);
    }

    /** Those of the source's changes that the topic takes now. For a held copy, they delete no record that it would keep without them. */
    public static Map<String, @Nullable String> taken(
            MetadataImage image, TopicImage topic, Map<String, @Nullable String> changes, BrokerConfigLayers defaults) {
        if (!isHeld(image, topic)) {
            return changes;
        }
        TopicSettings before = TopicConfigs.settings(topic.configs(), defaults);
        Map<String, @Nullable String> taken = new TreeMap<>();
        new TreeMap<>(changes).forEach((key, value) -> {
            taken.put(key, value);
            TopicSettings after = TopicConfigs.settings(MetadataImage.merged(topic.configs(), taken), defaults);
            boolean dropsTombstones = after.cleanup().compacts()
                    && after.compaction().deleteRetentionMs()
                            < before.compaction().deleteRetentionMs();
            if (dropsTombstones || new RecordLosses(before, after).arePossible()) {
                taken.remove(key);
            }
        });
        return taken;
    }
}
