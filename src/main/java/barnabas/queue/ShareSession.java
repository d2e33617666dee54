package barnabas.queue;

import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The partitions that one member fetches from this broker, on one connection (rule Q2). */
final class ShareSession {
    final String member;
    final long connection;

    /** The epoch that the next request must have. */
    int epoch = 1;

    /** The newest request that has locked records. */
    @Nullable PendingShare lastDelivery;

    private final Set<TopicIdPartition> named = new HashSet<>();
    private final List<TopicIdPartition> partitions = new ArrayList<>();

    /** The index of the partition whose turn it is (rule Q13). */
    private int turn;

    ShareSession(String member, long connection) {
        this.member = member;
        this.connection = connection;
    }

    boolean has(TopicIdPartition partition) {
        return named.contains(partition);
    }

    /** Returns whether it is new. */
    boolean add(TopicIdPartition partition) {
        return named.add(partition) && partitions.add(partition);
    }

    /** Returns those that it had. */
    Set<TopicIdPartition> removeAll(Collection<TopicIdPartition> forgotten) {
        Set<TopicIdPartition> removed = new LinkedHashSet<>();
        forgotten.stream().filter(named::remove).forEach(removed::add);
        partitions.removeAll(removed);
        return removed;
    }

    /** In no particular order. */
    List<TopicIdPartition> partitions() {
        return partitions;
    }

    /** Offers its partitions in turns, until {@code wantsMore} returns false. The next turn begins behind that one. */
    void inTurns(Predicate<TopicIdPartition> wantsMore) {
        boolean goesOn = true;
        for (int left = partitions.size(); left > 0 && goesOn; left--) {
            turn %= partitions.size();
            goesOn = wantsMore.test(partitions.get(turn++));
        }
        // Otherwise the same partition would always be first, and could use up the bytes of each response.
        turn += goesOn ? 1 : 0;
    }
}
