package barnabas.broker.balance;

import barnabas.balance.BalanceDecider;
import barnabas.broker.Leaders;
import barnabas.broker.balance.Transfers.LeaderTransfer;
import barnabas.metadata.BalancePolicy;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.Eras;
import barnabas.model.PartitionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Decides which leaderships this broker gives back to the partitions' preferred leaders. It gives one back if the
 * preferred replica lost the partition's first election, or restarted or was out of sync while another one led, and has
 * been in sync for some time. Otherwise the leadership was moved on purpose, by a transfer, and it stays where it
 * is. A broker that may not lead (rule W9) counts as out of sync. A new coordinator of groups keeps its partition
 * for a minute (rule W7).
 *
 * <p>Followers keep track too, because in a rolling restart the leader stops before it has given the leadership back.
 *
 * <p>No actor or clock: one thread calls it about once a second.
 */
final class PreferredLeaders {
    /** The most partitions that are returned at a time, so that few producers have to wait at once. */
    static final int MOVES_MAX = 50;

    /** A shorter absence is ignored. A leader that has just been elected has not heard from all its followers yet. */
    static final long AWAY_MIN_MS = 2_000;

    /** A broker that has been in sync for this long is considered stable. */
    static final long STEADY_MS = 5_000;

    /** Twice the time for which a coordinator stays. A leader that keeps a leadership longer will not give it back. */
    static final long RETURN_MAX_MS = 120_000;

    /**
     * The state of a partition's preferred replica while another one leads.
     *
     * @param keptUntilMs this broker does not give the leadership back before
     * @param incarnation of its broker. A broker that was downed can be back too soon to be seen out of sync (rule F9)
     * @param missed whether the replica lost the first election, restarted, or was out of sync for {@link #AWAY_MIN_MS}
     * @param sinceMs when the replica got in sync, or out of sync
     */
    private record SyncState(
            int epoch, long keptUntilMs, long incarnation, boolean missed, boolean inSync, long sinceMs) {
        SyncState next(long incarnationNow, boolean inSyncNow, long nowMs) {
            if (incarnationNow != incarnation) {
                return new SyncState(epoch, keptUntilMs, incarnationNow, true, inSyncNow, nowMs);
            }
            boolean missedNow = missed || (!inSyncNow && !inSync && nowMs - sinceMs >= AWAY_MIN_MS);
            return new SyncState(
                    epoch, keptUntilMs, incarnation, missedNow, inSyncNow, inSyncNow == inSync ? sinceMs : nowMs);
        }

        /** Whether the leader of this epoch is about to give the leadership back, or waits to do so. */
        boolean isReturnPending(long nowMs) {
            return missed && (!inSync || nowMs - sinceMs < RETURN_MAX_MS);
        }

        boolean due(long nowMs) {
            return missed && inSync && nowMs - sinceMs >= STEADY_MS && nowMs >= keptUntilMs;
        }
    }

    private final BrokerId self;
    private final ToIntFunction<PartitionId> firstLeaderEpochs;
    private Map<PartitionId, SyncState> syncStates = new HashMap<>();

    /** @param firstLeaderEpochs see {@link barnabas.partition.Replica#firstLeaderEpoch} */
    PreferredLeaders(BrokerId self, ToIntFunction<PartitionId> firstLeaderEpochs) {
        this.firstLeaderEpochs = firstLeaderEpochs;
        this.self = self;
    }

    /**
     * The leaderships to return now. Call this again only when the outcome of these is known. One that failed is due
     * again after another {@link #STEADY_MS}.
     *
     * @param hosted the partitions that have a replica on this broker
     */
    List<LeaderTransfer> decide(MetadataImage image, Leaders leaders, Collection<PartitionId> hosted, long nowMs) {
        if (image.brokers().size() < 2) {
            return List.of(); // no other broker could be a preferred leader, so the partitions need no check
        }
        BalancePolicy policy = BalancePolicy.of(image);
        Map<PartitionId, SyncState> now = new HashMap<>();
        List<LeaderTransfer> moves = new ArrayList<>();
        for (PartitionId id : hosted) {
            PartitionImage partition = image.partition(id.topicId(), id.partition());
            BrokerId preferred = partition == null ? self : partition.replicas().get(0);
            if (preferred.equals(self)) {
                continue;
            }
            Leaders.Leader leader = leaders.leader(id);
            if (leader == null && syncStates.containsKey(id)) {
                now.put(id, syncStates.get(id)); // for the winner of the election
            }
            if (leader == null || leader.broker().equals(preferred)) {
                continue;
            }
            boolean ready =
                    leader.inSync().contains(preferred) && leaders.isAlive(preferred) && policy.mayLead(preferred);
            BrokerImage registered = image.brokers().get(preferred);
            SyncState next = next(id, leader, registered == null ? 0 : registered.incarnation(), ready, nowMs);
            if (leader.broker().equals(self) && next.due(nowMs) && moves.size() < MOVES_MAX) {
                moves.add(new LeaderTransfer(id, preferred));
                next = new SyncState(next.epoch(), next.keptUntilMs(), next.incarnation(), true, true, nowMs);
            }
            now.put(id, next);
        }
        syncStates = now;
        return moves;
    }

    private SyncState next(PartitionId id, Leaders.Leader leader, long incarnation, boolean inSync, long nowMs) {
        int epoch = leader.epoch();
        SyncState before = syncStates.get(id);
        if (before != null && before.epoch() == epoch) {
            return before.next(incarnation, inSync, nowMs);
        }
        long keptUntilMs = nowMs + BalanceDecider.leaderStays(id).toMillis();
        // In an epoch between the two, the preferred replica may have led.
        boolean inherited = before != null && Eras.isNext(before.epoch(), epoch) && before.isReturnPending(nowMs);
        boolean missed = inherited || (leader.broker().equals(self) && epoch == firstLeaderEpochs.applyAsInt(id));
        return new SyncState(epoch, keptUntilMs, incarnation, missed, inSync, nowMs);
    }
}
