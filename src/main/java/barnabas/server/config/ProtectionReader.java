package barnabas.server.config;

import barnabas.access.oauth.BearerSaslServer;
import barnabas.config.AccessRows;
import barnabas.config.Setting;
import barnabas.server.config.NodeConfig.Protection;
import barnabas.tls.CertificateCache;
import com.typesafe.config.Config;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reads what a Kafka listener requires of its clients.
 *
 * @param node the section {@code barnabas}, resolved
 */
record ProtectionReader(Config node, CertificateCache certificates) {
    static final List<String> MECHANISMS =
            List.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN", BearerSaslServer.MECHANISM);
    /** What these send would help everyone who reads it. */
    static final Map<String, String> CLEARTEXT_SECRETS =
            Map.of("PLAIN", "passwords", BearerSaslServer.MECHANISM, "tokens");

    /** @param section the listener's, {@code kafka} for the main one. Each of its settings has a value */
    Protection of(String section) {
        return new Protection(new CertificateReader(node, certificates).ofListener(section), mechanisms(section));
    }

    /** The SASL mechanisms; empty without SASL. */
    private List<String> mechanisms(String section) {
        String protocol = AccessRows.PROTOCOL.withName(section + ".protocol").read(node);
        if (!protocol.startsWith("SASL")) {
            return List.of();
        }
        Setting<List<String>> setting = AccessRows.MECHANISMS.withName(section + ".mechanisms");
        List<String> mechanisms = setting.read(node).stream()
                .map(name -> name.toUpperCase(Locale.ROOT))
                .toList();
        if (mechanisms.isEmpty() || !MECHANISMS.containsAll(mechanisms)) {
            throw setting.invalidValue(node, "possible are " + MECHANISMS);
        }
        boolean insecure =
                AccessRows.KAFKA_INSECURE.withName(section + ".insecure").read(node);
        for (String mechanism : mechanisms) {
            if (CLEARTEXT_SECRETS.containsKey(mechanism) && !protocol.endsWith("SSL") && !insecure) {
                throw setting.invalidValue(
                        node,
                        mechanism + " sends " + CLEARTEXT_SECRETS.get(mechanism)
                                + " as they are: use protocol=SASL_SSL, or set " + section
                                + ".insecure = true if only trusted machines can reach the port");
            }
        }
        return mechanisms;
    }
}
