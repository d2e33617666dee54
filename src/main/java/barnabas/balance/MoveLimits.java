package barnabas.balance;

import static java.util.Objects.requireNonNull;

import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Chooses the moves that begin now, beside those under way (rule W14). Use an instance once. */
final class MoveLimits {
    static final int TRANSFERS_MAX = 50;
    static final long SMALL_BYTES = 16 << 20;

    /** Copies are counted in eighths, because a small one counts an eighth. */
    private static final int LARGE = 8;

    private static final int COPIES_MAX = 4 * LARGE;

    private final Observation seen;
    private final Set<BrokerId> justReceiving;
    private final Map<BrokerId, Integer> received = new HashMap<>();
    private final Map<BrokerId, Integer> sent = new HashMap<>();
    /** What is under way for each partition. */
    private final Map<PartitionId, Integer> copies = new HashMap<>();

    private int transfers;

    MoveLimits(Observation seen, List<Plan.Moving> underWay, Set<BrokerId> justReceiving) {
        this.seen = seen;
        this.justReceiving = new HashSet<>(justReceiving);
        for (Plan.Moving moving : underWay) {
            for (BrokerId to : moving.progress().receivers()) {
                // Nothing is sent to a broker that is offline, and an operator's move there may wait for ever.
                if (seen.reachable().contains(to)) {
                    count(seen.leader(moving.partition()), to, weight(moving.bytes()));
                    copies.merge(moving.partition(), weight(moving.bytes()), Integer::sum);
                }
            }
        }
    }

    /** Only the first move of a partition can begin, because the others build on it. */
    List<Move> choose(List<Move> planned, Predicate<Move> mayBegin) {
        Set<PartitionId> partitions = new HashSet<>();
        List<Move> chosen = new ArrayList<>();
        for (Move move : planned) {
            if (partitions.add(move.partition()) && mayBegin.test(move) && admit(move)) {
                chosen.add(move);
            }
        }
        return chosen;
    }

    private boolean admit(Move move) {
        BrokerId to = move.added();
        if (to == null) {
            // The next leader continues the copies of the partition.
            sent.merge(requireNonNull(move.leader()), copies.getOrDefault(move.partition(), 0), Integer::sum);
            return ++transfers <= TRANSFERS_MAX;
        }
        if (move.partition().equals(PartitionId.METADATA)) {
            return true; // every broker has a copy of the metadata log
        }
        BrokerId leader = seen.leader(move.partition());
        int weight = weight(move.bytes());
        boolean fits = leader != null
                && !(move.reason().evensOut() && isBusy(to))
                && received.getOrDefault(to, 0) + weight <= COPIES_MAX
                && sent.getOrDefault(leader, 0) + weight <= COPIES_MAX;
        if (fits) {
            count(leader, to, weight);
            justReceiving.add(to);
        }
        return fits;
    }

    /** Evening out is not urgent, so it adds nothing to a large copy or to one that has just begun (decision 50). */
    private boolean isBusy(BrokerId receiver) {
        return justReceiving.contains(receiver) || received.getOrDefault(receiver, 0) >= LARGE;
    }

    private void count(@Nullable BrokerId leader, BrokerId to, int weight) {
        received.merge(to, weight, Integer::sum);
        if (leader != null) {
            sent.merge(leader, weight, Integer::sum);
        }
    }

    private static int weight(long bytes) {
        return bytes < SMALL_BYTES ? 1 : LARGE;
    }
}
