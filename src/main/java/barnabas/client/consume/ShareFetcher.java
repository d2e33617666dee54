package barnabas.client.consume;

import barnabas.model.LastDeliveryHint;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Decides from which brokers a share source fetches. A record that the stream never takes loses an attempt, so a source
 * without a buffer asks one broker at a time (rule Q35). A last delivery is fetched and processed alone (rule Q39).
 */
final class ShareFetcher {
    /**
     * A session, and the partitions that it should fetch.
     *
     * @param hasFailed whether the broker has answered neither its last session nor this one
     */
    record Leader(ShareSession session, Set<TopicIdPartition> partitions, boolean hasFailed) {
        /** A broker that hangs or cannot be reached must not keep the source from the others. */
        private boolean isUsable() {
            return !partitions.isEmpty() && !session.isFetchOverdue() && !(hasFailed && session.isFetching());
        }
    }

    /** The wait at one broker while another one may have records. */
    private static final int POLL_WAIT_MS = 50;
    /** The same if the last round has brought a record. */
    private static final int BUSY_POLL_WAIT_MS = 5;
    /** A broker that has records keeps its turn for so long. */
    private static final long TURN_MS = 100;

    private final Prefetch prefetch;
    private final ConsumeOptions options;

    private int turn;
    private long turnEndsMs;
    private int emptyTurns;

    ShareFetcher(Prefetch prefetch, ConsumeOptions options) {
        this.prefetch = prefetch;
        this.options = options;
    }

    /** @param sessions those of the leaders, and those that only hold locks */
    void fetch(List<Leader> leaders, Collection<ShareSession> sessions, long nowMs) {
        if (sessions.stream().anyMatch(ShareSession::holdsLastDelivery)
                || leaders.stream().anyMatch(leader -> leader.session().awaitsLastDelivery())) {
            return;
        }
        List<Leader> usable = leaders.stream().filter(Leader::isUsable).toList();
        List<Leader> idle =
                usable.stream().filter(leader -> !leader.session().isFetching()).toList();
        boolean hasLocks = sessions.stream().anyMatch(session -> !session.locks.isEmpty());
        int requested = usable.stream()
                .mapToInt(leader -> leader.session().requestedRecords())
                .sum();
        boolean needsRecord = prefetch.needsRecordBeyond(requested)
                && sessions.stream().allMatch(session -> session.locks.buffered() == 0)
                && usable.stream().noneMatch(leader -> leader.session().isFetchingOne());
        Leader offering = usable.stream()
                .filter(leader -> leader.session().offersLastDelivery(hasLocks))
                .findFirst()
                .orElse(null);
        int records = prefetch.perBroker(leaders.size(), nowMs);
        if (offering != null) {
            if (needsRecord && idle.size() == usable.size()) {
                askForLastDelivery(offering, hasLocks);
            }
        } else if (records > 0) {
            long bytes = options.bufferBytes() / Math.max(1, leaders.size());
            idle.forEach(leader -> leader.session().fillBuffer(leader.partitions(), records, bytes));
        } else if (needsRecord && !idle.isEmpty()) {
            fetchRoundRobin(idle, leaders.size() == 1, nowMs);
        }
    }

    /** A source that still has locks declines but keeps asking, because another member may take the record first. */
    private static void askForLastDelivery(Leader leader, boolean hasLocks) {
        LastDeliveryHint hint = hasLocks ? LastDeliveryHint.DECLINE : LastDeliveryHint.REQUEST;
        leader.session().fetchOne(leader.partitions(), POLL_WAIT_MS, hint);
    }

    private void fetchRoundRobin(List<Leader> leaders, boolean isOnlyBroker, long nowMs) {
        turn %= leaders.size();
        boolean wasEmpty = leaders.get(turn).session().foundNothing();
        emptyTurns = wasEmpty ? Math.min(emptyTurns + 1, leaders.size()) : 0;
        if (wasEmpty || nowMs >= turnEndsMs) {
            turn = (turn + 1) % leaders.size();
            turnEndsMs = nowMs + TURN_MS;
        }
        int pollWaitMs = emptyTurns < leaders.size() ? BUSY_POLL_WAIT_MS : POLL_WAIT_MS;
        Leader leader = leaders.get(turn);
        leader.session()
                .fetchOne(
                        leader.partitions(), isOnlyBroker ? options.maxWaitMs() : pollWaitMs, LastDeliveryHint.DECLINE);
    }
}
