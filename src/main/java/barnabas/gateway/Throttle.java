package barnabas.gateway;

import barnabas.access.Session;
import barnabas.quota.QuotaType;
import barnabas.quota.Usage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Counts what one connection uses of its client's quotas, and says how long the client has to wait. The client gets its
 * response at once, with that time in it, and the connection handles no further request until the time is over
 * (KIP-219). Used by the connection's thread only.
 */
final class Throttle {
    /** Longer waits would not help, because what counts is the time on the broker's threads (KIP-124). */
    private static final double REQUEST_TIME_MAX_SECONDS = 1;

    private final Usage usage;
    private final Session session;
    private final LongConsumer timer;
    private long busyNanos;
    private long untilNanos;
    private boolean waiting;
    /** The newest response has no records, because the client had exceeded its quota. Then it does not count. */
    private boolean withheld;

    /** @param timer takes milliseconds, and calls {@link #endPause} after them instead of what it was given before */
    Throttle(Usage usage, Session session, LongConsumer timer) {
        this.timer = timer;
        this.usage = usage;
        this.session = session;
    }

    /** Whether {@link #recordBusyTime} has to be called. */
    boolean countsTime() {
        return usage.isLimited(QuotaType.REQUEST_PERCENTAGE);
    }

    /** The connection has used a thread for this time. */
    void recordBusyTime(long nanos) {
        busyNanos += nanos;
    }

    /**
     * A request is answered. If its client has to wait, the response says for how long.
     *
     * @param response null if the client gets none
     */
    void onAnswered(RequestParser.Call call, int requestBytes, @Nullable ApiMessage response) {
        double seconds = 0;
        if (call.api() == ApiKeys.PRODUCE && usage.isLimited(QuotaType.PRODUCER_BYTE_RATE)) {
            seconds = add(QuotaType.PRODUCER_BYTE_RATE, call, requestBytes);
        }
        if (busyNanos > 0 && session.login().isOpen()) {
            double percentSeconds = 100.0 * busyNanos / TimeUnit.SECONDS.toNanos(1);
            busyNanos = 0;
            if (response != null) { // as in Kafka, produce requests without a response are exempt
                double wait = add(QuotaType.REQUEST_PERCENTAGE, call, percentSeconds);
                seconds = Math.max(seconds, Math.min(REQUEST_TIME_MAX_SECONDS, wait));
            }
        }
        long millis = (long) Math.ceil(seconds * TimeUnit.SECONDS.toMillis(1));
        int ofHandler = response == null ? 0 : ThrottleTimes.get(response); // some handlers decide themselves
        withheld = ofHandler > 0;
        millis = Math.max(millis, ofHandler);
        if (millis > 0) {
            pause(millis);
            if (response != null) {
                ThrottleTimes.set(response, (int) Math.min(Integer.MAX_VALUE, millis));
            }
        }
    }

    /** A response was encoded. */
    void onResponseEncoded(RequestParser.Call call, long bytes) {
        boolean hasRecords = call.api() == ApiKeys.FETCH || call.api() == ApiKeys.SHARE_FETCH;
        if (hasRecords && !withheld && usage.isLimited(QuotaType.CONSUMER_BYTE_RATE)) {
            add(QuotaType.CONSUMER_BYTE_RATE, call, (double) bytes);
        }
    }

    private double add(QuotaType type, RequestParser.Call call, double amount) {
        String user = session.permissions().client().principal().getName();
        return usage.add(type, user, call.clientId(), amount, System.nanoTime());
    }

    private void pause(long millis) {
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        if (!waiting || until - untilNanos > 0) {
            untilNanos = until;
            timer.accept(millis);
        }
        waiting = true;
    }

    /** Whether the connection must not handle a request now. */
    boolean isWaiting() {
        return waiting;
    }

    /** The wait is over. */
    void endPause() {
        waiting = false;
    }
}
