package barnabas.server.config;

import barnabas.access.Authorizer;
import barnabas.config.DoubtfulTimes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Finds what makes a running broker, or its data, less safe than it could be. */
public final class SecurityWarnings {
    private SecurityWarnings() {}

    /** One sentence each. It says what to do. */
    public static List<String> of(NodeConfig config, Instant now) {
        List<String> warnings = new ArrayList<>(ExposedPorts.of(config));
        if (config.security().authorization() == Authorizer.Mode.OBSERVE) {
            warnings.add("ACLs are only observed and refuse nothing: remove barnabas.security.authorization when"
                    + " `barnabas events --kind access-denied` stays empty");
        }
        // Several ports can use the same file.
        config.allCertificates().stream()
                .flatMap(certificates -> certificates.warnings(now).stream())
                .distinct()
                .sorted()
                .forEach(warnings::add);
        warnings.addAll(new CertificateUses(config).warnings());
        warnings.addAll(Hosts.warnings(config));
        warnings.addAll(ConfigFile.warnings(config.config().withOnlyPath("barnabas")));
        warnings.addAll(SuperUsers.warnings(config.security().superUsers()));
        warnings.addAll(DoubtfulTimes.warnings(config.config().getConfig("barnabas")));
        return warnings;
    }
}
