package barnabas.queue;

import barnabas.model.Outcome;
import barnabas.model.ShareState;
import barnabas.model.ShareStatus;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** The records of a share partition whose state the coordinator has returned, and the parts that work on them. */
final class OpenPartition {
    private final GroupContext context;
    private final SharePartitionRef partition;
    private final OpenRecords records;
    private final Saves saves;
    private final Locks locks;
    private final DeadRecords dead;
    private final FailedRecords failed;
    private final DelayedRecords delayed;
    private final Intake intake;
    private final Rereads rereads;
    private long reportedBytes;

    /** @param latest the latest offset of the log. A cursor beyond it is set back (rule Q11) */
    OpenPartition(
            GroupContext context, SharePartitionRef partition, ShareState state, SavedRecords stored, long latest) {
        long cursor = Math.min(state.cursor(), latest);
        this.context = context;
        this.partition = partition;
        this.records = new OpenRecords(context.lockCounts(), context.settings().deliveryLimit());
        this.saves = new Saves(context, state, stored.base());
        this.delayed =
                new DelayedRecords(stored.delays(), cursor, context.limits().intervalsMax());
        this.locks = new Locks(context, partition, records, saves);
        this.failed = new FailedRecords(stored.failed(), cursor, saves);
        this.dead = new DeadRecords(context, partition, records, failed, saves);
        this.intake = new Intake(context, partition, records, delayed, failed, saves, cursor);
        this.rereads = new Rereads(context, partition, records, delayed);
        records.setKeyOrder(context.settings().keyOrder(), 0);
        for (SavedRange range : stored.open()) {
            if (range.first() < cursor) {
                records.add(
                        range.toRun(cursor, context.now(), context.settings().backoffMaxMs()));
            }
        }
        if (cursor < state.cursor()) {
            saves.markChangedUrgently();
        }
        locks.applyDeliveryLimit();
    }

    SharePartitionRef ref() {
        return partition;
    }

    Saves saves() {
        return saves;
    }

    Locks locks() {
        return locks;
    }

    DeadRecords deadRecords() {
        return dead;
    }

    void onSettingsChanged(QueueSettings before) {
        records.setDeliveryLimit(context.settings().deliveryLimit());
        if (before.keyOrder() != context.settings().keyOrder()) {
            records.setKeyOrder(context.settings().keyOrder(), saves.markChangedUrgently());
        }
        intake.discardScanned();
        locks.applyDeliveryLimit();
        dead.retryNow();
    }

    /** Rule Q20. */
    void followLogStart(long logStart) {
        long lost = locks.finishBelow(logStart)
                + delayed.removeBelow(logStart)
                + failed.remove(new OffsetRange(0, logStart - 1))
                + intake.skipTo(logStart);
        rereads.markKeylessBelow(logStart);
        if (lost > 0) {
            saves.markChanged();
            context.reportOutcome(partition, Settlement.EXPIRED, lost);
            context.reportNotice(
                    partition,
                    QueueStep.Notice.Kind.RECORDS_EXPIRED,
                    lost + " offsets below " + logStart + " were deleted before the group had finished them");
        }
    }

    /** Whether a record is ready for its last delivery (rule Q39). */
    boolean hasLastDeliveryReady() {
        return records.firstLastDelivery() != null;
    }

    boolean canLockLastDelivery() {
        return hasLastDeliveryReady() && records.mayLock() && locks.allowance(1) > 0;
    }

    /** Locks that record alone, if it can. The leader has a lease. */
    List<OffsetRange> lockLastDelivery(PendingRequest fetch) {
        return canLockLastDelivery() ? locks.lockLastDelivery(fetch.member(), fetch.ticket()) : List.of();
    }

    /** Locks other records for a fetch (rule Q13). The leader has a lease. */
    List<OffsetRange> lock(PendingRequest fetch, int sessions, LogState log) {
        long allowed = locks.allowance(sessions);
        long wanted = Math.min(fetch.remainingRecords(), allowed);
        if (wanted <= 0 || !records.mayLock()) {
            return List.of();
        }
        long count = intake.openRecords(wanted, fetch.takesWholeBatches() ? allowed : wanted);
        if (intake.needsScan(wanted, log)) {
            fetch.scanUnlessEnoughExpected(() -> intake.scan(wanted, log));
        }
        return records.mayLock() ? locks.lock(fetch.member(), fetch.ticket(), count) : List.of();
    }

