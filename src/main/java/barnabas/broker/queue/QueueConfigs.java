package barnabas.broker.queue;

import barnabas.config.BrokerConfigLayers;
import barnabas.config.GroupConfigs;
import barnabas.config.Setting;
import barnabas.config.ShareRows;
import barnabas.config.ShareStart;
import barnabas.metadata.MetadataImage;
import barnabas.model.FeatureLevel;
import barnabas.queue.QueueSettings;
import barnabas.queue.QueueSettings.Start;
import java.util.Map;

/** The settings that the leaders of share partitions use on this broker. Immutable. */
public final class QueueConfigs {
    private final BrokerConfigLayers broker;
    private final int sessionsMax;
    private final long memoryBytesMax;

    /** {@code node} is the node's configuration file, by broker key. */
    public QueueConfigs(Map<String, String> node, long memoryBytesMax) {
        this.broker = new BrokerConfigLayers(Map.of(), Map.of(), node);
        this.sessionsMax = broker.value(ShareRows.SESSIONS);
        this.memoryBytesMax = memoryBytesMax;
    }

    /** The limit for the share sessions of all groups (rule Q2). */
    public int sessionsMax() {
        return sessionsMax;
    }

    /** The limit for open records, delayed records and cached batches (rule Q33). */
    public long memoryBytesMax() {
        return memoryBytesMax;
    }

    /** The settings of a group, whether it exists or not. Each call parses them. */
    public QueueSettings of(MetadataImage image, String group) {
        Map<String, String> own = image.groupConfigs(group);
        String deadLetterTopic = value(own, ShareRows.DEAD_LETTER_TOPIC);
        return new QueueSettings(
                start(value(own, ShareRows.START)),
                value(own, ShareRows.ISOLATION_LEVEL).equals("read_committed"),
                value(own, ShareRows.LOCK_DURATION).toMillis(),
                value(own, ShareRows.DELIVERY_LIMIT),
                value(own, ShareRows.LOCKS),
                value(own, ShareRows.RENEWALS),
                value(own, ShareRows.ORDER).equals("key"),
                value(own, ShareRows.BACKOFF_MS),
                value(own, ShareRows.BACKOFF_MAX_MS),
                value(own, ShareRows.DELAY_MS),
                value(own, ShareRows.DELAY_HEADERS),
                deadLetterTopic.isEmpty() ? null : deadLetterTopic,
                value(own, ShareRows.DEAD_LETTER_COPIES),
                image.featureLevel() >= FeatureLevel.FAILED_RECORDS);
    }

    private <T> T value(Map<String, String> own, Setting<T> setting) {
        return GroupConfigs.value(own, setting, broker);
    }

    private static Start start(String value) {
        return switch (value) {
            case ShareStart.EARLIEST -> new Start.Earliest();
            case ShareStart.LATEST -> new Start.Latest();
            default -> new Start.ByDuration(ShareStart.durationMs(value));
        };
    }
}
