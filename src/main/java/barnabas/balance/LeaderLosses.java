package barnabas.balance;

import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.HashMap;
import java.util.Map;

/**
 * Notices a broker that gives many leaderships away, as in a planned stop (rule F5). A plan would be out of date at once, and would
 * take processor time from the hand-over. No broker announces its stop, because it only leaves the cluster afterwards.
 */
final class LeaderLosses {
    /** Fewer are handed over in a moment. */
    private static final int MANY = 32;

    /** The leaders are counted at most this often. */
    private static final long LOOK_MS = 1_000;

    /** The longest stop. Whatever goes on for longer must not keep the balancer from its work. */
    private static final long REST_MAX_MS = 10_000;

    private Map<BrokerId, Integer> led = Map.of();
    private long lookedMs;
    private boolean isLosing;
    private long losingSinceMs;
    private int movedByBalancer;

    void onMovedByBalancer() {
        movedByBalancer++;
    }

    boolean asksForRest(Observation seen, long nowMs) {
        if (led.isEmpty() || nowMs - lookedMs >= LOOK_MS) {
            Map<BrokerId, Integer> now = count(seen);
            boolean wasLosing = isLosing;
            isLosing = led.entrySet().stream()
                    .anyMatch(before -> seen.reachable().contains(before.getKey())
                            && before.getValue() - now.getOrDefault(before.getKey(), 0) >= MANY + movedByBalancer);
            losingSinceMs = wasLosing ? losingSinceMs : nowMs;
            led = now;
            lookedMs = nowMs;
            movedByBalancer = 0;
        }
        return isLosing && nowMs - losingSinceMs < REST_MAX_MS;
    }

    private static Map<BrokerId, Integer> count(Observation seen) {
        Map<BrokerId, Integer> led = new HashMap<>();
        for (TopicImage topic : seen.image().topics().values()) {
            for (PartitionImage partition : topic.partitions()) {
                BrokerId leader = seen.leader(new PartitionId(topic.name(), partition.partition(), topic.id()));
                if (leader != null) {
                    led.merge(leader, 1, Integer::sum);
                }
            }
        }
        return led;
    }
}