    /** Calls {@code confirm} once, now or after a save (rules Q16, Q17). */
    void acknowledge(String member, List<Acknowledgement> acknowledgements, Consumer<Outcome> confirm) {
        Outcome outcome = locks.acknowledge(member, Acknowledgement.skipBelow(startOffset(), acknowledgements));
        // Skipped offsets need the save too, because their end may not be committed yet.
        if (outcome.succeeded()
                && acknowledgements.stream().anyMatch(each -> each.type() != Acknowledgement.Type.RENEW)) {
            saves.whenSaved(error -> confirm.accept(error == Errors.NONE ? Outcome.DONE : unconfirmed(error)));
        } else {
            confirm.accept(outcome);
        }
    }

    private static Outcome unconfirmed(Errors error) {
        return Outcome.refused(error, "The acknowledgement could not be saved in time. The records may come again.");
    }

    boolean cannotReadLog() {
        return intake.hasFailed() || rereads.hasFailed();
    }

    void onScanned(Scan scan, Scan.Result result) {
        if (!intake.onScanned(scan, result)) {
            rereads.onScanned(scan, result);
        }
    }

    void onSaved(Errors result) {
        saves.onResult(result);
        records.onSaved(saves.savedChange());
    }

    /** Does as much of the request as is possible now (rules Q31, Q42). */
    Redelivered redeliver(RedeliveryRequest request, LogState log) {
        return switch (request) {
            case RedeliveryRequest.Offsets(List<Long> offsets) -> reopen(offsets, log);
            case RedeliveryRequest.Failed(int max, boolean discards) ->
                new Redelivered(Errors.NONE, discards ? failed.discard(max) : reopenFailed(max), 0);
        };
    }

    private int reopenFailed(int max) {
        int sent = 0;
        while (sent < max && roomToReopen() > 0) {
            OffsetRange next = failed.nextToSendBack(Math.min(max - sent, roomToReopen()));
            if (next == null) {
                break;
            }
            records.add(new Run(next.first(), next.last()));
            sent += (int) next.size();
        }
        return sent;
    }

    private Redelivered reopen(List<Long> offsets, LogState log) {
        Set<Long> stillDelayed = delayed.among(offsets);
        int sent = 0;
        int gone = 0;
        for (long offset : offsets) {
            Run open = records.at(offset);
            boolean finished = open == null && offset < intake.cursor() && !stillDelayed.contains(offset);
            if (offset < log.earliestOffset() || offset >= log.latestOffset()) {
                gone++;
                continue;
            }
            if (finished ? roomToReopen() <= 0 : open != null && open.state == Run.State.DEAD) {
                break;
            }
            if (finished) {
                failed.remove(new OffsetRange(offset, offset));
                records.add(new Run(offset, offset));
            }
            sent++;
        }
        return new Redelivered(Errors.NONE, sent, gone);
    }

    /**
     * While the heap is being rebuilt, a delayed record looks like a finished one. Each open record may become a range
     * of failed records, so the ranges beyond their limit take room too.
     */
    private long roomToReopen() {
        long beyondLimit = Math.max(0, failed.rangeCount() - context.limits().failedRangesMax());
        return delayed.isRebuilding() ? 0 : context.limits().openMax() - records.size() - beyondLimit;
    }

    /** Begins the work that the last changes have made necessary, and sets the timer. */
    void startPendingWork() {
        Run expiring = records.nextToExpire();
        if (expiring != null) {
            context.setTimer(expiring.untilMs);
        }
        rereads.scanWhatIsMissing();
        dead.writeOrDropNext();
        intake.clearFullIfRoom();
        if (saves.isDue()) {
            ShareState state = saves.begin(
                    startOffset(),
                    intake.cursor(),
                    records.size() + delayed.size(),
                    SavedRange.of(records.all()),
                    delayed.toSave(),
                    failed::toSave);
            context.step().saves().add(new QueueStep.Save(partition, state));
        }
        reportMemory(records.memoryBytes() + delayed.memoryBytes() + failed.memoryBytes() + intake.memoryBytes());
    }

    /** Ends its locks and frees its memory. A save that is in flight is still confirmed (rule Q21). */
    void close() {
        saves.refuseUnsent();
        records.subtractFromLockCounts();
        reportMemory(0);
    }

    private void reportMemory(long bytes) {
        if (bytes != reportedBytes) {
            context.host().memoryChanged(bytes - reportedBytes);
            reportedBytes = bytes;
        }
    }

    /** Whether it has no locks, no dead records, and no save that could succeed (rule Q21). */
    boolean isIdle() {
        return saves.isIdle() && records.dead().isEmpty() && records.count(Run.State.LOCKED) == 0;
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
                        records.count(Run.State.BACKING_OFF),
                        delayed.size(),
                        records.count(Run.State.DEAD)),
                oldestOpen,
                next == null ? Now.NEVER : next.timeMs(),
                intake.fullReason(),
                dead.failure(),
                WaitCauses.of(records, delayed, context.settings()));
    }
}
