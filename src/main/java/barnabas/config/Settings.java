package barnabas.config;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.jspecify.annotations.Nullable;

/** All settings. Each is declared once, in a row of one of the classes below. */
public final class Settings {
    public static final List<Setting<?>> ALL = Stream.of(
                    NodeRows.all(),
                    TlsRows.all(),
                    AccessRows.all(),
                    ManagementRows.all(),
                    TopicRows.all(),
                    LogRows.all(),
                    LimitRows.all(),
                    GroupRows.all(),
                    ShareRows.all(),
                    TransactionRows.all(),
                    BalanceRows.all(),
                    TieringRows.all(),
                    SchemaRows.all(),
                    MirrorRows.all(),
                    StoredRows.all())
            .flatMap(Collection::stream)
            .toList();

    /** The settings of a broker by their names in Kafka's tools, in alphabetical order. */
    static final Map<String, Setting<?>> OF_BROKER =
            byName(setting -> setting.brokerKeys().keySet());

    /** The same for the settings of a topic. */
    static final Map<String, Setting<?>> OF_TOPIC = byName(setting -> name(setting.topicKey()));

    /** The same for the settings of a group. */
    static final Map<String, Setting<?>> OF_GROUP = byName(setting -> name(setting.groupKey()));

    private Settings() {}

    /** The settings that a configuration file can have. */
    public static Stream<Setting<?>> ofFile() {
        return ALL.stream().filter(setting -> !setting.name().isEmpty());
    }

    /** Whether this key of a broker, topic or group belongs to share groups, which need a feature level (rule Q1). */
    public static boolean isOfShareGroups(String key) {
        return isAmong(ShareRows.all(), key);
    }

    /** Whether this key of a broker or topic belongs to the balancer, which needs a feature level (rule W1). */
    public static boolean isOfBalancer(String key) {
        return isAmong(BalanceRows.all(), key);
    }

    private static boolean isAmong(List<Setting<?>> rows, String key) {
        return Stream.of(OF_BROKER, OF_TOPIC, OF_GROUP)
                .map(names -> names.get(key))
                .filter(Objects::nonNull)
                .anyMatch(rows::contains);
    }

    private static Collection<String> name(@Nullable ConfigKey key) {
        return key == null ? List.of() : List.of(key.name);
    }

    private static Map<String, Setting<?>> byName(Function<Setting<?>, Collection<String>> names) {
        Map<String, Setting<?>> settings = new TreeMap<>();
        ALL.forEach(setting -> names.apply(setting).forEach(name -> settings.put(name, setting)));
        return Collections.unmodifiableMap(settings);
    }
}
