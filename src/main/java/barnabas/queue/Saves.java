package barnabas.queue;

import barnabas.model.Backoff;
import barnabas.model.ShareState;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Numbers the changes of one share partition, saves them, and confirms them when they are saved (rules Q17, Q18). */
final class Saves {
    /** Changes that nobody waits for are saved after this time. */
    private static final long LAZY_MS = 500;

    static final long CONFIRMATION_TIMEOUT_MS = 5000;

    private record Waiter(long change, long deadlineMs, Consumer<Errors> confirm) {}

    /** @param newBase null if the save keeps the base */
    private record InFlight(long change, @Nullable List<SavedRange> newBase) {}

    private final GroupContext context;
    private final long token;
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();
    private final Backoff backoff = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1));
    private long sequence;
    private long lastChange;
    private long savedChange;
    private long dueMs = Now.NEVER;
    private long pausedUntilMs = Long.MIN_VALUE;
    private @Nullable InFlight inFlight;

    /** Null if it is unknown which base the coordinator has. */
    private @Nullable List<SavedRange> base;

    /** Whether the failed records differ from those of the newest base that was sent. */
    private boolean needsBase;

    Saves(GroupContext context, ShareState opened, List<SavedRange> base) {
        this.context = context;
        this.token = opened.token();
        this.sequence = opened.sequence();
        this.base = base;
    }

    /** Returns the number of a new change. With order per key, the next record of a key may wait for it (rule Q23). */
    long markChanged() {
        dueMs = Math.min(dueMs, context.nowMs() + (context.settings().keyOrder() ? 0 : LAZY_MS));
        return ++lastChange;
    }

    /** Returns the number of a new change that is saved at once. */
    long markChangedUrgently() {
        dueMs = Math.min(dueMs, context.nowMs());
        return ++lastChange;
    }

    /** The failed records have changed, which only a base has. */
    void markBaseChanged() {
        needsBase = true;
        markChangedUrgently();
    }

    /** Calls {@code confirm} once: with NONE when all changes up to now are committed, or else with an error. */
    void whenSaved(Consumer<Errors> confirm) {
        waiters.add(new Waiter(markChangedUrgently(), context.nowMs() + CONFIRMATION_TIMEOUT_MS, confirm));
    }

    long savedChange() {
        return savedChange;
    }

    boolean hasWaiters() {
        return !waiters.isEmpty();
    }

    /** Whether nothing is left to save, or the coordinator does not take it. */
    boolean isIdle() {
        return inFlight == null && (savedChange == lastChange || pausedUntilMs != Long.MIN_VALUE);
    }

    boolean isDue() {
        return inFlight == null
                && savedChange < lastChange
                && context.isDueElseSetTimer(Math.max(dueMs, pausedUntilMs));
    }

    ShareState begin(
            long startOffset,
            long cursor,
            long unfinished,
            List<SavedRange> open,
            SavedDelays delays,
            Supplier<List<OffsetRange>> failed) {
        base = needsBase ? null : base;
        needsBase = false;
        ByteBuffer all = SavedRecords.encode(open);
        ByteBuffer inHead = all;
        List<SavedRange> newBase = base == null || !base.isEmpty() ? List.of() : null;
        int bytesMax = context.limits().headBytesMax();
        if (all.remaining() > bytesMax) {
            inHead = base == null ? all : SavedRecords.encode(SavedRange.difference(base, open, startOffset));
            newBase = inHead.remaining() > bytesMax ? open : null;
            inHead = newBase == null ? inHead : SavedRecords.encode(List.of());
        }
        inFlight = new InFlight(lastChange, newBase);
        dueMs = Now.NEVER;
        return new ShareState(
                token,
                ++sequence,
                startOffset,
                cursor,
                unfinished,
                SavedRecords.encode(inHead, delays),
                newBase == null ? null : SavedRecords.encodeBase(newBase, failed.get()));
    }

    void onResult(Errors result) {
        if (result == Errors.NONE) {
            onCommitted();
        } else {
            onFailed();
        }
    }

    private void onCommitted() {
        InFlight save = Objects.requireNonNull(inFlight);
        inFlight = null;
        savedChange = save.change();
        base = save.newBase() == null ? base : save.newBase();
        pausedUntilMs = Long.MIN_VALUE;
        backoff.reset();
        while (!waiters.isEmpty() && waiters.getFirst().change() <= savedChange) {
            waiters.removeFirst().confirm().accept(Errors.NONE);
        }
    }

    /** The save may have been committed, or may still be. */
    private void onFailed() {
        // A head is valid only with its base (rule Q18).
        base = Objects.requireNonNull(inFlight).newBase() == null ? base : null;
        inFlight = null;
        dueMs = context.nowMs();
        pausedUntilMs = context.nowMs() + backoff.next().toMillis();
    }

    void retryNow() {
        pausedUntilMs = Math.min(pausedUntilMs, context.nowMs());
        backoff.reset();
    }

    void expireWaiters() {
        while (!waiters.isEmpty()
                && context.isDueElseSetTimer(waiters.getFirst().deadlineMs())) {
            waiters.removeFirst().confirm().accept(Errors.NOT_LEADER_OR_FOLLOWER);
        }
    }

    /** No further save will begin. One that is under way is still confirmed (rule Q21). */
    void refuseUnsent() {
        while (!waiters.isEmpty() && (inFlight == null || waiters.getLast().change() > inFlight.change())) {
            waiters.removeLast().confirm().accept(Errors.NOT_LEADER_OR_FOLLOWER);
        }
    }
}
