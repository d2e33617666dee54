package barnabas.balance;

import barnabas.metadata.BalancePolicy;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** What this controller has moved, and when it saw new coordinators and pinned replicas out of sync (rules W7, W12). */
final class History {
    static final Duration REPLICA_STAYS_AWAY = Duration.ofHours(6);
    static final Duration LEADER_STAYS_AWAY = Duration.ofMinutes(30);

    /** A partition whose move has failed is left alone for this time. */
    static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);

    /** For so long after a cancelled move, repairs prefer other destinations (rule W15). */
    private static final Duration DESTINATION_AVOIDED = Duration.ofMinutes(10);

    private record Replica(PartitionId partition, BrokerId broker) {}

    private record Failure(String cause, long untilMs) {}

    private record Coordinator(BrokerId broker, long staysUntilMs) {}

    private final long settleMs;
    private final Map<PartitionId, Coordinator> coordinators = new HashMap<>();

    // Each of these has the time until which it counts.
    private final Map<Replica, Long> replicasLeft = new HashMap<>();
    private final Map<Replica, Long> leadersLeft = new HashMap<>();
    private final Map<Replica, Long> outOfSync = new HashMap<>();
    private final Map<BrokerId, Long> paced = new HashMap<>();
    private final Map<BrokerId, Long> avoided = new HashMap<>();
    private final Map<PartitionId, Failure> failures = new HashMap<>();

    private long nowMs;

    History(Duration settle) {
        this.settleMs = settle.toMillis();
    }

    /** Forgets what counts no longer, and looks at the coordinators of groups and the replicas of pinned topics. */
    void observe(Observation seen, long atMs) {
        nowMs = atMs;
        for (Map<?, Long> times : List.of(replicasLeft, leadersLeft, outOfSync, paced, avoided)) {
            times.values().removeIf(untilMs -> untilMs <= nowMs);
        }
        failures.values().removeIf(failure -> failure.untilMs() <= nowMs);
        TopicImage offsets = seen.image().topic(Topic.GROUP_METADATA_TOPIC_NAME);
        if (offsets != null) {
            offsets.partitions()
                    .forEach(partition -> observeCoordinator(
                            seen, new PartitionId(offsets.name(), partition.partition(), offsets.id())));
        }
        for (TopicImage topic : seen.image().topics().values()) {
            if (!BalancePolicy.leaderRacks(topic).isEmpty()) {
                topic.partitions().forEach(partition -> observe(seen, topic, partition));
            }
        }
    }

    /** The first one that a controller sees does not count as new: evening out waits for {@code settle} anyway. */
    private void observeCoordinator(Observation seen, PartitionId partition) {
        BrokerId leader = seen.leader(partition);
        Coordinator before = coordinators.get(partition);
        if (leader != null && (before == null || !before.broker().equals(leader))) {
            long staysMs =
                    before == null ? 0 : BalanceDecider.leaderStays(partition).toMillis();
            coordinators.put(partition, new Coordinator(leader, nowMs + staysMs));
        }
    }

    private void observe(Observation seen, TopicImage topic, PartitionImage partition) {
        PartitionId id = new PartitionId(topic.name(), partition.partition(), topic.id());
        Set<BrokerId> inSync = seen.inSync(id);
        partition.replicas().stream()
                .filter(broker -> !inSync.contains(broker))
                .forEach(broker -> outOfSync.put(new Replica(id, broker), nowMs + settleMs));
    }

    /**
     * Records a move that has begun. A broker that was emptied gets its share again when it returns, so that is no
     * departure (rule W8).
     *
     * @param leader the partition's leader before the move
     */
    void began(Move move, @Nullable BrokerId leader) {
        BrokerId added = move.added();
        if (added != null) {
            outOfSync.put(new Replica(move.partition(), added), nowMs + settleMs);
            paced.put(added, nowMs + BalanceDecider.PACE.toMillis());
        }
        if (move.reason().emptiesBroker()) {
            return;
        }
        BrokerId removed = move.removed();
        if (removed != null) {
            replicasLeft.put(new Replica(move.partition(), removed), nowMs + REPLICA_STAYS_AWAY.toMillis());
        } else if (move.leader() != null && leader != null) {
            leadersLeft.put(new Replica(move.partition(), leader), nowMs + LEADER_STAYS_AWAY.toMillis());
        }
    }

    void failed(Move move, String cause) {
        failures.put(move.partition(), new Failure(cause, nowMs + PAUSE_AFTER_FAILURE.toMillis()));
    }

    /** @param back the move back to the original replicas */
    void cancelled(Move back) {
        failed(back, "its last move was " + back.detail());
        back.from().stream()
                .filter(broker -> !back.to().contains(broker))
                .forEach(destination -> avoided.put(destination, nowMs + DESTINATION_AVOIDED.toMillis()));
    }

    boolean isAvoided(BrokerId destination) {
        return avoided.containsKey(destination);
    }

    /** The brokers that have just begun to receive a replica. */
    Set<BrokerId> justReceiving() {
        return Set.copyOf(paced.keySet());
    }

    boolean hasNewCoordinator(PartitionId partition) {
        Coordinator coordinator = coordinators.get(partition);
        return coordinator != null && nowMs < coordinator.staysUntilMs();
    }

    boolean hasReplicaLeft(PartitionId partition, BrokerId broker) {
        return replicasLeft.containsKey(new Replica(partition, broker));
    }

    boolean hasLeaderLeft(PartitionId partition, BrokerId broker) {
        return leadersLeft.containsKey(new Replica(partition, broker));
    }

    boolean wasOutOfSyncLately(PartitionId partition, BrokerId broker) {
        return outOfSync.containsKey(new Replica(partition, broker));
    }

    /** Why the partition's last move failed; null if none did lately. */
    @Nullable String failure(PartitionId partition) {
        Failure failure = failures.get(partition);
        return failure == null ? null : failure.cause();
    }
}
