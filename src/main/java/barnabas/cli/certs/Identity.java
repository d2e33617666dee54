package barnabas.cli.certs;

import barnabas.input.UserFiles;
import barnabas.log.file.DurableFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/** A key and its certificate, in two PEM files that only their owner can read. */
record Identity(PrivateKey key, Certificate certificate) {
    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

    static Identity read(Path certificate, Path key) throws IOException {
        try {
            String text = UserFiles.text(key).replaceAll("-----[A-Z ]+-----|\\s", "");
            return new Identity(
                    KeyFactory.getInstance("EC")
                            .generatePrivate(
                                    new PKCS8EncodedKeySpec(Base64.getDecoder().decode(text))),
                    certificates(certificate).get(0));
        } catch (GeneralSecurityException | IllegalArgumentException damaged) {
            throw new IOException(
                    "cannot read '" + certificate + "' and '" + key + "': " + damaged.getMessage(), damaged);
        }
    }

    /** The certificates in a PEM file, in their order. There is at least one. */
    static List<Certificate> certificates(Path file) throws IOException {
        try (InputStream in = new ByteArrayInputStream(UserFiles.text(file).getBytes(StandardCharsets.UTF_8))) {
            List<Certificate> read =
                    List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(in));
            if (read.isEmpty()) {
                throw new IOException("there is no certificate in '" + file + "'");
            }
            return read;
        } catch (GeneralSecurityException damaged) {
            throw new IOException("cannot read '" + file + "': " + damaged.getMessage(), damaged);
        }
    }

    String certificatePem() throws IOException {
        return pem(certificate);
    }

    static String pem(Certificate certificate) throws IOException {
        try {
            return pem("CERTIFICATE", certificate.getEncoded());
        } catch (GeneralSecurityException damaged) {
            throw new IOException(damaged);
        }
    }

    String keyPem() {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    private static String pem(String what, byte[] content) {
        return "-----BEGIN " + what + "-----\n" + LINES.encodeToString(content) + "\n-----END " + what + "-----\n";
    }

    /** Writes a new file. Never replaces one. */
    static void write(Path file, String content) throws IOException {
        try (FileChannel channel =
                DurableFiles.open(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE))) {
            DurableFiles.writeFully(channel, ByteBuffer.wrap(content.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** Contains no secrets. */
    @Override
    public String toString() {
        return "Identity[certificate=" + certificate.getType() + "]";
    }
}
