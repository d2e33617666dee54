package barnabas.coordinator.group;

import barnabas.config.GroupConfigs;
import barnabas.config.GroupRows;
import barnabas.group.ConsumerSettings;
import barnabas.metadata.MetadataImage;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Returns the current settings of each consumer group: the broker's settings, except for the times that were set for
 * this group.
 */
record GroupTimes(ConsumerSettings broker, Supplier<MetadataImage> image)
        implements Function<String, ConsumerSettings> {
    @Override
    public ConsumerSettings apply(String group) {
        Map<String, String> own = image.get().groupConfigs(group);
        return own.isEmpty()
                ? broker
                : broker.with(
                        GroupConfigs.time(own, GroupRows.CONSUMER_SESSION_TIMEOUT, broker.sessionTimeout()),
                        GroupConfigs.time(own, GroupRows.CONSUMER_HEARTBEAT_INTERVAL, broker.heartbeatInterval()));
    }
}
