package barnabas.queue;

import barnabas.model.ShareState;
import barnabas.model.ShareStatus;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/** The records of a share partition whose state the coordinator has returned, and the parts that work on them. */
final class OpenPartition {
    final Saves saves;
    final Locks locks;
    final DeadRecords dead;

    private final GroupContext group;
    private final SharePartition owner;
    private final OpenRecords records = new OpenRecords();
    private final DelayedRecords delayed;
    private final Intake intake;
    private final Rereads rereads;
    private long reportedBytes;

    /** @param latest the latest offset of the log. A cursor beyond it is set back (rule Q11) */
    OpenPartition(GroupContext group, SharePartition owner, ShareState state, SavedRecords stored, long latest) {
        long cursor = Math.min(state.cursor(), latest);
        this.group = group;
        this.owner = owner;
        this.saves = new Saves(group, state, stored.base());
        this.delayed = new DelayedRecords(stored.delays(), cursor, group.limits.intervalsMax());
        this.locks = new Locks(group, owner, records, saves);
        this.dead = new DeadRecords(group, owner, records, saves);
        this.intake = new Intake(group, owner, records, delayed, saves, cursor);
        this.rereads = new Rereads(group, owner, records, delayed);
        records.order(group.settings.keyOrder(), 0);
        for (SavedRange range : stored.open()) {
            if (range.first() < cursor) {
                records.add(range.toRun(cursor, group.now, group.settings.backoffMaxMs()));
            }
        }
        if (cursor < state.cursor()) {
            saves.urgentChange();
        }
        locks.applyDeliveryLimit();
    }

    void settingsChanged(QueueSettings before) {
        if (before.keyOrder() != group.settings.keyOrder()) {
            records.order(group.settings.keyOrder(), saves.urgentChange());
        }
        intake.scanAnew();
        locks.applyDeliveryLimit();
        dead.retryNow();
    }

    /** Rule Q20. */
    void followLogStart(long logStart) {
        long lost = locks.finishBelow(logStart) + delayed.removeBelow(logStart) + intake.skipTo(logStart);
        rereads.skipTo(logStart);
        if (lost > 0) {
            saves.change();
            owner.settled(Settlement.EXPIRED, lost);
            owner.notice(
                    QueueStep.Notice.Kind.RECORDS_EXPIRED,
                    lost + " offsets below " + logStart + " were deleted before the group had finished them");
        }
    }

    /** Locks records for a fetch (rule Q13). The leader has a lease. */
    Locks.Locked lock(PendingShare fetch, int sessions, LogState log) {
        long most = locks.allowance(sessions);
        long wanted = Math.min(fetch.missingRecords(), most);
        if (wanted <= 0 || !records.mayLock()) {
            return Locks.Locked.NOTHING;
        }
        long count = intake.open(wanted, fetch.takesWholeBatches() ? most : wanted);
        if (intake.needsScan(wanted, log)) {
            fetch.scanWith(() -> intake.scan(wanted, log));
        }
        return records.mayLock() && records.readyCount() > 0
                ? locks.lock(fetch.member(), fetch.ticket, count, fetch.isEmpty())
                : Locks.Locked.NOTHING;
    }

    boolean cannotReadLog() {
        return intake.hasFailed() || rereads.hasFailed();
    }

    void scanned(Scan scan, Scan.Result result) {
        if (!intake.scanned(scan, result)) {
            rereads.scanned(scan, result);
        }
    }

    void saved() {
        saves.committed();
        records.saved(saves.savedChange());
    }

    /** Makes finished records available again, as far as that is possible now (rule Q31). */
    Redelivered redeliver(List<Long> offsets, LogState log) {
        Set<Long> stillDelayed = delayed.among(offsets);
        int sent = 0;
        int gone = 0;
        for (long offset : offsets) {
            Run open = records.at(offset);
            boolean finished = open == null && offset < intake.cursor() && !stillDelayed.contains(offset);
            if (offset < log.earliest() || offset >= log.latest()) {
                gone++;
                continue;
            }
            if (finished ? !mayReopen() : open != null && open.state == Run.State.DEAD) {
                break;
            }
            if (finished) {
                records.add(new Run(offset, offset));
            }
            sent++;
        }
        return new Redelivered(Errors.NONE, sent, gone);
    }

    /** While the heap is being rebuilt, a delayed record looks like a finished one. */
    private boolean mayReopen() {
        return records.size() < group.limits.openMax() && !delayed.isRebuilding();
    }

    /** Begins the work that the last changes have made necessary, and asks for the next tick. */
    void carryOn() {
        Run timed = records.firstTimed();
        if (timed != null) {
            group.wakeAt(timed.untilMs);
        }
        rereads.scanWhatIsMissing();
        dead.writeNext();
        intake.checkRoom();
        if (saves.isDue()) {
            ShareState state = saves.begin(
                    startOffset(),
                    intake.cursor(),
                    records.size() + delayed.size(),
                    SavedRange.of(records.all()),
                    delayed.toSave());
            group.step.saves().add(new QueueStep.Save(owner, state));
        }
        reportMemory(records.memoryBytes() + delayed.memoryBytes() + intake.memoryBytes());
    }

    void reportMemory(long bytes) {
        if (bytes != reportedBytes) {
            group.host.memoryChanged(bytes - reportedBytes);
            reportedBytes = bytes;
        }
    }

    /** Whether nothing would be lost or left undone if it were dropped (rule Q21). */
    boolean isAtRest() {
        return saves.isAtRest() && records.dead().isEmpty() && records.count(Run.State.LOCKED) == 0;
    }

    private long startOffset() {
        Run first = records.first();
        return Math.min(first == null ? intake.cursor() : first.first, delayed.start());
    }

    QueueStatus status() {
        long oldestOpen = records.all().stream()
                .filter(run -> run.state != Run.State.DEAD)
                .mapToLong(run -> run.first)
                .findFirst()
                .orElse(intake.cursor());
        DueTime next = delayed.next();
        return new QueueStatus(
                new ShareStatus.Records(
                        startOffset(),
                        intake.cursor(),
                        records.count(Run.State.AVAILABLE),
                        records.count(Run.State.LOCKED),
                        records.count(Run.State.WAITING),
                        delayed.size(),
                        records.count(Run.State.DEAD)),
                oldestOpen,
                next == null ? Now.NEVER : next.timeMs(),
                intake.whyFull(),
                dead.failure());
    }
}
