package barnabas.queue;

import java.util.HashMap;
import java.util.Map;

/** How many records each member has locked, in all share partitions of one group on this broker (rule Q39). */
final class LockCounts {
    private final Map<String, Long> all = new HashMap<>();
    private final Map<String, Long> lastDeliveries = new HashMap<>();

    /** @param records negative for locks that have ended */
    void add(String member, long records, boolean isLastDelivery) {
        add(all, member, records);
        if (isLastDelivery) {
            add(lastDeliveries, member, records);
        }
    }

    private static void add(Map<String, Long> counts, String member, long records) {
        if (counts.merge(member, records, Long::sum) == 0) {
            counts.remove(member);
        }
    }

    boolean hasLocks(String member) {
        return all.containsKey(member);
    }

    boolean holdsLastDelivery(String member) {
        return lastDeliveries.containsKey(member);
    }
}
