package barnabas.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.config.ConfigException;
import barnabas.config.TopicSettings.Flush;
import barnabas.group.ConsumerSettings;
import barnabas.group.ConsumerSettings.MigrationPolicy;
import barnabas.it.Certificates;
import barnabas.management.access.PasswordHash;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeConfigTest {
    private static NodeConfig of(String text) {
        return NodeConfig.of(ConfigFactory.parseString(text));
    }

    @Test
    void everySettingHasADefault() {
        NodeConfig config = of("");
        assertThat(config.kafka()).hasToString("127.0.0.1:9092");
        assertThat(config.advertised()).isEqualTo(config.kafka());
        assertThat(config.clusterBind()).isEqualTo(config.cluster());
        assertThat(config.log().flush()).isEqualTo(Flush.ACKED);
        assertThat(config.log().retentionBytes()).isEqualTo(-1);
        assertThat(config.log().retentionMs()).isEqualTo(Duration.ofDays(7).toMillis());
        assertThat(config.limits().batchBytes()).as("Kafka's message.max.bytes").isEqualTo(1_048_588);
        assertThat(config.limits().inflightBytes())
                .isEqualTo(Runtime.getRuntime().maxMemory() / 4);
        assertThat(config.log().scrubber().bytesPerSecond())
                .as("a small share of a disk")
                .isEqualTo(4 << 20);
        assertThat(config.limits().producerBytes())
                .isEqualTo(Runtime.getRuntime().maxMemory() / 8);
        assertThat(config.limits().producersPerPartition())
                .as("memory is the bound")
                .isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void theFileOverridesTheDefaults() {
        NodeConfig config =
                of("barnabas { broker-id = 7, kafka.port = 19092, log.flush = os, log.retention-age = -1 }");
        assertThat(config.brokerId().value()).isEqualTo(7);
        assertThat(config.advertised().port()).isEqualTo(19_092);
        assertThat(config.log().flush()).isEqualTo(Flush.OS);
        assertThat(config.log().retentionMs()).isEqualTo(-1);
    }

    @Test
    void consumerGroupsHaveKafkasDefaultsUnlessTheFileChangesThem() {
        ConsumerSettings kafkas = ConsumerSettings.DEFAULTS;
        assertThat(of("barnabas.groups.consumer.heartbeat-interval-of-small-groups = 5s")
                        .groups()
                        .settings()
                        .consumer())
                .isEqualTo(kafkas);
        ConsumerSettings other =
                of("barnabas.groups.consumer { session-timeout = 9s, session-timeout-min = 6s, assignors = [range], migration-policy = Upgrade }")
                        .groups()
                        .settings()
                        .consumer();
        assertThat(other.sessionTimeout()).hasSeconds(9);
        assertThat(other.assignors()).containsExactly("range");
        assertThat(other.migrationPolicy()).isEqualTo(MigrationPolicy.UPGRADE);
        assertThatThrownBy(() -> of("barnabas.groups.consumer.session-timeout = 9s"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("session-timeout=PT9S is not in");
        assertThatThrownBy(() -> of("barnabas.groups.consumer.heartbeat-interval = 20s"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("heartbeat-interval=PT20S is not in");
        assertThatThrownBy(() -> of("barnabas.groups.consumer.assignors = [sticky]"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("sticky");
        assertThatThrownBy(() -> of("barnabas.groups.consumer.migration-policy = sideways"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("sideways");
    }

    @Test
    void aSettingOutsideOfOurSectionIsRefusedAndAVariableIsNot() {
        assertThatThrownBy(() -> of("log.flush = os"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("'log'")
                .hasMessageContaining("did you mean 'barnabas.log'?");

        assertThat(of("rack = cellar, barnabas.rack = ${rack}").rack()).isEqualTo("cellar");
    }

    @Test
    void anUnknownSettingIsReportedWithTheMostSimilarKnownOne() {
        assertThatThrownBy(() -> of("barnabas.kafka.prot = 1"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("unknown setting 'barnabas.kafka.prot'")
                .hasMessageContaining("did you mean 'barnabas.kafka.port'?");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    transaction.state.log.min.isr | a majority of the replicas acknowledges
                    min.insync.replicas           | `barnabas cluster config`
                    advertised.listeners          | barnabas.kafka.listeners.NAME
                    controlled.shutdown.enable    | remove it
                    log.flush.interval.messages   | barnabas.log.flush' says
                    topic.auto-create             | did you mean 'barnabas.topics.auto-create'?
                    """)
    void aSettingThatCannotBeUsedIsNamedWholeWithWhatToDo(String name, String advice) {
        assertThatThrownBy(() -> of("barnabas." + name + " = 1"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("'barnabas." + name + "'", advice);
    }

    @Test
    void settingsOfAkkaAreNotChecked() {
        assertThat(of("barnabas.akka.cluster.roles = [x]").config().getStringList("barnabas.akka.cluster.roles"))
                .containsExactly("x");
    }

    @Test
    void anInvalidValueIsReportedWithItsSetting() {
        assertThatThrownBy(() -> of("barnabas.log.flush = often"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("barnabas.log.flush")
                .hasMessageContaining("'acked' or 'os'");
        assertThatThrownBy(() -> of("barnabas.kafka.port = 70000")).hasMessageContaining("barnabas.kafka.port");
        assertThatThrownBy(() -> of("barnabas.topics.default-partitions = 0"))
                .hasMessageContaining("barnabas.topics.default-partitions");
    }

    @Test
    void aPublicManagementAddressNeedsAPasswordOrAnExplicitSetting() {
        for (String host : new String[] {"0.0.0.0", "192.0.2.7", "::"}) {
            String management = "barnabas.management.host = \"" + host + "\", ";
            assertThatThrownBy(() -> of(management))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("barnabas.management.host")
                    .hasMessageContaining("management.password");
            assertThat(of(management + "barnabas.management.password = secret")
                            .access()
                            .asksForPassword())
                    .isTrue();
            assertThat(of(management + "barnabas.management.insecure = true")
                            .access()
                            .asksForPassword())
                    .isFalse();
        }
        assertThat(of("barnabas.management.host = \"::1\"").access().writable()).isFalse();
        assertThat(NodeConfig.development(warning -> {}).access().writable()).isTrue();
    }

    @Test
    void aCertificateOfTheManagementPortAloneIsNoGuard() {
        assertThatThrownBy(() ->
                        of("barnabas.management { host = \"0.0.0.0\", tls.certificate = tls.crt, tls.key = tls.key }"))
                .hasMessageContaining("other machines can reach '0.0.0.0' without a password");
    }

    /** Rule R18. That the management port is declared insecure says nothing about the port of the schemas. */
    @Test
    void theSchemaRegistryIsOffAndNeedsProtectionOnTheNetwork() {
        String exposed = "barnabas { schemas { enabled = true, host = \"0.0.0.0\" }, management.insecure = true }\n";

        assertThat(of("barnabas.schemas.host = \"0.0.0.0\"").schemas().address())
                .isNull();
        assertThatThrownBy(() -> of(exposed))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("schemas.insecure = true");
        assertThat(of(exposed + "barnabas.schemas.insecure = true").schemas().address())
                .hasToString("0.0.0.0:8081");
        assertThat(of(exposed + "barnabas.management.password = pears")
                        .schemas()
                        .address())
                .isNotNull();
    }

    @Test
    void certificatesAreReadWithTheConfiguration() {
        assertThat(of("").tls()).isNull();
        assertThatThrownBy(() -> of("barnabas.management.tls.certificate = \"/no/such/file\""))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("a certificate and its key must be given together");
        assertThatThrownBy(() -> of("barnabas.management.tls { certificate = \"/no/such/file\", key = \"pom.xml\" }"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("barnabas.management.tls.certificate")
                .hasMessageContaining("/no/such/file");
        assertThatThrownBy(() -> of("barnabas.management.tls { certificate = \"pom.xml\", key = \"pom.xml\" }"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("contains no certificate");
    }

    @Test
    void oneCertificateClosesAllPorts(@TempDir Path dir) throws Exception {
        Certificates certificates = new Certificates(dir);
        certificates.key("broker", "IP:127.0.0.1");
        String settings = """
                barnabas.tls { certificate = "%1$s", key = "%2$s", ca = "%1$s" }
                barnabas.kafka { host = "0.0.0.0", advertised-host = a, protocol = SSL, client-certificates = required }
                barnabas.kafka.listeners.outside { port = 9094, advertised-host = b }
                barnabas.management.host = "0.0.0.0"
                barnabas.security.exposed = refuse
                """.formatted(certificates.pem("broker"), certificates.keyPem("broker"));
        NodeConfig closed = of(settings);
        assertThat(closed.allCertificates()).as("the ports share one instance").hasSize(1);
        assertThat(closed.access().identifiesClients()).isTrue();
        assertThat(of(settings + "barnabas.management.insecure = true").access().identifiesClients())
                .isFalse();
    }

    /** The keys at the top level replace environment variables. */
    @Test
    void theHashOfAPasswordTakesPrecedenceOverThePassword() {
        PasswordHash hash = PasswordHash.of("open sesame");
        assertThat(of("BARNABAS_MANAGEMENT_PASSWORD = open sesame, BARNABAS_MANAGEMENT_PASSWORD_HASH = \"%s\""
                                .formatted(hash))
                        .access()
                        .password())
                .isEqualTo(hash.toString());
    }

    @Test
    void aDamagedHashAndAUserWithAColonAreErrors() {
        assertThatThrownBy(() -> of("barnabas.management.password = \"pbkdf2-sha256:1:x\""))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("barnabas.management.password");
        assertThatThrownBy(() -> of("barnabas.management { password = secret, user = \"a:b\" }"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("barnabas.management.user");
    }

    @Test
    void aBrokerWhoseOnlySeedIsItsOwnPublicNameIsAlone() {
        String everywhere = "barnabas.management { host = \"0.0.0.0\", password = secret }, barnabas.cluster.seeds = ";
        assertThat(of(everywhere + "[\"localhost:8558\"]").isAlone()).isTrue();
        assertThat(of(everywhere + "[\"localhost:8558\"]").isFounder()).isTrue();
        assertThat(of(everywhere + "[\"localhost:8559\"]").isAlone()).isFalse();
        assertThat(of(everywhere + "[\"192.0.2.7:8558\"]").isAlone()).isFalse();
        assertThat(of(everywhere + "[\"localhost:8558\", \"192.0.2.7:8558\"]").isAlone())
                .isFalse();
        assertThat(of("barnabas.cluster.seeds = [\"127.0.0.2:8558\"]").isAlone())
                .isFalse();
        assertThat(of(everywhere + "[\"localhost:8558\"], barnabas.akka.management.cluster.bootstrap"
                                + ".contact-point-discovery.discovery-method = kubernetes-api")
                        .isAlone())
                .isFalse();
    }

    @Test
    void wildcardAddressesAreNotAdvertised() {
        for (String host : new String[] {"0.0.0.0", "::"}) {
            assertThatThrownBy(() -> of("barnabas.kafka.host = \"%s\"".formatted(host)))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("barnabas.kafka")
                    .hasMessageContaining("set kafka.advertised-host");
            assertThatThrownBy(() -> of("barnabas.kafka.listeners.a { host = \"%s\", port = 9094 }".formatted(host)))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("set kafka.listeners.a.advertised-host");
            assertThatThrownBy(() -> of("barnabas.cluster.host = \"%s\"".formatted(host)))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("barnabas.cluster.host")
                    .hasMessageContaining("cluster.bind-host");
        }
        assertThat(of("barnabas.kafka { host = \"0.0.0.0\", advertised-host = log-7 }")
                        .advertised())
                .hasToString("log-7:9092");
    }

    /** Kafka's tools read these settings as numbers of 31 bits. */
    @Test
    void valuesThatKafkasToolsCannotReadAreRefused() {
        assertThatThrownBy(() -> of("barnabas.log.segment-bytes = 2 GiB"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("barnabas.log.segment-bytes")
                .hasMessageContaining("less than 2 GiB");
        assertThatThrownBy(() -> of("barnabas.groups.session-timeout-max = 25d"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("barnabas.groups.session-timeout-max")
                .hasMessageContaining("at most 24 days");
        assertThatThrownBy(() -> of("barnabas.groups.offsets-replication-factor = 40000"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("barnabas.groups.offsets-replication-factor");
    }

    @Test
    void furtherListenersHaveNamesAndAddresses() {
        NodeConfig config = of("""
                barnabas.kafka {
                  port = 9092
                  listeners {
                    inside { port = 9094 }
                    outside { host = "127.0.0.2", port = 9095, advertised-host = "log-7.example.org", advertised-port = 443 }
                  }
                }
                """);
        assertThat(config.listeners()).containsOnlyKeys("inside", "outside");
        assertThat(config.listeners().get("inside").advertised()).hasToString("127.0.0.1:9094");
        assertThat(config.listeners().get("outside").bind()).hasToString("127.0.0.2:9095");
        assertThat(config.listeners().get("outside").advertised()).hasToString("log-7.example.org:443");

        assertThatThrownBy(() -> of("barnabas.kafka.listeners.a { prot = 1 }"))
                .hasMessageContaining("did you mean 'barnabas.kafka.listeners.a.port'?");
        assertThatThrownBy(() -> of("barnabas.kafka.listeners.a {}"))
                .hasMessageContaining("barnabas.kafka.listeners.a")
                .hasMessageContaining("its port must be set");
        assertThatThrownBy(() -> of("barnabas.kafka.listeners.\"a b\" { port = 9094 }"))
                .hasMessageContaining("'a b'");
    }

    @Test
    void aMissingFileIsReportedInOneSentence() {
        assertThatThrownBy(() -> NodeConfig.load(Path.of("/no/such/file.conf")))
                .isInstanceOf(ConfigException.class)
                .hasMessage("the configuration file '/no/such/file.conf' does not exist");
    }

    @Test
    void aWrongTypeIsReportedWithItsSetting() {
        assertThatThrownBy(() -> of("barnabas.broker-id = one").brokerId())
                .isInstanceOf(com.typesafe.config.ConfigException.class)
                .hasMessageContaining("broker-id");
    }

    @Test
    void anEmptyEnvironmentVariableIsIgnored() {
        Map<String, String> environment =
                Map.of("BARNABAS_KAFKA_PORT", "", "BARNABAS_BROKER_ID", "", "BARNABAS_KAFKA_HOST", "", "MY_RACK", "");
        NodeConfig config = NodeConfig.of(ConfigFactory.parseString("barnabas.rack = ${MY_RACK}"), environment);
        assertThat(config.kafka()).hasToString("127.0.0.1:9092");
        assertThat(config.brokerId().value()).isEqualTo(1);
        assertThat(config.rack()).as("a variable of the user's own stays empty").isNull();
    }

    @Test
    void anInvalidValueFromTheEnvironmentIsReportedWithItsVariable() {
        assertThatThrownBy(() ->
                        NodeConfig.of(ConfigFactory.empty(), Map.of("BARNABAS_KAFKA_PORT", "tcp://10.0.0.7:9092")))
                .hasMessageContaining("BARNABAS_KAFKA_PORT='tcp://10.0.0.7:9092'")
                .hasMessageContaining("kafka.port");
        assertThatThrownBy(() -> NodeConfig.of(
                        ConfigFactory.empty(), Map.of("BARNABAS_MANAGEMENT_PASSWORD_HASH", "pbkdf2-sha256:hidden")))
                .hasMessageContaining("BARNABAS_MANAGEMENT_PASSWORD_HASH")
                .hasMessageNotContaining("hidden");
    }

    @Test
    void aSeedMayBeTheUrlThatABrokerPrints() {
        assertThat(
                        of("barnabas.cluster { seeds = [\"http://127.0.0.1:8558\", \"https://[::1]:8558/\"], voters = [1, 2] }")
                                .seeds())
                .hasToString("[127.0.0.1:8558, [::1]:8558]");
        for (String seed : new String[] {"http://127.0.0.1", "tcp://127.0.0.1:8558", "http://a/b:8558", "a b:8558"}) {
            assertThatThrownBy(() -> of("barnabas.cluster { seeds = [\"" + seed + "\", \"b:1\"], voters = [1, 2] }"))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("'" + seed + "' is not host:port");
        }
    }

    @Test
    void aUrlIsNotAHost() {
        for (String key : new String[] {"kafka.host", "kafka.advertised-host", "cluster.host", "management.host"}) {
            assertThatThrownBy(() -> of("barnabas." + key + " = \"http://127.0.0.1\""))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("'barnabas." + key + "'")
                    .hasMessageContaining("'http://127.0.0.1' is not the name or address of a host");
        }
    }
}
