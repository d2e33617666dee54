package barnabas.simulation.transaction;

import barnabas.log.AbortedTransaction;
import barnabas.log.producer.Checkpoint;
import barnabas.log.producer.CheckpointFile;
import barnabas.log.producer.ProducerStates;
import barnabas.log.producer.ProducerStates.Active;
import barnabas.log.producer.Producers;
import barnabas.model.Position;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A replica of a partition: its log, what follows from that, and a consumer with {@code read_committed} that reads here.
 * Checks the invariants I4, I5 and I8.
 */
final class Replica {
    /** A restart replays what follows the last checkpoint. */
    private static final int CHECKPOINT_ENTRIES = 50;

    private final CommittedLog committed;
    private final Flaw flaw;
    private final List<Entry> entries = new ArrayList<>();
    /** So many entries are missing at the beginning, because the replica has been reset. */
    private int first;

    private ProducerStates producers = none();
    /** The transactions that were aborted here, in the order of their markers. */
    private final Map<Long, List<AbortedTransaction>> aborted = new HashMap<>();

    private long highWatermark;
    private long lastStableOffset;
    /** The index of the entry that the consumer reads next. */
    private int next;

    private ByteBuffer checkpoint = encode(Position.START, ProducerStates.Snapshot.EMPTY);
    /** So many entries are covered by the checkpoint. */
    private int covered;

    Replica(CommittedLog committed, Flaw flaw) {
        this.committed = committed;
        this.flaw = flaw;
    }

    private static ProducerStates none() {
        return Producers.limits(10_000, Duration.ofDays(1)).createStates("simulated");
    }

    private static ByteBuffer encode(Position position, ProducerStates.Snapshot producers) {
        return CheckpointFile.encode(new Checkpoint(position, 1, producers));
    }

    // The log

    ProducerStates producers() {
        return producers;
    }

    /** The number of entries, including those that are missing at the beginning. */
    int size() {
        return first + entries.size();
    }

    Entry entry(int index) {
        return entries.get(index - first);
    }

    private boolean isEmpty() {
        return entries.isEmpty();
    }

    long endOffset() {
        return end().endOffset();
    }

    /** Where the log ends. The longer log wins an election (rule L1). */
    Position end() {
        if (isEmpty()) {
            return first == 0 ? Position.START : position(committed.entry(first - 1));
        }
        return position(entries.getLast());
    }

    private static Position position(Entry last) {
        return new Position(last.header().leaderEpoch(), last.header().nextOffset());
    }

    long highWatermark() {
        return highWatermark;
    }

    void append(Entry entry) {
        entries.add(entry);
        replay(entry);
    }

    private void replay(Entry entry) {
        long producerId = entry.header().producerId();
        if (entry.marker() != null && !entry.marker().commit()) {
            Active known = producers.find(producerId);
            if (known != null && known.transactionStart() >= 0) {
                aborted.computeIfAbsent(producerId, id -> new ArrayList<>())
                        .add(new AbortedTransaction(
                                producerId,
                                known.transactionStart(),
                                entry.header().baseOffset(),
                                -1));
            }
        }
        producers.replay(entry.header(), entry.marker());
    }

    /** Copies what a leader has. Truncates the log only if it contradicts the leader's. */
    void follow(Replica leader) {
        if (size() < leader.first) {
            reset(leader, leader.first);
        }
        int same = Math.max(first, leader.first);
        int both = Math.min(size(), leader.size());
        if (both > same && entry(both - 1).isSameAs(leader.entry(both - 1))) {
            same = both;
        }
        while (same < both && entry(same).isSameAs(leader.entry(same))) {
            same++;
        }
        if (same < both) {
            truncate(same);
        }
        for (int index = size(); index < leader.size(); index++) {
            append(leader.entry(index));
        }
    }

    private void truncate(int size) {
        if (size < committed.size() && entry(size).isSameAs(committed.entry(size))) {
            throw new AssertionError("I5: a committed entry is truncated: " + entry(size));
        }
        entries.subList(size - first, entries.size()).clear();
        recover();
    }

