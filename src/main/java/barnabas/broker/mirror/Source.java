package barnabas.broker.mirror;

import barnabas.client.net.ConnectionOptions;
import java.util.Map;

/** How to reach the source of a mirror, by this broker's file (rule Y22). */
public sealed interface Source {
    /**
     * A file that is missing or wrong.
     *
     * @param reason names the file, and has no secret
     */
    record Unusable(String reason) implements Source {}

    /**
     * A file with which a client can connect.
     *
     * @param settings for Kafka's {@code Admin}
     */
    record Usable(Map<String, String> settings, ConnectionOptions connection) implements Source {
        /** Without the settings, which have passwords. */
        @Override
        public String toString() {
            return "Source" + connection.bootstrap();
        }
    }
}
