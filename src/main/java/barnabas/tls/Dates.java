package barnabas.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Puts into words what is wrong with the dates of a certificate. */
final class Dates {
    /** Time to renew a certificate. */
    private static final Duration EXPIRES_SOON = Duration.ofDays(30);

    private Dates() {}

    /** Empty if the certificate is valid. */
    static Optional<String> fault(X509Certificate certificate, Instant now) {
        Instant begin = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isBefore(begin)) {
            return Optional.of("is not valid before " + begin);
        }
        return end.isBefore(now) ? Optional.of("has expired at " + end) : Optional.empty();
    }

    /** Empty if the certificate is valid, and stays so for some time. */
    static Optional<String> warning(X509Certificate certificate, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        return fault(certificate, now)
                .or(() -> end.isBefore(now.plus(EXPIRES_SOON)) ? Optional.of("expires at " + end) : Optional.empty());
    }

    static String name(X509Certificate certificate) {
        return "'" + certificate.getSubjectX500Principal().getName() + "'";
    }
}
