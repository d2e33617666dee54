package barnabas.server.config;

import barnabas.config.KnownKeys;
import barnabas.config.Setting;
import barnabas.config.Settings;
import com.typesafe.config.Config;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds environment variables that are meant for the broker, and that nothing reads. */
final class UnusedVariables {
    private static final String PREFIX = "BARNABAS_";

    /** Read by the scripts, the logging and the other commands. */
    private static final Set<String> READ_ELSEWHERE = Set.of(
            "BARNABAS_HEAP_OPTS",
            "BARNABAS_GC_OPTS",
            "BARNABAS_ARCHIVE_CLASSES",
            "BARNABAS_LOG_LEVEL",
            "BARNABAS_LOG_FORMAT",
            "BARNABAS_BOOTSTRAP",
            "BARNABAS_CLIENT_CONFIG",
            "BARNABAS_MANAGEMENT",
            "BARNABAS_MANAGEMENT_CA",
            "BARNABAS_SCHEMAS",
            "BARNABAS_SCHEMAS_USER",
            "BARNABAS_SCHEMAS_PASSWORD",
            "BARNABAS_SCHEMAS_FROM_PASSWORD");

    /** What Kubernetes sets for each Service, besides NAME_PORT=tcp://…. */
    private static final Pattern OF_SERVICES = Pattern.compile(".*_(SERVICE_(HOST|PORT).*|PORT_\\d+_(TCP|UDP|SCTP).*)");

    /** Kafka's images turn such variables into settings. */
    private static final Pattern OF_KAFKA = Pattern.compile("KAFKA_(?:CFG_)?(\\w+)");

    /** What to write for Kafka's most usual variables, where the names of no setting say it. */
    private static final Map<String, String> REPLACEMENTS = Map.of(
            "heap.opts", "BARNABAS_HEAP_OPTS",
            "listeners", "BARNABAS_KAFKA_HOST and BARNABAS_KAFKA_PORT",
            "advertised.listeners", "BARNABAS_KAFKA_ADVERTISED_HOST and BARNABAS_KAFKA_ADVERTISED_PORT",
            "listener.security.protocol.map", "BARNABAS_KAFKA_PROTOCOL",
            "controller.quorum.voters", "barnabas.cluster.seeds and barnabas.cluster.voters into the file");

    private UnusedVariables() {}

    /**
     * One sentence for all of them. It has no values, which can be secret.
     *
     * @param given the user's configuration, which may refer to any variable
     */
    static Optional<String> warning(Map<String, String> environment, Config given) {
        Set<String> read = new HashSet<>(READ_ELSEWHERE);
        Settings.ofFile().forEach(setting -> read.addAll(setting.variables()));
        List<String> unknown = environment.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty() && !each.getValue().matches("(tcp|udp|sctp)://.*"))
                .map(Map.Entry::getKey)
                .filter(name ->
                        name.startsWith(PREFIX) || OF_KAFKA.matcher(name).matches())
                .filter(name ->
                        !read.contains(name) && !OF_SERVICES.matcher(name).matches())
                .sorted()
                .toList();
        Set<String> own = unknown.isEmpty() ? Set.of() : EnvironmentVariables.references(given);
        String all = unknown.stream()
                .filter(name -> !own.contains(name))
                .flatMap(name -> replacementFor(name, read).map(advice -> name + " (write " + advice + ")").stream())
                .collect(Collectors.joining(", "));
        return all.isEmpty() ? Optional.empty() : Optional.of("these environment variables have no effect: " + all);
    }

    /** Empty for a variable of Kafka's that is no setting of a broker, such as KAFKA_HOME. */
    private static Optional<String> replacementFor(String variable, Set<String> read) {
        Matcher ofKafka = OF_KAFKA.matcher(variable);
        if (ofKafka.matches()) {
            String key = ofKafka.group(1).toLowerCase(Locale.ROOT).replace('_', '.');
            return Optional.ofNullable(REPLACEMENTS.get(key))
                    .or(() -> Settings.ofFile()
                            .filter(setting -> setting.brokerKeys().containsKey(key)
                                    || setting.aliases().stream()
                                            .anyMatch(alias -> alias.kafka().equals(key)))
                            .findFirst()
                            .map(UnusedVariables::whereToSet));
        }
        Map<String, String> meant = new HashMap<>();
        Settings.ofFile()
                .forEach(setting -> meant.put(
                        PREFIX + setting.name().toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"), whereToSet(setting)));
        read.forEach(name -> meant.put(name, name));
        return Optional.ofNullable(meant.get(KnownKeys.nearest(variable, new TreeSet<>(meant.keySet()))));
    }

    private static String whereToSet(Setting<?> setting) {
        return setting.variables().isEmpty()
                ? "barnabas." + setting.name() + " into the file"
                : setting.variables().get(0);
    }
}
