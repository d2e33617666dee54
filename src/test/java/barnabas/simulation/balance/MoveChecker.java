package barnabas.simulation.balance;

import barnabas.balance.BalanceDecider;
import barnabas.balance.Move;
import barnabas.balance.UsageReport;
import barnabas.config.BalanceMode;
import barnabas.metadata.BalancePolicy;
import barnabas.metadata.MoveReason;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicIdPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Checks the moves of one controller against the rules, with what the model knows to be true. */
final class MoveChecker {
    private static final long SETTLE_MS = ModelController.SETTINGS.settle().toMillis();
    private static final long REPLACE_AFTER_MS =
            ModelController.SETTINGS.replaceAfter().toMillis();
    private static final long AVOIDED_MS = Duration.ofMinutes(10).toMillis();
    private static final long RATES_MS = Duration.ofMinutes(30).toMillis();
    private static final Set<MoveReason> ASKED_FOR =
            EnumSet.of(MoveReason.DRAINING, MoveReason.REPLICATION_FACTOR, MoveReason.LEADER_RACK);

    private record Replica(PartitionId partition, BrokerId broker) {}

    private final ModelCluster cluster;
    private final long electedMs;
    private final Map<Replica, Long> replicaLeftMs = new HashMap<>();
    private final Map<Replica, Long> leaderLeftMs = new HashMap<>();
    private final Set<TopicIdPartition> reported = new HashSet<>();
    private final Map<BrokerId, Long> reportedUsedBytes = new HashMap<>();
    private final List<Move> copies = new ArrayList<>();
    private final Map<BrokerId, Long> awayMs = new HashMap<>();
    private final Map<BrokerId, Long> avoidedUntilMs = new HashMap<>();
    private final Set<BrokerId> offline = new HashSet<>();

    /** Those that were away for long enough, and have not stayed since. */
    private final Set<BrokerId> replaceable = new HashSet<>();

    private long observedMs;
    private long announcedMs = Long.MAX_VALUE;

    MoveChecker(ModelCluster cluster) {
        this.cluster = cluster;
        this.electedMs = cluster.nowMs;
    }

    /** Call this in each round. */
    void observeBrokers() {
        long passedMs = cluster.nowMs - observedMs;
        observedMs = cluster.nowMs;
        for (ModelBroker broker : cluster.brokers.values()) {
            long sumMs = awayMs.getOrDefault(broker.id, 0L) + (offline.remove(broker.id) ? passedMs : -passedMs);
            awayMs.put(broker.id, Math.max(0, Math.min(sumMs, REPLACE_AFTER_MS)));
            if (sumMs >= REPLACE_AFTER_MS) {
                replaceable.add(broker.id);
            }
            if (!broker.isOnline) {
                offline.add(broker.id);
            } else if (sinceMs(broker) >= SETTLE_MS) {
                replaceable.remove(broker.id);
            }
        }
    }

    void reported(Map<BrokerId, UsageReport> reports) {
        reports.values().forEach(report -> reported.addAll(report.partitions().keySet()));
        reports.forEach(
                (broker, report) -> reportedUsedBytes.put(broker, report.disk().usedBytes()));
    }

    void check(BalanceDecider.Step step) {
        if (!step.announcement().isEmpty()) {
            announcedMs = cluster.nowMs;
        }
        copies.clear();
        step.cancellations()
                .forEach(back -> back.from().stream()
                        .filter(broker -> !back.to().contains(broker))
                        .forEach(destination -> avoidedUntilMs.put(destination, cluster.nowMs + AVOIDED_MS)));
        PlanChecker.check(step.plan(), cluster, reported.size() == cluster.partitions.size());
        require(
                step.moves().stream().filter(move -> move.leader() != null).count() <= 50,
                "W13: too many transfers",
                step);
    }

    /** Call this BEFORE the move is made. */
    void checkBeginning(Move move) {
        BalancePolicy policy = cluster.policy();
        boolean isAsked = ASKED_FOR.contains(move.reason())
                && (move.reason() != MoveReason.REPLICATION_FACTOR
                        || BalancePolicy.replicationFactor(
                                        cluster.image.topic(move.partition().topic()))
                                > 0);
        BalanceMode needed = move.reason().evensOut() ? BalanceMode.ON : isAsked ? BalanceMode.OFF : BalanceMode.REPAIR;
        require(policy.mode().compareTo(needed) >= 0, "W1: the mode does not allow it", move);
        BrokerId added = move.added();
        if (added != null) {
            require(cluster.isOnline(added), "W4: the destination is offline", move);
            require(!policy.draining().contains(added), "W9: the destination is draining", move);
        }
        if (move.reason() == MoveReason.BROKER_GONE) {
            checkGone(move);
        }
        if (move.reason() == MoveReason.RACK) {
            require(
                    cluster.brokers.values().stream()
                            .noneMatch(broker -> broker.rack == null
                                    && !replaceable.contains(broker.id)
                                    && !policy.draining().contains(broker.id)),
                    "W5: a broker has no rack",
                    move);
        }
        if (move.partition().equals(PartitionId.METADATA)) {
            return;
        }
        ModelPartition partition = cluster.partitions.get(move.partition());
        require(
                !cluster.placement(partition).manual()
                        || ASKED_FOR.contains(move.reason())
                        || move.reason() == MoveReason.BROKER_GONE
                        || movesASubstitute(move, partition),
                "W3: an operator has placed it",
                move);
        if (move.reason().evensOut()) {
            checkEvening(move, partition);
        }
        if (added == null) {
            checkTransfer(move, partition);
        } else {
            checkCopy(move, partition, added);
        }
    }

