package barnabas.simulation.queue;

import static barnabas.simulation.queue.Invariants.require;

import barnabas.queue.Acknowledgement;
import barnabas.queue.DeadCause;
import barnabas.queue.DeadRecord;
import barnabas.queue.Now;
import barnabas.queue.QueueSettings;
import barnabas.queue.Read;
import barnabas.queue.RedeliveryRequest;
import barnabas.queue.SharePartitionRef;
import barnabas.queue.Span;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What one leader should know about one share partition, from its OPEN until it is dropped. It applies the rules to
 * single offsets. It does not decide when the cursor moves or what is locked next, but judges that afterwards.
 */
final class ShareModel {
    record Lock(String member, long ticket, long untilMs, boolean isLastDelivery) {}

    final SharePartitionRef share;
    final Partition partition;
    final Broker broker;
    final Confirmations confirmed;
    final Map<Long, Lock> locks = new TreeMap<>();

    /** Offsets of requests to send back that have no answer, or whose effect no save has shown yet. */
    final Set<Long> mayReturn = new HashSet<>();

    /** The same for a request to discard failed records. */
    boolean mayDiscard;

    /** The number of the last change, and of the last one that the coordinator has committed. */
    long change;

    long committedChange;

    /** The newest base that the leader has loaded or sent. */
    ByteBuffer base;

    private final Simulation simulation;
    private final DataLog log;
    private final List<Entry> entries = new ArrayList<>();

    /** The cursor is here at least. */
    private long cursor;

    private long latestWallMs;

    ShareModel(Simulation simulation, Broker broker, SharePartitionRef share, Snapshot opened) {
        this.simulation = simulation;
        this.broker = broker;
        this.share = share;
        this.partition = simulation.partition(share.topicIdPartition());
        this.log = partition.log;
        this.confirmed = opened.confirmed();
        this.base = Objects.requireNonNull(opened.state().base());
        this.cursor = Math.min(opened.state().cursor(), log.end());
        simulation.countIf(cursor < opened.state().cursor(), Situation.CURSOR_SET_BACK);
        opened.entries().forEach(entry -> entries.add(entry.saved()));
        while (entries.size() < cursor) {
            at(entries.size()).state = Entry.State.FINISHED;
        }
        Now now = broker.now();
        for (Entry entry : entries) {
            entry.backoffWallMs =
                    Math.min(entry.backoffWallMs, now.wallMs() + settings().backoffMaxMs());
            entry.backoffMs = now.ms() + entry.backoffWallMs - now.wallMs();
        }
        passTime();
        settingsChanged();
    }

    QueueSettings settings() {
        return broker.settings();
    }

    Entry at(long offset) {
        while (entries.size() <= offset) {
            entries.add(new Entry(entries.size()));
        }
        return entries.get((int) offset);
    }

    /** Whether the leader may have passed over this record of an aborted transaction. */
    boolean maySkip(Entry entry) {
        return log.at(entry.offset).isAborted() && entry.hadReadCommitted && !entry.isOpen;
    }

    private boolean isOnLastDelivery(Entry entry) {
        return entry.isUnfinished() && entry.attempts + 1 >= settings().deliveryLimit();
    }

    boolean hasLastDelivery() {
        return entries.stream().anyMatch(this::isOnLastDelivery)
                || locks.values().stream().anyMatch(Lock::isLastDelivery);
    }

    // What the leader shows

    /** Call this at least before each change of the settings. */
    void sawCursor(long offset) {
        require(offset <= log.end(), "QI6: the cursor is above the high watermark", offset, this);
        for (; cursor < offset; cursor++) {
            Entry entry = at(cursor);
            noteSettings(entry);
            if (!log.isGone(cursor) && !maySkip(entry)) {
                require(
                        !settings().readCommitted() || cursor < log.lastStable(),
                        "QI6: the cursor has passed an open transaction",
                        entry,
                        this);
                require(
                        settings().delayMs() == 0
                                || log.at(cursor).timestamp + settings().delayMs() <= latestWallMs,
                        "QI6: the cursor has passed a batch before the group's delay",
                        entry,
                        this);
            }
        }
    }

