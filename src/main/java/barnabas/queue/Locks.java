package barnabas.queue;

import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** Locks the records of one share partition, and decides what becomes of them when a lock ends (rules Q13 to Q20). */
final class Locks {
    /**
     * What one fetch has locked in one partition.
     *
     * @param alone whether it is a record on its last delivery, so that the response must have no other (rule Q19)
     */
    record Locked(List<OffsetRange> ranges, long count, boolean alone) {
        static final Locked NOTHING = new Locked(List.of(), 0, false);
    }

    private final GroupContext group;
    private final SharePartition owner;
    private final OpenRecords records;
    private final Saves saves;

    Locks(GroupContext group, SharePartition owner, OpenRecords records, Saves saves) {
        this.group = group;
        this.owner = owner;
        this.records = records;
        this.saves = saves;
    }

    /** How many records one fetch may lock: the free locks, but no more than its fair part (rule Q13). */
    long allowance(int sessions) {
        int all = group.settings.locksMax();
        return Math.min(all - records.count(Run.State.LOCKED), Math.max(1, all / Math.max(1, sessions)));
    }

    /** Locks ready records, the lowest offsets first. */
    Locked lock(String member, long ticket, long wanted, boolean responseIsEmpty) {
        List<OffsetRange> ranges = new ArrayList<>();
        long count = 0;
        for (Run run = records.firstReady(); run != null && count < wanted; run = records.firstReady()) {
            boolean alone = run.attempts + 1 >= group.settings.deliveryLimit();
            if (alone && (count > 0 || !responseIsEmpty)) {
                break;
            }
            long taken = alone ? 1 : wanted - count;
            if (taken < run.size()) {
                records.splitAt(run.first + taken);
            }
            records.lock(run, member, ticket, group.ms() + group.settings.lockMs());
            OffsetRange.append(ranges, run.first, run.last);
            count += run.size();
            if (alone) {
                return new Locked(ranges, count, true);
            }
        }
        return new Locked(ranges, count, false);
    }

    /** Keeps the locks of what a response contains, and returns that. All its other locks end (rule Q14). */
    List<ShareResponse.Delivered> deliver(long ticket, List<OffsetRange> locked, Read.Found found) {
        forEachLocked(ticket, found.gone(), run -> records.finish(run, saves.change()));
        List<ShareResponse.Delivered> delivered = new ArrayList<>();
        forEachLocked(ticket, found.contained(), run -> addTo(delivered, run));
        if (!found.contained().equals(locked)) {
            long reached = delivered.isEmpty()
                    ? -1
                    : delivered.get(delivered.size() - 1).last();
            forEachLocked(ticket, locked, run -> {
                if (run.first > reached) {
                    giveBack(run);
                }
            });
        }
        return delivered;
    }

    private static void addTo(List<ShareResponse.Delivered> delivered, Run run) {
        int end = delivered.size() - 1;
        ShareResponse.Delivered previous = end < 0 ? null : delivered.get(end);
        if (previous != null && previous.last() + 1 == run.first && previous.deliveryCount() == run.attempts + 1) {
            delivered.set(end, new ShareResponse.Delivered(previous.first(), run.last, run.attempts + 1));
        } else {
            delivered.add(new ShareResponse.Delivered(run.first, run.last, run.attempts + 1));
        }
    }

    /** Ends the locks of a response that was never sent. That is no attempt (rule Q14). */
    void unlock(long ticket, List<OffsetRange> locked) {
        forEachLocked(ticket, locked, this::giveBack);
    }

    /** Ends a lock without an attempt. The limit of deliveries may have been lowered while the record was locked. */
    private void giveBack(Run run) {
        if (run.attempts >= group.settings.deliveryLimit()) {
            exhaust(run, run.attempts);
        } else {
            records.makeAvailable(run, run.attempts);
        }
    }

    private void forEachLocked(long ticket, List<OffsetRange> ranges, Consumer<Run> action) {
        for (OffsetRange range : ranges) {
            for (Run run : records.within(range.first(), range.last())) {
                if (run.isLockedFor(ticket)) {
                    action.accept(run);
                }
            }
        }
    }