    private boolean movesASubstitute(Move move, ModelPartition partition) {
        List<BrokerId> placed = cluster.placement(partition).placement();
        return move.reason().restoresSafety() && !placed.isEmpty() && !placed.contains(move.removed());
    }

    private void checkTransfer(Move move, ModelPartition partition) {
        require(cluster.inSync(partition).contains(move.leader()), "W4: the next leader is not in sync", move);
        require(cluster.policy().mayLead(move.leader()), "W9: the next leader is not to lead", move);
        if (move.reason() == MoveReason.LEADER_RACK) {
            require(
                    sinceMs(cluster.brokers.get(move.leader())) >= SETTLE_MS,
                    "W12: the next leader is not steady",
                    move);
        }
        if (move.reason() != MoveReason.DRAINING) {
            leaderLeftMs.put(new Replica(partition.id, partition.leader), cluster.nowMs);
        }
    }

    private void checkCopy(Move move, ModelPartition partition, BrokerId added) {
        copies.add(move);
        int inSync = cluster.inSync(partition).size();
        int needed = move.reason().emptiesBroker()
                ? move.from().size() / 2 + 1
                : move.from().size();
        require(inSync >= needed, "W4: too few replicas are in sync", move);
        require(fits(partition, added, move.reason()), "W4: the destination gets too full", move);
        BrokerId removed = move.removed();
        if (removed != null) {
            require(move.to().indexOf(added) == move.from().indexOf(removed), "W13: it takes another place", move);
            require(
                    mostInOneRack(move.to()) <= mostInOneRack(move.from())
                            || move.reason() == MoveReason.PLACEMENT
                            || (move.reason().emptiesBroker() && !hasOtherWay(move, partition)),
                    "W4: it weakens the racks",
                    move);
            if (!move.reason().emptiesBroker()) {
                replicaLeftMs.put(new Replica(partition.id, removed), cluster.nowMs);
            }
        }
    }

    private boolean fits(ModelPartition partition, BrokerId broker, MoveReason reason) {
        long bytes = knowableBytes(broker) + partition.bytes;
        double limit = BalancePolicy.diskLimit(cluster.image, ModelController.SETTINGS.diskLimit());
        return cluster.inSync(partition).contains(broker)
                || bytes <= (reason.restoresSafety() ? limit : limit - 0.05) * cluster.brokers.get(broker).diskBytes;
    }

    /** What the disk will hold. Partitions that no leader has reported show only in the disk's last report (rule W2). */
    private long knowableBytes(BrokerId broker) {
        long all = cluster.usedBytes(broker, PartitionImage::replicas);
        long unknown = cluster.on(broker, PartitionImage::replicas).stream()
                .filter(partition -> !reported.contains(partition.id.topicIdPartition()))
                .mapToLong(partition -> partition.bytes)
                .sum();
        return unknown == 0 ? all : Math.max(all - unknown, reportedUsedBytes.get(broker));
    }

    /** Only a broker with ample room counts, because the plan may have promised some of it to earlier moves. */
    private boolean hasOtherWay(Move move, ModelPartition partition) {
        long allBytes = cluster.partitions.values().stream()
                .mapToLong(each -> each.bytes)
                .sum();
        return cluster.brokers.values().stream()
                .filter(broker -> broker.isOnline
                        && broker.sinceMs < cluster.nowMs - SETTLE_MS
                        && electedMs < cluster.nowMs - SETTLE_MS)
                .filter(broker -> !cluster.policy().draining().contains(broker.id)
                        && !move.from().contains(broker.id))
                .filter(broker -> avoidedUntilMs.getOrDefault(broker.id, 0L) <= cluster.nowMs)
                .filter(broker -> broker.otherBytes + allBytes + partition.bytes <= 0.8 * broker.diskBytes)
                .anyMatch(broker -> mostInOneRack(move.from().stream()
                                .map(replica -> replica.equals(move.removed()) ? broker.id : replica)
                                .toList())
                        <= mostInOneRack(move.from()));
    }

