package barnabas.log;

import barnabas.records.BatchHeader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Tells which batches of one segment belong to aborted transactions. */
public final class AbortedBatches {
    /** The transactions of each producer by their first offset. They never overlap. */
    private final Map<Long, NavigableMap<Long, AbortedTransaction>> byProducer = new HashMap<>();

    /** Takes the transactions that have batches or their marker in the segment. Others do no harm. */
    public AbortedBatches(List<AbortedTransaction> transactions) {
        for (AbortedTransaction aborted : transactions) {
            byProducer
                    .computeIfAbsent(aborted.producerId(), producer -> new TreeMap<>())
                    .put(aborted.firstOffset(), aborted);
        }
    }

    /** Whether a data batch belongs to an aborted transaction. */
    public boolean contains(BatchHeader header) {
        return header.isTransactional() && !header.isControl() && around(header) != null;
    }

    /** The transaction that a marker has aborted. Null if there is none. */
    @Nullable AbortedTransaction endedBy(BatchHeader marker) {
        AbortedTransaction around = around(marker);
        return around != null && around.lastOffset() == marker.baseOffset() ? around : null;
    }

    private @Nullable AbortedTransaction around(BatchHeader header) {
        NavigableMap<Long, AbortedTransaction> all = byProducer.get(header.producerId());
        Map.Entry<Long, AbortedTransaction> last = all == null ? null : all.floorEntry(header.baseOffset());
        return last == null || last.getValue().lastOffset() < header.baseOffset() ? null : last.getValue();
    }
}
