package barnabas.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether new certificates may replace those in use. They must pass each check that those in use pass. A check
 * that both fail says nothing: the broker does not know every CA that its clients trust, or whether they verify names.
 *
 * @param hosts the names and addresses at which the ports with these certificates are reached
 * @param broker null unless other brokers recognize this one by these certificates
 * @param known the certificates of all ports of this broker, whose CAs clients may trust as well
 */
record Replacement(Collection<String> hosts, @Nullable Broker broker, List<Certificates> known, Instant now) {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_PURPOSE = "2.5.29.37.0";

    /** @param name see {@link BrokerCertificates} */
    record Broker(int id, String name) {}

    /** @param fault what is wrong with the new certificates if they do not pass */
    private record Check(Predicate<Certificates> passes, String fault) {}

    /** Why {@code next} must not replace {@code current}; empty if it may. */
    Optional<String> reasonToReject(Certificates current, Certificates next) {
        return checks(next).stream()
                .filter(check -> !check.passes().test(next) && check.passes().test(current))
                .map(Check::fault)
                .findFirst();
    }

    /** The first check that these certificates fail. */
    Optional<String> fault(Certificates files) {
        return checks(files).stream()
                .filter(check -> !check.passes().test(files))
                .map(Check::fault)
                .findFirst();
    }

    /** A wrong date or purpose also breaks the chain, so these checks come first, with their more exact reasons. */
    private List<Check> checks(Certificates next) {
        List<Check> checks = new ArrayList<>();
        checks.add(new Check(
                files -> outdated(files.leaves()).isEmpty(),
                outdated(next.leaves()).orElse("")));
        checks.add(new Check(
                files -> outdated(files.presented()).isEmpty(),
                outdated(next.presented()).orElse("")));
        checks.add(new Check(
                files -> files.authorities().stream()
                        .anyMatch(ca -> Dates.fault(ca, now).isEmpty()),
                outdated(next.authorities()).orElse("the file of the CA contains no trusted certificate")));
        checks.add(ofLeaf(leaf -> isFor(SERVER_AUTH, leaf), "its extended key usage lacks serverAuth"));
        if (broker != null) {
            checks.add(ofLeaf(
                    leaf -> isFor(CLIENT_AUTH, leaf),
                    "its extended key usage lacks clientAuth, which it needs to connect to other brokers"));
        }
        checks.add(new Check(
                this::isTrusted, "no trusted CA has signed it, or a certificate between it and the CA is missing"));
        if (broker != null) {
            checks.add(ofLeaf(
                    leaf -> BrokerCertificates.isCertificateOf(broker.id(), broker.name(), leaf),
                    "it lacks the DNS name " + broker.name() + ", or belongs to a broker other than " + broker.id()));
        }
        hosts.forEach(host -> checks.add(
                ofLeaf(leaf -> HostNames.matchesHost(leaf, host), "it is not valid for the host '" + host + "'")));
        return checks;
    }

    private static Check ofLeaf(Predicate<X509Certificate> passes, String fault) {
        return new Check(files -> files.leaves().stream().anyMatch(passes), fault);
    }

    private Optional<String> outdated(List<X509Certificate> certificates) {
        return certificates.stream()
                .flatMap(each -> Dates.fault(each, now).map(fault -> Dates.name(each) + " " + fault).stream())
                .findFirst();
    }

    private static boolean isFor(String purpose, X509Certificate certificate) {
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            return purposes == null || purposes.contains(purpose) || purposes.contains(ANY_PURPOSE);
        } catch (CertificateParsingException unreadable) {
            return false;
        }
    }

    /**
     * All brokers have the same CAs. The CA of a port for clients can change without the port's own certificate, so
     * there a signature by any known CA is enough.
     */
    private boolean isTrusted(Certificates files) {
        if (files.areSignedBy(files.trusted())) {
            return true;
        }
        Stream<X509TrustManager> others = known.stream().map(Certificates::trusted);
        return broker == null && (others.anyMatch(files::areSignedBy) || files.areSignedBy(Certificates.publicCas()));
    }
}
