package barnabas.it;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** Keys and certificates in files, made by the JDK's keytool. */
public record Certificates(Path folder) {
    public static final String PASSWORD = "changeit";

    /**
     * Writes a key with a self-signed certificate to {@code NAME.p12}, and the certificate alone to {@code NAME.pem}.
     */
    public Path key(String name, String subjectAlternativeName) throws IOException, InterruptedException {
        return generate(name, "-ext", "SAN=" + subjectAlternativeName, "-validity", "2");
    }

    /** The same for a key that signs others. */
    public Path authority(String name) throws IOException, InterruptedException {
        return generate(name, "-ext", "bc:c=ca:true", "-validity", "2");
    }

    /**
     * The same for a key whose certificate an {@link #authority} signs.
     *
     * @param options for keytool, such as {@code -startdate} and {@code -validity}
     */
    public Path signed(String name, String authority, String... options)
            throws IOException, InterruptedException, GeneralSecurityException {
        // The key that signs has to be in the same store.
        Path store = Files.copy(folder.resolve(authority + ".p12"), folder.resolve(name + ".p12"));
        List<String> all = new ArrayList<>(List.of("-signer", authority));
        all.addAll(List.of(options));
        generate(name, all.toArray(String[]::new));
        KeyStore keys = read(store);
        keys.deleteEntry(authority);
        write(keys, store);
        return store;
    }

    private Path generate(String name, String... options) throws IOException, InterruptedException {
        Path store = folder.resolve(name + ".p12");
        List<String> command = new ArrayList<>(List.of(
                "-genkeypair", "-keystore", store.toString(), "-alias", name, "-keyalg", "EC", "-dname", "CN=" + name));
        command.addAll(List.of(options));
        keytool(command.toArray(String[]::new));
        try {
            Files.writeString(
                    pem(name),
                    armored("CERTIFICATE", read(store).getCertificate(name).getEncoded()));
            return store;
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private static KeyStore read(Path store) throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
    }

    private static void write(KeyStore keys, Path store) throws IOException, GeneralSecurityException {
        try (var out = Files.newOutputStream(store)) {
            keys.store(out, PASSWORD.toCharArray());
        }
    }

    private static String armored(String type, byte[] encoded) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(encoded) + "\n-----END " + type
                + "-----\n";
    }

    public Path pem(String name) {
        return folder.resolve(name + ".pem");
    }

    /** Writes only the key of {@link #key}, unencrypted, in PEM. */
    public Path keyPem(String name) throws IOException, GeneralSecurityException {
        byte[] key = read(folder.resolve(name + ".p12"))
                .getKey(name, PASSWORD.toCharArray())
                .getEncoded();
        return Files.writeString(folder.resolve(name + "-key.pem"), armored("PRIVATE KEY", key));
    }

    /** For a client that trusts only this certificate. */
    public SSLContext context(String name) throws Exception {
        TrustManagerFactory trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trusted.init(read(trust(name)));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trusted.getTrustManagers(), null);
        return context;
    }

    /** For a client with the settings in this file, which are those of kafka-clients. */
    public static SSLContext client(Path clientProperties) throws IOException {
        Properties settings = new Properties();
        try (Reader file = Files.newBufferedReader(clientProperties)) {
            settings.load(file);
        }
        ConfigDef known = new ConfigDef();
        SslConfigs.addClientSslSupport(known);
        DefaultSslEngineFactory read = new DefaultSslEngineFactory();
        read.configure(known.parse(settings));
        return read.sslContext();
    }

    /** For a server that has the key of {@link #key}. */
    public static SSLContext serving(Path store) throws Exception {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(read(store), PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    /** Writes a trust store with this certificate. */
    public Path trust(String name) throws IOException {
        Path store = folder.resolve(name + "-trust.p12");
        try {
            KeyStore trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            trusted.setCertificateEntry(
                    name, read(folder.resolve(name + ".p12")).getCertificate(name));
            write(trusted, store);
            return store;
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private static void keytool(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1", // it starts twice as fast
                "-J-XX:+UseSerialGC",
                "-J-Xmx64m",
                // The password protects nothing here, so each reader may derive its keys quickly.
                "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
                "-J-Dkeystore.pkcs12.keyPbeIterationCount=1",
                "-J-Dkeystore.pkcs12.macIterationCount=1",
                "-storepass",
                PASSWORD,
                "-storetype",
                "PKCS12"));
        command.addAll(1, List.of(arguments)); // keytool expects its command first
        Path out = Files.createTempFile("keytool", ".out");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(out.toFile())
                .start();
        if (!process.waitFor(30, TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new IOException(command + " failed: " + new String(Files.readAllBytes(out), StandardCharsets.UTF_8));
        }
        Files.delete(out);
    }
}
