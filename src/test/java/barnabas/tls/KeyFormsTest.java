package barnabas.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import barnabas.input.Saved;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Keys and certificates as OpenSSL and keytool write them. Reading includes a handshake. */
class KeyFormsTest {
    @TempDir
    private static Path folder;

    @BeforeAll
    static void create() throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", "command -v openssl").start().waitFor() == 0, "this test needs openssl");
        shell("""
                openssl genrsa -traditional -out rsa.key 2048
                openssl ecparam -genkey -name prime256v1 -out ec.key
                openssl genpkey -algorithm ed25519 -out ed.key
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ca.key -subj /CN=ca -out ca.pem
                for k in rsa ec ed; do openssl req -x509 -key $k.key -CA ca.pem -CAkey ca.key -subj /CN=$k -out $k.pem; done
                openssl pkcs8 -topk8 -in rsa.key -passout pass:secret -out aes.key
                openssl pkcs8 -topk8 -in rsa.key -passout pass:secret -outform DER -out aes.der
                openssl pkcs8 -topk8 -v2 des3 -in rsa.key -passout pass:secret -out des.key
                openssl rsa -traditional -aes128 -in rsa.key -passout pass:secret -out old.key
                openssl ec -in ec.key -outform DER -out ec-key.der
                openssl x509 -in ec.pem -outform DER -out ec.der
                openssl x509 -in ca.pem -outform DER -out ca.der
                openssl req -new -key ec.key -subj /CN=ec -out request.pem
                cat ca.pem rsa.pem > reversed.pem
                openssl pkcs12 -export -in rsa.pem -inkey rsa.key -name own -passout pass:secret -out store
                "$0/bin/keytool" -J-XX:TieredStopAtLevel=1 -importkeystore -srckeystore store -srcstorepass secret -srcalias own \\
                  -destkeystore broker.keystore -deststoretype JKS -deststorepass of-the-store -destkeypass secret
                """);
    }

    private static void shell(String script) throws Exception {
        Process process = new ProcessBuilder("sh", "-ec", script, System.getProperty("java.home"))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
    }

    private static Certificates read(String certificate, String key, String password, String ca) {
        return Certificates.read(new CertificateFiles(
                folder.resolve(certificate),
                key == null ? null : folder.resolve(key),
                password,
                folder.resolve(ca),
                ""));
    }

    @ParameterizedTest
    @CsvSource({
        "rsa.pem, rsa.key",
        "ec.pem, ec.key",
        "ed.pem, ed.key",
        "rsa.pem, aes.key",
        "rsa.pem, aes.der",
        "ec.der, ec-key.der",
        "store,",
        "broker.keystore,"
    })
    void aUsualFormIsRead(String certificate, String key) {
        Certificates read = read(certificate, key, "secret", "ca.der");
        assertThat(read.areSignedBy(read.trusted())).isTrue();
    }

    @Test
    void anIssuerMayComeBeforeItsLeaf() {
        assertThat(read("reversed.pem", "rsa.key", "", "ca.pem").presented())
                .extracting(each -> each.getSubjectX500Principal().getName())
                .containsExactly("CN=rsa", "CN=ca");
    }

    @ParameterizedTest
    @EnumSource
    void pemIsReadHoweverItIsSaved(Saved way) throws IOException {
        for (String name : List.of("ec.pem", "ec.key", "ca.pem")) {
            way.write(folder.resolve("saved-" + name), Files.readString(folder.resolve(name)));
        }
        Certificates read = read("saved-ec.pem", "saved-ec.key", "", "saved-ca.pem");
        assertThat(read.areSignedBy(read.trusted())).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rsa.pem         | ec.key  | ''           | KEY         | ec.key' is not the key of a certificate in
            rsa.pem         | ca.pem  | ''           | KEY         | contains no private key: it has only CERTIFICATE
            rsa.pem         | aes.key | ''           | PASSWORD    | its password is missing
            rsa.pem         | aes.key | wrong        | PASSWORD    | its password is another one
            rsa.pem         | des.key | secret       | KEY         | openssl pkcs8 -topk8 -v2 aes-256-cbc
            rsa.pem         | old.key | secret       | KEY         | openssl pkcs8 -topk8 -v2 aes-256-cbc
            request.pem     | ec.key  | ''           | CERTIFICATE | it has only CERTIFICATE REQUEST
            store           |         | wrong        | PASSWORD    | its password is another one
            broker.keystore |         | of-the-store | PASSWORD    | give that of the key
            """)
    void aMistakeIsNamedWithWhatHasToChange(
            String certificate, String key, String password, UnusableFile.Part part, String said) {
        assertThatThrownBy(() -> read(certificate, key, password, "ca.pem"))
                .hasMessageContaining(said)
                .matches(failure -> ((UnusableFile) failure).part() == part);
    }
}
