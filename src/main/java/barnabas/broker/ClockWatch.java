package barnabas.broker;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.log.WallClock;
import barnabas.model.BrokerId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this broker may trust its wall clock when it deletes data by age. A majority of the brokers must have
 * about the same time. After the clock has jumped, compared with the monotonic clock, the broker does not trust it until
 * it has jumped back or an hour has passed. This second rule also protects a single broker, and brokers that all follow
 * the same wrong time server.
 *
 * <p>Each wall clock is stored as its difference from this broker's monotonic clock, so the next check notices a jump.
 * Thread-safe.
 */
public final class ClockWatch implements WallClock {
    /** Without a time server, clocks drift apart by seconds a day. */
    static final Duration TOLERANCE = Duration.ofMinutes(1);

    /** The jump may have been a correction, and retention must not stop for ever. */
    static final Duration SETTLED_AFTER = Duration.ofHours(1);

    /** Older reports do not count, because their brokers may be offline. */
    static final Duration REPORT_AGE_MAX = Duration.ofMinutes(1);

    /** How long a broker that has just started waits for the first report. */
    static final Duration FIRST_ANSWER_MAX = Duration.ofSeconds(10);

    /**
     * The clock that a broker has reported, compared with this broker's monotonic clock. All values are in
     * milliseconds. {@code aheadMs} is wrong by {@code withinMs} at most.
     */
    private record ReportedTime(long aheadMs, long withinMs, long atMs) {}

    private final InstantSource wall;
    private final LongSupplier monotonicMs;
    private final Events events;
    private final Map<BrokerId, ReportedTime> others = new TreeMap<>();
    private long firstAnswerByMs;
    /** How far this wall clock was ahead of the monotonic clock when it was last trusted. */
    private OptionalLong trustedAheadMs = OptionalLong.empty();
    /** How far it is ahead now, and since when. */
    private long aheadMs;

    private long aheadSinceMs;
    private @Nullable String doubtReason;
    private long doubtedSinceMs;

    /**
     * Trusts the clock when another broker's clock agrees, or when there is no other broker.
     *
     * @param monotonicMs a monotonic clock
     * @param events gets an event when deletion by age stops, and when it continues
     */
    public ClockWatch(InstantSource wall, LongSupplier monotonicMs, Events events) {
        this.wall = wall;
        this.monotonicMs = monotonicMs;
        this.events = events;
        this.firstAnswerByMs = monotonicMs.getAsLong() + FIRST_ANSWER_MAX.toMillis();
    }

    /** The monotonic clock by which {@link #onReportedTime} expects the time of the request. */
    long monotonicMillis() {
        return monotonicMs.getAsLong();
    }

    @Override
    public Instant instant() {
        return wall.instant();
    }

    @Override
    public synchronized OptionalLong trustedMillis() {
        long nowMs = wall.millis();
        return updateTrust(nowMs) ? OptionalLong.of(nowMs) : OptionalLong.empty();
    }

    /**
     * Why this broker deletes nothing by age now. Empty while the clock is trusted, and while it is too early for a
     * first report.
     */
    public synchronized Optional<String> checkForDoubt() {
        updateTrust(wall.millis());
        return Optional.ofNullable(doubtReason);
    }

    /** Call this if no other broker can report its time. */
    synchronized void markAlone() {
        firstAnswerByMs = monotonicMs.getAsLong();
    }

    /**
     * Another broker has reported its time.
     *
     * @param askedMs when this broker asked for it, by the monotonic clock
     */
    synchronized void onReportedTime(BrokerId broker, long wallMs, long askedMs) {
        long nowMs = monotonicMs.getAsLong();
        long halfMs = (nowMs - askedMs) / 2;
        others.put(broker, new ReportedTime(wallMs - askedMs - halfMs, halfMs, nowMs));
    }

    private boolean updateTrust(long wallMs) {
        long nowMs = monotonicMs.getAsLong();
        long offsetMs = wallMs - nowMs;
        if (Math.abs(offsetMs - aheadMs) > TOLERANCE.toMillis()) {
            aheadSinceMs = nowMs;
        }
        aheadMs = offsetMs;
        others.values().removeIf(reported -> nowMs - reported.atMs() > REPORT_AGE_MAX.toMillis());
        if (others.isEmpty() && trustedAheadMs.isEmpty() && nowMs < firstAnswerByMs) {
            return false;
        }
        String reason = describeDisagreement();
        if (reason == null) {
            reason = describeJump(nowMs);
        }
        if (reason == null) {
            trustedAheadMs = OptionalLong.of(offsetMs);
        }
        updateDoubt(reason, nowMs);
        return reason == null;
    }

    private @Nullable String describeDisagreement() {
        Map<BrokerId, ReportedTime> differing = new TreeMap<>(others);
        differing
                .values()
                .removeIf(reported ->
                        Math.abs(aheadMs - reported.aheadMs()) <= TOLERANCE.toMillis() + reported.withinMs());
        int agree = others.size() - differing.size() + 1;
        if (2 * agree > others.size() + 1) {
            return null;
        }
        return "this broker's clock is "
                + differing.entrySet().stream()
                        .map(other -> describeOffset(aheadMs - other.getValue().aheadMs()) + " that of broker "
                                + other.getKey())
                        .collect(Collectors.joining(", "))
                + ", and no majority agrees with it";
    }

    private @Nullable String describeJump(long nowMs) {
        long jumpMs = aheadMs - trustedAheadMs.orElse(aheadMs);
        boolean settled = nowMs - aheadSinceMs >= SETTLED_AFTER.toMillis();
        return Math.abs(jumpMs) <= TOLERANCE.toMillis() || settled
                ? null
                : "this broker's clock has jumped, and is " + describeOffset(jumpMs)
                        + " the time by its monotonic clock; it is trusted again when it has kept its new time for"
                        + " an hour";
    }

    /** How far one clock is from another, in a readable unit. */
    private static String describeOffset(long aheadMs) {
        long seconds = Math.round(Math.abs(aheadMs) / 1e3);
        long hours = Math.round(seconds / 3600.0);
        long days = Math.round(hours / 24.0);
        String length = days > 1 ? days + " days" : hours > 1 ? hours + " hours" : seconds + " s";
        return length + (aheadMs < 0 ? " behind" : " ahead of");
    }

    private void updateDoubt(@Nullable String reason, long nowMs) {
        // Not the time of a clock that may be ten years ahead: the event would stay the newest for ten years.
        long timeMs = nowMs + trustedAheadMs.orElse(aheadMs);
        if (reason != null && doubtReason == null) {
            doubtedSinceMs = nowMs;
            events.emit(Event.of(EventKind.CLOCK_DOUBTED, timeMs, reason));
        } else if (reason == null && doubtReason != null) {
            events.emit(Event.of(EventKind.CLOCK_TRUSTED, timeMs, "this broker's clock is trusted again")
                    .took(nowMs - doubtedSinceMs));
        }
        doubtReason = reason;
    }
}
