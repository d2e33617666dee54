package barnabas.tier;

import org.jspecify.annotations.Nullable;

/**
 * What a leader knows of its partition in the store.
 *
 * @param remoteEnd null until the leader has compared the store with its log
 * @param remoteBytes the size of the batches in the store
 * @param lagSegments the closed segments that wait for their upload
 * @param damage names an object that is missing or damaged, or that contradicts the log or another object
 * @param isStopped whether the leader neither uploads nor deletes local segments because of that object (rule U32)
 * @param hasTwoHistories whether the leader serves some offsets from neither of two objects (rule U33)
 */
public record RemoteStatus(
        long logStart,
        long localStart,
        @Nullable Long remoteEnd,
        long remoteBytes,
        int lagSegments,
        long lagBytes,
        @Nullable String damage,
        boolean isStopped,
        boolean hasTwoHistories) {
    /** One segment waits whenever an upload is under way. */
    public boolean lags() {
        return lagSegments > 1;
    }
}
