package barnabas.tier;

import org.jspecify.annotations.Nullable;

/**
 * What a leader knows of its partition in the store.
 *
 * @param remoteEnd null until the store has been listed. All closed segments count as waiting then
 * @param remoteBytes the size of the batches in the store
 * @param lagSegments the closed segments that wait for their upload
 * @param damage names an object that is missing or damaged
 */
public record RemoteStatus(
        long logStart,
        long localStart,
        @Nullable Long remoteEnd,
        long remoteBytes,
        int lagSegments,
        long lagBytes,
        @Nullable String damage) {
    /** One segment waits whenever an upload is under way. */
    public boolean lags() {
        return lagSegments > 1;
    }
}
