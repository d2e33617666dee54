package barnabas.replication;

import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one other broker leads, as it has announced it on a link or over a third broker. Keeps the {@link LeaderIndex}
 * up to date. Not thread-safe.
 */
final class AnnouncedPartitions {

    private final LeaderIndex index;
    private final LeaderIndex.Source source;
    private Map<TopicIdPartition, Frame.InSync> partitions = new HashMap<>();

    AnnouncedPartitions(LeaderIndex index, BrokerId via, BrokerId leader) {
        this.index = index;
        this.source = new LeaderIndex.Source(via, leader);
    }

    Frame.@Nullable InSync get(TopicIdPartition partition) {
        return partitions.get(partition);
    }

    Collection<Frame.InSync> all() {
        return partitions.values();
    }

    /** A partition that is in both lists stays in the index all the time, because readers of that take no lock. */
    void replaceAll(List<Frame.InSync> list) {
        Map<TopicIdPartition, Frame.InSync> before = partitions;
        partitions = new HashMap<>();
        for (Frame.InSync led : list) {
            partitions.put(led.partition(), led);
            if (before.remove(led.partition()) == null) {
                index.add(led.partition(), source);
            }
        }
        before.keySet().forEach(partition -> index.remove(partition, source));
    }

    void onLead(TopicIdPartition partition, int epoch) {
        Frame.InSync known = partitions.get(partition);
        if (known == null || known.epoch() < epoch) {
            partitions.put(partition, new Frame.InSync(partition, epoch, Set.of(source.leader())));
            index.add(partition, source);
        }
    }

    void onInSync(Frame.InSync inSync) {
        partitions.computeIfPresent(
                inSync.partition(), (partition, known) -> known.epoch() == inSync.epoch() ? inSync : known);
    }

    /** Returns the announcement that has ended, or null. */
    Frame.@Nullable InSync onWithdraw(TopicIdPartition partition, int epoch) {
        Frame.InSync known = partitions.get(partition);
        if (known == null || known.epoch() > epoch) {
            return null;
        }
        index.remove(partition, source);
        return partitions.remove(partition);
    }
}
