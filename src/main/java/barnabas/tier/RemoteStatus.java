package barnabas.tier;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a leader knows of its partition in the store.
 *
 * @param remoteEnd null until the leader has compared the store with its log
 * @param remoteBytes the size of the batches in the store
 * @param lagSegments the closed segments that wait for their upload
 * @param damage names an object that is missing or damaged, or that contradicts the log or another object
 * @param conflict null unless {@code damage} names such a contradiction
 * @param readerWait null unless a reader has waited long
 */
public record RemoteStatus(
        long logStart,
        long localStart,
        @Nullable Long remoteEnd,
        long remoteBytes,
        int lagSegments,
        long lagBytes,
        @Nullable String damage,
        @Nullable Conflict conflict,
        @Nullable ReaderWait readerWait) {
    /** How objects in the store contradict the log or each other. */
    public enum Conflict {
        /** The leader neither uploads nor deletes local segments, because an object has other records (rule U32). */
        OTHER_HISTORY,
        /** The same, because an object was uploaded before a compaction. */
        COMPACTION,
        /** The leader serves some offsets from neither of two objects (rule U33). */
        TWO_HISTORIES;

        /** Its name in JSON. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** One segment waits whenever an upload is under way. */
    public boolean lags() {
        return lagSegments > 1;
    }
}
