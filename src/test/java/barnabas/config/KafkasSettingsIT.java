package barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.Outcome;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.junit.jupiter.api.Test;

/**
 * Each setting that Apache Kafka defines works, is refused, or is listed as harmless in the manual. So a new version of
 * Kafka cannot bring a guard that is accepted and ignored. The definitions come from the jars of its broker.
 */
class KafkasSettingsIT {
    private static final Path JARS = Path.of(System.getProperty("barnabas.kafka-tools", "target/kafka-tools"));
    private static final BrokerConfigLayers DEFAULTS = new BrokerConfigLayers(Map.of(), Map.of(), Map.of());
    private static final List<String> VALUES = List.of("true", "false", "1", "0.5", "60000", "1048576", "text");

    @Test
    void whatIsAcceptedWithoutAnEffectIsListedAsHarmless() throws Exception {
        Set<String> ignored = new TreeSet<>();
        try (URLClassLoader kafka = new URLClassLoader(jars(), getClass().getClassLoader())) {
            ignored.addAll(ignored(
                    definitions(kafka, "org.apache.kafka.server.config.AbstractKafkaConfig", "CONFIG_DEF"),
                    ConfigDescriptions.broker(DEFAULTS),
                    BrokerConfigs::validate));
            ConfigDef onlyWhileRunning = (ConfigDef) kafka.loadClass("org.apache.kafka.server.config.QuotaConfig")
                    .getMethod("brokerQuotaConfigs")
                    .invoke(null);
            ignored.addAll(ignored(
                    onlyWhileRunning.configKeys().values(),
                    ConfigDescriptions.broker(DEFAULTS),
                    BrokerConfigs::validate));
            ignored.addAll(ignored(
                    definitions(kafka, "org.apache.kafka.storage.internals.log.LogConfig", "CONFIG"),
                    ConfigDescriptions.topic(Map.of(), DEFAULTS),
                    TopicConfigs::validate));
            ignored.addAll(ignored(
                    definitions(kafka, "org.apache.kafka.coordinator.group.GroupConfig", "CONFIG_DEF"),
                    ConfigDescriptions.group(Map.of(), Map.of()),
                    configs -> GroupConfigs.validate(configs, DEFAULTS)));
        }

        assertThat(ignored).containsExactlyInAnyOrderElementsOf(harmless());
    }

    private static URL[] jars() throws Exception {
        List<URL> jars = new ArrayList<>();
        try (Stream<Path> files = Files.list(JARS)) {
            for (Path jar : files.toList()) {
                jars.add(jar.toUri().toURL());
            }
        }
        return jars.toArray(URL[]::new);
    }

    private static Collection<ConfigKey> definitions(ClassLoader kafka, String className, String fieldName)
            throws ReflectiveOperationException {
        Field field = kafka.loadClass(className).getDeclaredField(fieldName);
        field.setAccessible(true);
        Collection<ConfigKey> keys = ((ConfigDef) field.get(null)).configKeys().values();
        assertThat(keys).as(className).hasSizeGreaterThan(20);
        return keys;
    }

    /** The names that have no effect here, and for which another value than Kafka's default is accepted. */
    private static List<String> ignored(
            Collection<ConfigKey> ofKafka, List<ConfigEntry> ours, Function<Map<String, String>, Outcome> validate) {
        Set<String> working = ours.stream()
                .filter(entry -> entry.hasEffect() && !entry.readOnly())
                .map(ConfigEntry::name)
                .collect(Collectors.toSet());
        return ofKafka.stream()
                .filter(key -> !working.contains(key.name))
                .filter(key -> VALUES.stream()
                        .filter(value -> !value.equals(String.valueOf(key.defaultValue)))
                        .anyMatch(
                                value -> validate.apply(Map.of(key.name, value)).succeeded()))
                .map(key -> key.name)
                .toList();
    }

    /** The names in the rows of the manual's table that give a reason. */
    private static List<String> harmless() throws Exception {
        String section = Files.readString(Path.of("docs/reference/compatibility.md"))
                .split("## Settings without an effect")[1]
                .split("\n## ")[0];
        return Pattern.compile("(?m)^\\| (`[^|]+`) \\| \\w[^|]+\\. \\|$")
                .matcher(section)
                .results()
                .flatMap(row -> Stream.of(row.group(1).replace("`", "").split(", ")))
                .toList();
    }
}
