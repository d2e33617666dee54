package barnabas.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.config.Settings;
import barnabas.it.KafkaTools;
import barnabas.server.config.NodeConfig.Listener;
import com.typesafe.config.Config;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's broker reads a file, and Barnabas reads its translation. */
@Tag("kafka")
class KafkaPropertiesIT {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"server, plaintext", "broker, plaintext", "secured, sasl_ssl"})
    void bothUnderstandTheSameSettings(String sample, String mainListener) throws Exception {
        KafkaTools.areThere();
        Translated.createStores(folder);
        String text = Translated.sample(sample, folder);
        Path file = Files.writeString(folder.resolve("server.properties"), text);
        Properties kafka = parse(KafkaTools.run(folder, KafkasReading.class, file.toString()));

        NodeConfig ours = Translated.of(text).load();

        Config node = ours.config().getConfig("barnabas");
        Map<String, String> values = new HashMap<>();
        Settings.ofFile().forEach(setting -> values.putAll(setting.readForKafka(node)));
        // Without a line in the file, each has its own default. Kafka derives these two from several lines.
        Properties written = parse(text + "\nlog.retention.ms\nlog.roll.ms");
        values.keySet().retainAll(written.keySet());
        assertThat(values.remove("log.dirs")).isEqualTo(kafka.get("log.dirs") + "/barnabas");
        assertThat(values).hasSizeGreaterThan(8);
        assertThat(kafka).containsAllEntriesOf(values);

        Map<String, Listener> listeners = new HashMap<>(ours.listeners());
        listeners.put(mainListener, new Listener(ours.kafka(), ours.advertised(), ours.protection()));
        assertThat(kafka.stringPropertyNames())
                .filteredOn(key -> key.startsWith("bound."))
                .hasSameSizeAs(listeners.keySet());
        listeners.forEach((name, listener) -> {
            String protocol = listener.protection().protocol();
            Config own = node.getConfig(name.equals(mainListener) ? "kafka" : "kafka.listeners." + name);
            assertThat(kafka)
                    .containsEntry("bound." + name, protocol + " " + listener.bind())
                    .containsEntry("advertised." + name, listener.advertised().toString());
            if (protocol.startsWith("SASL")) {
                assertThat(kafka.getProperty(name + ".sasl.enabled.mechanisms").split(",", -1))
                        .containsExactlyElementsOf(listener.protection().mechanisms());
            }
            if (protocol.endsWith("SSL")) {
                assertThat(kafka)
                        .containsEntry(name + ".ssl.keystore.location", own.getString("tls.certificate"))
                        .containsEntry(name + ".ssl.truststore.location", own.getString("tls.ca"))
                        .containsEntry("ssl.principal.mapping.rules", node.getString("security.principal-rules"));
            }
        });
    }

    private static Properties parse(String text) throws Exception {
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        return properties;
    }
}
