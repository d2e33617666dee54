package barnabas.balance;

import barnabas.metadata.MoveReason;
import barnabas.model.BrokerId;
import org.jspecify.annotations.Nullable;

/** Says why a planned move does not begin yet, although the mode allows it (rules W7, W12). */
final class Pauses {
    private final Facts facts;
    private final long settleMs;
    private final @Nullable String disturbance;

    Pauses(Facts facts, Plan plan) {
        this.facts = facts;
        this.settleMs = facts.settings().settle().toMillis();
        this.disturbance = disturbance(plan);
    }

    private static @Nullable String disturbance(Plan plan) {
        if (plan.moving().stream().anyMatch(moving -> moving.reason() == null && !moving.isStalled())) {
            return "an operator's reassignment is under way";
        }
        // What a broker that is gone still has may never move, and must not hold up the other partitions.
        return plan.brokers().stream()
                .filter(broker -> broker.status() != BrokerStatus.GONE)
                .filter(broker ->
                        broker.status() != BrokerStatus.UP && broker.now().replicas() > 0)
                .findFirst()
                .map(broker -> "broker " + broker.id() + " has replicas and is offline")
                .orElse(null);
    }

    /** Whether evening out waits for something other than time. */
    boolean isDisturbed() {
        return disturbance != null;
    }

    /**
     * Null if the move may begin.
     *
     * @param announcedMs how long ago the moves that even out were announced
     */
    @Nullable String of(Move move, long announcedMs) {
        long unchangedMs = facts.brokers().unchangedMs();
        if (move.reason().evensOut() && disturbance == null && facts.history().hasNewCoordinator(move.partition())) {
            return "evening out waits, because " + move.partition().topicPartition() + " has a new coordinator";
        }
        if (move.reason().evensOut()) {
            return disturbance != null
                    ? "evening out waits, because " + disturbance
                    : countdown("evening out begins", Math.min(unchangedMs, announcedMs));
        }
        if (move.reason() == MoveReason.RACK) {
            // Brokers get their racks one after the other, in a rolling restart.
            return countdown("the repair of racks begins", unchangedMs);
        }
        if (move.reason() == MoveReason.PLACEMENT) {
            return countdown("placed replicas return", unchangedMs);
        }
        BrokerId leader = move.leader();
        if (move.reason() == MoveReason.LEADER_RACK && leader != null && !facts.isSteady(move.partition(), leader)) {
            return "a pinned leader moves when its next replica has been in sync for " + Amounts.time(settleMs);
        }
        return null;
    }

    private @Nullable String countdown(String what, long passedMs) {
        return passedMs >= settleMs ? null : what + " in " + Amounts.time(settleMs - passedMs + 999);
    }
}
