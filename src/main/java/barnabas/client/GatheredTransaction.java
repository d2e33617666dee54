package barnabas.client;

import barnabas.client.ConsumerMessage.TransactionalOffset;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** The elements of one transaction, in order, and the latest offset of each partition that they come from. */
final class GatheredTransaction<K, V> {
    private final ArrayDeque<Slot<K, V, TransactionalOffset>> slots = new ArrayDeque<>();
    private final Map<TransactionHandle, Map<TopicPartition, TransactionalOffset>> offsets = new LinkedHashMap<>();

    private long bytes;

    void add(Slot<K, V, TransactionalOffset> slot, TransactionalOffset offset) {
        slots.add(slot);
        bytes += slot.bytes();
        offsets.computeIfAbsent(offset.handle(), any -> new HashMap<>()).put(offset.partition(), offset);
    }

    long bytes() {
        return bytes;
    }

    Collection<Slot<K, V, TransactionalOffset>> slots() {
        return slots;
    }

    /** The sources of the elements. */
    Collection<TransactionHandle> sources() {
        return offsets.keySet();
    }

    Collection<TransactionalOffset> offsets(TransactionHandle source) {
        return offsets.getOrDefault(source, Map.of()).values();
    }
}
