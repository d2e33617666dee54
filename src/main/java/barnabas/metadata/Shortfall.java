package barnabas.metadata;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/**
 * What some copies lack of their source, as far as that is known (rule Y25). Commands, pages and events all say it with the
 * sentences of this class.
 *
 * @param offsets the sum over the partitions whose lag is known
 * @param unknownPartitions those of which the end here or at the source has never been seen
 * @param seenMs when the oldest of the known lags was seen; {@link CopyPosition#UNKNOWN} if none is known
 * @param levelMs all copies have what the source had at this time; {@link CopyPosition#UNKNOWN} if that is unknown for one
 */
public record Shortfall(long offsets, int partitions, int unknownPartitions, long seenMs, long levelMs) {
    public static Shortfall of(Collection<CopyPosition> positions) {
        List<CopyPosition> known =
                positions.stream().filter(each -> each.lag().isPresent()).toList();
        return new Shortfall(
                known.stream().mapToLong(each -> each.lag().orElseThrow()).sum(),
                positions.size(),
                positions.size() - known.size(),
                known.stream().mapToLong(CopyPosition::seenMs).min().orElse(CopyPosition.UNKNOWN),
                positions.stream().mapToLong(CopyPosition::levelMs).min().orElse(CopyPosition.UNKNOWN));
    }

    /** Whether the lag of at least one partition is known. */
    public boolean hasOffsets() {
        return unknownPartitions < partitions;
    }

    /** For copies whose source has just been seen. */
    public String current(long nowMs) {
        return String.format(Locale.ROOT, "Offsets not copied: %,d. ", offsets)
                + risk("A forced promotion would lose", nowMs);
    }

    /** For copies of which some have not seen their source lately. */
    public String lastKnown(long nowMs) {
        return "Offsets not copied: unknown. " + lastValue(nowMs, "ago") + risk("A forced promotion would lose", nowMs);
    }

    public String after(Promotion promotion) {
        if (promotion.forced()) {
            return "The promotion was forced, so it is unknown how many offsets are lost. "
                    + lastValue(promotion.atMs(), "before the promotion")
                    + risk("It has lost at most", promotion.atMs());
        }
        return offsets == 0
                ? "The promotion was planned. The copy had all that the source had just before."
                : String.format(
                        Locale.ROOT,
                        "The promotion was planned, but offsets that may be missing have reached the source meanwhile: %,d.",
                        offsets);
    }

    private String lastValue(long atMs, String when) {
        if (!hasOffsets()) {
            return "There is no last known value. ";
        }
        String without = unknownPartitions == 0
                ? ""
                : String.format(
                        Locale.ROOT,
                        ", without %,d of %,d partitions, of which nothing is known",
                        unknownPartitions,
                        partitions);
        return String.format(
                Locale.ROOT,
                "The last known value is %,d, from %s %s%s. ",
                offsets,
                time(atMs - seenMs),
                when,
                without);
    }

    private String risk(String loses, long atMs) {
        return levelMs == CopyPosition.UNKNOWN
                ? "The time whose records are missing is unknown."
                : loses + " the records of the last " + time(atMs - levelMs) + ".";
    }

    private static String time(long ms) {
        return String.format(Locale.ROOT, "%,.1f s", Math.max(0, ms) / 1000.0);
    }
}
