package barnabas.server;

import barnabas.config.BrokerConfigs;
import barnabas.config.BrokerSettings;
import barnabas.gateway.Gateway;
import barnabas.log.CleanerSettings;
import barnabas.log.LogCleaner;
import barnabas.metadata.MetadataImage;
import barnabas.model.BrokerId;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Applies the broker settings that operators change while the broker runs. Thread-safe. */
final class RunTimeSettings {
    private static final int CLEANER_BUFFER_MAX = Integer.MAX_VALUE - 64;

    private final BrokerId self;
    private final Map<String, String> brokerKeys;
    private final LogCleaner cleaner;
    private List<Gateway> listeners = List.of();
    private volatile BrokerSettings settings;
    private HostAddresses limitedHosts = new HostAddresses(Set.of(), () -> {});

    /** @param brokerKeys the node's configuration file, by broker key */
    RunTimeSettings(BrokerId self, Map<String, String> brokerKeys, LogCleaner cleaner) {
        this.self = self;
        this.brokerKeys = brokerKeys;
        this.cleaner = cleaner;
        this.settings = BrokerConfigs.settings(MetadataImage.EMPTY.configLayers(self, brokerKeys));
    }

    /** Applies the settings in a metadata image. Call this with each newer image. */
    synchronized void apply(MetadataImage image) {
        BrokerSettings newer = BrokerConfigs.settings(image.configLayers(self, brokerKeys));
        if (!newer.cleaner().equals(settings.cleaner())) {
            cleaner.reconfigure(cleanerSettings(newer.cleaner()));
        }
        Set<String> hosts = newer.connectionsPerHost().keySet();
        if (!hosts.equals(settings.connectionsPerHost().keySet())) {
            limitedHosts.close();
            limitedHosts = new HostAddresses(hosts, this::limitConnections);
        }
        settings = newer;
        limitConnections();
    }

    private static CleanerSettings cleanerSettings(BrokerSettings.Cleaner wanted) {
        long buffer = wanted.bufferBytes() / wanted.threads();
        return new CleanerSettings(
                wanted.threads(),
                (int) Math.max(CleanerSettings.DEDUPE_BUFFER_BYTES_MIN, Math.min(CLEANER_BUFFER_MAX, buffer)),
                wanted.bytesPerSecond());
    }

    /** Applies the connection limits to these listeners, now and after each change. */
    synchronized void setListeners(List<Gateway> bound) {
        listeners = List.copyOf(bound);
        limitConnections();
    }

    private synchronized void limitConnections() {
        Map<InetAddress, Integer> overrides = limitedHosts.byAddress(settings.connectionsPerHost());
        listeners.forEach(
                listener -> listener.limitConnections(settings.connections(), settings.connectionsPerIp(), overrides));
    }

    /** Ends the lookups of names. */
    synchronized void stop() {
        limitedHosts.close();
    }

    Duration cleanerInterval() {
        return settings.cleanerInterval();
    }

    Duration producerAge() {
        return settings.producerAge();
    }
}
