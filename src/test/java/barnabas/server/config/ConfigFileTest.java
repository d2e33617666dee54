package barnabas.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.config.ConfigException;
import barnabas.group.InitialDelay;
import barnabas.input.Saved;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The configuration of a broker as people write and save it. */
class ConfigFileTest {
    @TempDir
    private Path folder;

    private static NodeConfig of(String settings) {
        return NodeConfig.of(ConfigFactory.parseString("barnabas {" + settings + "}"), Map.of());
    }

    @ParameterizedTest
    @EnumSource
    void aFileAndWhatItIncludesMeanTheSameHoweverTheyAreSaved(Saved way) throws IOException {
        way.write(folder.resolve("more.conf"), "# more\nbarnabas.kafka.port = 19092\n");
        NodeConfig read = NodeConfig.load(
                way.write(folder.resolve("node.conf"), "# mine\nbarnabas.rack = \"süd\"\ninclude \"more\"\n"));
        assertThat(read.rack()).isEqualTo("süd");
        assertThat(read.kafka().port()).isEqualTo(19092);
    }

    @Test
    void latin1IsNamedInAValueAndHarmlessInAComment() throws IOException {
        Path file = Files.writeString(
                folder.resolve("node.conf"), "# für Kim\nbarnabas.rack = \"süd\"\n", StandardCharsets.ISO_8859_1);
        assertThat(SecurityWarnings.of(NodeConfig.load(file), Instant.now()))
                .singleElement()
                .asString()
                .contains("barnabas.rack", "node.conf: 2", "UTF-8");
    }

    @Test
    void wordsAndUnitsMayHaveAnyCase() {
        NodeConfig read = of("kafka { protocol = sasl_plaintext, mechanisms = [scram-sha-256] }, log.segment-bytes ="
                + " 100mb, security.exposed = Refuse");
        assertThat(read.protection().mechanisms()).containsExactly("SCRAM-SHA-256");
        assertThat(read.log().segmentBytes()).isEqualTo(100_000_000);
    }

    /** The manual says so. */
    @Test
    void aSuperUserCanBeAddedToThoseOfAnEarlierLine() throws IOException {
        Path file = Saved.CLEAN.write(
                folder.resolve("node.conf"),
                "barnabas.security.super-users = [\"User:CN=admin\"]\nbarnabas.security { super-users += \"User:admin\" }\n");
        assertThat(NodeConfig.load(file).security().superUsers()).hasSize(2);
    }

    @Test
    void onlyAnInitialDelayThatIsSetHasKafkasMeaning() {
        assertThat(of("").groups().settings().initialDelay()).isEqualTo(InitialDelay.DEFAULT);
        assertThat(of("group.initial.rebalance.delay.ms = 3000")
                        .groups()
                        .settings()
                        .initialDelay())
                .isEqualTo(new InitialDelay(Duration.ofSeconds(3), true));
    }

    @Test
    void oneWarningNamesTheVariablesWithoutAnEffect() {
        Map<String, String> environment =
                Map.of("BARNABAS_KAFKA_PROTOKOL", "SSL", "BARNABAS_CLUSTER_SEEDS", "a:1", "KAFKA_NODE_ID", "2");
        assertThat(UnusedVariables.warning(environment, ConfigFactory.empty()).orElseThrow())
                .contains(
                        "BARNABAS_KAFKA_PROTOKOL (write BARNABAS_KAFKA_PROTOCOL)",
                        "BARNABAS_CLUSTER_SEEDS (write barnabas.cluster.seeds into the file)",
                        "KAFKA_NODE_ID (write BARNABAS_BROKER_ID)");
    }

    @Test
    void variablesOfKubernetesOfTheFileAndOfOtherProgramsGetNoWarning() {
        Map<String, String> environment = Map.of(
                "BARNABAS_SERVICE_HOST",
                "10.0.0.7",
                "BARNABAS_PORT",
                "tcp://10.0.0.7:9092",
                "BARNABAS_PORT_9092_TCP_PROTO",
                "tcp",
                "BARNABAS_OUTSIDE_HOST",
                "a",
                "BARNABAS_HEAP_OPTS",
                "-Xmx1g",
                "KAFKA_HOME",
                "/opt/kafka");
        assertThat(UnusedVariables.warning(environment, ConfigFactory.parseString("a = ${BARNABAS_OUTSIDE_HOST}")))
                .isEmpty();
    }

    @Test
    void anAddressThatIsNotAssignedYetMayHeal() {
        assertThatThrownBy(() -> Ports.requireFree(List.of(
                        new Ports.BindAddress("barnabas.kafka", new NodeConfig.Endpoint("203.0.113.77", 9092)))))
                .hasMessageContaining("does not have the address 203.0.113.77")
                .matches(refusal -> ((ConfigException) refusal).isTemporary());
    }
}
