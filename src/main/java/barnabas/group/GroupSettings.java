package barnabas.group;

import java.time.Duration;
import org.apache.kafka.common.GroupType;

/**
 * Limits and times of groups. The configuration has them under Kafka's names ({@code group.*},
 * {@code offsets.retention.minutes}, {@code offset.metadata.max.bytes}).
 *
 * @param heartbeatWait how long the response to a classic member's heartbeat may wait for news, if the client tolerates
 *     that. With zero it never waits, as in Kafka
 * @param maxSize the largest number of members in a group
 * @param offsetMetadataMax how many characters a client may store with an offset
 */
public record GroupSettings(
        Duration sessionTimeoutMin,
        Duration sessionTimeoutMax,
        InitialDelay initialDelay,
        Duration heartbeatWait,
        int maxSize,
        int offsetMetadataMax,
        Duration offsetsRetention,
        ConsumerSettings consumer,
        ConsumerSettings share) {
    public static final GroupSettings DEFAULTS = new GroupSettings(
            Duration.ofSeconds(6),
            Duration.ofMinutes(30),
            InitialDelay.DEFAULT,
            Duration.ofMillis(2500),
            Integer.MAX_VALUE,
            4096,
            Duration.ofDays(7),
            ConsumerSettings.DEFAULTS,
            ConsumerSettings.SHARE_DEFAULTS);

    /** The broker's settings for the members of consumer groups or share groups. */
    public ConsumerSettings of(GroupType type) {
        return type == GroupType.SHARE ? share : consumer;
    }
}
