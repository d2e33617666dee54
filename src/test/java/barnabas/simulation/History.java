package barnabas.simulation;

import barnabas.consensus.Batch;
import barnabas.consensus.Control;
import barnabas.consensus.RaftNode;
import barnabas.consensus.ReplicaId;
import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks after every step that none of these happens: two leaders in an epoch, logs that have a batch in common but
 * differ before it, a leader without committed records, a high watermark that moves back, an acknowledged batch that is
 * lost or duplicated, two values at one offset, or an old leader that still answers.
 */
final class History {
    /** A leader's log at its election. */
    record Log(List<Entry> entries, long start, long end) {}

    private record Place(int epoch, long offset) {}

    private record Acked(int producer, int sequence) {}

    private final Map<Place, Entry> made = new HashMap<>();
    private final Map<Integer, ReplicaId> leaders = new HashMap<>();
    private final TreeMap<Long, Entry> committed = new TreeMap<>();
    private final Map<Acked, Long> where = new HashMap<>();
    private final Set<Long> localStarts = new HashSet<>();
    private final long[] seenTo;
    private final List<String> story = new ArrayList<>();
    private final World world;
    private long maxAcked;
    private long acks;
    private int newestEpoch;
    private long deletedTo;
    private long deletionAskedTo;
    private boolean tiered;
    private boolean lossy;

    History(World world, int nodes) {
        this.world = world;
        seenTo = new long[nodes];
    }

    /** Records what happened, to explain a failure. */
    void tell(String what) {
        if (story.size() > 4000) {
            story.subList(0, 2000).clear();
        }
        story.add(world.nowMs() + " " + what);
    }

    List<String> story() {
        return story;
    }

    private AssertionError broken(String what) {
        tell("BROKEN " + what);
        return new AssertionError(what);
    }

    void opened(int node) {
        seenTo[node] = 0;
        tell("opened node=" + node);
    }

    void elected(int node, ReplicaId replica, int epoch, Log log) {
        tell("elected node=" + node + " epoch=" + epoch + " end=" + log.end());
        ReplicaId before = leaders.putIfAbsent(epoch, replica);
        if (before != null) {
            throw broken("two leaders in epoch=" + epoch + ": " + before + " and again " + replica);
        }
        newestEpoch = Math.max(newestEpoch, epoch);
        if (lossy || epoch < newestEpoch) {
            // A candidate that receives its votes late leads in an epoch that is already over. It need not have later
            // records.
            return;
        }
        Map<Long, Entry> has = new HashMap<>();
        for (Entry entry : log.entries()) {
            has.put(entry.batch().baseOffset(), entry);
        }
        for (Entry entry : committed.values()) {
            if (entry.batch().nextOffset() > log.start()
                    && !same(entry, has.get(entry.batch().baseOffset()))) {
                throw broken(
                        "leader completeness: node=" + node + " epoch=" + epoch + " lacks committed " + entry.batch());
            }
        }
    }

    private static boolean same(Entry one, Entry other) {
        return other != null && one.maker() == other.maker();
    }

    /** A leader has created a batch. No other batch may have the same epoch and offset. */
    void made(int node, Entry entry) {
        Place place = new Place(entry.batch().epoch(), entry.batch().baseOffset());
        if (!(entry.batch().control() instanceof Control.Data)) {
            tell("made node=" + node + " " + entry.batch());
        }
        if (made.putIfAbsent(place, entry) != null) {
            throw broken("node=" + node + " made a second batch at " + place);
        }
    }

    /**
     * A follower copies a batch. The position before it must be the same as on the leader that created it (log
     * matching).
     */
    Entry copied(int node, Batch batch, Position previous, long expectedEnd) {
        Entry entry = made.get(new Place(batch.epoch(), batch.baseOffset()));
        if (entry == null) {
            throw broken("node=" + node + " writes a batch that no leader has created: " + batch);
        }
        boolean overStart = batch.baseOffset() < expectedEnd;
        if (!overStart && !entry.previous().equals(previous)) {
            throw broken("log matching: node=" + node + " has " + previous + " before " + batch + ", its leader had "
                    + entry.previous());
        }
        return entry;
    }

    /** Readers see a node's log up to its high watermark. Each offset must have the same batch on all nodes. */
    void exposed(int node, long from, long to, long logStart, Disk disk) {
        if (to < seenTo[node]) {
            throw broken("high watermark back: node=" + node + " from=" + seenTo[node] + " to=" + to);
        }
        seenTo[node] = to;
        if (to <= from || lossy) {
            return;
        }
        List<Entry> entries = disk.entries();
        long covered = Math.max(from, logStart);
        for (int i = disk.indexOf(covered); i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if (entry.batch().nextOffset() > to) {
                // Another replica's log start can lie within a batch, and can become this one's high watermark (rule
                // M6).
                covered = same(entry, committed.get(entry.batch().baseOffset()))
                                && entry.batch().baseOffset() <= covered
                                && localStarts.contains(to)
                        ? to
                        : covered;
                break;
            }
            Entry before = committed.putIfAbsent(entry.batch().baseOffset(), entry);
            if (before != null && before.maker() != entry.maker()) {
                throw broken("two values: node=" + node + " shows " + entry.batch() + " where " + before.batch()
                        + " was shown");
            }
            if (before == null) {
                noteWhere(node, entry);
            }
            covered = entry.batch().nextOffset();
        }
        if (covered < to && to > logStart) {
            throw broken("node=" + node + " shows records to=" + to + " but has written them to=" + covered);
        }
    }

