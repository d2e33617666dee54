package barnabas.server;

import barnabas.access.Authorizer;
import barnabas.config.DoubtfulTimes;
import barnabas.tls.LiveCertificates;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds what makes a running broker, or its data, less safe than it could be. */
final class SecurityWarnings {
    /** Time to renew a certificate. */
    private static final Duration EXPIRES_SOON = Duration.ofDays(30);

    private SecurityWarnings() {}

    /** One sentence each. It says what to do. */
    static List<String> of(NodeConfig config, Instant now) {
        List<String> warnings = new ArrayList<>(ExposedPorts.of(config));
        if (config.security().authorization() == Authorizer.Mode.OBSERVE) {
            warnings.add("ACLs are only observed and refuse nothing: remove barnabas.security.authorization when"
                    + " `barnabas events --kind access-denied` stays empty");
        }
        Map<String, Instant> ends = new TreeMap<>();
        for (LiveCertificates certificates : config.allCertificates()) {
            ends.put(certificates.file().toString(), certificates.expires());
        }
        ends.forEach((file, end) -> {
            if (end.isBefore(now.plus(EXPIRES_SOON))) {
                warnings.add("the certificate '" + file + "' " + (end.isBefore(now) ? "has expired" : "expires")
                        + " at " + end + ": replace the file, and the broker uses the new one without a restart");
            }
        });
        warnings.addAll(DoubtfulTimes.warnings(config.config().getConfig("barnabas")));
        return warnings;
    }
}
