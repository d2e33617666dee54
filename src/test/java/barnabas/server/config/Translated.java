package barnabas.server.config;

import barnabas.it.Certificates;
import com.typesafe.config.ConfigFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** What a broker says about a file of Kafka. */
record Translated(String message) {
    static final String OWN_HOST = "here.example.org";

    static Translated of(String properties) {
        return new Translated(KafkaProperties.explain(properties.getBytes(StandardCharsets.ISO_8859_1), () -> OWN_HOST)
                .orElseThrow());
    }

    /** Creates the key stores that {@code secured.properties} names. */
    static void createStores(Path folder) throws Exception {
        Certificates certificates = new Certificates(folder);
        Files.copy(certificates.key("broker", "dns:log-3.example.org"), folder.resolve("partners.p12"));
        certificates.trust("broker");
    }

    /** A file of {@code src/test/resources/kafka}, with the key stores in a folder. */
    static String sample(String name, Path folder) throws Exception {
        return Files.readString(Path.of("src/test/resources/kafka", name + ".properties"))
                .replace("FOLDER", folder.toString());
    }

    /** The configuration of a broker whose operator has done what the message says. */
    NodeConfig load() {
        String file = message.substring(message.indexOf("barnabas {"), message.indexOf("\n}\n") + 2);
        return NodeConfig.of(
                ConfigFactory.parseString(file),
                Map.of(
                        "SSL_KEYSTORE_PASSWORD", Certificates.PASSWORD,
                        "SSL_TRUSTSTORE_PASSWORD", Certificates.PASSWORD));
    }
}
