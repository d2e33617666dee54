package barnabas.queue;

import barnabas.model.OpenedShare;
import barnabas.model.Outcome;
import barnabas.model.TopicIdPartition;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Decides for one share group on one broker: its sessions, its requests and its share partitions. No actor, clock or
 * file: tests drive it.
 *
 * <p>The caller sets the time with {@link #at}, reports what has happened with any of the other methods, and then
 * carries out the {@link #step}. It does so again at {@link #wakeMs}, even if nothing has happened. Each request gets
 * exactly one response.
 */
public final class Deliveries {
    /** The longest time between two looks at all share partitions. */
    private static final long TICK_MS = 1000;

    private final GroupContext group;
    private final SharePartitions partitions;
    private final ShareSessions sessions;
    private final Fetches fetches;
    private final Redeliveries redeliveries;
    private final Map<Long, PendingShare> pending = new LinkedHashMap<>();

    /** Those whose acknowledgements are confirmed, and that have not looked for records yet. */
    private final ArrayDeque<PendingShare> confirmed = new ArrayDeque<>();

    private boolean needsReview;

    public Deliveries(QueueHost host, QueueLimits limits, QueueSettings settings, Now now) {
        this.group = new GroupContext(host, limits, settings, now);
        this.partitions = new SharePartitions(group);
        this.sessions = new ShareSessions(host, this::checkToken);
        this.fetches = new Fetches(group, partitions, sessions, this::answer);
        this.redeliveries = new Redeliveries(group, partitions);
        group.wakeAt(now.ms() + TICK_MS);
    }

    /** Sets the time, and ends the locks and waits that are over. */
    public void at(Now now) {
        group.now = now;
        if (now.ms() >= group.wakeMs) {
            group.wakeMs = now.ms() + TICK_MS;
            partitions.tick(key -> sessions.count(key) > 0);
            redeliveries.expire();
            needsReview = true;
        }
    }

    /** Gives records to the fetches that can get some now, and returns all that the caller has to do. */
    public QueueStep step() {
        // The fetches that wait already come first.
        serveChanged();
        if (needsReview) {
            needsReview = false;
            fetches.review();
        }
        for (serveChanged(); !confirmed.isEmpty(); serveChanged()) {
            fetches.begin(confirmed.removeFirst());
        }
        QueueStep step = group.step;
        group.step = QueueStep.empty();
        return step;
    }

    private void serveChanged() {
        for (TopicIdPartition key = partitions.pollChanged(); key != null; key = partitions.pollChanged()) {
            redeliveries.offer(key);
            fetches.offer(key);
            partitions.carryOn(key);
        }
    }

    /** When {@link #at} has to be called next. */
    public long wakeMs() {
        return group.wakeMs;
    }

    /** Whether it holds nothing, so that it can be thrown away. */
    public boolean isEmpty() {
        return sessions.isEmpty() && partitions.isEmpty() && pending.isEmpty();
    }

    /** The settings apply to the running group. */
    public void configure(QueueSettings settings) {
        QueueSettings before = group.settings;
        group.settings = settings;
        for (SharePartition partition : partitions.all()) {
            OpenPartition open = partition.open();
            if (open != null && !settings.equals(before)) {
                open.settingsChanged(before);
                partitions.markChanged(partition.key());
            }
        }
    }

    // Clients

    /** Handles a request. Tickets must differ. */
    public void handle(long ticket, ShareRequest request) {
        Outcome outcome = sessions.advance(request);
        ShareSession session = outcome.succeeded() ? sessions.of(request.member()) : null;
        PendingShare share = new PendingShare(ticket, request, outcome, session, group.ms());
        if (session != null && request.epoch() <= ShareRequest.OPENS) {
            endFetchesOf(request.member());
        }
        pending.put(ticket, share);
        share.unconfirmed = 1;
        if (session != null) {
            request.acknowledgements().forEach((key, batches) -> acknowledge(share, request, key, batches));
        }
        if (session != null && request.epoch() == ShareRequest.CLOSES) {
            close(session);
        }
        countConfirmation(share);
    }

    private void acknowledge(
            PendingShare share, ShareRequest request, TopicIdPartition key, List<Acknowledgement.Batch> batches) {
        Errors error = share.errorOf(key, partitions.look(key));
        Outcome outcome =
                error == Errors.NONE ? Acknowledgement.validate(batches, request.mayRenew()) : new Outcome(error, null);
        OpenPartition open = partitions.open(key);
        if (!outcome.succeeded()) {
            share.setAcknowledged(key, outcome);
        } else if (batches.isEmpty()) {
            share.setAcknowledged(key, Outcome.DONE);
        } else if (open == null) {
            share.setAcknowledged(
                    key, Locks.notLocked(Acknowledgement.of(batches).get(0)));
        } else {
            share.unconfirmed++;
            open.locks.acknowledge(request.member(), Acknowledgement.of(batches), result -> {
                share.setAcknowledged(key, result);
                countConfirmation(share);
            });
            partitions.markChanged(key);
        }
    }

    private void countConfirmation(PendingShare share) {
        if (--share.unconfirmed == 0) {
            confirmed.add(share);
        }
    }

    private void answer(PendingShare share) {
        pending.remove(share.ticket);
        group.step.responses().add(share.toResponse(group.settings.lockMs()));
    }

    /** The connection has sent another request, so this one does not wait for records any longer (rule Q13). */
    public void hurry(long ticket) {
        PendingShare share = pending.get(ticket);
        if (share != null) {
            share.endBy(group.ms());
            fetches.endIfDone(share);
        }
    }

    /** The response to a request of this member will not be sent, or was not. */
    public void cancel(long ticket, String member) {
        ShareSession session = sessions.of(member);
        PendingShare share = pending.get(ticket);
        if (share != null) {
            giveUp(share);
        } else if (session != null && session.lastDelivery != null && session.lastDelivery.ticket == ticket) {
            fetches.unlock(session.lastDelivery);
        }
    }

    private void giveUp(PendingShare share) {
        share.giveUp();
        fetches.unlock(share);
        fetches.endIfDone(share);
    }

    private void endFetchesOf(String member) {
        pending.values().stream()
                .filter(share -> share.member().equals(member))
                .toList()
                .forEach(this::giveUp);
    }

    /** Closes the sessions of a connection that has ended (rule Q2). */
    public void disconnected(long connection) {
        for (ShareSession session : sessions.on(connection)) {
            endFetchesOf(session.member);
            close(session);
        }
    }

    private void close(ShareSession session) {
        sessions.close(session);
        for (SharePartition partition : partitions.all()) {
            OpenPartition open = partition.open();
            if (open != null && open.locks.releaseAll(session.member)) {
                partitions.markChanged(partition.key());
            }
        }
    }

    /**
     * The group may have been reset while it had no members, and DROP may have been lost (rule Q8). A leader at the end
     * of the log would have nothing to save, and would never learn of that. The sessions of former members may
     * still be open.
     */
    private void checkToken(TopicIdPartition key) {
        OpenPartition open = partitions.open(key);
        if (open != null) {
            open.saves.urgentChange();
            partitions.markChanged(key);
        }
    }

    // The results of a step

    public void opened(QueueStep.Open open, OpenedShare answer) {
        Errors error = partitions.opened(open.of(), answer);
        if (error != Errors.NONE) {
            redeliveries.refuse(open.of().key(), error);
        }
    }

    /** NONE if the save is committed, and FENCED_STATE_EPOCH if its token was refused. */
    public void saved(QueueStep.Save save, Errors result) {
        partitions.saved(save.of(), result);
    }

    /**
     * Reports the dead letters that are written.
     *
     * @param count so many of the first records
     * @param failure why no more were written; null if the others only need another batch
     */
    public void written(QueueStep.Letters letters, int count, @Nullable String failure) {
        OpenPartition open = letters.of().open();
        if (open != null) {
            open.dead.written(letters.records().subList(0, count), failure);
            partitions.markChanged(letters.of().key());
        }
    }

    public void scanned(Scan scan, Scan.Result result) {
        partitions.look(scan.of().key());
        OpenPartition open = scan.of().open();
        if (open != null) {
            open.scanned(scan, result);
            partitions.markChanged(scan.of().key());
        }
        needsReview = true;
    }

    /**
     * Takes the result of a read, and answers its request in the next step.
     *
     * @param found one for each part
     */
    public void read(Read read, List<Read.Found> found) {
        fetches.read(Objects.requireNonNull(pending.get(read.ticket())), found);
    }

    // The broker, and other brokers

    /** A replica has changed since {@link QueueHost#log} looked at it. */
    public void logChanged(TopicIdPartition key) {
        if (fetches.hasWaiting()) {
            partitions.markChanged(key);
        }
    }

    /** A coordinator has announced itself, so another attempt to open or save may succeed (rule Q18). */
    public void coordinatorFound() {
        for (SharePartition partition : partitions.all()) {
            partition.retryNow();
            partitions.markChanged(partition.key());
        }
    }

    /** The state of these share partitions was replaced or deleted (rule Q8). */
    public void drop(Set<TopicIdPartition> keys) {
        keys.forEach(partitions::drop);
    }

    /** Makes finished records available again (rule Q31). A later step has the answer. */
    public void redeliver(long ticket, TopicIdPartition key, List<Long> offsets) {
        redeliveries.add(ticket, key, offsets);
    }

    /** Those of these share partitions that are open. */
    public Map<TopicIdPartition, QueueStatus> status(Set<TopicIdPartition> keys) {
        Map<TopicIdPartition, QueueStatus> all = new HashMap<>();
        for (TopicIdPartition key : keys) {
            partitions.look(key);
            OpenPartition open = partitions.open(key);
            if (open != null) {
                all.put(key, open.status());
            }
        }
        return all;
    }
}
