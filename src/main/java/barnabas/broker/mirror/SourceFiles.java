package barnabas.broker.mirror;

import barnabas.client.net.ConnectionOptions;
import barnabas.client.net.OwnTokenSettings;
import barnabas.client.net.Security;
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
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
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
            Map<String, String> settings = OwnTokenSettings.prepare(ClientProperties.of(written, Map.of()));
            settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, "barnabas-mirror-" + mirror);
            if (settings.getOrDefault(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, "")
                    .isBlank()) {
                return unusable(file, "bootstrap.servers is not set");
            }
            String lack = missingLogin(settings);
            if (lack != null) {
                return unusable(
                        file,
                        lack + ". A mirror logs in with a certificate, or with one of these mechanisms: "
                                + String.join(", ", SecuritySettings.MECHANISMS));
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

    /** Why this broker cannot log in as the file says, as with Kerberos or with Amazon's IAM; null if it can. */
    private static @Nullable String missingLogin(Map<String, String> settings) {
        if (!Set.of("SASL_SSL", "SASL_PLAINTEXT")
                .contains(settings.getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, ""))) {
            return null;
        }
        String mechanism = settings.getOrDefault(SaslConfigs.SASL_MECHANISM, SaslConfigs.DEFAULT_SASL_MECHANISM);
        if (!SecuritySettings.MECHANISMS.contains(mechanism)) {
            return SaslConfigs.SASL_MECHANISM + " is missing, or is not supported";
        }
        if (mechanism.equals(OAuthBearerLoginModule.OAUTHBEARER_MECHANISM)
                && !OwnTokenSettings.haveProvider(settings)
                && !settings.containsKey(SaslConfigs.SASL_JAAS_CONFIG)) {
            return SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL + " is not set";
        }
        return Stream.of(SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS, SaslConfigs.SASL_CLIENT_CALLBACK_HANDLER_CLASS)
                .filter(name -> settings.containsKey(name) && !isKnownClass(settings.getOrDefault(name, "")))
                .map(name -> name + " names a class that the broker does not have")
                .findFirst()
                .orElse(null);
    }

    private static boolean isKnownClass(String name) {
        return SourceFiles.class.getClassLoader().getResource(name.strip().replace('.', '/') + ".class") != null;
    }

    /** The provider's URL is text of the file, and the errors of kafka-clients quote it. */
    private static Security withoutUrl(Security security, Map<String, String> settings) {
        Security.Login login = security.sasl();
        if (login == null || !OwnTokenSettings.haveProvider(settings)) {
            return security;
        }
        String name = SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL;
        String url = settings.getOrDefault(name, "").strip();
        return new Security(
                security.tls(),
                () -> login.proof().exceptionally(failure -> {
                    Throwable cause = Stages.cause(failure);
                    String text = String.valueOf(cause.getMessage());
                    String safe = text.replace(url, name);
                    throw cause instanceof SaslAuthenticationException
                            ? new SaslAuthenticationException(safe)
                            : new KafkaException(safe);
                }));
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
                withoutUrl(SecuritySettings.of(values), settings),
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
