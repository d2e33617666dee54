package barnabas.cli.common;

import barnabas.input.SavedText;
import barnabas.input.UserFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.jspecify.annotations.Nullable;

/** Reads the user's settings for clients, in the same way for all commands. The result has kafka-clients' names. */
final class ClientSettings {
    /** An application's file has these for its own code, and they would break a command. */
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
            "sasl.mechanisms", SaslConfigs.SASL_MECHANISM);

    /** librdkafka's PEM files, with the settings of kafka-clients that take their text. */
    private static final Map<String, String> PEM_FILES = Map.of(
            "ssl.ca.location", SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG,
            "ssl.certificate.location", SslConfigs.SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG,
            "ssl.key.location", SslConfigs.SSL_KEYSTORE_KEY_CONFIG);

    private ClientSettings() {}

    /** What concerns a command in the file of {@code --client-config}; empty without a file. */
    static Map<String, String> read(@Nullable Path file) {
        if (file == null) {
            return Map.of();
        }
        try {
            Map<String, String> read = new HashMap<>(SavedText.properties(UserFiles.bytes(file)));
            read.keySet().removeAll(IGNORED_KEYS);
            return read;
        } catch (IOException unreadable) {
            throw CommandFailure.usage("Cannot read --client-config: " + unreadable.getMessage() + ".");
        } catch (IllegalArgumentException malformed) {
            throw CommandFailure.usage("Cannot read --client-config '" + file + "': " + malformed.getMessage() + ".");
        }
    }

    /** The settings of a file and of {@code -X}, with the values of their {@code config.providers}. */
    static Map<String, String> of(Map<String, String> ofFile, Map<String, String> overrides) {
        Map<String, String> settings = renamed(ofFile);
        settings.putAll(renamed(overrides));
        if (settings.containsKey(AbstractConfig.CONFIG_PROVIDERS_CONFIG)) {
            settings.putAll(new AbstractConfig(new ConfigDef(), settings, false).originalsStrings());
            settings.keySet().removeIf(name -> name.startsWith(AbstractConfig.CONFIG_PROVIDERS_CONFIG));
        }
        for (String name : List.of(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, SaslConfigs.SASL_MECHANISM)) {
            settings.computeIfPresent(name, (any, word) -> word.strip().toUpperCase(Locale.ROOT));
        }
        PEM_FILES.forEach((location, text) -> inlinePemFile(settings, location, text));
        addJaasConfig(settings);
        return settings;
    }

    private static Map<String, String> renamed(Map<String, String> given) {
        Map<String, String> settings = new HashMap<>(given);
        RENAMED.forEach((theirs, ours) -> settings.computeIfAbsent(ours, any -> settings.get(theirs)));
        settings.keySet().removeAll(RENAMED.keySet());
        return settings;
    }

    private static void inlinePemFile(Map<String, String> settings, String location, String text) {
        String file = settings.remove(location);
        String store = text.substring(0, text.indexOf("store.") + "store.".length());
        if (file != null && !settings.containsKey(text) && !settings.containsKey(store + "location")) {
            try {
                settings.put(text, UserFiles.text(Path.of(file.strip())));
                settings.put(store + "type", "PEM");
            } catch (IOException unreadable) {
                throw CommandFailure.usage("Cannot read " + location + ": " + unreadable.getMessage() + ".");
            }
        }
    }

    private static void addJaasConfig(Map<String, String> settings) {
        String user = settings.remove("sasl.username");
        String password = settings.remove("sasl.password");
        if (user != null && password != null) {
            Class<?> module = "PLAIN".equals(settings.get(SaslConfigs.SASL_MECHANISM))
                    ? PlainLoginModule.class
                    : ScramLoginModule.class;
            settings.putIfAbsent(
                    SaslConfigs.SASL_JAAS_CONFIG,
                    module.getName() + " required username=" + quoted(user) + " password=" + quoted(password) + ";");
        }
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    static boolean usesTls(Map<String, String> settings) {
        return protocol(settings).endsWith("SSL");
    }

    static boolean usesSasl(Map<String, String> settings) {
        return protocol(settings).startsWith("SASL");
    }

    private static String protocol(Map<String, String> settings) {
        return settings.getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "");
    }
}
