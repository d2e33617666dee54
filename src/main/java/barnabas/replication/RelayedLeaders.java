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
    private final Map<BrokerId, Map<TopicIdPartition, Frame.InSync>> announcements = new HashMap<>();
    /** Lists whose last part has not arrived yet. */
    private final Map<BrokerId, List<Frame.InSync>> partialLists = new HashMap<>();

    private Set<BrokerId> brokers = Set.of();

    /** Stores an announcement that was passed on. A list replaces everything that its broker has announced before. */
    void onRelayed(Frame.Relayed relayed) {
        BrokerId origin = relayed.origin();
        Frame frame = relayed.announcement();
        if (frame instanceof Frame.LeaderList part) {
            List<Frame.InSync> parts = partialLists.computeIfAbsent(origin, broker -> new ArrayList<>());
            parts.addAll(part.partitions());
            if (part.last()) {
                partialLists.remove(origin);
                Map<TopicIdPartition, Frame.InSync> all = new HashMap<>();
                parts.forEach(partition -> all.put(partition.partition(), partition));
                announcements.put(origin, all);
                brokers = Set.copyOf(announcements.keySet());
            }
        } else {
            apply(announcements.get(origin), origin, frame);
        }
    }

    private static void apply(@Nullable Map<TopicIdPartition, Frame.InSync> partitions, BrokerId origin, Frame frame) {
        if (partitions == null) {
            return;
        }
        if (frame instanceof Frame.Lead lead) {
            Frame.InSync known = partitions.get(lead.partition());
            if (known == null || known.epoch() < lead.epoch()) {
                partitions.put(lead.partition(), new Frame.InSync(lead.partition(), lead.epoch(), Set.of(origin)));
            }
        } else if (frame instanceof Frame.InSync inSync) {
            partitions.computeIfPresent(
                    inSync.partition(), (partition, known) -> known.epoch() == inSync.epoch() ? inSync : known);
        } else if (frame instanceof Frame.Withdraw withdraw) {
            partitions.computeIfPresent(
                    withdraw.partition(), (partition, known) -> known.epoch() <= withdraw.epoch() ? null : known);
        }
    }

    /** Forgets a broker about which nothing is passed on any more. */
    void forget(BrokerId origin) {
        announcements.remove(origin);
        partialLists.remove(origin);
        brokers = Set.copyOf(announcements.keySet());
    }

    void clear() {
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
        Map<TopicIdPartition, Frame.InSync> partitions = announcements.get(origin);
        return partitions == null ? null : partitions.get(partition);
    }
}
