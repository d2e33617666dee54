package barnabas.simulation;

import barnabas.consensus.Control;
import barnabas.consensus.HardState;
import barnabas.consensus.LogIntegrity;
import barnabas.consensus.Membership;
import barnabas.consensus.Output;
import barnabas.consensus.ReplicaId;
import barnabas.consensus.RestoredState;
import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A simulated data directory. It distinguishes what is in the page cache, what is flushed, and which writes are under
 * way. A power failure can remove the unflushed ends of segments and of {@code state.log} independently.
 */
final class Disk {
    final ReplicaId self;
    private final Membership created;
    private List<Entry> cached = new ArrayList<>();
    private List<Entry> durable = new ArrayList<>();
    private Position base = Position.START;
    private Membership first;

    /** Up to this index, {@code durable} equals {@code cached}. */
    private int sameUpTo;

    private HardState cachedState = HardState.NEW;
    private HardState durableState = HardState.NEW;
    private final List<Output.Store> storing = new ArrayList<>();
    private final List<List<Entry>> writing = new ArrayList<>();
    private LogIntegrity integrity = LogIntegrity.SOUND;
    private long commitPoint;

    /** What the file {@code log-start} has since the last reset. */
    private Starts startsOfReset = Starts.ZERO;

    /** The batches keep their tombstones, but a leader acts as if those below this offset were gone (rule M7). */
    long tombstonesBelow;

    /** For each batch that came from below a leader's {@link #tombstonesBelow}, that state of the leader's log. */
    final Map<Entry, Compacted> copiedFrom = new HashMap<>();

    /** The log of a leader, while it lacks certain tombstones. Each such state has other records left. */
    record Compacted(int epoch, long tombstonesBelow) {}

    Disk(ReplicaId self, Membership created) {
        this.self = self;
        this.created = created;
        this.first = created;
    }

    long end() {
        return cached.isEmpty() ? base.endOffset() : cached.getLast().batch().nextOffset();
    }

    /** Begins a write. */
    void write(List<Entry> entries) {
        writing.add(entries);
    }

    /** Completes the oldest write. Returns false if the log does not end at the expected offset (rule L6). */
    boolean written(long expectedEnd) {
        List<Entry> entries = writing.remove(0);
        if (end() != expectedEnd) {
            return false;
        }
        cached.addAll(entries);
        return true;
    }

    boolean writing() {
        return !writing.isEmpty();
    }

    /** A truncation is flushed, also with {@code log.flush = os}. */
    void cut(long endOffset) {
        int keep = indexOf(endOffset);
        cached.subList(keep, cached.size()).clear();
        durable.removeIf(entry -> entry.batch().nextOffset() > endOffset);
        sameUpTo = Math.min(sameUpTo, keep);
    }

    void reset(Position start, Membership membership, long explicitLogStart) {
        startsOfReset = new Starts(start.endOffset(), explicitLogStart);
        cached = new ArrayList<>();
        durable = new ArrayList<>(); // the swap is a rename followed by an fsync of the folder (rule L10)
        base = start;
        first = membership;
        sameUpTo = 0;
        commitPoint = 0;
    }

    void flushed(long endOffset) {
        int to = indexOf(endOffset);
        if (to <= sameUpTo && durable.size() == sameUpTo) {
            return;
        }
        durable.subList(sameUpTo, durable.size()).clear();
        for (int i = sameUpTo; i < to; i++) {
            durable.add(cached.get(i));
        }
        sameUpTo = Math.max(sameUpTo, to);
    }

    void store(Output.Store store) {
        storing.add(store);
    }

    void stored(long sequence) {
        while (!storing.isEmpty() && storing.get(0).sequence() <= sequence) {
            cachedState = storing.remove(0).state();
        }
        durableState = cachedState;
    }

    /** The process is killed. Of the writes under way, a random part is completed. */
    void killed(World world) {
        for (List<Entry> entries : writing) {
            if (entries.get(0).batch().baseOffset() != end()) {
                break; // an earlier write failed
            }
            int some = world.index(entries.size() + 1);
            cached.addAll(entries.subList(0, some));
            if (some < entries.size()) {
                break;
            }
        }
        writing.clear();
        int stores = world.index(storing.size() + 1);
        for (int i = 0; i < stores; i++) {
            cachedState = storing.get(i).state();
        }
        storing.clear();
    }

    /**
     * Records how far the log is committed, in a checkpoint or in {@code state.log}. The next start relies on it (rule
     * A3).
     */
    void committed(long highWatermark) {
        commitPoint = Math.max(commitPoint, highWatermark);
    }

