package barnabas.queue;

import org.jspecify.annotations.Nullable;

/**
 * The settings of a share group that its leaders use.
 *
 * @param start where a share partition without a state begins (rule Q11)
 * @param deliveryLimit the number of attempts after which a record is dead (rule Q19)
 * @param locksMax for each share partition (rule Q13)
 * @param delayMs for all records (rule Q27)
 * @param delayHeaders whether headers delay single records (rule Q25)
 * @param deadLetterTopic null if dead records are dropped (rule Q40)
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
        boolean deadLetterCopies) {

    /** The value of {@code share.auto.offset.reset}. */
    public sealed interface Start {
        record Earliest() implements Start {}

        record Latest() implements Start {}

        record ByDuration(long ms) implements Start {}
    }
}