    void sawOpen(Entry entry) {
        boolean returns = mayReturn.contains(entry.offset);
        if (returns && (entry.state == Entry.State.FINISHED || entry.needsNoLetter)) {
            simulation.count(Situation.SENT_BACK);
            entry.state = Entry.State.UNFINISHED;
            simulation.countIf(entry.isFailed, Situation.FAILED_SENT_BACK);
            entry.isFailed = false;
            entry.life++;
            entry.attempts = 0;
            entry.needsNoLetter = false;
            entry.backoffMs = 0;
            entry.backoffWallMs = 0;
        } else if (!entry.isOpen && !(returns && (maySkip(entry) || log.isGone(entry.offset)))) {
            DataLog.Slot slot = log.at(entry.offset);
            require(entry.hadReadUncommitted || !slot.isAborted(), "QI6: an aborted record is open", entry, this);
            require(
                    entry.hadNoDelayHeaders || slot.dueMs <= latestWallMs,
                    "QI6: a record is open before its time",
                    entry,
                    this);
        }
        entry.isOpen = true;
    }

    void lock(long offset, String member, long ticket) {
        sawCursor(offset + 1);
        Entry entry = at(offset);
        sawOpen(entry);
        confirmed.checkLock(entry);
        require(entry.isUnfinished(), "QI1: a record is locked after its end", entry, this);
        require(!locks.containsKey(offset), "QI3: a record has two locks", entry, this);
        require(entry.attempts < settings().deliveryLimit(), "QI4: a delivery exceeds the limit", entry, this);
        require(entry.backoffMs <= broker.now().ms(), "QI6: a record is locked during its back-off", entry, this);
        if (settings().keyOrder()) {
            checkOrder(entry);
        }
        simulation.countIf(entry.backoffWallMs > 0, Situation.DELIVERY_AFTER_ITS_BACK_OFF);
        simulation.countIf(!entry.hadNoDelayHeaders && log.at(offset).hasTime(), Situation.DELIVERY_AFTER_ITS_DELAY);
        entry.backoffWallMs = 0;
        locks.put(
                offset, new Lock(member, ticket, broker.now().ms() + settings().lockMs(), isOnLastDelivery(entry)));
        require(locks.size() <= settings().locksMax(), "QI8: there are too many locks", this);
    }

    private void checkOrder(Entry next) {
        for (Entry other : sameKey(next)) {
            require(!locks.containsKey(other.offset), "QI5: two records of a key are locked", other, next, this);
            // A delayed record holds no key until it is open (rule Q25).
            boolean mayBeDelayed = log.at(other.offset).hasTime() && !other.isOpen;
            if (other.offset < next.offset && !mayBeDelayed && !maySkip(other)) {
                require(!other.isUnfinished(), "QI5: a record overtakes one of its key", other, next, this);
                require(
                        other.endedInChange <= committedChange,
                        "QI5: the end of the previous record is not committed",
                        other,
                        next,
                        this);
                simulation.countIf(
                        other.endedInChange == committedChange && committedChange > 0,
                        Situation.DELIVERY_AFTER_ITS_KEY);
            }
        }
    }

    /** The other records of a record's key. Those that have left the log have no key. */
    List<Entry> sameKey(Entry entry) {
        long key = log.at(entry.offset).key;
        return key == Span.NO_KEY || log.isGone(entry.offset)
                ? List.of()
                : entries.stream()
                        .filter(other -> other.offset != entry.offset
                                && log.at(other.offset).key == key
                                && !log.isGone(other.offset))
                        .toList();
    }

    void checkLetter(DeadRecord letter) {
        Entry entry = at(letter.offset());
        require(entry.state == Entry.State.DEAD, "Q30: a record that is not dead gets a letter", entry, this);
        require(entry.endedInChange <= committedChange, "Q30: a letter comes before the save", entry, this);
        require(
                letter.deliveryCount() == entry.attempts && letter.cause() == entry.cause,
                "Q29: a letter is wrong",
                letter,
                entry,
                this);
    }

    /** The record has its dead letter or its event. */
    void finishDead(DeadRecord dead) {
        at(dead.offset()).state = Entry.State.FINISHED;
        at(dead.offset()).needsNoLetter = false;
    }

    /** Removes the acknowledged offsets below the start offset (rule Q16). */
    void skipFinished(Set<Long> acknowledged, long startOffset) {
        require(
                locks.keySet().stream().allMatch(offset -> offset >= startOffset),
                "Q9: a locked record is below the start offset",
                this);
        simulation.countIf(acknowledged.removeIf(offset -> offset < startOffset), Situation.SKIPPED_ACKNOWLEDGEMENT);
    }

    // What happens to the leader

    void expect(RedeliveryRequest request) {
        switch (request) {
            case RedeliveryRequest.Offsets letters -> mayReturn.addAll(letters.offsets());
            case RedeliveryRequest.Failed failed when failed.discards() -> mayDiscard = true;
            case RedeliveryRequest.Failed _ ->
                entries.stream().filter(entry -> entry.isFailed).forEach(entry -> mayReturn.add(entry.offset));
        }
    }

