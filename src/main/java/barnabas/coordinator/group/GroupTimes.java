package barnabas.coordinator.group;

import barnabas.config.GroupConfigs;
import barnabas.config.GroupRows;
import barnabas.config.ShareRows;
import barnabas.group.ConsumerSettings;
import barnabas.group.GroupSettings;
import barnabas.metadata.MetadataImage;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.GroupType;

/**
 * Returns the current settings of each consumer group and share group: the broker's settings, except for the times
 * that were set for this group.
 */
record GroupTimes(GroupSettings settings, Supplier<MetadataImage> image)
        implements BiFunction<GroupType, String, ConsumerSettings> {
    @Override
    public ConsumerSettings apply(GroupType type, String group) {
        ConsumerSettings broker = settings.of(type);
        Map<String, String> own = image.get().groupConfigs(group);
        boolean isShare = type == GroupType.SHARE;
        return own.isEmpty()
                ? broker
                : broker.with(
                        GroupConfigs.time(
                                own,
                                isShare ? ShareRows.SESSION_TIMEOUT : GroupRows.CONSUMER_SESSION_TIMEOUT,
                                broker.sessionTimeout()),
                        GroupConfigs.time(
                                own,
                                isShare ? ShareRows.HEARTBEAT_INTERVAL : GroupRows.CONSUMER_HEARTBEAT_INTERVAL,
                                broker.heartbeatInterval()));
    }
}
