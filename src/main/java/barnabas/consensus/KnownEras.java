package barnabas.consensus;

import org.jspecify.annotations.Nullable;

/** The eras of a mirrored partition, as one replica knows them (rules Y2, Y3). They count while its log names no voters. */
final class KnownEras {
    private Input.@Nullable Era newest;

    /** A leader stays in the era of its election, also when it has learned of a newer one. */
    private Input.@Nullable Era entered;

    /** Returns false for an era that is known, or older. */
    boolean learn(Input.Era era) {
        boolean isNew = newest == null || era.firstEpoch() > newest.firstEpoch();
        if (isNew) {
            newest = era;
        }
        return isNew;
    }

    void enterNewest() {
        entered = newest;
    }

    boolean knowsEraAfter(int epoch) {
        return newest != null && newest.firstEpoch() > epoch;
    }

    Membership voters() {
        return entered == null ? Membership.NONE : entered.voters();
    }

    /** The first epoch of the era that the replica has entered; 0 for an ordinary partition. */
    int firstEpoch() {
        return entered == null ? 0 : entered.firstEpoch();
    }
}
