package barnabas.replication;

import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The leaders on brokers that this broker is not connected to, as one other broker relays them (see {@link Relay}).
 * Clients are referred to these leaders, because they may still reach them. Replicas never act on relayed
 * announcements. Not thread-safe.
 */
final class RelayedLeaders {
    private final LeaderIndex index;
    private final BrokerId via;
    private final Map<BrokerId, AnnouncedPartitions> announcements = new HashMap<>();
    /** Lists whose last part has not arrived yet. */
    private final Map<BrokerId, List<Frame.InSync>> partialLists = new HashMap<>();

    private Set<BrokerId> brokers = Set.of();

    /** @param via the broker that relays */
    RelayedLeaders(LeaderIndex index, BrokerId via) {
        this.index = index;
        this.via = via;
    }

    /** Stores an announcement that was passed on. A list replaces everything that its broker has announced before. */
    void onRelayed(Frame.Relayed relayed) {
        BrokerId origin = relayed.origin();
        if (origin.equals(via)) {
            return; // a broker announces its own leaders directly
        }
        Frame frame = relayed.announcement();
        if (frame instanceof Frame.LeaderList part) {
            List<Frame.InSync> parts = partialLists.computeIfAbsent(origin, broker -> new ArrayList<>());
            parts.addAll(part.partitions());
            if (part.last()) {
                partialLists.remove(origin);
                announcements
                        .computeIfAbsent(origin, broker -> new AnnouncedPartitions(index, via, broker))
                        .replaceAll(parts);
                brokers = Set.copyOf(announcements.keySet());
            }
        } else {
            apply(announcements.get(origin), frame);
        }
    }

    private static void apply(@Nullable AnnouncedPartitions partitions, Frame frame) {
        if (partitions == null) {
            return;
        }
        if (frame instanceof Frame.Lead lead) {
            partitions.onLead(lead.partition(), lead.epoch());
        } else if (frame instanceof Frame.InSync inSync) {
            partitions.onInSync(inSync);
        } else if (frame instanceof Frame.Withdraw withdraw) {
            partitions.onWithdraw(withdraw.partition(), withdraw.epoch());
        }
    }

    /** Forgets a broker about which nothing is passed on any more. */
    void forget(BrokerId origin) {
        AnnouncedPartitions partitions = announcements.remove(origin);
        if (partitions != null) {
            partitions.replaceAll(List.of());
        }
        partialLists.remove(origin);
        brokers = Set.copyOf(announcements.keySet());
    }

    void clear() {
        announcements.values().forEach(partitions -> partitions.replaceAll(List.of()));
        announcements.clear();
        partialLists.clear();
        brokers = Set.of();
    }

    /** The brokers whose lists are known. */
    Set<BrokerId> brokers() {
        return brokers;
    }

    /**
     * What a broker announces about a partition that it leads; null if it does not lead it, or if nothing is passed on
     * about this broker.
     */
    Frame.@Nullable InSync announcement(BrokerId origin, TopicIdPartition partition) {
        AnnouncedPartitions partitions = announcements.get(origin);
        return partitions == null ? null : partitions.get(partition);
    }
}
