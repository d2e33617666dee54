package barnabas.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.config.ConfigException;
import barnabas.it.Certificates;
import barnabas.server.config.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1 has the certificate "first", and then its files change. */
class ReplacementTest {
    private static final String NAMES = "SAN=dns:log-1.example.org,dns:barnabas-broker";
    private static final String OF_BROKER = "tls { certificate = \"OWN\", ca = \"CA\" }";
    private static final String OF_LISTENER = "kafka.tls { certificate = \"OWN\", ca = \"CA\" }";

    @TempDir
    static Path made;

    @TempDir
    Path dir;

    private static Certificates certificates;

    private Path own;
    private Path ca;

    @BeforeAll
    static void create() throws Exception {
        certificates = new Certificates(made);
        certificates.authority("ca");
        certificates.signed("first", "ca", "-ext", NAMES + ",dns:former.example.org");
        certificates.signed("expired", "ca", "-ext", NAMES, "-startdate", "-2d", "-validity", "1");
        certificates.signed("early", "ca", "-ext", NAMES, "-startdate", "+1d");
        certificates.signed("client", "ca", "-ext", NAMES, "-ext", "EKU=clientAuth");
        certificates.signed("server", "ca", "-ext", NAMES, "-ext", "EKU=serverAuth");
        certificates.signed("second", "ca", "-ext", NAMES + ",dns:broker-2.barnabas-broker");
        certificates.signed("elsewhere", "ca", "-ext", "SAN=dns:log-2.example.org,dns:barnabas-broker");
        certificates.signed("issuer", "ca", "-ext", "bc:c=ca:true", "-validity", "5");
        certificates.signed("wildcard", "issuer", "-ext", "SAN=dns:*.example.org,dns:barnabas-broker");
        certificates.signed("former-issuer", "ca", "-ext", "bc:c=ca:true", "-startdate", "-2d", "-validity", "1");
        certificates.signed("orphan", "former-issuer", "-ext", NAMES);
        certificates.key("foreign", NAMES.substring("SAN=".length()));
    }

    @BeforeEach
    void useTheFirst() throws Exception {
        own = dir.resolve("own.pem");
        ca = dir.resolve("ca.pem");
        install("first");
        trust("ca");
    }

    /** Writes the key of the first name, and the certificates of all. */
    private void install(String... chain) throws Exception {
        Files.writeString(own, Files.readString(certificates.keyPem(chain[0])) + pem(chain));
    }

    private void trust(String... authorities) throws Exception {
        Files.writeString(ca, pem(authorities));
    }

    private static String pem(String... names) throws Exception {
        StringBuilder text = new StringBuilder();
        for (String name : names) {
            text.append(Files.readString(certificates.pem(name)));
        }
        return text.toString();
    }

    private NodeConfig start(String settings) throws Exception {
        String text = "barnabas {\nkafka { protocol = SSL, advertised-host = log-1.example.org }\n"
                + settings.replace("OWN", own.toString()).replace("CA", ca.toString()) + "\n}";
        return NodeConfig.load(Files.writeString(dir.resolve("node.conf"), text));
    }

    private static LiveCertificates ofClients(NodeConfig broker) {
        return broker.protection().certificates().files();
    }

    /** The subject that a new client sees, after the broker has looked at the files twice. */
    private static String presented(LiveCertificates live) throws Exception {
        live.refresh();
        live.refresh();
        SSLEngine server = live.serverEngine(ClientCertificates.NONE);
        TestHandshake.run(server);
        return ((X509Certificate) server.getSession().getLocalCertificates()[0])
                .getSubjectX500Principal()
                .getName();
    }

