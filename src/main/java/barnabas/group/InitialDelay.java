package barnabas.group;

import java.time.Duration;

/**
 * How long the first rebalance of an empty classic group waits for members that start at the same time.
 *
 * @param asInKafka whether each new member, also the first, makes the group wait for all of {@code time}. Otherwise a
 *     single member does not wait, further ones wait a moment, and {@code time} is the limit of it all
 */
public record InitialDelay(Duration time, boolean asInKafka) {
    public static final InitialDelay DEFAULT = new InitialDelay(Duration.ofSeconds(3), false);

    private static final long QUIET_MS = 100;

    /** Until when a group waits after one of its {@code members} has joined; 0 if it does not wait. */
    long untilMs(int members, long beganMs, long nowMs) {
        if (asInKafka) {
            return nowMs + time.toMillis();
        }
        return members > 1 ? Math.min(nowMs + QUIET_MS, beganMs + time.toMillis()) : 0;
    }
}