    /** Applies all acknowledgements or none (rule Q16). Calls {@code confirm} once, now or after a save (rule Q17). */
    void acknowledge(String member, List<Acknowledgement> acknowledgements, Consumer<Outcome> confirm) {
        Outcome allowed = check(member, acknowledgements);
        if (!allowed.succeeded()) {
            confirm.accept(allowed);
            return;
        }
        boolean needsSave = false;
        for (Acknowledgement each : acknowledgements) {
            records.within(each.first(), each.last()).forEach(run -> apply(each.type(), run));
            needsSave |= each.type() != Acknowledgement.Type.RENEW;
        }
        if (needsSave) {
            saves.await(error -> confirm.accept(error == Errors.NONE ? Outcome.DONE : unconfirmed(error)));
        } else {
            confirm.accept(Outcome.DONE);
        }
    }

    private static Outcome unconfirmed(Errors error) {
        return Outcome.refused(error, "The acknowledgement could not be saved in time. The records may come again.");
    }

    private Outcome check(String member, List<Acknowledgement> acknowledgements) {
        for (Acknowledgement each : acknowledgements) {
            if (!records.isLockedBy(member, each.first(), each.last())) {
                return notLocked(each);
            }
            if (each.type() == Acknowledgement.Type.RENEW && !group.settings.renewals()) {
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
            case GAP -> records.finish(run, saves.change());
            case ACCEPT -> {
                owner.settled(Settlement.ACCEPTED, run.size());
                records.finish(run, saves.change());
            }
            case RELEASE -> failAttempt(run, Settlement.RELEASED);
            case REJECT -> {
                owner.settled(Settlement.REJECTED, run.size());
                kill(run, run.attempts + 1, DeadCause.REJECTED);
            }
            case RENEW -> records.lock(run, run.member, run.ticket, group.ms() + group.settings.lockMs());
        }
    }

    /** The session of a member has closed (rule Q2). Returns whether it had locks here. */
    boolean releaseAll(String member) {
        List<Run> held = records.all().stream()
                .filter(run -> run.state == Run.State.LOCKED && run.member.equals(member))
                .toList();
        held.forEach(run -> failAttempt(run, Settlement.TIMED_OUT));
        return !held.isEmpty();
    }

    /** Ends the locks and back-offs whose time is over. */
    void expire() {
        for (Run run = records.firstTimed(); run != null && group.hasCome(run.untilMs); run = records.firstTimed()) {
            if (run.state == Run.State.LOCKED) {
                failAttempt(run, Settlement.TIMED_OUT);
            } else {
                records.makeAvailable(run, run.attempts);
            }
        }
    }

    /** Rules Q19 and Q24. */
    private void failAttempt(Run run, Settlement how) {
        owner.settled(how, run.size());
        int attempts = run.attempts + 1;
        long backoffMs = backoffMs(attempts);
        saves.change();
        if (attempts >= group.settings.deliveryLimit()) {
            exhaust(run, attempts);
        } else if (backoffMs > 0) {
            records.backOff(run, attempts, group.ms() + backoffMs, group.now.wallMs() + backoffMs);
        } else {
            records.makeAvailable(run, attempts);
        }
    }

    private long backoffMs(int attempts) {
        return Math.min(
                (long) Math.scalb((double) group.settings.backoffMs(), attempts - 1), group.settings.backoffMaxMs());
    }

    private void exhaust(Run run, int attempts) {
        owner.settled(Settlement.EXHAUSTED, run.size());
        kill(run, attempts, DeadCause.OUT_OF_ATTEMPTS);
    }

    private void kill(Run run, int attempts, DeadCause cause) {
        if (owner.hasDeadLetters()) {
            records.kill(run, attempts, cause, saves.urgentChange());
        } else {
            records.finish(run, saves.change());
        }
    }

    /** The limit of deliveries may be lower than when the records had their attempts. */
    void applyDeliveryLimit() {
        for (Run run : List.copyOf(records.all())) {
            if (isIdle(run) && run.attempts >= group.settings.deliveryLimit()) {
                exhaust(run, run.attempts);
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
        for (Run run : records.within(first.first, logStart - 1)) {
            if (isIdle(run)) {
                count += run.size();
                records.finish(run, saves.change());
            }
        }
        return count;
    }

    private static boolean isIdle(Run run) {
        return run.state == Run.State.AVAILABLE || run.state == Run.State.WAITING;
    }
}
