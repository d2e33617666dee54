package barnabas.cli.bench;

import java.util.concurrent.TimeUnit;

/**
 * Decides when each record of a benchmark is due. With a rate, these times are fixed in advance, so the latency of a
 * record includes the time for which earlier ones delayed it. Without a rate, a record is due as soon as it can be
 * sent.
 *
 * @param startNanos when the first record is due
 * @param perSecond records per second; 0 for as many as possible
 */
record Pace(long startNanos, long perSecond) {
    boolean isUnlimited() {
        return perSecond == 0;
    }

    /** @param number the number of the record, from 0 */
    long intendedNanos(long number, long nowNanos) {
        if (isUnlimited()) {
            return nowNanos;
        }
        long seconds = number / perSecond;
        long rest = number % perSecond;
        return startNanos
                + TimeUnit.SECONDS.toNanos(seconds)
                + (long) ((double) rest / perSecond * TimeUnit.SECONDS.toNanos(1));
    }
}