    void passTime() {
        Now now = broker.now();
        latestWallMs = now.trusted() ? Math.max(latestWallMs, now.wallMs()) : latestWallMs;
        for (Entry entry : lockedWith(lock -> lock.untilMs() <= now.ms())) {
            simulation.count(Situation.EXPIRED_LOCK);
            failAttempt(entry);
        }
    }

    void settingsChanged() {
        for (Entry entry : entries.subList(0, (int) cursor)) {
            noteSettings(entry);

            if (entry.isUnfinished() && !locks.containsKey(entry.offset)) {
                applyLimit(entry);
                entry.needsNoLetter |= entry.state == Entry.State.DEAD && entry.offset < log.start();
            }
        }
    }

    private void noteSettings(Entry entry) {
        entry.hadReadCommitted |= settings().readCommitted();
        entry.hadReadUncommitted |= !settings().readCommitted();
        entry.hadNoDelayHeaders |= !settings().delayHeaders();
    }

    List<Entry> lockedWith(Predicate<Lock> which) {
        List<Entry> found = new ArrayList<>();
        locks.forEach((offset, lock) -> {
            if (which.test(lock)) {
                found.add(at(offset));
            }
        });
        return found;
    }

    void read(long ticket, Read.Found found) {
        List<Long> gone = DataLog.offsets(found.gone());
        List<Long> contained = DataLog.offsets(found.inResponse());
        for (Entry entry : lockedWith(lock -> lock.ticket() == ticket)) {
            if (gone.contains(entry.offset)) {
                simulation.count(Situation.LOCK_OF_A_COMPACTED_RECORD);
                end(entry, Entry.State.FINISHED);
            } else if (!contained.contains(entry.offset)) {
                unlock(entry);
            }
        }
    }

    /** A lock ends without an attempt (rule Q14). */
    void unlock(Entry entry) {
        simulation.count(Situation.LOCK_WITHOUT_A_DELIVERY);
        locks.remove(entry.offset);
        applyLimit(entry);
    }

    /** Applies acknowledgements, and returns the entries as they are then. Null if they must be refused (rule Q16). */
    @Nullable List<Entry> acknowledge(String member, Map<Long, Acknowledgement.Type> types) {
        boolean refused =
                types.containsValue(Acknowledgement.Type.RENEW) && !settings().allowsRenewals();
        if (refused
                || !types.keySet().stream()
                        .map(locks::get)
                        .allMatch(lock -> lock != null && lock.member().equals(member))) {
            return null;
        }
        List<Entry> changed = new ArrayList<>();
        types.forEach((offset, type) -> {
            Entry entry = at(offset);
            switch (type) {
                case GAP, ACCEPT -> end(entry, Entry.State.FINISHED);
                case RELEASE -> failAttempt(entry);
                case REJECT -> {
                    entry.attempts++;
                    kill(entry, DeadCause.REJECTED);
                }
                case RENEW -> {
                    simulation.count(Situation.RENEWAL);
                    locks.computeIfPresent(
                            offset,
                            (same, lock) -> new Lock(
                                    member,
                                    lock.ticket(),
                                    broker.now().ms() + settings().lockMs(),
                                    isOnLastDelivery(entry)));
                }
            }
            if (type != Acknowledgement.Type.RENEW) {
                changed.add(entry.saved());
            }
        });
        return changed;
    }

    void failAttempt(Entry entry) {
        locks.remove(entry.offset);
        change++;
        long backoffMs =
                Math.min(settings().backoffMs() << entry.attempts++, settings().backoffMaxMs());
        if (backoffMs > 0) {
            entry.backoffMs = broker.now().ms() + backoffMs;
            entry.backoffWallMs = broker.now().wallMs() + backoffMs;
        }
        applyLimit(entry);
    }

    private void applyLimit(Entry entry) {
        if (entry.attempts >= settings().deliveryLimit()) {
            kill(entry, DeadCause.OUT_OF_ATTEMPTS);
        }
    }

    private void kill(Entry entry, DeadCause cause) {
        entry.cause = cause;
        end(entry, Entry.State.DEAD);
    }

    private void end(Entry entry, Entry.State state) {
        locks.remove(entry.offset);
        entry.state = state;
        entry.endedInChange = ++change;
        entry.endedMs = broker.now().ms();
    }

    @Override
    public String toString() {
        return broker + " " + partition + " epoch=" + share.leaderEpoch();
    }
}
