package barnabas.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.it.Certificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveCertificatesTest {
    @TempDir
    static Path made;

    @TempDir
    Path dir;

    private static Certificates certificates;

    @BeforeAll
    static void create() throws Exception {
        certificates = new Certificates(made);
        for (String name : new String[] {"old", "new"}) {
            certificates.key(name, "DNS:" + name);
            certificates.keyPem(name);
        }
    }

    private Path certificate;
    private Path key;

    @BeforeEach
    void useTheOldOne() throws Exception {
        certificate = dir.resolve("certificate.pem");
        key = dir.resolve("key.pem");
        copy("old.pem", certificate);
        copy("old-key.pem", key);
    }

    private static void copy(String from, Path to) throws Exception {
        Files.copy(made.resolve(from), to, StandardCopyOption.REPLACE_EXISTING);
    }

    private LiveCertificates read() {
        return LiveCertificates.read(new CertificateFiles(certificate, key, "", null, ""));
    }

    /** The subject of the certificate that a new client sees. */
    private static String presented(LiveCertificates live) throws Exception {
        SSLEngine server = live.serverEngine(ClientCertificates.NONE);
        TestHandshake.run(server);
        return ((X509Certificate) server.getSession().getLocalCertificates()[0])
                .getSubjectX500Principal()
                .getName();
    }

    @Test
    void newConnectionsUseAChangedCertificate() throws Exception {
        LiveCertificates live = read();
        assertThat(presented(live)).isEqualTo("CN=old");
        copy("new.pem", certificate);
        copy("new-key.pem", key);
        live.refresh();
        assertThat(presented(live)).isEqualTo("CN=new");
    }

    @Test
    void aCertificateThatCannotBeUsedReplacesNothing() throws Exception {
        LiveCertificates live = read();
        copy("new.pem", certificate); // the key is missing
        live.refresh();
        assertThat(presented(live)).isEqualTo("CN=old");
        Files.writeString(certificate, "nonsense");
        live.refresh();
        Files.delete(certificate);
        live.refresh();
        assertThat(presented(live)).isEqualTo("CN=old");
        copy("new.pem", certificate);
        copy("new-key.pem", key);
        live.refresh();
        assertThat(presented(live)).isEqualTo("CN=new");
    }

    @Test
    void filesThatDoNotBelongTogetherAreRefused() throws Exception {
        copy("new-key.pem", key);
        assertThatThrownBy(this::read)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("certificate.pem");
        Files.delete(key);
        assertThatThrownBy(this::read)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("'" + key + "' does not exist");
    }

    @Test
    void keyStoresAndFilesWithBothPartsAreRead() throws Exception {
        LiveCertificates store = LiveCertificates.read(
                new CertificateFiles(made.resolve("old.p12"), null, Certificates.PASSWORD, null, ""));
        assertThat(presented(store)).isEqualTo("CN=old");
        Path both = dir.resolve("both.pem");
        Files.writeString(both, Files.readString(key) + Files.readString(certificate));
        LiveCertificates one = LiveCertificates.read(new CertificateFiles(both, null, "", null, ""));
        assertThat(presented(one)).isEqualTo("CN=old");
    }
}
