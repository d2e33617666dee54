package barnabas.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * The certificates by which the brokers of a cluster recognize each other. A signature by the CA is not enough, because
 * the CA also signs those of clients. So a broker's certificate contains a DNS name that no other has. It can also
 * contain {@code broker-N.} followed by this name, and is then valid only for the broker with this id.
 *
 * @param name the DNS name
 */
public record BrokerCertificates(LiveCertificates files, String name) {
    /** A new engine for a connection that was accepted. */
    public SSLEngine serverEngine() {
        return files.serverEngine(ClientCertificates.REQUIRED);
    }

    /** Whether a certificate belongs to a broker of this cluster. */
    public boolean isBrokerCertificate(@Nullable X509Certificate certificate) {
        return HostNames.dnsNames(certificate).contains(name);
    }

    /** Whether a certificate belongs to the broker with this id. */
    public boolean isCertificateOf(int brokerId, @Nullable X509Certificate certificate) {
        return isCertificateOf(brokerId, name, certificate);
    }

    static boolean isCertificateOf(int brokerId, String name, @Nullable X509Certificate certificate) {
        List<String> names = HostNames.dnsNames(certificate);
        return names.contains(name)
                && (names.contains("broker-" + brokerId + "." + name)
                        || names.stream().noneMatch(other -> other.endsWith("." + name)));
    }
}
