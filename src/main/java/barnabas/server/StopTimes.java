package barnabas.server;

import java.time.Duration;

/**
 * How long a stopping broker may take (rule F5). The process ends within five seconds of SIGTERM, and within nine if it
 * has thousands of replicas. Docker and our systemd unit kill it after ten.
 *
 * @param extra the time that a broker with many replicas has beyond the five seconds
 */
record StopTimes(Duration extra) {
    /** Also all the time that a downed broker has, because the other brokers soon fence it (rule F9). */
    static final Duration HAND_OVER_MIN = Duration.ofSeconds(1);

    private static final int REPLICAS_WITHOUT_EXTRA = 300;
    private static final Duration EXTRA_PER_REPLICA = Duration.ofMillis(2);
    private static final Duration EXTRA_MAX = Duration.ofSeconds(4);

    static StopTimes forReplicas(int replicas) {
        Duration extra = EXTRA_PER_REPLICA.multipliedBy(Math.max(0, replicas - REPLICAS_WITHOUT_EXTRA));
        return new StopTimes(extra.compareTo(EXTRA_MAX) < 0 ? extra : EXTRA_MAX);
    }

    /**
     * The next leader of one partition takes over within some tens of milliseconds, or it is dead. Thousands may also use the time
     * for closing the logs: clients notice a leadership that is left, and not a log that the next start has to check.
     */
    Duration handOver() {
        return HAND_OVER_MIN.plus(extra.multipliedBy(3).dividedBy(2));
    }

    /** For closing the logs. A disk that does not respond must not keep the broker out of its cluster. */
    Duration close() {
        return Duration.ofSeconds(4).plus(extra);
    }

    /** What is left of {@link #close} when a stop has already taken this long. */
    Duration closeAfter(Duration taken) {
        Duration left = close().minus(taken);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** For all that the broker's actors do. */
    Duration actors() {
        return Duration.ofMillis(4500).plus(extra);
    }

    /** From SIGTERM to the end of the process. */
    Duration process() {
        return Duration.ofMillis(4800).plus(extra);
    }
}
