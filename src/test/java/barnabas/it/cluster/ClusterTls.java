package barnabas.it.cluster;

import barnabas.cli.certs.Authority;
import barnabas.testkit.network.Network;
import barnabas.testkit.process.Folders;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Encrypts all connections of a cluster. Brokers and clients need certificates, and all use the same cipher.
 *
 * @param folder contains the certificates
 */
public record ClusterTls(Path folder) {
    private static final String USER = "admin";

    /** The clients' name in ACLs. */
    static final String PRINCIPAL = "User:CN=" + USER;

    private static final String CIPHER = "TLS_AES_128_GCM_SHA256";

    /** Options for the java of every broker. */
    static final String JAVA_OPTIONS =
            " -Djdk.tls.server.cipherSuites=" + CIPHER + " -Djdk.tls.client.cipherSuites=" + CIPHER;

    /** Creates the certificates of brokers 1 to {@code brokers}, and one for the tests. */
    public static ClusterTls create(int brokers) throws IOException {
        Path folder = Files.createTempDirectory("barnabas-certs-");
        Authority authority = new Authority(folder);
        authority.create();
        for (int id = 1; id <= brokers; id++) {
            Path made = authority.issueForBroker(id, List.of("127.0.0.1", Network.HOST), "barnabas-broker");
            Files.writeString(
                    made.resolve("both.pem"),
                    Files.readString(made.resolve("key.pem")) + Files.readString(made.resolve("certificate.pem")));
        }
        Path config = authority.issueForUser(USER).resolve("client.properties");
        Files.writeString(config, Files.readString(config) + "ssl.cipher.suites=" + CIPHER + "\n");
        return new ClusterTls(folder);
    }

    /** The lines below {@code barnabas} for one broker. */
    List<String> barnabas(int id) {
        return List.of(
                "tls { " + files(id) + " }",
                "kafka { protocol = SSL, client-certificates = required }",
                "security { exposed = refuse, super-users = [\"" + PRINCIPAL + "\"] }");
    }

    /** The files of one broker, as a section {@code tls} names them. */
    String files(int id) {
        Path own = folder.resolve("broker-" + id);
        return "certificate = \"%s\", key = \"%s\", ca = \"%s\""
                .formatted(own.resolve("certificate.pem"), own.resolve("key.pem"), folder.resolve("ca.pem"));
    }

    /** The settings of one Apache Kafka broker whose listener has the protocol SSL. */
    Map<String, String> kafka(int id) {
        return Map.of(
                "listener.security.protocol.map", "SSL:SSL,CONTROLLER:SSL",
                "security.inter.broker.protocol", "SSL",
                "ssl.client.auth", "required",
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location",
                        folder.resolve("broker-" + id).resolve("both.pem").toString(),
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", folder.resolve("ca.pem").toString());
    }

    /** The file with the settings of clients. */
    public Path clientConfig() {
        return folder.resolve(USER).resolve("client.properties");
    }

    /** The settings of clients. */
    Map<String, Object> client() {
        Properties settings = new Properties();
        try (Reader reader = Files.newBufferedReader(clientConfig(), StandardCharsets.UTF_8)) {
            settings.load(reader);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        Map<String, Object> all = new HashMap<>();
        settings.forEach((name, value) -> all.put(name.toString(), value));
        return all;
    }

    /** For clients that connect without Kafka's library. */
    public SSLContext context() throws GeneralSecurityException, IOException {
        Path own = folder.resolve(USER);
        char[] none = new char[0];
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, none);
        byte[] key = Base64.getMimeDecoder()
                .decode(Files.readString(own.resolve("key.pem")).replaceAll("-----.*-----", ""));
        Certificate[] chain = {certificate(own.resolve("certificate.pem"))};
        keys.setKeyEntry(USER, KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)), none, chain);
        KeyManagerFactory ownKeys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        ownKeys.init(keys, none);
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, none);
        trusted.setCertificateEntry("ca", certificate(folder.resolve("ca.pem")));
        TrustManagerFactory others = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        others.init(trusted);
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(ownKeys.getKeyManagers(), others.getTrustManagers(), null);
        return context;
    }

    private static Certificate certificate(Path pem) throws GeneralSecurityException, IOException {
        try (InputStream in = Files.newInputStream(pem)) {
            return CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    public void delete() {
        Folders.delete(folder);
    }
}
