package barnabas.broker.transaction;

import barnabas.log.producer.ProducerStates.Active;
import barnabas.model.Eras;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import barnabas.transaction.EndRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the partitions in which a transaction has been open for longer than its coordinator would allow (rule X43). Such
 * a transaction keeps back consumers with {@code read_committed}. Used by one actor.
 */
final class BlockedPartitions {
    /** Limit on the transactions of one request to the coordinators. */
    static final int SUSPECTS_MAX = 5000;

    /**
     * A partition whose last stable offset is still below an earlier high watermark.
     *
     * @param highWatermark the high watermark at {@code sinceMs}. Transactions that began below it were open then
     */
    record Blocked(PartitionId partition, int leaderEpoch, long highWatermark, long sinceMs) {
        /** The transactions that may hang. The others are younger. */
        List<Active> suspects(List<Active> producers) {
            return producers.stream()
                    .filter(producer -> producer.transactionStart() >= 0 && producer.transactionStart() < highWatermark)
                    .limit(SUSPECTS_MAX)
                    .toList();
        }

        /** The request that aborts a transaction, unless it has ended or changed meanwhile. */
        EndRequest abortRequest(Active hanging) {
            return new EndRequest(
                    hanging.producerId(),
                    hanging.epoch(),
                    false,
                    Math.max(0, hanging.coordinatorEpoch()),
                    false,
                    EndRequest.UNKNOWN,
                    leaderEpoch,
                    hanging.lastOffset());
        }
    }

    private final long longestMs;
    private Map<PartitionId, Blocked> behind = new HashMap<>();
    /** The first offsets of the hanging transactions that were reported already. */
    private final Map<PartitionId, Set<Long>> reported = new HashMap<>();

    /** @param longest how long a transaction can be open if a coordinator knows it */
    BlockedPartitions(Duration longest) {
        this.longestMs = longest.toMillis();
    }

    /** The transactions of a mirrored partition are those of the source's coordinators (rule Y9). */
    static boolean isBehind(Replica.Snapshot replica) {
        return replica.leading()
                && !Eras.isMirrored(replica.leaderEpoch())
                && replica.lastStableOffset() < replica.latestOffset();
    }

    /** @param now all partitions that {@link #isBehind} is true for */
    List<Blocked> update(Map<PartitionId, Replica.Snapshot> now, long nowMs) {
        Map<PartitionId, Blocked> next = new HashMap<>();
        now.forEach((partition, replica) -> {
            Blocked before = behind.get(partition);
            Blocked since = before != null && replica.lastStableOffset() < before.highWatermark()
                    ? before
                    : new Blocked(partition, replica.leaderEpoch(), replica.highWatermark(), nowMs);
            next.put(partition, new Blocked(partition, replica.leaderEpoch(), since.highWatermark(), since.sinceMs()));
        });
        behind = next;
        reported.keySet().retainAll(next.keySet());
        return next.values().stream()
                .filter(blocked -> nowMs - blocked.sinceMs() >= longestMs)
                .toList();
    }

    /** Marks a hanging transaction as reported. Returns false if it was already. */
    boolean markReported(PartitionId partition, Active hanging) {
        return reported.computeIfAbsent(partition, first -> new HashSet<>()).add(hanging.transactionStart());
    }
}
