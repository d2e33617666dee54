package barnabas.server.config;

import barnabas.config.ConfigException;
import barnabas.config.KafkaName;
import barnabas.config.Settings;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Apache Kafka's names for a broker's settings, with Kafka's units. Inside {@code barnabas} of a configuration file,
 * each of them can be used in place of ours.
 *
 * <p>HOCON keeps only the later of two settings if the name of one begins with the whole name of the other. Therefore
 * {@code max.connections} and {@code max.connections.per.ip} are {@link #UNUSABLE}, and
 * {@code log.flush.interval.messages}, which would replace our {@code log.flush}, is refused.
 */
public final class KafkaNames {
    public static final List<KafkaName> ALL =
            Settings.ofFile().flatMap(setting -> setting.aliases().stream()).toList();

    /** Only {@link KafkaProperties} translates these. */
    private static final List<KafkaName> UNUSABLE =
            Settings.ofFile().flatMap(setting -> setting.unusable().stream()).toList();

    private static final String SECTION = "barnabas";

    private static final String FLUSH_INTERVAL = "log.flush.interval.messages";

    private KafkaNames() {}

    /** Replaces Kafka's names in a configuration file by ours. */
    static Config translate(Config given) {
        Config translated = given;
        for (KafkaName name : UNUSABLE) {
            if (value(given.root(), name.kafka()) != null) {
                throw new ConfigException("'" + SECTION + "." + name.kafka() + "' cannot be used: write '" + SECTION
                        + "." + name.own() + "'");
            }
        }
        if (value(given.root(), FLUSH_INTERVAL) != null) {
            throw new ConfigException("'" + SECTION + "." + FLUSH_INTERVAL + "' cannot be used: '" + SECTION
                    + ".log.flush' says whether records are flushed before they are acknowledged");
        }
        for (KafkaName name : ALL) {
            ConfigValue value = value(given.root(), name.kafka());
            if (value != null) {
                translated = replaced(translated, name, value);
            }
        }
        return translated;
    }

    private static Config replaced(Config given, KafkaName name, ConfigValue value) {
        if (value(given.root(), name.own()) != null) {
            throw new ConfigException("'" + SECTION + "." + name.kafka() + "' ("
                    + value.origin().description() + ") and '" + SECTION + "." + name.own()
                    + "' are one setting: remove one of them");
        }
        ConfigValue own = ConfigValueFactory.fromAnyRef(name.unit().toConfigValue(String.valueOf(value.unwrapped())))
                .withOrigin(value.origin());
        return without(given, name.kafka()).withValue(SECTION + "." + name.own(), own);
    }

    /** A plain value; null if there is none, or a section. */
    private static @Nullable ConfigValue value(ConfigObject root, String path) {
        ConfigValue value = root.get(SECTION);
        for (String key : ConfigUtil.splitPath(path)) {
            value = value instanceof ConfigObject section ? section.get(key) : null;
        }
        return value == null || value.valueType() == ConfigValueType.OBJECT ? null : value;
    }

    /** Also removes sections that become empty, because they would count as unknown settings. */
    private static Config without(Config given, String path) {
        List<String> keys = ConfigUtil.splitPath(path);
        Config left = given;
        for (int length = keys.size(); length > 0; length--) {
            String part = SECTION + "." + ConfigUtil.joinPath(keys.subList(0, length));
            if (length == keys.size() || left.getObject(part).isEmpty()) {
                left = left.withoutPath(part);
            } else {
                break;
            }
        }
        return left;
    }
}
