package barnabas.released;

import barnabas.config.ConfigException;
import barnabas.config.KafkaName;
import barnabas.config.Settings;
import barnabas.it.Certificates;
import barnabas.server.config.NodeConfig;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsTest {
    /** Values beside the defaults, and a section that is empty by default. */
    private static final Set<String> MORE = Set.of(
            "barnabas.akka.loglevel = \"DEBUG\"",
            "barnabas.kafka.listeners.outside = {\"advertised-host\":\"log-1\",\"advertised-port\":9094,\"host\":\"0.0.0.0\",\"port\":9094}",
            "barnabas.log.flush = \"os\"",
            "barnabas.log.retention-age = -1",
            "barnabas.replica-selector-class = \"org.apache.kafka.common.replica.LeaderSelector\"",
            "barnabas.replica-selector-class = \"org.apache.kafka.common.replica.RackAwareReplicaSelector\"",
            "barnabas.groups.consumer.migration-policy = \"disabled\"",
            "barnabas.groups.consumer.migration-policy = \"downgrade\"",
            "barnabas.groups.consumer.migration-policy = \"upgrade\"",
            "barnabas.kafka.client-certificates = \"requested\"",
            "barnabas.kafka.client-certificates = \"required\"",
            "barnabas.security.authorization = \"off\"",
            "barnabas.security.authorization = \"observe\"",
            "barnabas.security.authorization = \"on\"");

    /** What is needed for a setting, or for those of a section, to be read. */
    private static final Map<String, String> BESIDE = Map.of(
            "barnabas.kafka.client-certificates", "barnabas.kafka { protocol = SSL, tls.certificate = file }",
            "barnabas.kafka.mechanisms", "barnabas.kafka.protocol = SASL_PLAINTEXT",
            "barnabas.kafka.tls.", "barnabas.kafka { protocol = SSL, tls { certificate = file, ca = file } }",
            "barnabas.management.tls.", "barnabas.management.tls { certificate = file, key = file }",
            "barnabas.schemas.insecure", "barnabas.schemas.enabled = true",
            "barnabas.security.exposed", "barnabas.kafka { host = 0.0.0.0, advertised-host = broker-1 }",
            "barnabas.security.oauth.", """
                    barnabas.kafka { protocol = SASL_PLAINTEXT, insecure = true, mechanisms = [OAUTHBEARER] }
                    barnabas.security.oauth { jwks-url = "https://keys/", issuer = login, audience = barnabas }""",
            "barnabas.tiering.s3.",
                    "barnabas.tiering { store = \"s3://bucket\", s3 { access-key = id, secret-key = secret } }",
            "barnabas.tls.",
                    "barnabas.tls { certificate = \"FOLDER/broker.p12\", key-password = changeit, ca = \"FOLDER/broker.pem\" }");

    @TempDir
    private Path folder;

    @Test
    void everyReleasedSettingOfABrokerIsAcceptedAndHasAnEffect() throws Exception {
        new Certificates(folder).key("broker", "dns:broker-1");
        Config defaults = ConfigFactory.parseResources("application.conf").resolve();
        Set<String> today = lines(defaults.withoutPath("barnabas.akka"));
        today.addAll(MORE);
        Settings.ofFile()
                .flatMap(setting -> setting.aliases().stream())
                .forEach(alias -> today.add("barnabas." + alias.kafka() + " = " + sample(alias, defaults)));
        // Each release repeats the lines of the one before, and loading a configuration takes long.
        Map<String, Optional<String>> faults = new HashMap<>();
        Released.requireEach(
                "node.conf",
                today,
                line -> faults.computeIfAbsent(line, unchecked -> Optional.ofNullable(fault(line)))
                        .orElse(null));
    }

    /** The default value. Kafka's names for times contain the unit, so the values are only numbers. */
    private static String sample(KafkaName alias, Config defaults) {
        String own = "barnabas." + alias.own();
        return switch (alias.unit()) {
            case AS_IS -> defaults.getValue(own).render(ConfigRenderOptions.concise());
            case MILLISECONDS -> "" + defaults.getDuration(own).toMillis();
            case MINUTES -> "" + defaults.getDuration(own).toMinutes();
            case HOURS -> "" + defaults.getDuration(own).toHours();
        };
    }

    private @Nullable String fault(String line) {
        String path = line.substring(0, line.indexOf(" = "));
        String refusal = refusal(line);
        if (refusal != null) {
            return "it is refused now: " + refusal;
        }
        if (path.startsWith("barnabas.akka.") || path.startsWith("barnabas.blocking-dispatcher.")) {
            return null;
        }
        // If a setting is read, a value of the wrong type is refused.
        String otherKind = line.endsWith("}") ? "text" : "{}";
        String complaint = refusal(beside(path) + "\n" + path + " = " + otherKind);
        return complaint != null && (complaint.contains(" has type ") || complaint.contains("unknown setting"))
                ? null
                : "it no longer has an effect: " + complaint;
    }

    /** The default seeds are derived from other settings, so wrong values of those are only reported without it. */
    private String beside(String path) {
        return BESIDE.entrySet().stream()
                .filter(each -> path.startsWith(each.getKey()))
                .map(each -> each.getValue().replace("FOLDER", folder.toString()))
                .findFirst()
                .orElse("barnabas.cluster.seeds = []");
    }

    /** The error of a broker that starts with this line as its configuration; null if there is none. */
    private @Nullable String refusal(String line) {
        try {
            NodeConfig.load(Files.writeString(folder.resolve("node.conf"), line));
            return null;
        } catch (ConfigException refused) {
            return refused.getMessage();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void everyReleasedSettingOfTheLibraryStillExists() {
        Config today = ConfigFactory.parseResources("reference.conf").resolve().withOnlyPath("barnabas");
        Released.requireEach("library.conf", lines(today), line -> {
            Map.Entry<String, ConfigValue> setting =
                    ConfigFactory.parseString(line).entrySet().iterator().next();
            if (!today.hasPath(setting.getKey())) {
                return "it no longer exists";
            }
            // Applications with several journals write the plugin's class into the section of each.
            return setting.getKey().endsWith(".class")
                            && !isClass(setting.getValue().unwrapped().toString())
                    ? "this class no longer exists"
                    : null;
        });
    }

    private static boolean isClass(String name) {
        try {
            Class.forName(name);
            return true;
        } catch (ClassNotFoundException gone) {
            return false;
        }
    }

    private static Set<String> lines(Config config) {
        return config.entrySet().stream()
                .map(entry -> entry.getKey() + " = " + entry.getValue().render(ConfigRenderOptions.concise()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