    private static List<String> refusals(LiveCertificates live) {
        return live.warnings(Instant.now()).stream()
                .filter(warning -> warning.startsWith("the former"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "expired,   has expired at",
        "early,     is not valid before",
        "foreign,   no trusted CA has signed it",
        "wildcard,  a certificate between it and the CA is missing",
        "client,    lacks serverAuth",
        "server,    lacks clientAuth",
        "second,    belongs to a broker other than 1",
        "elsewhere, not valid for the host 'log-1.example.org'"
    })
    void aCertificateThatOthersWouldRefuseReplacesNothing(String name, String reason) throws Exception {
        LiveCertificates live = ofClients(start(OF_BROKER));

        install(name);

        assertThat(presented(live)).isEqualTo("CN=first");
        assertThat(refusals(live)).singleElement().asString().contains(own.toString(), reason);
    }

    @Test
    void aCertificateWithAnotherIssuerAndWithoutUnusedNamesEndsTheRefusal() throws Exception {
        LiveCertificates live = ofClients(start(OF_BROKER));
        install("expired");
        assertThat(presented(live)).isEqualTo("CN=first");

        install("wildcard", "issuer");

        assertThat(presented(live)).isEqualTo("CN=wildcard");
        assertThat(refusals(live)).isEmpty();
    }

    @Test
    void aChainWithAnExpiredCertificateReplacesNothing() throws Exception {
        LiveCertificates live = ofClients(start(OF_LISTENER));

        install("orphan", "former-issuer");

        assertThat(presented(live)).isEqualTo("CN=first");
    }

    @Test
    void aPortForClientsAloneNeedsNoClientAuth() throws Exception {
        LiveCertificates live = ofClients(start(OF_LISTENER));

        install("server");

        assertThat(presented(live)).isEqualTo("CN=server");
    }

    @Test
    void aBrokerKeepsTheCaOfItsOwnCertificate() throws Exception {
        LiveCertificates live = ofClients(start(OF_BROKER));

        trust("foreign");
        presented(live);

        assertThat(refusals(live)).singleElement().asString().contains(ca.toString(), "no trusted CA has signed it");
    }

    @Test
    void theCaOfClientsCanChangeAlone() throws Exception {
        LiveCertificates live = ofClients(start(OF_LISTENER));

        trust("foreign");
        presented(live);

        assertThat(refusals(live)).isEmpty();
        assertThat(live.warnings(Instant.now())).singleElement().asString().contains("the CA 'CN=foreign'");
    }

    @Test
    void aListenerWithItsOwnCaStillChecksTheBrokersCertificate() throws Exception {
        LiveCertificates live = ofClients(start(OF_BROKER + "\nkafka.tls.ca = \"" + certificates.pem("issuer") + "\""));

        install("foreign");

        assertThat(presented(live)).isEqualTo("CN=first");
    }

    @Test
    void eachCertificateOfTheChainAndOfTheCaHasItsWarning() throws Exception {
        install("wildcard", "issuer");
        LiveCertificates live = ofClients(start(OF_BROKER));

        assertThat(live.warnings(Instant.now()))
                .satisfiesExactly(
                        issuer -> assertThat(issuer).startsWith("the issuer 'CN=issuer' in '" + own + "' expires at"),
                        root -> assertThat(root).startsWith("the CA 'CN=ca' in '" + ca + "' expires at"));
        assertThat(live.warnings(Instant.now().plus(Duration.ofDays(100))))
                .hasSize(3)
                .allMatch(warning -> warning.contains("has expired at"));
    }

    @Test
    void aTrustStoreWithoutEntriesIsRefusedWhereSomebodyHasToBeTrusted() throws Exception {
        ca = Files.copy(certificates.trust("ca"), dir.resolve("ca.p12"));
        String password = "\ntls.ca-password = " + Certificates.PASSWORD;
        LiveCertificates live = ofClients(start(OF_BROKER + password));
        KeyStore empty = KeyStore.getInstance("PKCS12");
        empty.load(null, null);
        try (var out = Files.newOutputStream(ca)) {
            empty.store(out, Certificates.PASSWORD.toCharArray());
        }

        presented(live);

        assertThat(refusals(live)).singleElement().asString().contains("contains no trusted certificate");
        for (String need : List.of("kafka.client-certificates = required", "cluster.seeds = [\"127.0.0.2:8558\"]")) {
            assertThatThrownBy(() -> start(OF_BROKER + password + "\n" + need))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("'" + ca + "' contains no trusted certificate");
        }
        assertThat(ofClients(start(OF_BROKER + password)).warnings(Instant.now()))
                .singleElement()
                .asString()
                .contains("contains no trusted certificate");
    }
}
