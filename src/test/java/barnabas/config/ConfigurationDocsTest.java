package barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Each row of {@link Settings}, each setting of {@code application.conf} and each row of {@code
 * docs/reference/broker-settings.md} has its counterparts. A failure lists what is missing or differs.
 */
class ConfigurationDocsTest {
    /** A row of the manual: the setting, Kafka's names in brackets, the default, the rest. */
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `([a-z0-9.-]+)`(?: \\(([^)]*)\\))? \\| (?:`([^`]*)` |[^|`]*)\\|(.*)\\|$");

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern VARIABLE = Pattern.compile("BARNABAS_[A-Z0-9_]+");

    /** The manual describes their defaults, which are other settings. */
    private static final Set<String> DERIVED = Set.of("cluster.seeds", "cluster.voters");

    private static final Map<String, MatchResult> MANUAL = new TreeMap<>();
    private static final Map<String, Setting<?>> SETTINGS = new TreeMap<>();
    private static final Config FILE = ConfigFactory.parseResources("application.conf");
    private static Config defaults;

    @BeforeAll
    static void read() throws IOException {
        // The settings of the cluster have no counterpart in the configuration file.
        ROW.matcher(Files.readString(Path.of("docs/reference/broker-settings.md"))
                        .replaceAll("(?m)^\\| setting of the cluster (.+\n)+", ""))
                .results()
                .forEach(row -> assertThat(MANUAL.put(row.group(1), row))
                        .as(row.group(1))
                        .isNull());
        Settings.ofFile()
                .forEach(setting -> assertThat(SETTINGS.put(setting.name(), setting))
                        .as(setting.name())
                        .isNull());
        defaults = FILE.resolve().getConfig("barnabas").withoutPath("akka").withoutPath("blocking-dispatcher");
    }

    @Test
    void theFileWithTheDefaultsHasEachSettingWithItsDefault() {
        Map<String, String> inFile = new TreeMap<>(
                Map.of("kafka.listeners", value("kafka.listeners"), "security.users", value("security.users")));
        defaults.entrySet().forEach(entry -> inFile.put(entry.getKey(), value(entry.getKey())));

        Map<String, String> declared = new TreeMap<>();
        SETTINGS.forEach(
                (name, setting) -> declared.put(name, setting.byDefault().toString()));
        assertThat(inFile).containsExactlyEntriesOf(declared);
    }

    private static String value(String name) {
        Setting<?> setting = SETTINGS.get(name);
        return setting == null ? "not declared" : setting.read(defaults).toString();
    }

    @Test
    void everySettingIsListedWithItsDefault() {
        Map<String, String> shown = new TreeMap<>();
        MANUAL.forEach((name, row) -> shown.put(name, DERIVED.contains(name) ? "" : text(row.group(3))));
        Map<String, String> set = new TreeMap<>(Map.of("kafka.listeners", "", "security.users", ""));
        defaults.entrySet()
                .forEach(setting ->
                        set.put(setting.getKey(), DERIVED.contains(setting.getKey()) ? "" : text(setting.getValue())));
        assertThat(shown).containsExactlyEntriesOf(set);
    }

    private static String text(String written) {
        return written == null ? "" : written;
    }

    private static String text(ConfigValue value) {
        return value.unwrapped() instanceof List<?> list
                ? list.stream().map(Object::toString).collect(Collectors.joining(", "))
                : value.unwrapped().toString();
    }

    @Test
    void theManualExplainsEachSetting() {
        Map<String, String> declared = new TreeMap<>();
        SETTINGS.keySet().forEach(name -> declared.put(name, explanation(name)));

        Map<String, String> explained = new TreeMap<>();
        MANUAL.forEach((name, row) -> {
            String text = row.group(4).trim().replace("`", "");
            explained.put(name, text.startsWith(explanation(name)) ? explanation(name) : text);
        });
        assertThat(explained).containsExactlyEntriesOf(declared);
    }

    private static String explanation(String name) {
        Setting<?> setting = SETTINGS.get(name);
        return setting == null ? "not declared" : setting.explanation().replace("`", "");
    }

    @Test
    void kafkasNamesAreListed() {
        Map<String, Set<String>> shown = new TreeMap<>();
        MANUAL.forEach((name, row) -> shown.put(name, row.group(2) == null ? Set.of() : found(CODE, row.group(2), 1)));
        Map<String, Set<String>> declared = new TreeMap<>();
        SETTINGS.forEach((name, setting) -> declared.put(
                name, setting.aliases().stream().map(KafkaName::kafka).collect(Collectors.toCollection(TreeSet::new))));
        assertThat(shown).isEqualTo(declared);
    }

    @Test
    void environmentVariablesAreListedAndHaveAnEffect() throws IOException {
        Map<String, Set<String>> declared = new TreeMap<>();
        SETTINGS.forEach((name, setting) -> declared.put(name, new TreeSet<>(setting.variables())));

        Map<String, Set<String>> shown = new TreeMap<>();
        MANUAL.forEach((name, row) -> shown.put(name, found(VARIABLE, row.group(4), 0)));
        assertThat(shown).isEqualTo(declared);

        Map<String, Set<String>> inFile = new TreeMap<>();
        SETTINGS.keySet().forEach(name -> inFile.put(name, new TreeSet<>()));
        for (String variable : found(VARIABLE, Files.readString(Path.of("src/main/resources/application.conf")), 0)) {
            set(variable)
                    .forEach(name -> inFile.computeIfAbsent(name, added -> new TreeSet<>())
                            .add(variable));
        }
        assertThat(inFile).isEqualTo(declared);
    }

    /** The settings that a variable sets, apart from the defaults that follow from them. */
    private static Collection<String> set(String variable) {
        ConfigValue mark = ConfigValueFactory.fromAnyRef("set by " + variable);
        return FILE.withValue(ConfigUtil.joinPath(variable), mark).resolve().getConfig("barnabas").entrySet().stream()
                .filter(entry -> entry.getValue().equals(mark))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Set<String> found(Pattern pattern, String text, int group) {
        return pattern.matcher(text)
                .results()
                .map(match -> match.group(group))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
