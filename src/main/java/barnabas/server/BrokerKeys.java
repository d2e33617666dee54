package barnabas.server;

import barnabas.config.BrokerConfigs;
import barnabas.config.LogRows;
import barnabas.config.NodeRows;
import barnabas.config.Settings;
import barnabas.config.TieringRows;
import barnabas.log.CleanerSettings;
import barnabas.server.config.NodeConfig;
import com.typesafe.config.Config;
import java.util.HashMap;
import java.util.Map;

/**
 * The broker's configuration under Kafka's names. Values that equal Kafka's defaults are left out, so that
 * DescribeConfigs shows them as defaults.
 */
final class BrokerKeys {
    private BrokerKeys() {}

    static Map<String, String> of(NodeConfig node) {
        Config file = node.config().getConfig("barnabas");
        Map<String, String> keys = new HashMap<>();
        Settings.ofFile().forEach(setting -> keys.putAll(setting.readForKafka(file)));
        keys.put("log.dirs", node.dataDir().toString());
        String protocol = node.protection().protocol() + "://";
        keys.put("listeners", protocol + node.kafka());
        keys.put("advertised.listeners", protocol + node.advertised());
        keys.put(
                TieringRows.HAS_STORE.requiredBrokerName(),
                Boolean.toString(node.tiering().store() != null));
        if (!node.readsByRack()) {
            keys.keySet().removeAll(NodeRows.REPLICA_SELECTOR.brokerKeys().keySet());
        }
        // In Kafka, all threads share one buffer.
        CleanerSettings cleaner = node.log().cleaner().settings();
        String buffer = Long.toString((long) cleaner.dedupeBufferBytes() * cleaner.threads());
        LogRows.CLEANER_BUFFER_BYTES.brokerKeys().keySet().forEach(name -> keys.put(name, buffer));
        keys.entrySet().removeIf(key -> BrokerConfigs.isDefault(key.getKey(), key.getValue()));
        return Map.copyOf(keys);
    }
}
