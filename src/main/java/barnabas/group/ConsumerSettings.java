package barnabas.group;

import java.time.Duration;
import java.util.List;

/**
 * Limits and times of consumer groups (KIP-848), which are Kafka's {@code group.consumer.*}.
 *
 * @param sessionTimeout a member that sends no heartbeat for this long is removed
 * @param sessionTimeouts what a single group may set
 * @param heartbeatInterval how often members send heartbeats
 * @param heartbeatIntervals what a single group may set
 * @param heartbeatIntervalLeast the interval of small groups, so that their members learn sooner of new assignments
 * @param maxSize the largest number of members in a group
 * @param assignors the assignors that members can choose from. The first one is for members that do not choose
 */
public record ConsumerSettings(
        Duration sessionTimeout,
        Range sessionTimeouts,
        Duration heartbeatInterval,
        Range heartbeatIntervals,
        Duration heartbeatIntervalLeast,
        int maxSize,
        List<String> assignors,
        MigrationPolicy migrationPolicy) {
    /** Each member adds this much to the heartbeat interval of a small group. */
    private static final Duration INTERVAL_PER_MEMBER = Duration.ofMillis(50);

    /** Kafka's defaults. */
    public static final ConsumerSettings DEFAULTS = new ConsumerSettings(
            Duration.ofSeconds(45),
            new Range(Duration.ofSeconds(45), Duration.ofSeconds(60)),
            Duration.ofSeconds(5),
            new Range(Duration.ofSeconds(5), Duration.ofSeconds(15)),
            Duration.ofSeconds(5),
            Integer.MAX_VALUE,
            List.of("uniform", "range"),
            MigrationPolicy.BIDIRECTIONAL);

    /** Kafka's defaults for share groups. */
    public static final ConsumerSettings SHARE_DEFAULTS = ofShareGroups(
            DEFAULTS.sessionTimeout,
            DEFAULTS.sessionTimeouts,
            DEFAULTS.heartbeatInterval,
            DEFAULTS.heartbeatIntervals,
            DEFAULTS.heartbeatIntervalLeast,
            200);

    /** Both ends are part of the range. */
    public record Range(Duration least, Duration most) {
        boolean contains(Duration time) {
            return time.equals(nearest(time));
        }

        Duration nearest(Duration time) {
            Duration notLess = time.compareTo(least) < 0 ? least : time;
            return notLess.compareTo(most) > 0 ? most : notLess;
        }
    }

    /**
     * Throws {@link IllegalArgumentException} if there is no assignor or an unknown one, if a time is outside its
     * range, or if the heartbeat interval is not shorter than the session timeout.
     */
    public ConsumerSettings {
        assignors = List.copyOf(assignors);
        if (assignors.isEmpty() || !ServerAssignors.known().containsAll(assignors)) {
            throw new IllegalArgumentException("assignors=" + assignors + " of known=" + ServerAssignors.known());
        }
        if (!sessionTimeouts.contains(sessionTimeout)) {
            throw new IllegalArgumentException("session-timeout=" + sessionTimeout + " is not in " + sessionTimeouts);
        }
        if (!heartbeatIntervals.contains(heartbeatInterval)) {
            throw new IllegalArgumentException(
                    "heartbeat-interval=" + heartbeatInterval + " is not in " + heartbeatIntervals);
        }
        if (heartbeatInterval.compareTo(sessionTimeout) >= 0) {
            throw new IllegalArgumentException(
                    "heartbeat-interval=" + heartbeatInterval + " must be less than session-timeout=" + sessionTimeout);
        }
    }

    /** Kafka's {@code group.share.*}. Members of share groups choose no assignor, and no group changes its kind. */
    public static ConsumerSettings ofShareGroups(
            Duration sessionTimeout,
            Range sessionTimeouts,
            Duration heartbeatInterval,
            Range heartbeatIntervals,
            Duration heartbeatIntervalLeast,
            int maxSize) {
        return new ConsumerSettings(
                sessionTimeout,
                sessionTimeouts,
                heartbeatInterval,
                heartbeatIntervals,
                heartbeatIntervalLeast,
                maxSize,
                DEFAULTS.assignors,
                MigrationPolicy.DISABLED);
    }

    /**
     * The settings for a group that has its own times. A time outside its range becomes the nearest one within. If the
     * heartbeat interval is then not shorter than the session timeout, the broker's times apply.
     */
    public ConsumerSettings with(Duration session, Duration heartbeat) {
        Duration within = heartbeatIntervals.nearest(heartbeat);
        Duration longer = sessionTimeouts.nearest(session);
        return new ConsumerSettings(
                within.compareTo(longer) < 0 ? longer : sessionTimeout,
                sessionTimeouts,
                within.compareTo(longer) < 0 ? within : heartbeatInterval,
                heartbeatIntervals,
                within.compareTo(longer) < 0 ? within : heartbeatInterval,
                maxSize,
                assignors,
                migrationPolicy);
    }

    /**
     * The heartbeat interval for each member of a group of this size. It grows with the group, up to the configured
     * interval.
     */
    Duration heartbeatInterval(int members) {
        Duration shared = INTERVAL_PER_MEMBER.multipliedBy(members);
        Duration sooner = shared.compareTo(heartbeatIntervalLeast) < 0 ? heartbeatIntervalLeast : shared;
        return sooner.compareTo(heartbeatInterval) < 0 ? sooner : heartbeatInterval;
    }

    /**
     * Kafka's {@code group.consumer.migration.policy}: whether a group with members may change from the classic to the
     * consumer protocol (upgrade) and back (downgrade).
     */
    public enum MigrationPolicy {
        UPGRADE(true, false),
        DOWNGRADE(false, true),
        DISABLED(false, false),
        BIDIRECTIONAL(true, true);

        final boolean upgrades;
        final boolean downgrades;

        MigrationPolicy(boolean upgrades, boolean downgrades) {
            this.upgrades = upgrades;
            this.downgrades = downgrades;
        }
    }
}
