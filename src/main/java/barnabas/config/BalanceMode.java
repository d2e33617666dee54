package barnabas.config;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What the balancer may do without being asked (rule W1). */
public enum BalanceMode {
    /** Only what an operator has asked for. */
    OFF,
    /** Also replaces brokers that are gone, and mends replication factors, racks and full disks. */
    REPAIR,
    /** Also evens out the brokers' loads. */
    ON;

    /** The name in settings and responses. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<BalanceMode> of(String label) {
        return Arrays.stream(values())
                .filter(mode -> mode.label().equals(label))
                .findFirst();
    }
}
