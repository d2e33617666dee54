package barnabas.broker.mirror;

import barnabas.client.net.ConnectionOptions;
import barnabas.client.net.SecuritySettings;
import barnabas.input.ClientProperties;
import barnabas.input.ShellWords;
import barnabas.metadata.MirrorImage;
import barnabas.model.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files that say how to reach the sources of mirrors (rule Y22). Blocks.
 *
 * @param batchBytesMax the largest batch that this broker copies
 */
public record SourceFiles(Path folder, int batchBytesMax) {
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    static final Duration PAUSE_MAX = Duration.ofSeconds(5);

    private static final Duration METADATA_MAX_AGE = Duration.ofMinutes(1);
    private static final Duration STALL_AFTER = Duration.ofSeconds(1);

    public Source read(String mirror) {
        return read(mirror, null);
    }

    /** Returns {@code known} itself if the settings are the same. */
    Source read(String mirror, @Nullable Source known) {
        Outcome name = MirrorImage.validateName(mirror);
        if (!name.succeeded()) {
            return new Source.Unusable(String.valueOf(name.message()));
        }
        Path file = folder.resolve(mirror + ".properties").toAbsolutePath();
        Map<String, String> written;
        try {
            written = ClientProperties.read(file);
        } catch (IOException unreadable) {
            return new Source.Unusable(String.valueOf(unreadable.getMessage()));
        } catch (IllegalArgumentException invalidEscape) {
            return unusable(file, "it has a backslash that begins no valid escape");
        }
        try {
            Map<String, String> settings = ClientProperties.of(written, Map.of());
            settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, "barnabas-mirror-" + mirror);
            if (settings.getOrDefault(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, "")
                    .isBlank()) {
                return unusable(file, "bootstrap.servers is not set");
            }
            return known instanceof Source.Usable usable && usable.settings().equals(settings)
                    ? known
                    : new Source.Usable(Map.copyOf(settings), connection(settings));
        } catch (IOException | IllegalArgumentException | KafkaException invalid) {
            return unusable(
                    file,
                    withoutText(invalid, written) + ". On the broker's machine, `barnabas topic list --client-config "
                            + ShellWords.quoted(file.toString()) + "` shows the details");
        }
    }

    private static Source unusable(Path file, String reason) {
        return new Source.Unusable("'" + file + "' cannot be used: " + reason);
    }

    /**
     * Parsers quote what they do not understand. That can be a password in any setting, because a backslash at the end of a
     * line joins the next one to it. So only the names of the settings that the message is about leave the broker.
     */
    private static String withoutText(Exception invalid, Map<String, String> written) {
        String message = String.valueOf(invalid.getMessage());
        if (message.startsWith(SaslConfigs.SASL_JAAS_CONFIG) && invalid.getCause() != null) {
            return SaslConfigs.SASL_JAAS_CONFIG
                    + " does not have the form MODULE required username=\"NAME\" password=\"PASSWORD\";";
        }
        if (message.startsWith(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG + " has address=")) {
            return CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG + " has an address that is not host:port";
        }
        List<String> names = Stream.concat(
                        AdminClientConfig.configNames().stream(), ClientProperties.namesOfFiles().stream())
                .filter(name -> message.contains(name)
                        || (name.endsWith(".location")
                                && written.containsKey(name)
                                && message.contains(written.get(name).strip())))
                .sorted()
                .toList();
        return names.isEmpty() ? "its settings for TLS or SASL are not valid" : "check " + String.join(" and ", names);
    }

    private ConnectionOptions connection(Map<String, String> settings) {
        Map<String, Object> values = AdminClientConfig.configDef().parse(settings);
        return new ConnectionOptions(
                bootstrap(settings.getOrDefault(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, "")),
                String.valueOf(values.get(CommonClientConfigs.CLIENT_ID_CONFIG)),
                REQUEST_TIMEOUT,
                CONNECT_TIMEOUT,
                /* reconnectBackoff= */ FIRST_PAUSE,
                /* reconnectBackoffMax= */ PAUSE_MAX,
                /* retryBackoff= */ FIRST_PAUSE,
                /* retryBackoffMax= */ PAUSE_MAX,
                METADATA_MAX_AGE,
                /* bootstrapTimeout= */ CONNECT_TIMEOUT,
                STALL_AFTER,
                (int) Math.min(Integer.MAX_VALUE, (long) batchBytesMax + FetchedBytes.MAX),
                SecuritySettings.of(values),
                /* createTopics= */ false,
                Map.of());
    }

    private static List<ConnectionOptions.Address> bootstrap(String addresses) {
        return Stream.of(addresses.split(","))
                .map(address ->
                        ConnectionOptions.Address.parse(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, address.strip()))
                .toList();
    }
}