    /** An operator has discarded this replica's log in favour of the leader's (rule A1). */
    void setAside() {
        reset(Position.START, created, Starts.SAME);
        cachedState = new HardState(cachedState.term(), cachedState.vote(), Starts.ZERO);
        integrity = LogIntegrity.DAMAGED;
    }

    /** The machine loses its power. Some unflushed batches may be lost. */
    void powerCut(World world, boolean acksWhenFlushed) {
        killed(world);
        List<Entry> before = cached;
        if (world.chance(0.5)) {
            cached = new ArrayList<>(durable);
        } else {
            int keep = (int) world.between(sameUpTo, cached.size());
            cached = new ArrayList<>(cached.subList(0, keep));
        }
        if (world.chance(0.5)) {
            cachedState = durableState;
        }
        durableState = cachedState;
        beginAtStartIfBehind(before);
        if (!acksWhenFlushed && integrity == LogIntegrity.SOUND) {
            integrity = LogIntegrity.MAY_HAVE_LOST;
        }
    }

    /** Damages the log at a random batch. The batches after it cannot be used (rule L8). */
    void damaged(World world) {
        int keep = world.index(cached.size() + 1);
        long start = Math.max(base.endOffset(), cachedState.starts().localStart());
        keep = Math.max(keep, Math.min(indexOf(start), cached.size()));
        List<Entry> before = cached;
        cached = new ArrayList<>(cached.subList(0, keep));
        beginAtStartIfBehind(before);
        commitPoint = 0;
        integrity = LogIntegrity.DAMAGED;
    }

    /**
     * Like {@code LogRecovery}: a log that ends below its start continues empty from there. The file {@code log-start}
     * has the epoch and the membership at the start.
     *
     * @param before the batches before the loss
     */
    private void beginAtStartIfBehind(List<Entry> before) {
        Starts starts = cachedState.starts().max(startsOfReset);
        if (starts.localStart() <= end()) {
            return;
        }
        int epoch = base.epoch();
        Membership membership = first;
        for (Entry entry : before) {
            if (entry.batch().baseOffset() < starts.localStart()) {
                epoch = entry.batch().epoch();
                if (entry.batch().control() instanceof Control.Voters voters) {
                    membership = voters.membership();
                }
            }
        }
        reset(new Position(epoch, starts.localStart()), membership, starts.explicitLogStart());
    }

    void markIncomplete() {
        integrity = LogIntegrity.DAMAGED;
    }

    boolean sound() {
        return integrity == LogIntegrity.SOUND;
    }

    void soundAgain() {
        integrity = LogIntegrity.SOUND;
    }

    /** Rule L5: the log is flushed before the replica reports a position. */
    RestoredState open(boolean flushFirst) {
        if (flushFirst) {
            durable = new ArrayList<>(cached);
            sameUpTo = cached.size();
            durableState = cachedState;
        }
        long start = Math.max(base.endOffset(), cachedState.starts().localStart());
        Position startAt = base;
        TreeMap<Long, Integer> epochs = new TreeMap<>();
        TreeMap<Long, Membership> memberships = new TreeMap<>();
        Membership atStart = first;
        int epoch = base.epoch();
        for (Entry entry : cached) {
            long offset = entry.batch().baseOffset();
            if (entry.batch().nextOffset() <= start) {
                startAt = new Position(entry.batch().epoch(), entry.batch().nextOffset());
                epoch = entry.batch().epoch();
            } else if (entry.batch().epoch() > epoch || epochs.isEmpty()) {
                epoch = entry.batch().epoch();
                epochs.put(Math.max(offset, start), epoch);
                startAt = offset < start ? new Position(epoch, start) : startAt;
            }
            if (entry.batch().control() instanceof Control.Voters voters) {
                if (entry.batch().nextOffset() <= start) {
                    atStart = voters.membership();
                } else {
                    memberships.put(offset, voters.membership());
                }
            }
        }
        return new RestoredState(
                self,
                new HardState(
                        cachedState.term(),
                        cachedState.vote(),
                        cachedState.starts().max(startsOfReset)),
                startAt,
                end(),
                epochs,
                Math.max(start, Math.min(commitPoint, end())),
                atStart,
                memberships,
                integrity);
    }

    Membership created() {
        return created;
    }

    /** The index of the first batch that ends after an offset. */
    int indexOf(long offset) {
        int low = 0;
        int high = cached.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (cached.get(middle).batch().nextOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    List<Entry> entries() {
        return cached;
    }

    Position base() {
        return base;
    }
}
