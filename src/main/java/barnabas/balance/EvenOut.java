package barnabas.balance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Plans the moves that even out one load. Each is an improvement, so planning ends (rule W6). */
final class EvenOut {
    private static final int TRIED_IN_EACH_RACK = 3;

    private final Loads loads;
    private final Measure measure;
    private final History history;

    /** The brokers that take part, the emptiest first. */
    private final List<BrokerLoad> brokers;

    private final Band band;

    /** The loads of the same kind that were evened out before. */
    private final List<Band> earlier;

    EvenOut(Loads loads, Measure measure) {
        this.loads = loads;
        this.measure = measure;
        this.history = loads.facts.history();
        this.brokers = new ArrayList<>(loads.brokers(measure.isOfLeaders() ? BrokerLoad::canLead : BrokerLoad::isOpen));
        this.band = Band.of(measure, brokers);
        this.earlier = Arrays.stream(Measure.values())
                .filter(other -> other.compareTo(measure) < 0 && other.isOfLeaders() == measure.isOfLeaders())
                .map(other -> Band.of(other, brokers))
                .toList();
    }

    void plan() {
        Set<BrokerLoad> exhausted = new HashSet<>();
        while (!loads.isFull()) {
            brokers.sort(Comparator.<BrokerLoad>comparingDouble(measure::of).thenComparing(broker -> broker.id));
            BrokerLoad from = fullest(exhausted);
            if (from == null || !band.separates(from, brokers.get(0))) {
                reportRest();
                return;
            }
            if (!moveOneFrom(from)) {
                exhausted.add(from);
            }
        }
    }

    private @Nullable BrokerLoad fullest(Set<BrokerLoad> except) {
        for (int i = brokers.size() - 1; i >= 0; i--) {
            if (!except.contains(brokers.get(i))) {
                return brokers.get(i);
            }
        }
        return null;
    }

    /** Partitions cannot move while they are moving or lack a replica. That is no reason to call a load stuck. */
    private void reportRest() {
        if (!brokers.isEmpty() && loads.isAtRest()) {
            BrokerLoad fullest = brokers.getLast();
            if (band.separates(fullest, brokers.get(0))) {
                loads.stuck(
                        null,
                        measure.reason,
                        measure.describe(fullest) + ", " + measure.describe(brokers.get(0))
                                + ", but no allowed move brings them closer");
            }
        }
    }

    private boolean moveOneFrom(BrokerLoad from) {
        Map<String, Integer> tried = new HashMap<>();
        for (BrokerLoad to : brokers) {
            if (!band.separates(from, to)) {
                return false;
            }
            boolean isTried = (measure.isOfLeaders() || to.hasRoomFor(0))
                    && tried.merge(to.rack, 1, Integer::sum) <= TRIED_IN_EACH_RACK;
            PartitionLoad partition = isTried ? choose(from, to) : null;
            if (partition != null) {
                move(partition, from, to);
                return true;
            }
        }
        return false;
    }

    private void move(PartitionLoad partition, BrokerLoad from, BrokerLoad to) {
        BrokerWatch watch = loads.facts.brokers();
        String detail = measure.describe(from) + ", " + measure.describe(to)
                + (watch.cameUpLately(to.id) ? " and came up " + Amounts.time(watch.upMs(to.id)) + " ago" : "");
        if (measure.isOfLeaders()) {
            loads.moveLeader(partition, to, measure.reason, detail);
        } else {
            loads.moveReplica(partition, from, to, measure.reason, detail);
        }
    }

    /** The best partition that may move between two brokers; null if there is none. */
    private @Nullable PartitionLoad choose(BrokerLoad from, BrokerLoad to) {
        PartitionLoad best = null;
        double bestMerit = Double.NEGATIVE_INFINITY;
        for (Map.Entry<Uuid, List<PartitionLoad>> topic : from.byTopic().entrySet()) {
            int surplus = topic.getValue().size()
                    - to.byTopic().getOrDefault(topic.getKey(), List.of()).size();
            for (PartitionLoad partition : topic.getValue()) {
                double merit = merit(partition, surplus, to);
                boolean isBetter = best == null
                        || merit > bestMerit
                        || (merit == bestMerit && partition.hash(from.id) < best.hash(from.id));
                if (isBetter && improves(partition, from, to) && isAllowed(partition, from, to)) {
                    best = partition;
                    bestMerit = merit;
                }
            }
        }
        return best;
    }

    /** @param surplus how many more replicas of the partition's topic the fuller broker has */
    private double merit(PartitionLoad partition, int surplus, BrokerLoad to) {
        return switch (measure) {
            case REPLICA_COUNT -> surplus;
            // A leadership that returns to its preferred replica changes no metadata.
            case LEADER_COUNT -> partition.replicas.get(0).equals(to.id) ? 1 : 0;
            case DISK_USE, BYTES_IN, LEADER_BYTES_OUT -> measure.of(partition, to);
        };
    }

    private boolean improves(PartitionLoad partition, BrokerLoad from, BrokerLoad to) {
        boolean carriesHalfAtMost =
                measure.of(partition, from) + measure.of(partition, to) <= measure.of(from) - measure.of(to);
        return carriesHalfAtMost
                && band.excessChange(partition, from, to) < 0
                && earlier.stream().noneMatch(other -> other.excessChange(partition, from, to) > 0);
    }

    private boolean isAllowed(PartitionLoad partition, BrokerLoad from, BrokerLoad to) {
        return !partition.image.manual()
                && (measure.isOfLeaders() ? mayMoveLeader(partition, from, to) : mayMoveReplica(partition, from, to))
                && loads.obstacle(partition, measure.reason) == null;
    }

    private boolean mayMoveLeader(PartitionLoad partition, BrokerLoad from, BrokerLoad to) {
        return from.id.equals(partition.leader)
                && partition.replicas.contains(to.id)
                && !partition.isLeaderMovePlanned
                && partition.rank(to.rack) == partition.rank(from.rack)
                && !history.hasLeaderLeft(partition.id, to.id);
    }

    /** Within a plan, no replica is copied twice, and none returns. */
    private boolean mayMoveReplica(PartitionLoad partition, BrokerLoad from, BrokerLoad to) {
        return !partition.replicas.contains(to.id)
                && !partition.image.replicas().contains(to.id)
                && partition.image.replicas().contains(from.id)
                && to.hasRoomFor(partition.usage.bytes())
                && !loads.racks.weakens(partition.replicas, partition.replacing(from.id, to.id))
                && keepsPin(partition, from, to)
                && !history.hasReplicaLeft(partition.id, to.id);
    }

    /** Whether the first rack keeps a replica, and the leader stays in its rack (rule W12). */
    private boolean keepsPin(PartitionLoad partition, BrokerLoad from, BrokerLoad to) {
        if (partition.leaderRacks.isEmpty()) {
            return true;
        }
        if (from.id.equals(partition.leader)) {
            // The first replica succeeds the leader.
            return from.rack.equals(to.rack) && from.id.equals(partition.replicas.get(0));
        }
        return from.rack.equals(to.rack)
                || partition.rank(from.rack) > 0
                || loads.racks.count(partition.replicas, from.rack) > 1;
    }
}
