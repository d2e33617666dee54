package barnabas.cli.certs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.cli.WholeCommand;
import barnabas.tls.BrokerCertificates;
import barnabas.tls.CertificateFiles;
import barnabas.tls.LiveCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.LocalDate;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthorityTest {
    private static final String NAME = "barnabas-broker";
    private static final String ALTERNATIVE_NAMES = "2.5.29.17";

    @TempDir
    static Path dir;

    private static Authority authority;
    private static Path broker;
    private static Path user;

    @BeforeAll
    static void create() throws IOException {
        authority = new Authority(dir.resolve("certs"));
        authority.create();
        broker = authority.issueForBroker(2, List.of("log-2.example.org", "192.0.2.2", "::1"), NAME);
        user = authority.issueForUser("alice");
    }

    private static X509Certificate read(Path file) throws Exception {
        try (InputStream in = Files.newInputStream(file)) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    private static BrokerCertificates certificates(Path of) {
        CertificateFiles files = new CertificateFiles(
                of.resolve("certificate.pem"), of.resolve("key.pem"), "", authority.certificate(), "");
        return new BrokerCertificates(LiveCertificates.read(files), NAME);
    }

    @Test
    void aBrokersCertificateIsSignedAndContainsItsNames() throws Exception {
        X509Certificate certificate = read(broker.resolve("certificate.pem"));
        certificate.verify(read(authority.certificate()).getPublicKey());
        assertThat(certificate.getSubjectAlternativeNames().stream().map(entry -> String.valueOf(entry.get(1))))
                .containsExactly("log-2.example.org", "192.0.2.2", "0:0:0:0:0:0:0:1", NAME, "broker-2." + NAME);
    }

    @Test
    void aBrokersCertificateIsValidOnlyForItsOwnId() throws Exception {
        BrokerCertificates brokers = certificates(broker);
        X509Certificate certificate = read(broker.resolve("certificate.pem"));
        assertThat(brokers.isCertificateOf(2, certificate)).isTrue();
        assertThat(brokers.isCertificateOf(1, certificate)).isFalse();
        assertThat(brokers.isBrokerCertificate(certificate)).isTrue();
    }

    @Test
    void aUsersCertificateIsNotThatOfABroker() throws Exception {
        X509Certificate certificate = read(user.resolve("certificate.pem"));
        assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=alice");
        assertThat(certificates(broker).isBrokerCertificate(certificate)).isFalse();
        assertThat(certificates(broker).isCertificateOf(2, null)).isFalse();
    }

    @Test
    void onlyTheOwnerCanReadTheFiles() throws IOException {
        try (Stream<Path> all = Files.walk(authority.folder())) {
            for (Path file : all.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .as("%s", file)
                        .isEqualTo(Files.isDirectory(file) ? "rwx------" : "rw-------");
            }
        }
    }

    @Test
    void nothingIsReplaced() throws IOException {
        String before = Files.readString(user.resolve("key.pem"));
        assertThatThrownBy(() -> authority.issueForUser("alice")).hasMessageContaining("is there already");
        assertThatThrownBy(authority::create).isInstanceOf(IOException.class);
        assertThat(Files.readString(user.resolve("key.pem"))).isEqualTo(before);
    }

    /** Brokers and clients accept each other after each step, and while only some of them have the new files. */
    @Test
    void theCaIsReplacedInThreeSteps() throws Exception {
        Authority changing = new Authority(dir.resolve("changing"));
        copy(authority.folder(), changing.folder());
        Path settings = changing.folder().resolve("alice/client.properties");
        Files.writeString(settings, Files.readString(settings) + "client.id=billing\n");
        Renewal renewal = new Renewal(changing);
        assertThatThrownBy(renewal::removeOldCa).hasMessageContaining("has only one CA");

        renewal.addCa(LocalDate.EPOCH);
        assertThatThrownBy(() -> renewal.addCa(LocalDate.EPOCH)).hasMessageContaining("has two CAs already");
        assertThatThrownBy(renewal::removeOldCa).hasMessageContaining("the certificate of 'alice' is from the old CA");
        requireTrust(changing.certificate(), broker, user);

        assertThat(renewal.names()).containsExactly("alice", "broker-2");
        for (String name : renewal.names()) {
            renewal.renew(name);
        }
        Path renewedBroker = changing.folder().resolve("broker-2");
        Path renewedUser = changing.folder().resolve("alice");
        requireTrust(changing.certificate(), broker, user, renewedBroker, renewedUser);
        X509Certificate before = read(broker.resolve("certificate.pem"));
        X509Certificate after = read(renewedBroker.resolve("certificate.pem"));
        assertThat(List.copyOf(after.getSubjectAlternativeNames()))
                .isEqualTo(List.copyOf(before.getSubjectAlternativeNames()));
        assertThat(after.getExtendedKeyUsage()).isEqualTo(before.getExtendedKeyUsage());
        assertThat(after.getPublicKey()).isEqualTo(before.getPublicKey());

        renewal.removeOldCa();
        requireTrust(changing.certificate(), renewedBroker, renewedUser);
        assertThatThrownBy(() -> requireTrust(changing.certificate(), broker)).isInstanceOf(CertificateException.class);
        Properties client = new Properties();
        client.load(Files.newBufferedReader(settings));
        assertThat(client)
                .containsEntry("client.id", "billing")
                .containsEntry("ssl.truststore.certificates", text(changing.certificate()))
                .containsEntry("ssl.keystore.certificate.chain", text(renewedUser.resolve("certificate.pem")));
    }

    @Test
    void aCertificateCanGetANewKeyAndKeepsItsNames() throws Exception {
        Path folder = dir.resolve("leaked");
        copy(authority.folder(), folder);
        String[] command = {"certs", "renew", "--out", folder.toString(), "--new-keys"};

        assertThat(WholeCommand.create().execute(command)).isZero();

        for (Path former : List.of(broker, user)) {
            Path renewed = folder.resolve(former.getFileName());
            X509Certificate before = read(former.resolve("certificate.pem"));
            X509Certificate after = read(renewed.resolve("certificate.pem"));
            assertThat(after.getPublicKey()).isNotEqualTo(before.getPublicKey());
            assertThat(after.getSubjectX500Principal()).isEqualTo(before.getSubjectX500Principal());
            assertThat(after.getExtendedKeyUsage()).isEqualTo(before.getExtendedKeyUsage());
            assertThat(after.getExtensionValue(ALTERNATIVE_NAMES))
                    .isEqualTo(before.getExtensionValue(ALTERNATIVE_NAMES));
            // Reading the files tries the key and the certificate in a handshake.
            certificates(renewed).files().verify(new X509Certificate[] {after});
        }
        Properties client = new Properties();
        client.load(new StringReader(Files.readString(folder.resolve("alice/client.properties"))));
        assertThat(client).containsEntry("ssl.keystore.key", text(folder.resolve("alice/key.pem")));
    }

    private static String text(Path pem) throws IOException {
        return Files.readString(pem).strip();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path file : all.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private static void requireTrust(Path ca, Path... owners) throws Exception {
        LiveCertificates trusting = LiveCertificates.read(
                new CertificateFiles(broker.resolve("certificate.pem"), broker.resolve("key.pem"), "", ca, ""));
        for (Path owner : owners) {
            trusting.verify(new X509Certificate[] {read(owner.resolve("certificate.pem"))});
        }
    }

    @Test
    void namesThatCouldChangeTheCertificateAreRefused() {
        for (String name : List.of("", "a,CN=admin", "../x", "a b", "-x", "dns:a,ip:1.1.1.1")) {
            assertThatThrownBy(() -> authority.issueForUser(name))
                    .as(name)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("cannot be in a certificate");
        }
    }
}
