package barnabas.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.access.Authorizer;
import barnabas.config.ConfigException;
import barnabas.it.Certificates;
import barnabas.server.config.NodeConfig.Protection;
import barnabas.tls.ClientCertificates;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaPropertiesTest {
    @TempDir
    static Path folder;

    private static Translated secured;

    @BeforeAll
    static void translate() throws Exception {
        Translated.createStores(folder);
        secured = Translated.of(Translated.sample("secured", folder));
    }

    /** @param lines separated by {@code |} */
    private static Translated of(String lines) {
        return Translated.of("node.id=1\n" + lines.replace('|', '\n'));
    }

    @Test
    void aBrokerRefusesKafkasFileWithItsTranslation() throws Exception {
        String text = "# Z\u00fcrich\n" + Translated.sample("server", folder);
        Path file = Files.writeString(folder.resolve("server.properties"), text, StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> NodeConfig.load(file))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(
                        "it configures Apache Kafka",
                        "broker-id = 1 ",
                        "kafka.host = \"0.0.0.0\"",
                        "kafka.port = 9092",
                        "kafka.advertised-host = \"localhost\"",
                        "data-dir = \"/tmp/kraft-combined-logs/barnabas\"",
                        "log.retention-age = 168h",
                        "no listener uses them: controller.quorum.bootstrap.servers, num.io.threads,");
    }

    @ParameterizedTest
    @CsvSource({"server, 1, 0.0.0.0:9092", "broker, 2, localhost:9092"})
    void theTranslationsOfKafkasOwnFilesAreValid(String name, int id, String address) throws Exception {
        NodeConfig config = Translated.of(Translated.sample(name, folder)).load();

        assertThat(config.brokerId().value()).isEqualTo(id);
        assertThat(config.kafka()).hasToString(address);
        assertThat(config.listeners()).isEmpty();
    }

    @Test
    void aControllerHasNoTranslation() throws Exception {
        assertThat(Translated.of(Translated.sample("controller", folder)).message())
                .contains("no separate controllers")
                .doesNotContain("barnabas {");
    }

    @Test
    void ourOwnFileIsNotTakenForKafkas() throws Exception {
        Path file = Files.writeString(folder.resolve("node.conf"), "barnabas {\n  node.id = 7\n}\n");

        assertThat(NodeConfig.load(file).brokerId().value()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({
        "log.retention.ms=-1|log.retention.hours=168,     -1",
        "log.retention.hours=168|log.retention.ms=-1,     -1",
        "log.retention.minutes=2|log.retention.hours=168, 120000",
        "log.retention.ms=50|log.retention.minutes=2,     50",
        "log.retention.hours=-2,                          -1"
    })
    void theFinestUnitOfTheRetentionApplies(String lines, long ms) {
        assertThat(of(lines).load().log().retentionMs()).isEqualTo(ms);
    }

    @Test
    void anEmptyValueEndsWithItsLine() {
        NodeConfig config = secured.load();

        assertThat(config.rack()).isNull();
        assertThat(config.topics().defaultPartitions()).isEqualTo(12);
    }

    @Test
    void theListenerOfControllersIsLeftOutWhereverItIs() {
        NodeConfig config = of("listeners=CONTROLLER://:9093,PLAINTEXT://:9094").load();

        assertThat(config.kafka()).hasToString("0.0.0.0:9094");
        assertThat(config.advertised()).hasToString(Translated.OWN_HOST + ":9094");
        assertThat(config.listeners()).isEmpty();
    }

    @Test
    void eachListenerKeepsItsProtection() {
        NodeConfig config = secured.load();

        assertThat(config.kafka()).hasToString("0.0.0.0:9093");
        assertThat(config.protection().protocol()).isEqualTo("SASL_SSL");
        assertThat(config.protection().mechanisms()).containsExactly("SCRAM-SHA-256", "PLAIN");
        assertThat(config.protection().certificates().ofClients()).isEqualTo(ClientCertificates.NONE);
        assertThat(config.listeners()).containsOnlyKeys("internal", "partners", "tokens");
        assertThat(config.listeners().get("internal").protection().protocol()).isEqualTo("PLAINTEXT");
        Protection partners = config.listeners().get("partners").protection();
        assertThat(partners.protocol()).isEqualTo("SSL");
        assertThat(partners.certificates().ofClients()).isEqualTo(ClientCertificates.REQUIRED);
        Protection tokens = config.listeners().get("tokens").protection();
        assertThat(tokens.mechanisms()).containsExactly("OAUTHBEARER");
        assertThat(tokens.certificates().ofClients()).isEqualTo(ClientCertificates.REQUESTED);
        assertThat(config.security().authorization()).isEqualTo(Authorizer.Mode.ON);
        assertThat(config.security().superUsers()).containsExactlyInAnyOrder("User:admin", "User:CN=ops,O=Example");
        assertThat(config.security().allowIfNoAcl()).isTrue();
        assertThat(config.security().sessionMax()).hasHours(1);
    }

    @Test
    void theMessageContainsNoPassword() {
        assertThat(secured.message())
                .doesNotContain(Certificates.PASSWORD, "admin-secret", "user_kim")
                .contains("Set the environment variable SSL_KEYSTORE_PASSWORD", "`barnabas user create`");
    }

    @Test
    void defaultsOfTopicsThatTheFileCannotHaveBecomeACommand() {
        assertThat(secured.message())
                .contains("--set log.cleanup.policy=compact,delete --set min.insync.replicas=2")
                .contains("no listener uses them: controller.quorum.voters.");
    }

    @Test
    void theThreadsOfCompactionShareKafkasBuffer() {
        NodeConfig config = of("log.cleaner.threads=4|log.cleaner.dedupe.buffer.size=4000000")
                .load();

        assertThat(config.log().cleaner().settings().dedupeBufferBytes()).isEqualTo(1_000_000);
    }

    @Test
    void connectionsStayOpenIfKafkaNeverClosesIdleOnes() {
        NodeConfig config = of("listeners=PLAINTEXT://127.0.0.1:9092|connections.max.idle.ms=-1")
                .load();

        assertThat(config.limits().idleTimeout()).hasDays(3650);
        assertThat(SecurityWarnings.of(config, Instant.EPOCH)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "listeners=OUTSIDE://:9093,                                     has no protocol for OUTSIDE",
        "listeners=SASL_PLAINTEXT://:9093,                              does not have the mechanism GSSAPI",
        "listeners=SASL_PLAINTEXT://:9093|sasl.enabled.mechanisms=PLAIN, needs kafka.insecure = true",
        "listeners=SSL://:9093|ssl.keystore.key=KEY,                    Save the value of ssl.keystore.key"
    })
    void whatCannotBeTranslatedGetsANoteAndOpensNoPort(String lines, String note) {
        Translated translated = of(lines);

        assertThat(translated.message()).contains(note);
        assertThatThrownBy(translated::load).isInstanceOf(ConfigException.class);
    }
}
