package barnabas.client;

import barnabas.client.net.ConnectionOptions;
import barnabas.client.net.Security;
import barnabas.client.net.SecuritySettings;
import barnabas.records.KafkaClients;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Client settings under their Kafka names, such as {@code client.id}. The definitions of kafka-clients validate them.
 * Immutable.
 */
final class Properties {
    private static final Logger LOG = LoggerFactory.getLogger("barnabas.client");

    /** Also read for producers, although Kafka's producer has no such setting. */
    static final String CREATE_TOPICS = "allow.auto.create.topics";

    private static final Set<String> USED_BY_ALL = Set.of(
            CREATE_TOPICS,
            CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG,
            CommonClientConfigs.CLIENT_ID_CONFIG,
            CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG,
            CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG,
            CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG,
            CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG,
            CommonClientConfigs.RETRY_BACKOFF_MS_CONFIG,
            CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG,
            CommonClientConfigs.METADATA_MAX_AGE_CONFIG);

    private final ConfigDef definitions;
    private final Set<String> used;
    private final Set<String> notRequired;
    private final Map<String, String> given;

    private Properties(ConfigDef definitions, Set<String> used, Set<String> notRequired, Map<String, String> given) {
        this.definitions = definitions;
        this.used = used;
        this.notRequired = notRequired;
        this.given = Map.copyOf(given);
    }

    /** @throws ClientException if the client cannot work with the kafka-clients on the class path */
    static void requireUsableKafkaClients() {
        KafkaClients.refusal().ifPresent(refusal -> {
            throw ClientException.giveUp(refusal, null);
        });
    }

    /**
     * @param definitions of the corresponding Kafka client
     * @param used names that have an effect here, in addition to those of connections
     * @param notRequired settings that Kafka's client requires and this one does not need
     * @param sections HOCON with such names; later sections take precedence
     */
    static Properties of(ConfigDef definitions, Set<String> used, Set<String> notRequired, Config... sections) {
        Map<String, String> given = new HashMap<>();
        for (Config section : sections) {
            // To HOCON, "linger.ms" in quotes is another key than the default linger.ms. It comes last, so it wins.
            section.entrySet().stream()
                    .sorted(Comparator.comparing(entry -> entry.getKey().contains("\"")))
                    .forEach(entry -> given.put(
                            String.join(".", ConfigUtil.splitPath(entry.getKey())),
                            text(entry.getValue().unwrapped())));
        }
        return new Properties(definitions, used, notRequired, given);
    }

    /** A list has commas between its elements, as in Kafka's files. */
    private static String text(Object value) {
        return value instanceof List<?> list
                ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
                : String.valueOf(value);
    }

    Properties with(String name, String value) {
        return with(Map.of(name, value));
    }

    Properties with(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(given);
        all.putAll(more);
        return new Properties(definitions, used, notRequired, all);
    }

    /** The value that was given, or an empty string. */
    String get(String name) {
        return given.getOrDefault(name, "");
    }

    boolean has(String name) {
        return given.containsKey(name);
    }

    Map<String, String> all() {
        return new TreeMap<>(given);
    }

    /** Logs one warning for all settings that have no effect here, even if kafka-clients knows them. */
    private void warnOfUnknown(Set<String> plugins) {
        Set<String> unknown = new TreeSet<>(given.keySet());
        unknown.removeAll(used);
        unknown.removeAll(USED_BY_ALL);
        unknown.removeIf(SecuritySettings::isUsed);
        unknown.removeIf(name -> name.startsWith(AbstractConfig.CONFIG_PROVIDERS_CONFIG));
        unknown.removeAll(plugins);
        if (plugins.stream().anyMatch(name -> !get(name).isBlank())) {
            // A plugin gets all properties, so a name that Kafka does not define may be one of the plugin's.
            unknown.retainAll(definitions.names());
        }
        if (!unknown.isEmpty()) {
            LOG.warn("client properties={} have no effect", unknown);
        }
    }

