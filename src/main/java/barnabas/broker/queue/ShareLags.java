package barnabas.broker.queue;

import barnabas.model.ShareState;
import barnabas.model.ShareStatus;
import barnabas.model.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Combines what a coordinator has stored of share partitions with what their leaders know (rule Q9). */
public final class ShareLags {
    /** The lag of a share partition whose leader has not answered. */
    public static final long UNKNOWN = -1;

    /** The status is null if the leader has not answered. */
    public record Lag(long startOffset, long lag, @Nullable ShareStatus status) {}

    private ShareLags() {}

    /**
     * Has a result for each stored share partition. Does not block, and the stage never fails.
     *
     * @param leaders those of the whole cluster
     */
    public static CompletionStage<Map<TopicIdPartition, Lag>> of(
            ShareLeaders leaders, String group, Map<TopicIdPartition, ShareState> stored) {
        if (stored.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        Map<TopicIdPartition, Long> startOffsets = new HashMap<>();
        stored.forEach((partition, state) -> startOffsets.put(partition, state.startOffset()));
        return leaders.status(group, startOffsets).thenApply(statuses -> {
            Map<TopicIdPartition, Lag> lags = new HashMap<>();
            stored.forEach((partition, state) -> lags.put(partition, lag(state, statuses.get(partition))));
            return lags;
        });
    }

    /** An open share partition may be ahead of its last save (rule Q18). */
    private static Lag lag(ShareState stored, @Nullable ShareStatus status) {
        if (status == null) {
            return new Lag(stored.startOffset(), UNKNOWN, null);
        }
        ShareStatus.Records open = status.records();
        return open == null
                ? new Lag(stored.startOffset(), status.lag(stored.cursor(), stillInLog(stored, status)), status)
                : new Lag(open.startOffset(), status.lag(open.cursor(), open.unfinished()), status);
    }

    /** Only an open share partition finishes the records that retention has deleted (rule Q20). */
    private static long stillInLog(ShareState stored, ShareStatus status) {
        return Math.min(stored.unfinished(), Math.max(0, stored.cursor() - status.earliestOffset()));
    }
}
