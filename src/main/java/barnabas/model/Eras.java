package barnabas.model;

/**
 * Divides the leader epochs into eras (rule Y1). An era is a range of epochs with one set of voters.
 *
 * <pre>
 * from 0            ordinary: the voters are in the log
 * from 100,000,000  mirrored: 4,000 eras of 100,000 epochs, whose voters are in the metadata
 * from 500,000,000  promoted: the voters are in the metadata until the promotion batch, and then in the log
 * </pre>
 */
public final class Eras {
    public static final int FIRST_MIRRORED = 100_000_000;
    public static final int FIRST_PROMOTED = 500_000_000;

    /** The names of objects in the store have nine digits for an epoch. */
    public static final int END_OF_PROMOTED = 1_000_000_000;

    private static final int EPOCHS_OF_MIRRORED_ERA = 100_000;

    private Eras() {}

    public static boolean isMirrored(int epoch) {
        return epoch >= FIRST_MIRRORED && epoch < FIRST_PROMOTED;
    }

    public static boolean isPromoted(int epoch) {
        return epoch >= FIRST_PROMOTED;
    }

    /** The first epoch of the era that has this epoch. */
    public static int firstEpochOf(int epoch) {
        if (isMirrored(epoch)) {
            return epoch - epoch % EPOCHS_OF_MIRRORED_ERA;
        }
        return isPromoted(epoch) ? FIRST_PROMOTED : 0;
    }

    /** The first epoch of the era behind this mirrored epoch. Behind the last mirrored era, that is the promoted one. */
    public static int firstEpochAfter(int mirroredEpoch) {
        return firstEpochOf(mirroredEpoch) + EPOCHS_OF_MIRRORED_ERA;
    }

    /** Whether an epoch directly follows another. The first one of an era counts as that. */
    public static boolean isNext(int earlier, int later) {
        return later == earlier + 1 || (later > earlier && later == firstEpochOf(later));
    }

    /** How many epochs lie between two, without those that the beginning of an era has skipped. */
    public static int distance(int earlier, int later) {
        return later - Math.max(earlier, firstEpochOf(later));
    }

    public static boolean areInOneEra(int epoch, int other) {
        return firstEpochOf(epoch) == firstEpochOf(other);
    }
}
