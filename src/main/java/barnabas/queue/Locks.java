package barnabas.queue;

import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** Locks the records of one share partition, and decides what becomes of them when a lock ends (rules Q13 to Q20). */
final class Locks {
    private final GroupContext context;
    private final SharePartitionRef partition;
    private final OpenRecords records;
    private final Saves saves;

    Locks(GroupContext context, SharePartitionRef partition, OpenRecords records, Saves saves) {
        this.context = context;
        this.partition = partition;
        this.records = records;
        this.saves = saves;
    }

    /** How many records one fetch may lock: the free locks, but no more than its fair part (rule Q13). */
    long allowance(int sessions) {
        int all = context.settings().locksMax();
        return Math.min(all - records.count(Run.State.LOCKED), Math.max(1, all / Math.max(1, sessions)));
    }

    /** Locks ready records, the lowest offsets first. */
    List<OffsetRange> lock(String member, long ticket, long wanted) {
        List<OffsetRange> ranges = new ArrayList<>();
        long count = 0;
        for (Run run = records.firstReady(); run != null && count < wanted; run = records.firstReady()) {
            lockAtMost(wanted - count, run, member, ticket);
            OffsetRange.append(ranges, run.first, run.last);
            count += run.size();
        }
        return ranges;
    }

    List<OffsetRange> lockLastDelivery(String member, long ticket) {
        Run run = Objects.requireNonNull(records.firstLastDelivery());
        lockAtMost(1, run, member, ticket);
        return List.of(new OffsetRange(run.first, run.last));
    }

    /** Shortens the run to what is locked. */
    private void lockAtMost(long count, Run run, String member, long ticket) {
        if (count < run.size()) {
            records.splitAt(run.first + count);
        }
        records.lock(run, member, ticket, context.nowMs() + context.settings().lockMs());
    }

    /** Keeps the locks of what a response contains, and returns that. All its other locks end (rule Q14). */
    List<ShareResponse.Delivered> keepLocksInResponse(long ticket, List<OffsetRange> locked, Read.Found found) {
        forEachLocked(ticket, found.gone(), this::finishCompacted);
        List<ShareResponse.Delivered> delivered = new ArrayList<>();
        forEachLocked(ticket, found.inResponse(), run -> addTo(delivered, run));
        if (!found.inResponse().equals(locked)) {
            long lastInResponse = delivered.isEmpty() ? -1 : delivered.getLast().last();
            forEachLocked(ticket, locked, run -> {
                if (run.first > lastInResponse) {
                    unlockWithoutAttempt(run);
                }
            });
        }
        return delivered;
    }

    private void finishCompacted(Run run) {
        records.finish(run, saves.markChanged());
        context.reportNotice(
                partition,
                QueueStep.Notice.Kind.RECORDS_EXPIRED,
                "compaction removed the offsets " + run.first + " to " + run.last
                        + " before the group had finished them");
    }

    private static void addTo(List<ShareResponse.Delivered> delivered, Run run) {
        int end = delivered.size() - 1;
        ShareResponse.Delivered previous = end < 0 ? null : delivered.get(end);
        if (previous != null
                && previous.last() + 1 == run.first
                && previous.deliveryCount() == run.failedAttempts + 1) {
            delivered.set(end, new ShareResponse.Delivered(previous.first(), run.last, run.failedAttempts + 1));
        } else {
            delivered.add(new ShareResponse.Delivered(run.first, run.last, run.failedAttempts + 1));
        }
    }

    /** Ends the locks of a response that was never sent. That is no attempt (rule Q14). */
    void unlock(long ticket, List<OffsetRange> locked) {
        forEachLocked(ticket, locked, this::unlockWithoutAttempt);
    }

    /** Ends a lock without an attempt. The limit of deliveries may have been lowered while the record was locked. */
    private void unlockWithoutAttempt(Run run) {
        if (run.failedAttempts >= context.settings().deliveryLimit()) {
            exhaust(run, run.failedAttempts);
        } else {
            records.makeAvailable(run, run.failedAttempts);
        }
    }

    private void forEachLocked(long ticket, List<OffsetRange> ranges, Consumer<Run> action) {
        for (OffsetRange range : ranges) {
            for (Run run : records.splitToRange(range.first(), range.last())) {
                if (run.isLockedFor(ticket)) {
                    action.accept(run);
                }
            }
        }
    }

