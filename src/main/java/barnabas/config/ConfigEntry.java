package barnabas.config;

import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/**
 * A configuration key of a topic, broker or group, as DescribeConfigs returns it.
 *
 * @param value the effective value, or null if there is none
 * @param source where {@code value} comes from
 * @param type PASSWORD for an unknown key: its value could be a secret, so it is not shown
 * @param readOnly whether only the node's configuration file can change the key
 * @param synonyms all places that have a value for the key. The first one has precedence, and its value is
 *     {@code value}
 */
public record ConfigEntry(
        String name,
        @Nullable String value,
        Source source,
        boolean readOnly,
        ConfigDef.Type type,
        String documentation,
        List<Synonym> synonyms) {
    public ConfigEntry {
        synonyms = List.copyOf(synonyms);
    }

    /** False for a key that is only stored, so that tools work. */
    public boolean hasEffect() {
        return !documentation.startsWith("Stored");
    }

    /** Kafka's ConfigSource, in order of precedence. {@link #id} is its number in the protocol. */
    public enum Source {
        GROUP(8),
        TOPIC(1),
        BROKER(2),
        CLUSTER(3),
        NODE(4),
        DEFAULT(5);

        private final byte id;

        Source(int id) {
            this.id = (byte) id;
        }

        public byte id() {
            return id;
        }
    }

    /** A value that applies unless a place before it has one. */
    public record Synonym(String name, @Nullable String value, Source source) {}
}
