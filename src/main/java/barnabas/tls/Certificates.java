package barnabas.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** The content of {@link CertificateFiles} at one moment. It has been tried in a handshake. */
final class Certificates {
    /** Those with forward secrecy and authenticated encryption, the fastest first. */
    private static final List<String> CIPHERS = List.of(
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    /** What Java tells a trust manager in a handshake of TLS 1.3. */
    private static final String TLS_13_KEY_EXCHANGE = "UNKNOWN";

    private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

    private final SSLContext verifying;
    private final SSLContext unverified;
    private final SSLContext loopback;
    private final X509TrustManager trusted;
    private final List<List<X509Certificate>> chains;

    private Certificates(KeyStore own, String password, @Nullable KeyStore authorities)
            throws GeneralSecurityException {
        this.trusted = trusted(authorities);
        this.chains = chains(own);
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, password.toCharArray());
        this.verifying = SSLContext.getInstance("TLS");
        verifying.init(keys.getKeyManagers(), new TrustManager[] {trusted}, null);
        this.unverified = SSLContext.getInstance("TLS");
        unverified.init(
                keys.getKeyManagers(), new TrustManager[] {new TrustEverything(trusted.getAcceptedIssuers())}, null);
        this.loopback = SSLContext.getInstance("TLS");
        loopback.init(keys.getKeyManagers(), new TrustManager[] {new TrustEverything()}, null);
    }

    /** A key store can have several keys. The chain of each begins with its own certificate. */
    private static List<List<X509Certificate>> chains(KeyStore own) throws KeyStoreException {
        List<List<X509Certificate>> chains = new ArrayList<>();
        for (String alias : Collections.list(own.aliases())) {
            Certificate[] chain = own.getCertificateChain(alias);
            if (chain != null) {
                chains.add(Stream.of(chain).map(X509Certificate.class::cast).toList());
            }
        }
        return chains;
    }

    /** The CAs that Java trusts. */
    static X509TrustManager publicCas() {
        try {
            return trusted(null);
        } catch (GeneralSecurityException unreadable) {
            throw new IllegalArgumentException("cannot read the CAs of Java: " + unreadable.getMessage(), unreadable);
        }
    }

    static X509TrustManager trusted(@Nullable KeyStore authorities) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(authorities);
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509TrustManager found) {
                return found;
            }
        }
        throw new GeneralSecurityException("there is no trust manager for certificates");
    }

    /**
     * Reads the files.
     *
     * @throws UnusableFile if a file cannot be used
     */
    static Certificates read(CertificateFiles files) {
        try {
            Certificates read = new Certificates(
                    KeyStores.loadKeyStore(files),
                    files.password(),
                    KeyStores.loadTrustStore(files.ca(), files.caPassword()));
            TestHandshake.run(read.serverEngine(ClientCertificates.NONE));
            return read;
        } catch (GeneralSecurityException | SSLException unusable) {
            throw new UnusableFile(
                    UnusableFile.Part.CERTIFICATE,
                    "the certificate '" + files.certificate() + "' cannot be used: " + unusable.getMessage());
        }
    }

    /** The port's own certificates. */
    List<X509Certificate> leaves() {
        return chains.stream().map(chain -> chain.get(0)).toList();
    }

    /** The port's own certificates, and their issuers in the same file. */
    List<X509Certificate> presented() {
        return chains.stream().flatMap(List::stream).toList();
    }

    /** The CAs that sign the certificates of the other side. */
    List<X509Certificate> authorities() {
        return List.of(trusted.getAcceptedIssuers());
    }

    X509TrustManager trusted() {
        return trusted;
    }

    /** Whether a client that trusts these CAs accepts the port's certificates, apart from their names. */
    boolean areSignedBy(X509TrustManager authorities) {
        // Without a CA, Java throws an unchecked exception.
        if (authorities.getAcceptedIssuers().length == 0) {
            return false;
        }
        try {
            for (List<X509Certificate> chain : chains) {
                authorities.checkServerTrusted(chain.toArray(X509Certificate[]::new), TLS_13_KEY_EXCHANGE);
            }
            return true;
        } catch (CertificateException untrusted) {
            return false;
        }
    }

    SSLEngine serverEngine(ClientCertificates ofClients) {
        SSLEngine engine = restricted((ofClients == ClientCertificates.REQUESTED_UNVERIFIED ? unverified : verifying)
                .createSSLEngine("", -1));
        engine.setUseClientMode(false);
        engine.setWantClientAuth(ofClients != ClientCertificates.NONE);
        if (ofClients == ClientCertificates.REQUIRED) {
            engine.setNeedClientAuth(true);
        }
        return engine;
    }

    SSLEngine loopback(boolean client) {
        SSLEngine engine = loopback.createSSLEngine();
        engine.setUseClientMode(client);
        engine.setNeedClientAuth(true);
        return engine;
    }

    void verify(X509Certificate[] chain) throws CertificateException {
        if (chain.length == 0) {
            throw new CertificateException("there is none");
        }
        trusted.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
    }

    SSLEngine clientEngine(String host, int port, boolean verifyName) {
        SSLEngine engine = restricted(verifying.createSSLEngine(host, port));
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(verifyName ? "HTTPS" : "");
        engine.setSSLParameters(parameters);
        return engine;
    }

    private static SSLEngine restricted(SSLEngine engine) {
        engine.setEnabledProtocols(PROTOCOLS.toArray(String[]::new));
        engine.setEnabledCipherSuites(CIPHERS.toArray(String[]::new));
        return engine;
    }
}