    /** Replays what follows the checkpoint. */
    private void recover() {
        Checkpoint from = CheckpointFile.parse(checkpoint.duplicate()).orElseThrow();
        aborted.values().forEach(rows -> rows.removeIf(row -> row.lastOffset() >= from.endOffset()));
        producers = none();
        producers.restore(from.producers());
        for (int index = covered; index < size(); index++) {
            Entry entry = entry(index);
            if (flaw == Flaw.RECOVERS_WITHOUT_MARKERS && entry.marker() != null) {
                producers.replay(entry.header(), null);
            } else {
                replay(entry);
            }
        }
    }

    /** The broker restarts. It knows a high watermark that is at least that of the checkpoint. */
    void restart() {
        recover();
        highWatermark =
                CheckpointFile.parse(checkpoint.duplicate()).orElseThrow().endOffset();
        lastStableOffset = 0;
    }

    /** The log begins anew at a later entry of the leader's. It gets the producers below that (rule M6). */
    void reset(Replica leader, int from) {
        entries.clear();
        aborted.clear();
        first = from;
        next = Math.max(next, from);
        covered = from;
        Position start = end();
        checkpoint = encode(start, leader.producers.snapshot().below(start.endOffset()));
        highWatermark = start.endOffset();
        recover();
    }

    // Readers

    void committed(long newHighWatermark) {
        highWatermark = Math.max(highWatermark, Math.min(newHighWatermark, endOffset()));
        long counted = flaw == Flaw.READS_BEYOND_UNCOMMITTED_MARKERS ? endOffset() : highWatermark;
        long stable = Math.min(highWatermark, producers.lastStableOffset(counted));
        if (stable < lastStableOffset) {
            throw new AssertionError("I5: the last stable offset goes back from " + lastStableOffset + " to " + stable);
        }
        lastStableOffset = stable;
        read();
        if (highWatermark == endOffset() && size() >= covered + CHECKPOINT_ENTRIES) {
            covered = size();
            checkpoint = encode(end(), producers.snapshot());
        }
    }

    /** The transactions that were aborted in this log. */
    List<AbortedTransaction> aborted() {
        return aborted.values().stream().flatMap(List::stream).toList();
    }

    boolean isStable() {
        return lastStableOffset == endOffset();
    }

    private void read() {
        while (next < size() && entry(next).header().nextOffset() <= lastStableOffset) {
            Entry entry = entry(next);
            if (entry.isTransactionalData()) {
                Boolean result = committed.result(next);
                if (result == null) {
                    throw new AssertionError("I4: a consumer reads records before their marker is committed: " + entry);
                } else if (result == isAborted(entry)) {
                    throw new AssertionError(
                            "I4: committed=" + result + " and a consumer believes otherwise: " + entry);
                }
            }
            next++;
        }
    }

    private boolean isAborted(Entry entry) {
        long offset = entry.header().baseOffset();
        List<AbortedTransaction> rows = aborted.getOrDefault(entry.header().producerId(), List.of());
        for (int last = rows.size() - 1; last >= 0 && rows.get(last).lastOffset() > offset; last--) {
            if (rows.get(last).firstOffset() <= offset) {
                return true;
            }
        }
        return false;
    }

    /** I8: above its beginning, a replica has the same aborted transactions as one that has seen everything. */
    void checkAborted() {
        Replica complete = new Replica(committed, Flaw.NONE);
        for (int index = 0; index < committed.size(); index++) {
            complete.append(committed.entry(index));
        }
        long start = first == 0 ? 0 : committed.entry(first - 1).header().nextOffset();
        complete.aborted.forEach((producerId, rows) -> {
            List<AbortedTransaction> expected =
                    rows.stream().filter(row -> row.firstOffset() >= start).toList();
            if (!aborted.getOrDefault(producerId, List.of()).containsAll(expected)) {
                throw new AssertionError("I8: a replica does not know all of these aborted transactions: " + expected);
            }
        });
    }
}