    private void noteWhere(int node, Entry entry) {
        Map.Entry<Long, Entry> before = committed.lowerEntry(entry.batch().baseOffset());
        if (before != null
                && before.getValue().batch().nextOffset() != entry.batch().baseOffset()) {
            boolean gap = committed.higherKey(entry.batch().baseOffset()) == null;
            if (gap && before.getValue().batch().nextOffset() > entry.batch().baseOffset()) {
                throw broken("node=" + node + " shows overlapping " + entry.batch() + " on "
                        + before.getValue().batch());
            }
        }
        if (entry.producer() == Entry.NOBODY) {
            return;
        }
        Long known = where.putIfAbsent(
                new Acked(entry.producer(), entry.sequence()), entry.batch().nextOffset());
        if (known != null && known != entry.batch().nextOffset()) {
            throw broken("duplicate: producer=" + entry.producer() + " sequence=" + entry.sequence() + " ends at="
                    + known + " and at=" + entry.batch().nextOffset());
        }
    }

    /** Rule M6: the part of a reset that concerns a producer, which is its last batch below the new log start. */
    Entry lastBelow(int producer, long offset) {
        for (Entry entry : committed.headMap(offset, false).descendingMap().values()) {
            if (entry.producer() == producer) {
                return entry;
            }
        }
        return null;
    }

    /** Rule A4: an acknowledged batch is committed, and keeps its offset. */
    void acked(Request request, long endOffset) {
        acks++;
        if (lossy) {
            return;
        }
        Long at = where.get(new Acked(request.producer(), request.sequence()));
        if (at == null || at != endOffset) {
            if (at != null || endOffset > deletedTo) {
                throw broken("acked producer=" + request.producer() + " sequence=" + request.sequence() + " end="
                        + endOffset + " but it is committed at=" + at);
            }
        }
        maxAcked = Math.max(maxAcked, endOffset);
    }

    void outOfOrder(Request request) {
        if (!lossy) {
            throw broken("lost: producer=" + request.producer() + " sequence=" + request.sequence()
                    + " follows an acknowledged batch that is missing");
        }
    }

    void deletionAsked(long offset) {
        deletionAskedTo = Math.max(deletionAskedTo, offset);
    }

    /** Rules U5, U6: only a deletion raises the log start, whatever becomes of the local start. */
    void began(int node, Starts starts) {
        localStarts.add(starts.localStart());
        if (starts.logStart() > deletionAskedTo) {
            throw broken("remote records deleted: node=" + node + " has " + starts + " when asked=" + deletionAskedTo);
        }
    }

    /** Whether the cluster has reached the feature level with two starts. */
    boolean isTiered() {
        return tiered;
    }

    void beginTiering() {
        tiered = true;
    }

    void deleted(long offset) {
        deletedTo = Math.max(deletedTo, offset);
    }

    /** Rules T2 and C2: a leader that serves the latest offset has everything that any leader acknowledged before. */
    void served(int node, RaftNode.Status status) {
        if (lossy) {
            return;
        }
        if (status.highWatermark() < maxAcked) {
            throw broken("stale leader: node=" + node + " epoch=" + status.term() + " serves latest="
                    + status.highWatermark() + " when acked=" + maxAcked);
        }
        if (status.starts().logStart() < deletedTo) {
            throw broken("deleted records back: node=" + node + " epoch=" + status.term() + " start=" + status.starts()
                    + " when deleted=" + deletedTo);
        }
    }

    AssertionError bothServe(int one, int other) {
        return broken("two leases: node=" + one + " and node=" + other);
    }

    /** Rule M5: a replica has reported that committed records may be lost. */
    void mayBeLost(int node) {
        tell("records may be lost node=" + node);
        lossy = true;
    }

    void contradicted(int node) {
        if (!lossy) {
            throw broken("node=" + node + " was asked to truncate committed batches");
        }
    }

    AssertionError stuck(String what) {
        return broken("does not serve again: " + what);
    }

    int elections() {
        return leaders.size();
    }

    long acks() {
        return acks;
    }

    boolean lossy() {
        return lossy;
    }

    long committedEnd() {
        return committed.isEmpty()
                ? 0
                : committed.lastEntry().getValue().batch().nextOffset();
    }
}
