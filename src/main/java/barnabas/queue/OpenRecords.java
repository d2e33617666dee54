package barnabas.queue;

import barnabas.model.ShareWait;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The open records of one share partition, as runs. It knows which of them may be locked next, and whose time ends
 * next. Each change takes a run out of these indexes, and puts it back.
 */
final class OpenRecords {
    /** A run, its entries in the indexes, and the queue of its key. */
    private static final int RUN_BYTES = 256;

    private final TreeMap<Long, Run> runs = new TreeMap<>();
    private final ReadyRecords ready;
    private final KeyOrder keys;
    private final LockCounts lockCounts;
    private final TreeSet<Run> expiring = new TreeSet<>(Run.BY_TIME);
    private final TreeSet<Run> dead = new TreeSet<>(Run.BY_OFFSET);

    /** With order per key, those whose keys have to be read. */
    private final TreeSet<Run> withUnreadKeys = new TreeSet<>(Run.BY_OFFSET);

    private long size;
    private long locked;
    private long backingOff;
    private long deadRecords;
    private long unreadKeyCount;
    private boolean ordered;

    /** A record whose key is unknown has ended in this change, so all keys are held until it is saved. */
    private long allKeysHeldUntilChange;

    private long savedChange;

    OpenRecords(LockCounts lockCounts, int deliveryLimit) {
        this.lockCounts = lockCounts;
        this.ready = new ReadyRecords(deliveryLimit);
        this.keys = new KeyOrder(ready);
    }

    long size() {
        return size;
    }

    long count(Run.State state) {
        return switch (state) {
            case AVAILABLE -> size - locked - backingOff - deadRecords;
            case LOCKED -> locked;
            case BACKING_OFF -> backingOff;
            case DEAD -> deadRecords;
        };
    }

    long memoryBytes() {
        return (long) RUN_BYTES * (runs.size() + keys.unsavedEnds());
    }

    /** Ascending. */
    Collection<Run> all() {
        return runs.values();
    }

    @Nullable Run first() {
        return runs.isEmpty() ? null : runs.firstEntry().getValue();
    }

    @Nullable Run at(long offset) {
        Map.Entry<Long, Run> floor = runs.floorEntry(offset);
        return floor == null || floor.getValue().last < offset ? null : floor.getValue();
    }

    /** Ascending. */
    Collection<Run> dead() {
        return dead;
    }

    /** The lock or back-off that ends first. */
    @Nullable Run nextToExpire() {
        return expiring.isEmpty() ? null : expiring.first();
    }

    /** Whether all that the order of keys depends on is known and saved (rules Q22, Q23). */
    boolean mayLock() {
        return unreadKeyCount == 0 && allKeysHeldUntilChange <= savedChange;
    }

    /** Without last deliveries. */
    long readyCount() {
        return ready.ordinaryCount();
    }

    /** Never a last delivery. */
    @Nullable Run firstReady() {
        return ready.firstOrdinary();
    }

    long lastDeliveryCount() {
        return ready.lastDeliveryCount();
    }

    @Nullable Run firstLastDelivery() {
        return ready.firstLastDelivery();
    }

    Optional<ShareWait> longestWaitForKey() {
        return keys.longestWait();
    }

    long unreadKeyCount() {
        return unreadKeyCount;
    }

    /** Ascending. */
    Collection<Run> withUnreadKeys() {
        return withUnreadKeys;
    }

    boolean isLockedBy(String member, long first, long last) {
        for (Run run = at(first); run != null; run = at(run.last + 1)) {
            if (run.state != Run.State.LOCKED || !run.member.equals(member)) {
                return false;
            }
            if (run.last >= last) {
                return true;
            }
        }
        return false;
    }

    /** The runs of exactly these offsets, ascending. Runs that reach beyond them are split. */
    List<Run> splitToRange(long first, long last) {
        splitAt(first);
        splitAt(last + 1);
        return new ArrayList<>(runs.subMap(first, true, last, true).values());
    }

    void splitAt(long offset) {
        Run run = at(offset);
        if (run != null && run.first < offset) {
            unindex(run);
            Run rest = run.splitAt(offset);
            index(run);
            add(rest);
        }
    }

    void add(Run run) {
        runs.put(run.first, run);
        index(run);
    }

