package barnabas.server;

import barnabas.broker.MetadataCache;
import barnabas.config.BrokerConfigLayers;
import barnabas.config.TopicConfigs;
import barnabas.config.TopicSettings;
import barnabas.metadata.TieringConfigs;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The effective settings of topics, from their own and this broker's configuration. The last result is kept, because
 * thousands of partitions in a row mostly have equal settings, which they then share. Thread-safe.
 */
final class EffectiveTopicSettings {
    private record Layered(Map<String, String> topic, BrokerConfigLayers broker, TopicSettings settings) {}

    private final MetadataCache cache;
    private final BrokerId self;
    private final Map<String, String> brokerKeys;
    private volatile @Nullable Layered newest;

    /** @param brokerKeys the settings in the broker's configuration file, by Kafka's names */
    EffectiveTopicSettings(MetadataCache cache, BrokerId self, Map<String, String> brokerKeys) {
        this.cache = cache;
        this.self = self;
        this.brokerKeys = brokerKeys;
    }

    TopicSettings of(PartitionId id) {
        if (id.equals(PartitionId.METADATA)) {
            return MetadataLogSettings.SETTINGS;
        }
        TopicImage topic = cache.image().topic(id.topicId());
        return layered(topic == null ? Map.of() : topic.configs());
    }

    TopicSettings of(TopicImage topic) {
        return layered(topic.configs());
    }

    private TopicSettings layered(Map<String, String> configs) {
        Map<String, String> topic = TieringConfigs.inForce(cache.image(), configs);
        BrokerConfigLayers broker = cache.image().configLayers(self, brokerKeys);
        Layered known = newest;
        if (known == null || !known.topic().equals(topic) || !known.broker().equals(broker)) {
            known = new Layered(topic, broker, TopicConfigs.settings(topic, broker));
            newest = known;
        }
        return known.settings();
    }
}
