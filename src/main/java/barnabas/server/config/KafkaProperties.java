package barnabas.server.config;

import barnabas.config.BrokerConfigs;
import barnabas.config.KafkaName;
import barnabas.config.KafkaUnit;
import barnabas.config.LimitRows;
import barnabas.config.LogRows;
import barnabas.config.NodeRows;
import barnabas.config.Setting;
import barnabas.config.Settings;
import barnabas.input.SavedText;
import barnabas.input.ShellWords;
import barnabas.server.config.KafkaFile.Entry;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognizes a {@code server.properties} of Apache Kafka, and says what to write for Barnabas. */
final class KafkaProperties {
    private static final List<String> KAFKA_ONLY_KEYS =
            List.of("process.roles", "zookeeper.connect", "listeners", "log.dirs", "node.id", "broker.id");

    /** In Kafka, a negative time turns this timeout off. */
    private static final String NEVER_IDLE = "3650d";

    private KafkaProperties() {}

    /** What to write instead. Empty if the content is not that of such a file. */
    static Optional<String> explain(byte[] content) {
        return explain(content, KafkaProperties::ownHost);
    }

    /** @param ownHost the name of this machine */
    static Optional<String> explain(byte[] content, Supplier<String> ownHost) {
        Map<String, String> given = read(content);
        // Our section can follow a quote or the brace of JSON.
        boolean ours = given.keySet().stream().anyMatch(key -> key.matches("\\W*(barnabas.*|\\{.*)"));
        if (ours || KAFKA_ONLY_KEYS.stream().noneMatch(given::containsKey)) {
            return Optional.empty();
        }
        KafkaFile file = new KafkaFile(given);
        if (file.take("process.roles").map(Entry::list).equals(Optional.of(List.of("controller")))) {
            return Optional.of("it configures a controller of Apache Kafka. Barnabas has no separate controllers: the"
                    + " brokers in cluster.voters do their work. Start with the file of a broker to see its"
                    + " translation.");
        }
        Settings.ofFile().forEach(setting -> translate(setting, file));
        new ListenerTranslation(file, ownHost).translate();
        if (file.take("config.providers").isPresent()) {
            file.note("Barnabas has no config.providers. Replace each \"${provider:...}\" by its value, or by"
                    + " ${VARIABLE} for an environment variable.");
        }
        noteRest(file);
        file.note("For a cluster of several brokers, also set cluster.host, cluster.seeds and cluster.voters, and"
                + " create certificates for their connections with `barnabas certs`.");
        return Optional.of("it configures Apache Kafka. For Barnabas, write this into a file:\n\nbarnabas {\n"
                + String.join("\n", file.lines()) + "\n}\n\n" + String.join("\n", file.notes()));
    }

    /** As Kafka reads the file, without spaces around the values. Empty if Kafka could not. */
    private static Map<String, String> read(byte[] content) {
        try {
            Map<String, String> given = new HashMap<>(SavedText.properties(content));
            given.replaceAll((key, value) -> value.trim());
            return given;
        } catch (IllegalArgumentException noProperties) {
            return Map.of();
        }
    }

    /** A row lists Kafka's names in the order of their precedence: milliseconds, then minutes, then hours. */
    private static void translate(Setting<?> setting, KafkaFile file) {
        List<String> names = Stream.concat(
                        setting.aliases().stream().map(KafkaName::kafka), setting.brokerKeys().keySet().stream())
                .toList();
        file.take(names).ifPresent(entry -> file.write(setting.name(), value(setting, entry, file), entry.key()));
    }

    private static String value(Setting<?> setting, Entry entry, KafkaFile file) {
        String value = entry.value();
        if (setting.equals(NodeRows.DATA_DIR)) {
            if (entry.list().size() > 1) {
                file.note("A broker has one data directory, so only the first of " + entry.key() + " is used.");
            }
            file.note("If Kafka still runs on this machine, choose a data-dir outside its " + entry.key() + ".");
            return KafkaFile.quoted(entry.list().stream().findFirst().orElse(".") + "/barnabas");
        }
        if (value.startsWith("-")
                && List.of(LogRows.RETENTION_MS, LogRows.RETENTION_BYTES).contains(setting)) {
            return "-1";
        }
        if (value.startsWith("-") && setting.equals(LimitRows.IDLE_TIMEOUT)) {
            return NEVER_IDLE;
        }
        if (setting.equals(LogRows.CLEANER_BYTES_PER_SECOND) && value.matches("\\d+(\\.\\d*)?([Ee]\\d+)?")) {
            return Long.toString((long) Double.parseDouble(value));
        }
        if (setting.equals(LogRows.CLEANER_BUFFER_BYTES)) {
            // In Kafka, all threads share one buffer.
            String threads = file.take("log.cleaner.threads").map(Entry::value).orElse("1");
            if (value.matches("\\d{1,18}") && threads.matches("[1-9]\\d{0,8}")) {
                return Long.toString(Long.parseLong(value) / Long.parseLong(threads));
            }
        }
        if (setting.byDefault() instanceof List) {
            return KafkaFile.list(entry.list());
        }
        return KafkaFile.plain(
                setting.byDefault() instanceof Boolean
                        ? value.toLowerCase(Locale.ROOT)
                        : KafkaUnit.of(entry.key()).toConfigValue(value));
    }

    /** Only the names of unknown settings are shown, because their values can be secrets. */
    private static void noteRest(KafkaFile file) {
        List<Entry> ofCluster = new ArrayList<>();
        List<String> unused = new ArrayList<>();
        file.rest().forEach((key, value) -> {
            if (BrokerConfigs.takesEffectAtRunTime(key)) {
                ofCluster.add(new Entry(key, value));
            } else {
                unused.add(key);
            }
        });
        if (!ofCluster.isEmpty()) {
            file.note("The file cannot have these settings. Set them before you create topics:\n"
                    + "  barnabas cluster config --bootstrap HOST:PORT"
                    + ofCluster.stream().map(KafkaProperties::asOption).collect(Collectors.joining()));
        }
        if (!unused.isEmpty()) {
            file.note("These have no counterpart, or no listener uses them: " + String.join(", ", unused) + ".");
        }
    }

    private static String asOption(Entry entry) {
        return " --set " + ShellWords.quoted(entry.key() + "=" + String.join(",", entry.list()));
    }

    private static String ownHost() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException nameless) {
            return "localhost";
        }
    }
}
