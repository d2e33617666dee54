package barnabas.group;

import barnabas.group.GroupRecord.OffsetCommitted;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The offsets of a group that belong to open transactions, by partition and producer id. No client sees them. They
 * become offsets of the group if their transaction is committed (rule X38).
 */
final class PendingOffsets {
    private final Map<TopicPartition, Map<Long, CommittedOffset>> offsets = new HashMap<>();
    /**
     * Writes of pending offsets that are under way. They count for {@link #undecided}: a consumer that gets a partition
     * from another one must not miss the offset that the former owner is just committing.
     */
    private final List<Write> writes = new ArrayList<>();

    void onWriteBegan(Write write) {
        writes.add(write);
    }

    void onWriteEnded(Write write) {
        writes.remove(write);
    }

    void put(long producerId, TopicPartition partition, CommittedOffset offset) {
        offsets.computeIfAbsent(partition, of -> new HashMap<>()).put(producerId, offset);
    }

    boolean isEmpty() {
        return offsets.isEmpty();
    }

    Set<TopicPartition> partitions() {
        return offsets.keySet();
    }

    boolean has(TopicPartition partition) {
        return offsets.containsKey(partition);
    }

    Collection<CommittedOffset> of(TopicPartition partition) {
        return offsets.getOrDefault(partition, Map.of()).values();
    }

    /** The partitions whose next offset depends on a transaction that is not decided yet. */
    Set<TopicPartition> undecided() {
        Set<TopicPartition> undecided = new HashSet<>(offsets.keySet());
        for (Write write : writes) {
            for (GroupRecord record : write.records()) {
                if (record instanceof OffsetCommitted committed) {
                    undecided.add(committed.partition());
                }
            }
        }
        return undecided;
    }

    /** Discards the pending offsets of a partition, because a tombstone has deleted its offset (rule X41). */
    void forget(TopicPartition partition) {
        offsets.remove(partition);
    }

    /** Ends the transaction of a producer. Returns its offsets. */
    Map<TopicPartition, CommittedOffset> end(long producerId) {
        Map<TopicPartition, CommittedOffset> ended = new HashMap<>();
        Iterator<Map.Entry<TopicPartition, Map<Long, CommittedOffset>>> each =
                offsets.entrySet().iterator();
        while (each.hasNext()) {
            Map.Entry<TopicPartition, Map<Long, CommittedOffset>> of = each.next();
            CommittedOffset offset = of.getValue().remove(producerId);
            if (offset != null) {
                ended.put(of.getKey(), offset);
            }
            if (of.getValue().isEmpty()) {
                each.remove();
            }
        }
        return ended;
    }
}
