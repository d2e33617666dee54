package barnabas.input;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** Reads a file with the settings of a Kafka client, also one for librdkafka. The result has kafka-clients' names. */
public final class ClientProperties {
    /** An application's file has these for its own code, and they would break ours. */
    private static final Set<String> IGNORED_KEYS = Set.of(
            "enable.auto.commit",
            "transactional.id",
            "key.serializer",
            "value.serializer",
            "key.deserializer",
            "value.deserializer",
            "interceptor.classes",
            "metric.reporters");

    /** librdkafka's names, with those of kafka-clients. */
    private static final Map<String, String> RENAMED = Map.of(
            "metadata.broker.list", CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG,
            "sasl.mechanisms", SaslConfigs.SASL_MECHANISM,
            "sasl.oauthbearer.client.id", SaslConfigs.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_ID,
            "sasl.oauthbearer.client.secret", SaslConfigs.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_SECRET);

    private static final String CA_LOCATION = "ssl.ca.location";

    /** librdkafka's PEM files, with the settings of kafka-clients that take their text. */
    private static final Map<String, String> PEM_FILES = Map.of(
            CA_LOCATION,
            SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG,
            "ssl.certificate.location",
            SslConfigs.SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG,
            "ssl.key.location",
            SslConfigs.SSL_KEYSTORE_KEY_CONFIG);

    private ClientProperties() {}

    /**
     * The settings of the file, without those that concern only an application's own code.
     *
     * @throws IllegalArgumentException if the file has an invalid escape
     */
    public static Map<String, String> read(Path file) throws IOException {
        Map<String, String> read = new HashMap<>(SavedText.properties(UserFiles.bytes(file)));
        read.keySet().removeAll(IGNORED_KEYS);
        return read;
    }

    /**
     * Translates the settings, and replaces the references to their {@code config.providers}.
     *
     * @throws IOException if a PEM file that they name cannot be read
     */
    public static Map<String, String> of(Map<String, String> ofFile, Map<String, String> overrides) throws IOException {
        Map<String, String> settings = renamed(ofFile);
        settings.putAll(renamed(overrides));
        if (settings.containsKey(AbstractConfig.CONFIG_PROVIDERS_CONFIG)) {
            settings.putAll(new AbstractConfig(new ConfigDef(), settings, false).originalsStrings());
            settings.keySet().removeIf(name -> name.startsWith(AbstractConfig.CONFIG_PROVIDERS_CONFIG));
        }
        for (String name : List.of(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, SaslConfigs.SASL_MECHANISM)) {
            settings.computeIfPresent(name, (any, word) -> word.strip().toUpperCase(Locale.ROOT));
        }
        // These are librdkafka's words for no check of the host's name, and for the certificates of the system.
        settings.computeIfPresent(
                SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG,
                (any, word) -> word.strip().equalsIgnoreCase("none") ? "" : word);
        settings.remove(CA_LOCATION, "probe");
        for (Map.Entry<String, String> pem : PEM_FILES.entrySet()) {
            inlinePemFile(settings, pem.getKey(), pem.getValue());
        }
        addJaasConfig(settings);
        return settings;
    }

    /** librdkafka's settings that name files. */
    public static Set<String> namesOfFiles() {
        return PEM_FILES.keySet();
    }

    private static Map<String, String> renamed(Map<String, String> given) {
        Map<String, String> settings = new HashMap<>(given);
        RENAMED.forEach((theirs, ours) -> settings.computeIfAbsent(ours, any -> settings.get(theirs)));
        settings.keySet().removeAll(RENAMED.keySet());
        return settings;
    }

    private static void inlinePemFile(Map<String, String> settings, String location, String text) throws IOException {
        String file = settings.remove(location);
        String store = text.substring(0, text.indexOf("store.") + "store.".length());
        if (file != null && !settings.containsKey(text) && !settings.containsKey(store + "location")) {
            try {
                Path path = Path.of(file.strip());
                settings.put(
                        text,
                        location.equals(CA_LOCATION) && Files.isDirectory(path)
                                ? certificatesIn(path)
                                : UserFiles.text(path));
                settings.put(store + "type", "PEM");
            } catch (IOException unreadable) {
                throw new IOException(location + ": " + unreadable.getMessage(), unreadable);
            }
        }
    }

    /** OpenSSL's folders have each certificate under a hash, such as {@code 3513523f.0}, and mostly under a name too. */
    private static String certificatesIn(Path folder) throws IOException {
        Set<String> texts = new TreeSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.{pem,crt,[0-9]}")) {
            for (Path file : files) {
                if (Files.isRegularFile(file)) {
                    texts.add(UserFiles.text(file));
                }
            }
        }
        if (texts.isEmpty()) {
            throw new IOException("the folder '" + folder + "' has no file that ends with .pem, .crt or .0");
        }
        return String.join("\n", texts);
    }

    private static void addJaasConfig(Map<String, String> settings) {
        String user = settings.remove("sasl.username");
        String password = settings.remove("sasl.password");
        String extensions = Objects.requireNonNullElse(settings.remove("sasl.oauthbearer.extensions"), "");
        if (OAuthBearerLoginModule.OAUTHBEARER_MECHANISM.equals(settings.get(SaslConfigs.SASL_MECHANISM))) {
            if (settings.containsKey(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL)) {
                settings.putIfAbsent(
                        SaslConfigs.SASL_JAAS_CONFIG,
                        OAuthBearerLoginModule.class.getName() + " required" + jaasOptions(extensions) + ";");
            }
        } else if (user != null && password != null) {
            Class<?> module = "PLAIN".equals(settings.get(SaslConfigs.SASL_MECHANISM))
                    ? PlainLoginModule.class
                    : ScramLoginModule.class;
            settings.putIfAbsent(
                    SaslConfigs.SASL_JAAS_CONFIG,
                    module.getName() + " required username=" + quoted(user) + " password=" + quoted(password) + ";");
        }
    }

    /** librdkafka has a list such as {@code logicalCluster=lkc-1,identityPoolId=pool-2}. */
    private static String jaasOptions(String extensions) {
        return Stream.of(extensions.split(","))
                .filter(pair -> !pair.isBlank())
                .map(pair -> pair.split("=", 2))
                .map(pair -> " extension_" + pair[0].strip() + "=" + quoted(pair.length == 2 ? pair[1].strip() : ""))
                .collect(Collectors.joining());
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
