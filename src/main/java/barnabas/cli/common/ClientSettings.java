package barnabas.cli.common;

import barnabas.input.ClientProperties;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.jspecify.annotations.Nullable;

/** Reads the user's settings for clients, in the same way for all commands. The result has kafka-clients' names. */
final class ClientSettings {
    private ClientSettings() {}

    /** What concerns a command in the file of {@code --client-config}; empty without a file. */
    static Map<String, String> read(@Nullable Path file) {
        if (file == null) {
            return Map.of();
        }
        try {
            return ClientProperties.read(file);
        } catch (IOException unreadable) {
            throw CommandFailure.usage("Cannot read --client-config: " + unreadable.getMessage() + ".");
        } catch (IllegalArgumentException malformed) {
            throw CommandFailure.usage("Cannot read --client-config '" + file + "': " + malformed.getMessage() + ".");
        }
    }

    /** The settings of a file and of {@code -X}, with the values of their {@code config.providers}. */
    static Map<String, String> of(Map<String, String> ofFile, Map<String, String> overrides) {
        try {
            return ClientProperties.of(ofFile, overrides);
        } catch (IOException unreadable) {
            throw CommandFailure.usage("Cannot read " + unreadable.getMessage() + ".");
        }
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