    private long mostInOneRack(List<BrokerId> replicas) {
        return Collections.max(replicas.stream()
                .collect(Collectors.groupingBy(this::rack, Collectors.counting()))
                .values());
    }

    private String rack(BrokerId broker) {
        return String.valueOf(cluster.brokers.get(broker).rack);
    }

    private void checkGone(Move move) {
        require(replaceable.contains(move.removed()), "W8: the broker is not gone yet", move);
        List<BrokerId> holding = holding();
        long away = holding.stream().filter(broker -> !cluster.isOnline(broker)).count();
        require(away <= 1 || 4 * away <= holding.size(), "W8: too many brokers are away", move);
    }

    private List<BrokerId> holding() {
        return cluster.brokers.keySet().stream()
                .filter(broker -> !cluster.on(broker, PartitionImage::original).isEmpty())
                .toList();
    }

    /** How long this controller has seen the broker in its present state. */
    private long sinceMs(ModelBroker broker) {
        return cluster.nowMs - Math.max(broker.sinceMs, electedMs);
    }

    private void checkEvening(Move move, ModelPartition partition) {
        long nowMs = cluster.nowMs;
        require(nowMs - Math.max(cluster.changedMs, electedMs) >= SETTLE_MS, "W7: the cluster has not settled", move);
        require(nowMs - announcedMs >= SETTLE_MS, "W7: it was not announced in time", move);
        require(
                holding().stream().allMatch(broker -> cluster.isOnline(broker) || replaceable.contains(broker)),
                "W7: a broker with replicas is offline",
                move);
        require(
                cluster.partitions.values().stream()
                        .filter(each -> each.hasCopied
                                && cluster.receivers(each).stream().allMatch(cluster::isOnline))
                        .map(cluster::placement)
                        .noneMatch(placement -> placement.isMoving() && placement.reason() == null),
                "W7: an operator's reassignment runs",
                move);
        boolean isLeader = move.leader() != null;
        Long leftMs = (isLeader ? leaderLeftMs : replicaLeftMs)
                .get(new Replica(partition.id, isLeader ? move.leader() : move.added()));
        Duration away = isLeader ? Duration.ofMinutes(30) : Duration.ofHours(6);
        require(leftMs == null || nowMs - leftMs >= away.toMillis(), "W7: it returns too soon", move);
        boolean isByRate = move.reason() == MoveReason.BYTES_IN || move.reason() == MoveReason.LEADER_BYTES_OUT;
        require(!isByRate || nowMs - electedMs >= RATES_MS, "W2: the rates are too young", move);
        checkPin(move, partition);
    }

    private void checkPin(Move move, ModelPartition partition) {
        List<String> racks = BalancePolicy.leaderRacks(cluster.image.topic(partition.id.topic()));
        if (!racks.isEmpty()) {
            BrokerId next = move.leader() == null && move.to().contains(partition.leader)
                    ? partition.leader
                    : move.to().get(0);
            require(
                    racks.indexOf(rack(next)) == racks.indexOf(rack(partition.leader)),
                    "W12: the leader leaves its rack",
                    move);
            Predicate<BrokerId> isInFirst = broker -> rack(broker).equals(racks.get(0));
            require(
                    move.to().stream().anyMatch(isInFirst)
                            || move.from().stream().noneMatch(isInFirst),
                    "W12: the first rack loses its replica",
                    move);
        }
    }

    /** Call this AFTER the moves of a step have begun. */
    void checkLimits() {
        for (Move move : copies) {
            BrokerId leader = cluster.partitions.get(move.partition()).leader;
            require(copies((partition, to) -> to.equals(move.added())) <= 4, "W14: a broker receives too much", move);
            require(
                    copies((partition, to) -> leader.equals(partition.leader)) <= 4,
                    "W14: a leader sends too much",
                    move);
        }
    }

    private double copies(BiPredicate<ModelPartition, BrokerId> which) {
        double sum = 0;
        for (PartitionId id : cluster.image.moving()) {
            ModelPartition partition = cluster.partitions.get(id);
            long count = cluster.receivers(partition).stream()
                    .filter(to -> cluster.isOnline(to) && which.test(partition, to))
                    .count();
            boolean isKnown = reported.contains(id.topicIdPartition());
            sum += count * (isKnown && partition.bytes >= 16 * ModelCluster.MIB ? 1 : 0.125);
        }
        return sum;
    }

    static void require(boolean holds, String otherwise, Object subject) {
        if (!holds) {
            throw new AssertionError(otherwise + ": " + subject);
        }
    }
}
