package barnabas.cli.cluster;

import barnabas.cli.cluster.DrainState.Item;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartitionReplica;
import org.jspecify.annotations.Nullable;

/** Decides when it makes no sense to wait for a drain any longer. Times are milliseconds of a monotonic clock. */
final class DrainWatch {
    /** If everything that is left has an obstacle. Elections end sooner. */
    static final long BLOCKED_MS = 10_000;

    /** If nothing moves, and no obstacle is visible. The balancer may wait for the brokers' usage, or for a retry. */
    static final long IDLE_MS = 120_000;

    /** The broker that answers may not have the newest settings yet. */
    static final long UNLISTED_MS = 3_000;

    private static final int NAMED_MAX = 10;

    /** A copy that hangs is begun again. That is progress only when it gets further than before. */
    private final Map<TopicPartitionReplica, Long> mostCopied = new HashMap<>();

    private int fewest = Integer.MAX_VALUE;
    private long activeMs;
    private long unblockedMs;
    private @Nullable Long unlistedMs;

    /**
     * Returns the lines that say what cannot move, or nothing while it makes sense to wait.
     *
     * @param left what the broker still has
     * @param copies the bytes that each copy under way has got
     */
    List<String> stuck(List<Item> left, Map<TopicPartitionReplica, Long> copies, long nowMs) {
        boolean isCopying = copies.entrySet().stream()
                .anyMatch(copy -> copy.getValue() > mostCopied.getOrDefault(copy.getKey(), -1L));
        copies.forEach((replica, bytes) -> mostCopied.merge(replica, bytes, Math::max));
        boolean hasShrunk = left.size() < fewest;
        fewest = Math.min(fewest, left.size());
        if (hasShrunk || isCopying) {
            activeMs = nowMs;
        }
        if (hasShrunk || left.stream().anyMatch(item -> item.obstacle() == null)) {
            unblockedMs = nowMs;
        }
        if (nowMs - unblockedMs < BLOCKED_MS && nowMs - activeMs < IDLE_MS) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        left.stream()
                .limit(NAMED_MAX)
                .forEach(item -> lines.add(item.name() + ": "
                        + Objects.requireNonNullElse(
                                item.obstacle(), "its move gets no further; `barnabas cluster balance` says why")));
        if (left.size() > NAMED_MAX) {
            lines.add("and " + (left.size() - NAMED_MAX) + " more");
        }
        return lines;
    }

    /** Whether somebody has taken the broker off its list. */
    boolean isCancelled(boolean isListed, long nowMs) {
        if (isListed) {
            unlistedMs = null;
            return false;
        }
        if (unlistedMs == null) {
            unlistedMs = nowMs;
        }
        return nowMs - unlistedMs >= UNLISTED_MS;
    }
}
