package barnabas.tls;

import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificates in some files. When the files change, new connections get the new ones. If those cannot be used, or
 * would be refused where the old ones are accepted ({@link Replacement}), the old ones stay in use. Thread-safe.
 */
public final class LiveCertificates {
    private static final Logger LOG = LoggerFactory.getLogger(LiveCertificates.class);

    private final CertificateFiles files;
    private final Supplier<List<LiveCertificates>> ofAllPorts;
    private final Set<String> hosts = new LinkedHashSet<>();
    private Replacement.@Nullable Broker broker;
    private volatile Certificates current;
    private String usedFingerprint;
    private String refusedFingerprint = "";
    private int refusals;

    /** Why the files are not in use; null if they are. */
    private volatile @Nullable String refusal;

    LiveCertificates(CertificateFiles files, Supplier<List<LiveCertificates>> ofAllPorts) {
        this.files = files;
        this.ofAllPorts = ofAllPorts;
        this.usedFingerprint = files.fingerprint();
        this.current = Certificates.read(files);
    }

    /**
     * Reads the files.
     *
     * @throws IllegalArgumentException if a file cannot be used; the message says which one, and why
     */
    public static LiveCertificates read(CertificateFiles files) {
        return new CertificateCache().read(files);
    }

    /** A certificate that is valid for this name or address is not replaced by one that is not. */
    public synchronized void useForHost(String host) {
        hosts.add(host);
    }

    /** The same for what other brokers require: see {@link BrokerCertificates}. */
    public synchronized void useForBroker(int id, String name) {
        broker = new Replacement.Broker(id, name);
    }

    /** A new engine for a connection that was accepted. */
    public SSLEngine serverEngine(ClientCertificates ofClients) {
        return current.serverEngine(ofClients);
    }

    /**
     * A new engine for a connection to another broker.
     *
     * @param verifyName whether its certificate must contain the host
     */
    public SSLEngine clientEngine(String host, int port, boolean verifyName) {
        return current.clientEngine(host, port, verifyName);
    }

    /**
     * A new engine for one end of a connection within this process. It verifies nothing, because the trusted CAs need not
     * include that of the port's own certificate. The accepting end must ask {@link #isOwn}.
     */
    public SSLEngine loopback(boolean client) {
        return current.loopback(client);
    }

    /** Whether this is the certificate that new connections use. */
    public boolean isOwn(X509Certificate certificate) {
        return current.leaves().contains(certificate);
    }

    /**
     * Checks a certificate that the other side of a connection has shown, by what is trusted now.
     *
     * @param chain begins with the certificate
     * @throws CertificateException if it is not valid; the message says why
     */
    public void verify(X509Certificate[] chain) throws CertificateException {
        current.verify(chain);
    }

    /** Why other brokers would refuse the certificate in use; empty if they would not. */
    public synchronized Optional<String> faultAsBroker() {
        return new Replacement(List.of(), broker, List.of(), Instant.now())
                .fault(current)
                .map(this::describeFault);
    }

    /** The same for clients that connect to this host and compare it with the certificate. */
    public Optional<String> faultForHost(String host) {
        return current.leaves().stream().anyMatch(leaf -> HostNames.matchesHost(leaf, host))
                ? Optional.empty()
                : Optional.of(describeFault("it is not valid for the host '" + host + "'"));
    }

    private String describeFault(String fault) {
        return "the certificate '" + files.certificate() + "', because " + fault;
    }

    /** A sentence if the file of the CA is of no use. It says what to do. */
    public Optional<String> caProblem() {
        return files.ca() != null && current.authorities().isEmpty()
                ? Optional.of("'" + files.ca() + "' contains no trusted certificate: use the CA's PEM file, or add it"
                        + " with `keytool -importcert`")
                : Optional.empty();
    }

    /** What needs the operator's attention, one sentence each. It says what to do. */
    public List<String> warnings(Instant now) {
        Certificates inUse = current;
        List<String> warnings = new ArrayList<>();
        for (X509Certificate each : inUse.presented()) {
            String name = inUse.leaves().contains(each) ? "the certificate" : "the issuer " + Dates.name(each) + " in";
            Dates.warning(each, now).ifPresent(date -> warnings.add(expiryWarning(name, files.certificate(), date)));
        }
        Path ca = files.ca();
        if (ca != null) {
            for (X509Certificate each : inUse.authorities()) {
                Dates.warning(each, now)
                        .ifPresent(date -> warnings.add(expiryWarning("the CA " + Dates.name(each) + " in", ca, date)));
            }
        }
        caProblem().ifPresent(warnings::add);
        String reason = refusal;
        if (reason != null) {
            warnings.add("the former certificate and CA stay in use, because " + reason
                    + ": correct the files, or restart the broker if the change is intended");
        }
        return warnings;
    }

    private static String expiryWarning(String name, Path file, String date) {
        return name + " '" + file + "' " + date
                + ": replace the file, and the broker uses the new one without a restart";
    }

    /** Reads the files again if they have changed. Call this regularly, on a thread that may wait for the disk. */
    public synchronized void refresh() {
        String found = "";
        try {
            found = files.fingerprint();
            if (!found.equals(usedFingerprint)) {
                current = checked(Certificates.read(files));
                usedFingerprint = found;
                LOG.info("certificate={} has changed, new connections use it", files.certificate());
            }
            refusals = 0;
            refusal = null;
        } catch (IllegalArgumentException unusable) {
            refusals = found.equals(refusedFingerprint) ? refusals + 1 : 1;
            refusedFingerprint = found;
            // A certificate and its key are not written at the same moment, so the first failure may mean nothing.
            if (refusals == 2) {
                refusal = unusable.getMessage();
                LOG.error("the former certificate stays in use: {}", unusable.getMessage());
            }
        }
    }

    private Certificates checked(Certificates next) {
        List<Certificates> known =
                ofAllPorts.get().stream().map(port -> port.current).toList();
        Optional<String> rejection = new Replacement(hosts, broker, known, Instant.now()).reasonToReject(current, next);
        if (rejection.isPresent()) {
            throw new IllegalArgumentException("the certificate '" + files.certificate() + "'"
                    + (files.ca() == null ? "" : " with the CA '" + files.ca() + "'") + " cannot be used: "
                    + rejection.get());
        }
        return next;
    }
}
