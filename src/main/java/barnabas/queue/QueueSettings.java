package barnabas.queue;

import org.jspecify.annotations.Nullable;

/**
 * The settings of a share group that its leaders use.
 *
 * @param start where a share partition without a state begins (rule Q11)
 * @param deliveryLimit the number of attempts after which a record is dead (rule Q19)
 * @param locksMax for each share partition (rule Q13)
 * @param backoffMs -1 for the default pauses (rule Q24)
 * @param delayMs for all records (rule Q27)
 * @param delayHeaders whether headers delay single records (rule Q25)
 * @param deadLetterTopic null if dead records get no letters (rule Q40)
 * @param keepsFailed whether records without attempts and without letters are kept (rule Q40)
 */
public record QueueSettings(
        Start start,
        boolean readCommitted,
        long lockMs,
        int deliveryLimit,
        int locksMax,
        boolean allowsRenewals,
        boolean keyOrder,
        long backoffMs,
        long backoffMaxMs,
        long delayMs,
        boolean delayHeaders,
        @Nullable String deadLetterTopic,
        boolean deadLetterCopies,
        boolean keepsFailed) {
    /** The first pause of a group that has set none. With five deliveries, the pauses add up to 70 s. */
    private static final long DEFAULT_BACKOFF_MS = 10_000;

    /** How long a record waits after so many attempts (rule Q24). */
    long backoffAfterMs(int attempts) {
        double doubled = backoffMs >= 0
                ? Math.scalb((double) backoffMs, attempts - 1)
                : attempts == 1 ? 0 : Math.scalb((double) DEFAULT_BACKOFF_MS, attempts - 2);
        return Math.min((long) doubled, backoffMaxMs);
    }

    /** The value of {@code share.auto.offset.reset}. */
    public sealed interface Start {
        record Earliest() implements Start {}

        record Latest() implements Start {}

        record ByDuration(long ms) implements Start {}
    }
}
