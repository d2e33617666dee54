package barnabas.simulation.queue;

import static barnabas.simulation.queue.Invariants.require;

import barnabas.model.ShareStatus;
import barnabas.queue.Now;
import barnabas.queue.QueueSettings;
import barnabas.queue.QueueStatus;
import barnabas.queue.Span;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Finds a fetch that waits at one broker although a partition has a record for it. */
final class WaitCheck {
    /** Longer than the leader's pause after a scan that got nowhere, and than that between two looks for its lease. */
    static final long INTERVAL_MS = 70;

    /** After failed saves, with a doubted clock or without memory, the leader tries again within a second. */
    private static final long RETRY_MS = 1010;

    private final Simulation simulation;
    private final Broker broker;
    private final Partition partition;
    private int workUnderWay;
    private long excusedUntilMs;

    /** The fetch that has waited at the last look, if nothing has happened since. */
    private long waiting = -1;

    private @Nullable String suspicion;

    WaitCheck(Simulation simulation, Broker broker, Partition partition) {
        this.simulation = simulation;
        this.broker = broker;
        this.partition = partition;
    }

    void workBegins() {
        workUnderWay++;
        waiting = -1;
    }

    void workEnds() {
        workUnderWay--;
    }

    void excuse() {
        excusedUntilMs = simulation.world.nowMs() + RETRY_MS;
    }

    void look(BrokerModel models) {
        long ticket = models.requests.waitingFor(partition.key).orElse(-1);
        boolean isQuiet = workUnderWay == 0
                && simulation.world.nowMs() > excusedUntilMs
                && partition.stateAt(broker).canServe();
        String found =
                isQuiet && ticket >= 0 && ticket == waiting ? whatIsLeftUndone(models.current(partition.key)) : null;
        require(
                found == null || !found.equals(suspicion),
                "QI8: a fetch waits although",
                String.valueOf(found),
                broker,
                partition);
        suspicion = found;
        waiting = isQuiet ? ticket : -1;
    }

    private @Nullable String whatIsLeftUndone(@Nullable ShareModel model) {
        simulation.count(Situation.WAIT_JUDGED);
        QueueStatus status = broker.status(partition);
        if (model == null || status == null) {
            return "nothing opens the share partition";
        }
        if (model.locks.size() >= model.settings().locksMax()) {
            return null;
        }
        ShareStatus.Records records = status.records();
        int openMax = broker.hasAllMemory() ? simulation.limits.openMax() : simulation.limits.openMaxWithoutMemory();
        boolean hasRoom = records.unfinished() - records.delayed() < openMax;
        for (long offset = partition.log.start(); offset < records.cursor(); offset++) {
            Entry entry = model.at(offset);
            if (isReady(model, entry)
                    && (entry.isOpen || !partition.log.at(offset).hasTime() || (hasRoom && isDue(offset)))) {
                return entry + " is ready";
            }
        }
        long delayedMax = Math.min(simulation.limits.delayedMax(), broker.hasAllMemory() ? Long.MAX_VALUE : openMax);
        boolean mayMove = hasRoom && records.delayed() < delayedMax && cursorMayPass(records.cursor());
        return mayMove ? "the cursor could pass " + records.cursor() : null;
    }

    private boolean isReady(ShareModel model, Entry entry) {
        // The model has not seen all that the cursor has passed.
        boolean mayBeSkipped = partition.log.at(entry.offset).isAborted() && !entry.isOpen;
        return entry.isUnfinished()
                && !partition.log.isGone(entry.offset)
                && !mayBeSkipped
                && !model.locks.containsKey(entry.offset)
                && entry.backoffMs < simulation.world.nowMs()
                && !(model.settings().keyOrder() && mayWaitForKey(model, entry));
    }

    /** The leader may know the keys of records that have left the log. */
    private boolean mayWaitForKey(ShareModel model, Entry entry) {
        long key = partition.log.at(entry.offset).key;
        return key != Span.NO_KEY
                && LongStream.range(0, partition.log.end())
                        .filter(offset -> partition.log.at(offset).key == key)
                        .anyMatch(offset -> model.locks.containsKey(offset)
                                || (offset < entry.offset
                                        && offset >= partition.log.start()
                                        && model.at(offset).isUnfinished()));
    }

    private boolean isDue(long offset) {
        return !broker.settings().delayHeaders() || hasCome(partition.log.at(offset).dueMs);
    }

    private boolean cursorMayPass(long offset) {
        QueueSettings settings = broker.settings();
        return offset < partition.stateAt(broker).readableEnd(settings)
                && (!partition.log.at(offset).hasTime() || isDue(offset))
                && (settings.delayMs() == 0 || hasCome(partition.log.at(offset).timestamp + settings.delayMs()));
    }

    private boolean hasCome(long wallMs) {
        Now now = broker.clock();
        return now.trusted() && now.wallMs() > wallMs;
    }
}