    /** Rejects settings that would be dangerous to ignore. */
    private void rejectUnsupported() {
        if (given.containsKey(ProducerConfig.TRANSACTIONAL_ID_CONFIG)) {
            throw ClientException.giveUp(
                    "transactional.id is set: pass it to Transactional.sink or Transactional.flow instead", null);
        }
        if (Boolean.parseBoolean(get(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG))) {
            throw ClientException.giveUp("enable.auto.commit is not supported: use a Committer instead", null);
        }
    }

    /**
     * @param plugins the properties whose classes the client creates, if they are set
     * @throws ClientException if a value is invalid, or asks for something that this client does not support
     */
    Parsed parse(Set<String> plugins) {
        rejectUnsupported();
        warnOfUnknown(plugins);
        Map<String, Object> raw = new HashMap<>(given);
        // Plugins loads these classes, and says more exactly what is wrong with one.
        raw.keySet().removeAll(plugins);
        notRequired.forEach(name -> raw.put(name, Object.class));
        if (get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG).isBlank()) {
            throw ClientException.giveUp("bootstrap.servers is not set", null);
        }
        try {
            return new Parsed(definitions.parse(withProvided(raw)));
        } catch (ConfigException bad) {
            throw ClientException.giveUp(String.valueOf(bad.getMessage()), bad);
        }
    }

    /** Replaces references such as {@code ${file:PATH:KEY}} (KIP-421). */
    private Map<String, Object> withProvided(Map<String, Object> raw) {
        return has(AbstractConfig.CONFIG_PROVIDERS_CONFIG)
                ? new AbstractConfig(new ConfigDef(), raw, false).originals()
                : raw;
    }

    /** The values, with the types of Kafka's definitions. */
    record Parsed(Map<String, Object> values) {
        String text(String name) {
            return String.valueOf(values.get(name));
        }

        long number(String name) {
            return ((Number) Objects.requireNonNull(values.get(name), name)).longValue();
        }

        int integer(String name) {
            return Math.toIntExact(number(name));
        }

        boolean flag(String name) {
            return Boolean.TRUE.equals(values.get(name));
        }

        Duration ms(String name) {
            return Duration.ofMillis(number(name));
        }

        ConnectionOptions connection(Config config, boolean createTopics) {
            return new ConnectionOptions(
                    addresses(),
                    text(CommonClientConfigs.CLIENT_ID_CONFIG),
                    ms(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG),
                    ms(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG),
                    ms(CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG),
                    ms(CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG),
                    ms(CommonClientConfigs.RETRY_BACKOFF_MS_CONFIG),
                    ms(CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG),
                    ms(CommonClientConfigs.METADATA_MAX_AGE_CONFIG),
                    config.getDuration("bootstrap-timeout"),
                    config.getDuration("stall-after"),
                    Math.toIntExact(config.getBytes("answer-bytes-max")),
                    security(),
                    createTopics,
                    config.hasPath("addresses") ? addressOverrides(config.getConfig("addresses")) : Map.of());
        }

        private Security security() {
            try {
                return SecuritySettings.of(values);
            } catch (IllegalArgumentException unusable) {
                throw ClientException.giveUp(String.valueOf(unusable.getMessage()), unusable.getCause());
            }
        }

        private static Map<Integer, ConnectionOptions.Address> addressOverrides(Config addresses) {
            Map<Integer, ConnectionOptions.Address> others = new HashMap<>();
            addresses.root().forEach((broker, address) -> {
                String name = "barnabas.client.connection.addresses";
                if (!broker.matches("[0-9]{1,9}")) {
                    throw ClientException.giveUp(name + " has broker=" + broker + ", which is not a number", null);
                }
                others.put(Integer.parseInt(broker), address(name, address.unwrapped()));
            });
            return others;
        }

        private List<?> list(String name) {
            return (List<?>) Objects.requireNonNull(values.get(name), name);
        }

        private List<ConnectionOptions.Address> addresses() {
            List<ConnectionOptions.Address> addresses = new ArrayList<>();
            for (Object address : list(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG)) {
                addresses.add(address(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, address));
            }
            return addresses;
        }

        private static ConnectionOptions.Address address(String setting, Object address) {
            try {
                return ConnectionOptions.Address.parse(setting, address.toString());
            } catch (IllegalArgumentException invalid) {
                throw ClientException.giveUp(String.valueOf(invalid.getMessage()), null);
            }
        }
    }
}
