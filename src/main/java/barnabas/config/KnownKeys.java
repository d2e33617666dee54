package barnabas.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Finds unknown settings below {@code barnabas} in a user's configuration, and the names that were probably meant. */
public final class KnownKeys {
    /** Akka checks its own settings, so everything below these is left to it. */
    private static final Set<String> UNCHECKED = Set.of("akka", "blocking-dispatcher");

    /** The settings of each listener in {@code kafka.listeners}, whatever its name is. */
    public static final Config LISTENER = ConfigFactory.parseString(
            "host = \"\", port = 0, advertised-host = \"\", advertised-port = 0, insecure = false, protocol = \"\","
                    + " client-certificates = \"\", mechanisms = [],"
                    + " tls { certificate = \"\", key = \"\", key-password = \"\", ca = \"\", ca-password = \"\" }");

    private static final String LISTENERS_PREFIX = "kafka.listeners.";

    private KnownKeys() {}

    /** Throws a {@link ConfigException} for the first unknown setting in a whole configuration. */
    public static void require(ConfigObject given) {
        ConfigObject own = given.get("barnabas") instanceof ConfigObject inner
                ? inner
                : ConfigFactory.empty().root();
        requireInside(given, own);
        require("", own);
    }

    /**
     * Settings beside {@code barnabas} have no effect. If a setting is inside as well, the one outside is a variable of
     * the user.
     */
    private static void requireInside(ConfigObject given, ConfigObject own) {
        Set<String> known = keysBelow("");
        for (Map.Entry<String, ConfigValue> entry : given.entrySet()) {
            String key = entry.getKey();
            if (known.contains(key) && !UNCHECKED.contains(key) && !own.containsKey(key)) {
                throw new ConfigException(
                        "'" + key + "' (" + entry.getValue().origin().description()
                                + ") is outside of 'barnabas'; did you mean 'barnabas." + key + "'?");
            }
        }
    }

    /** @param section empty, or a path that ends with a dot */
    private static void require(String section, ConfigObject given) {
        Set<String> known = keysBelow(section);
        for (Map.Entry<String, ConfigValue> entry : given.entrySet()) {
            if (!known.contains(entry.getKey()) && !section.equals(LISTENERS_PREFIX)) {
                throw new ConfigException(unknown(section, entry, known));
            }
            String inner = section + entry.getKey() + ".";
            if (entry.getValue() instanceof ConfigObject values
                    && (inner.equals(LISTENERS_PREFIX) || !keysBelow(inner).isEmpty())) {
                require(inner, values);
            }
        }
    }

    /** The next parts of all names in a section. There are none below a setting. */
    private static Set<String> keysBelow(String section) {
        if (section.startsWith(LISTENERS_PREFIX)) {
            String inside = section.substring(section.indexOf('.', LISTENERS_PREFIX.length()) + 1);
            ConfigValue values =
                    inside.isEmpty() ? LISTENER.root() : LISTENER.root().get(inside.substring(0, inside.length() - 1));
            return values instanceof ConfigObject names ? names.keySet() : Set.of();
        }
        Set<String> names = new LinkedHashSet<>(section.isEmpty() ? UNCHECKED : Set.of());
        Settings.ofFile()
                .map(Setting::name)
                .filter(name -> name.startsWith(section))
                .map(name -> name.substring(section.length()).split("\\.", 2)[0])
                .forEach(names::add);
        return names;
    }

    private static String unknown(String section, Map.Entry<String, ConfigValue> entry, Collection<String> known) {
        String rest = restOfFirstName(entry.getValue());
        String name = section + entry.getKey() + rest;
        String advice = adviceForKafkasSetting(name)
                .orElseGet(() -> "did you mean 'barnabas." + section + nearest(entry.getKey(), known) + rest + "'?");
        return "unknown setting 'barnabas." + name + "' ("
                + entry.getValue().origin().description() + "); " + advice;
    }

    /** HOCON reads a name with dots as nested sections. This returns the name's further parts, each after a dot. */
    private static String restOfFirstName(ConfigValue value) {
        if (!(value instanceof ConfigObject section) || !section.toConfig().isResolved() || section.isEmpty()) {
            return "";
        }
        String key = Collections.min(section.keySet());
        return "." + key + restOfFirstName(Objects.requireNonNull(section.get(key)));
    }

    /** Empty if Apache Kafka does not have this setting either. */
    private static Optional<String> adviceForKafkasSetting(String name) {
        if (BrokerConfigs.takesEffectAtRunTime(name)) {
            return Optional.of("the file cannot have this setting of Apache Kafka: set it on the running cluster with"
                    + " `barnabas cluster config` or an admin client");
        }
        if (!FixedBrokerKeys.contains(name) && BrokerConfigs.key(name) == null) {
            return Optional.empty();
        }
        if (name.endsWith(".min.isr")) {
            return Optional.of("Barnabas does not need this setting of Apache Kafka, because a majority of the replicas"
                    + " acknowledges each write, also a majority of one: remove it");
        }
        if (name.contains("listener") || name.startsWith("ssl.") || name.startsWith("sasl.")) {
            return Optional.of("in place of this setting of Apache Kafka, Barnabas has the sections 'barnabas.kafka',"
                    + " 'barnabas.kafka.listeners.NAME' and 'barnabas.security'");
        }
        return Optional.of("the file of Barnabas has no setting with this name of Apache Kafka: remove it");
    }

    /** The known name that needs the fewest changes of letters. */
    public static String nearest(String key, Collection<String> known) {
        return known.stream()
                .min((a, b) -> Integer.compare(distance(key, a), distance(key, b)))
                .orElse(key);
    }

    /** The Levenshtein distance, row by row. */
    static int distance(String a, String b) {
        int[] above = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            above[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int[] row = new int[b.length() + 1];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int replaced = above[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, Math.min(above[j], row[j - 1]) + 1);
            }
            above = row;
        }
        return above[b.length()];
    }
}