    /** Applies all acknowledgements or none (rule Q16). */
    Outcome acknowledge(String member, List<Acknowledgement> acknowledgements) {
        Outcome outcome = check(member, acknowledgements);
        if (outcome.succeeded()) {
            for (Acknowledgement each : acknowledgements) {
                records.splitToRange(each.first(), each.last()).forEach(run -> apply(each.type(), run));
            }
        }
        return outcome;
    }

    private Outcome check(String member, List<Acknowledgement> acknowledgements) {
        for (Acknowledgement each : acknowledgements) {
            if (!records.isLockedBy(member, each.first(), each.last())) {
                return notLocked(each);
            }
            if (each.type() == Acknowledgement.Type.RENEW && !context.settings().allowsRenewals()) {
                return Outcome.refused(
                        Errors.INVALID_RECORD_STATE, "The group has share.renew.acknowledge.enable=false.");
            }
        }
        return Outcome.DONE;
    }

    static Outcome notLocked(Acknowledgement refused) {
        return Outcome.refused(
                Errors.INVALID_RECORD_STATE,
                "This member has not locked all offsets from " + refused.first() + " to " + refused.last()
                        + ". A lock may have expired, or the leader may have changed.");
    }

    private void apply(Acknowledgement.Type type, Run run) {
        switch (type) {
            case GAP -> records.finish(run, saves.markChanged());
            case ACCEPT -> {
                context.reportOutcome(partition, Settlement.ACCEPTED, run.size());
                records.finish(run, saves.markChanged());
            }
            case RELEASE -> failAttempt(run, Settlement.RELEASED);
            case REJECT -> {
                context.reportOutcome(partition, Settlement.REJECTED, run.size());
                records.markDead(run, run.failedAttempts + 1, DeadCause.REJECTED, saves.markChangedUrgently());
            }
            case RENEW ->
                records.lock(
                        run,
                        run.member,
                        run.ticket,
                        context.nowMs() + context.settings().lockMs());
        }
    }

    /** The session of a member has closed (rules Q2, Q19). Returns whether it had locks here. */
    boolean releaseAll(String member, SessionEnd end) {
        List<Run> held = records.all().stream()
                .filter(run -> run.state == Run.State.LOCKED && run.member.equals(member))
                .toList();
        held.forEach(
                end == SessionEnd.BY_REFERRAL
                        ? this::unlockWithoutAttempt
                        : run -> failAttempt(run, Settlement.TIMED_OUT));
        return !held.isEmpty();
    }

    /** Ends the locks and back-offs whose time is over. */
    void expire() {
        for (Run run = records.nextToExpire();
                run != null && context.isDueElseSetTimer(run.untilMs);
                run = records.nextToExpire()) {
            if (run.state == Run.State.LOCKED) {
                failAttempt(run, Settlement.TIMED_OUT);
            } else {
                records.makeAvailable(run, run.failedAttempts);
            }
        }
    }

    /** Rules Q19 and Q24. */
    private void failAttempt(Run run, Settlement how) {
        context.reportOutcome(partition, how, run.size());
        int attempts = run.failedAttempts + 1;
        long backoffMs = context.settings().backoffAfterMs(attempts);
        saves.markChanged();
        if (attempts >= context.settings().deliveryLimit()) {
            exhaust(run, attempts);
        } else if (backoffMs > 0) {
            records.backOff(
                    run, attempts, context.nowMs() + backoffMs, context.now().wallMs() + backoffMs);
        } else {
            records.makeAvailable(run, attempts);
        }
    }

    private void exhaust(Run run, int attempts) {
        context.reportOutcome(partition, Settlement.EXHAUSTED, run.size());
        records.markDead(run, attempts, DeadCause.OUT_OF_ATTEMPTS, saves.markChangedUrgently());
    }

    /** The limit of deliveries may be lower than when the records had their attempts. */
    void applyDeliveryLimit() {
        for (Run run : List.copyOf(records.all())) {
            if (awaitsDelivery(run) && run.failedAttempts >= context.settings().deliveryLimit()) {
                exhaust(run, run.failedAttempts);
            }
        }
    }

    /** Finishes the available and waiting records below the log start, and returns their number (rule Q20). */
    long finishBelow(long logStart) {
        Run first = records.first();
        if (first == null || first.first >= logStart) {
            return 0;
        }
        long count = 0;
        for (Run run : records.splitToRange(first.first, logStart - 1)) {
            if (awaitsDelivery(run)) {
                count += run.size();
                records.finish(run, saves.markChanged());
            }
        }
        return count;
    }

    private static boolean awaitsDelivery(Run run) {
        return run.state == Run.State.AVAILABLE || run.state == Run.State.BACKING_OFF;
    }
}
