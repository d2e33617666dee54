package barnabas.config;

import java.time.Duration;

/**
 * The section {@code balance} of the configuration file.
 *
 * @param initialMode the mode of a new cluster (rule W1)
 * @param interval how often the balancer asks the brokers for their usage (rule W2)
 * @param settle how long the cluster must be unchanged before loads are evened out (rule W7)
 * @param replaceAfter how long a broker is out of reach before it is replaced (rule W8)
 * @param diskLimit the share of a disk above which it is too full
 */
public record BalanceSettings(
        BalanceMode initialMode, Duration interval, Duration settle, Duration replaceAfter, double diskLimit) {}