    void lock(Run run, String member, long ticket, long untilMs) {
        unindex(run);
        run.state = Run.State.LOCKED;
        run.member = member;
        run.ticket = ticket;
        run.isLastDelivery = ready.isLastDelivery(run);
        run.untilMs = untilMs;
        index(run);
    }

    void makeAvailable(Run run, int attempts) {
        unindex(run);
        run.state = Run.State.AVAILABLE;
        run.failedAttempts = attempts;
        index(run);
    }

    void backOff(Run run, int attempts, long untilMs, long untilWallMs) {
        unindex(run);
        run.state = Run.State.BACKING_OFF;
        run.failedAttempts = attempts;
        run.untilMs = untilMs;
        run.untilWallMs = untilWallMs;
        index(run);
    }

    void markDead(Run run, int attempts, DeadCause cause, long change) {
        unindexAndHoldKey(run, change);
        run.state = Run.State.DEAD;
        run.failedAttempts = attempts;
        run.cause = cause;
        run.diedInChange = change;
        index(run);
    }

    void finish(Run run, long change) {
        unindexAndHoldKey(run, change);
        runs.remove(run.first);
    }

    private void unindexAndHoldKey(Run run, long change) {
        unindex(run);
        if (!ordered || run.state == Run.State.DEAD) {
            return;
        }
        if (!run.keyIsKnown) {
            allKeysHeldUntilChange = change;
        } else if (run.keyHash != Span.NO_KEY) {
            keys.holdUntilSaved(run.keyHash, change);
        }
    }

    void onSaved(long change) {
        savedChange = change;
        keys.onSaved(change);
    }

    /** Gives an open record the key that was read for it. */
    void setKey(long offset, long key) {
        Run run = at(offset);
        if (ordered && run != null && !run.keyIsKnown && run.state != Run.State.DEAD) {
            Run record = splitToRange(offset, offset).get(0);
            unindex(record);
            record.keyIsKnown = true;
            record.keyHash = key;
            index(record);
        }
    }

    /**
     * Switches order per key on or off.
     *
     * @param lastChange records may have ended up to this change, and nobody has looked at their keys
     */
    void setKeyOrder(boolean byKey, long lastChange) {
        runs.values().forEach(this::unindex);
        ordered = byKey;
        allKeysHeldUntilChange = byKey ? lastChange : 0;
        for (Run run : runs.values()) {
            run.keyIsKnown = false;
            index(run);
        }
    }

    void setDeliveryLimit(int limit) {
        ready.setDeliveryLimit(limit);
    }

    /** Call this once, when the share partition is dropped. */
    void subtractFromLockCounts() {
        expiring.forEach(run -> countLocks(run, -run.size()));
    }

    private void index(Run run) {
        count(run, run.size());
        if (run.state == Run.State.DEAD) {
            dead.add(run);
            return;
        }
        if (run.state != Run.State.AVAILABLE) {
            expiring.add(run);
        }
        if (ordered && !run.keyIsKnown) {
            withUnreadKeys.add(run);
            unreadKeyCount += run.size();
        } else if (ordered && run.keyHash != Span.NO_KEY) {
            keys.add(run);
        } else if (run.state == Run.State.AVAILABLE) {
            ready.add(run);
        }
    }

    private void unindex(Run run) {
        count(run, -run.size());
        if (run.state == Run.State.DEAD) {
            dead.remove(run);
            return;
        }
        if (run.state != Run.State.AVAILABLE) {
            expiring.remove(run);
        }
        if (ordered && !run.keyIsKnown) {
            withUnreadKeys.remove(run);
            unreadKeyCount -= run.size();
        } else if (ordered && run.keyHash != Span.NO_KEY) {
            keys.remove(run);
        } else if (run.state == Run.State.AVAILABLE) {
            ready.remove(run);
        }
    }

    private void count(Run run, long records) {
        size += records;
        countLocks(run, records);
        backingOff += run.state == Run.State.BACKING_OFF ? records : 0;
        deadRecords += run.state == Run.State.DEAD ? records : 0;
    }

    private void countLocks(Run run, long records) {
        if (run.state == Run.State.LOCKED) {
            locked += records;
            lockCounts.add(run.member, records, run.isLastDelivery);
        }
    }
}
