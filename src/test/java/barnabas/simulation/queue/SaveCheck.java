package barnabas.simulation.queue;

import static barnabas.simulation.queue.Invariants.require;

import barnabas.model.ShareState;
import barnabas.queue.DeadCause;
import barnabas.queue.DueTime;
import barnabas.queue.QueueLimits;
import barnabas.queue.SavedDelays;
import barnabas.queue.SavedRange;
import barnabas.queue.SavedRecords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;

/** Compares what a save says about each offset with the model (QI2, QI7), and checks its bounds (QI8). */
final class SaveCheck {
    private final ShareModel model;
    private final DataLog log;
    private final ShareState state;
    private final SavedDelays delays;
    private final int failedRanges;
    private final Set<Long> failed;
    private final Map<Long, SavedRange> open = new HashMap<>();

    private SaveCheck(ShareModel model, ShareState state) {
        SavedRecords records = SavedRecords.of(state);
        this.model = model;
        this.log = model.partition.log;
        this.state = state;
        this.delays = records.delays();
        this.failedRanges = records.failed().size();
        this.failed = Set.copyOf(DataLog.offsets(records.failed()));
        for (SavedRange range : records.open()) {
            LongStream.rangeClosed(range.first(), range.last()).forEach(offset -> open.put(offset, range));
        }
    }

    /** Returns what the next leader has to begin with if this save is committed. */
    static Snapshot judge(Simulation simulation, ShareModel model, ShareState save) {
        simulation.countIf(save.base() != null && save.base().hasRemaining(), Situation.SAVE_WITH_A_BASE);
        simulation.countIf(save.base() == null && model.base.hasRemaining(), Situation.HEAD_ON_A_BASE);
        model.base = Objects.requireNonNullElse(save.base(), model.base);
        model.sawCursor(save.cursor());
        SaveCheck check = new SaveCheck(model, save.withBase(model.base));
        List<Entry> entries = check.compareAll();
        check.checkBounds(simulation.limits);
        simulation.countIf(
                check.delays.intervals().size() == simulation.limits.intervalsMax(), Situation.ALL_INTERVALS_USED);
        long change = model.change;
        return new Snapshot(check.state, entries, model.confirmed, () -> model.committedChange = change);
    }

    private List<Entry> compareAll() {
        List<Entry> entries = new ArrayList<>();
        for (long offset = 0; offset < state.cursor(); offset++) {
            Entry entry = model.at(offset);
            SavedRange range = open.get(offset);
            if (range == null) {
                compareUnlisted(entry);
            } else {
                compareListed(entry, range);
            }
            compareFailed(entry);
            Entry saved = entry.saved();
            // A lock of the same step may have come after the save.
            saved.isOpen = range != null;
            saved.backoffWallMs = range == null ? 0 : range.untilMs();
            entries.add(saved);
        }
        for (long offset = state.cursor(); offset < log.end(); offset++) {
            Entry entry = model.at(offset);
            require(
                    entry.isUnfinished() && entry.attempts == 0 && !open.containsKey(offset),
                    "QI7: the cursor has gone back",
                    entry,
                    state,
                    model);
        }
        return entries;
    }

    private void compareListed(Entry entry, SavedRange range) {
        boolean waits = range.state() == SavedRange.State.WAITING;
        if (waits || range.state() == SavedRange.State.AVAILABLE) {
            model.sawOpen(entry);
            require(entry.isUnfinished(), "QI7: a record is saved as open after its end", entry, model);
            // A back-off that is over may be saved in both ways, also if a lock of the same step has followed.
            boolean isOver = entry.backoffMs <= model.broker.now().ms();
            require(
                    isOver || (waits && range.untilMs() == entry.backoffWallMs),
                    "QI7: a back-off is not saved",
                    entry,
                    range,
                    model);
            require(
                    !waits || range.untilMs() == entry.backoffWallMs || model.locks.containsKey(entry.offset),
                    "QI7: a wrong back-off is saved",
                    entry,
                    range,
                    model);
        } else {
            DeadCause cause =
                    range.state() == SavedRange.State.REJECTED ? DeadCause.REJECTED : DeadCause.OUT_OF_ATTEMPTS;
            require(
                    entry.state == Entry.State.DEAD && entry.cause == cause,
                    "QI7: a record is wrongly saved as dead",
                    entry,
                    range,
                    model);
        }
        require(range.attempts() == entry.attempts, "QI4: the saved attempts are wrong", entry, range, model);
        require(
                entry.offset >= state.startOffset(),
                "QI7: an open record is below the start offset",
                entry,
                state,
                model);
    }

    private void compareUnlisted(Entry entry) {
        if (entry.state == Entry.State.DEAD) {
            require(entry.needsNoLetter, "QI10: a dead record is finished without a letter or an event", entry, model);
            entry.state = Entry.State.FINISHED;
            entry.needsNoLetter = false;
        } else if (log.isGone(entry.offset) || model.maySkip(entry)) {
            return;
        } else if (isDelayed(entry.offset)) {
            require(
                    entry.isUnfinished() && entry.attempts == 0,
                    "QI7: the rebuilt heap would have a record too many",
                    entry,
                    delays,
                    model);
            require(
                    entry.offset >= state.startOffset(),
                    "QI7: a delayed record is below the start offset",
                    entry,
                    state,
                    model);
        } else {
            require(!entry.isUnfinished(), "QI2: a record is finished without a reason", entry, delays, model);
        }
    }

    private void compareFailed(Entry entry) {
        boolean isSaved = failed.contains(entry.offset);
        require(entry.isFailed || !isSaved, "QI7: a record is wrongly saved as failed", entry, model);
        require(
                !entry.isFailed || isSaved || model.mayDiscard || log.isGone(entry.offset),
                "QI2: a failed record is forgotten",
                entry,
                model);
        entry.isFailed = isSaved;
    }

    /** Rule Q26, for an offset that is not open. */
    private boolean isDelayed(long offset) {
        DataLog.Slot slot = log.at(offset);
        DueTime mark = delays.mark();
        return slot.hasTime()
                && (mark == null || new DueTime(slot.dueMs, offset).compareTo(mark) > 0)
                && delays.intervals().stream().anyMatch(range -> range.first() <= offset && offset <= range.last());
    }

    private void checkBounds(QueueLimits limits) {
        require(
                state.unfinished() == open.size() + delays.count(),
                "QI7: the number of unfinished records is wrong",
                state,
                model);
        require(open.size() <= limits.openMax(), "QI8: there are too many open records", open.size(), model);
        require(
                open.size() + failedRanges <= limits.openMax() + limits.failedRangesMax() + 1,
                "QI8: there are too many failed ranges",
                failedRanges,
                model);
        require(delays.intervals().size() <= limits.intervalsMax(), "QI8: there are too many intervals", delays, model);
        // A new leader with read_uncommitted also finds the aborted records that its predecessor has passed over.
        long aborted = DataLog.offsets(delays.intervals()).stream()
                .filter(offset -> log.at(offset).isAborted())
                .count();
        require(
                delays.count() - aborted <= limits.delayedMax(),
                "QI8: there are too many delayed records",
                delays,
                model);
        require(
                !delays.intervals().isEmpty() || state.head().remaining() <= limits.headBytesMax(),
                "QI8: a head is too large",
                state,
                model);
    }
}
