package barnabas.server.config;

import barnabas.config.AccessRows;
import barnabas.config.ManagementRows;
import barnabas.config.Setting;
import barnabas.config.TlsRows;
import barnabas.management.access.Tls;
import barnabas.tls.BrokerCertificates;
import barnabas.tls.CertificateCache;
import barnabas.tls.CertificateFiles;
import barnabas.tls.ClientCertificates;
import barnabas.tls.LiveCertificates;
import barnabas.tls.PortCertificates;
import barnabas.tls.UnusableFile;
import com.typesafe.config.Config;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reads the certificates of a broker's ports.
 *
 * @param node the section {@code barnabas}, resolved
 */
record CertificateReader(Config node, CertificateCache certificates) {
    /** For connections between brokers; null if they are not encrypted. */
    @Nullable BrokerCertificates ofBrokers() {
        TlsRows.Files files = TlsRows.BROKER;
        if (!isGiven(files.certificate())) {
            return null;
        }
        if (!isGiven(files.ca())) {
            throw files.ca().invalidValue(node, "it must name the CA that signs the certificates of the other brokers");
        }
        return new BrokerCertificates(read(files, files), read(TlsRows.BROKER_NAME));
    }

    /**
     * For a Kafka listener; null if it is not encrypted.
     *
     * @param section the listener's, {@code kafka} for the main one. Each of its settings has a value
     */
    @Nullable PortCertificates ofListener(String section) {
        if (!read(AccessRows.PROTOCOL.withName(section + ".protocol")).endsWith("SSL")) {
            return null;
        }
        TlsRows.Files own = TlsRows.KAFKA.in(section + ".tls");
        TlsRows.Files certificate = isGiven(own.certificate()) ? own : TlsRows.BROKER;
        TlsRows.Files ca = isGiven(own.ca()) ? own : TlsRows.BROKER;
        ClientCertificates ofClients = ClientCertificates.valueOf(
                read(AccessRows.CLIENT_CERTIFICATES.withName(section + ".client-certificates"))
                        .toUpperCase(Locale.ROOT));
        if (!isGiven(certificate.certificate())) {
            throw own.certificate().invalidValue(node, "TLS needs a certificate");
        }
        if (ofClients != ClientCertificates.NONE && !isGiven(ca.ca())) {
            throw own.ca()
                    .invalidValue(
                            node,
                            "it must name the CA of the clients' certificates, because everybody can get one from a"
                                    + " public CA");
        }
        return new PortCertificates(read(certificate, ca), ofClients);
    }

    /** For the management port; null if it is not encrypted. */
    @Nullable Tls ofManagement() {
        if (isGiven(ManagementRows.KEY) != isGiven(ManagementRows.CERTIFICATE)) {
            throw ManagementRows.CERTIFICATE.invalidValue(node, "a certificate and its key must be given together");
        }
        TlsRows.Files own = new TlsRows.Files(
                ManagementRows.CERTIFICATE,
                ManagementRows.KEY,
                ManagementRows.KEY_PASSWORD,
                ManagementRows.CA,
                TlsRows.BROKER.caPassword());
        TlsRows.Files port = isGiven(own.certificate()) ? own : TlsRows.BROKER;
        if (!isGiven(port.certificate())) {
            return null;
        }
        boolean verifyNames = ManagementRows.VERIFY_NAMES.read(node);
        // Who signs the certificates of clients is only known from the section tls.
        boolean known = isGiven(TlsRows.BROKER.certificate());
        return new Tls(
                new PortCertificates(
                        read(port, known ? TlsRows.BROKER : port),
                        known ? ClientCertificates.REQUESTED_UNVERIFIED : ClientCertificates.NONE),
                read(known ? TlsRows.BROKER : port, port),
                verifyNames);
    }

    private LiveCertificates read(TlsRows.Files files, TlsRows.Files ca) {
        try {
            return certificates.read(new CertificateFiles(
                    Path.of(read(files.certificate())),
                    file(files.key()),
                    read(files.keyPassword()),
                    file(ca.ca()),
                    read(ca.caPassword())));
        } catch (UnusableFile unusable) {
            Setting<String> setting = switch (unusable.part()) {
                case CERTIFICATE -> files.certificate();
                case KEY -> files.key();
                case PASSWORD -> files.keyPassword();
                case CA -> ca.ca();
                case CA_PASSWORD -> ca.caPassword();
            };
            throw setting.invalidValue(node, String.valueOf(unusable.getMessage()));
        } catch (IllegalArgumentException unusable) {
            throw files.certificate().invalidValue(node, String.valueOf(unusable.getMessage()));
        }
    }

    private @Nullable Path file(Setting<String> setting) {
        return isGiven(setting) ? Path.of(read(setting)) : null;
    }

    private boolean isGiven(Setting<String> setting) {
        return !read(setting).isEmpty();
    }

    private String read(Setting<String> setting) {
        return setting.read(node);
    }
}
