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
 * <p>The caller sets the time with {@link #advanceTime}, reports what has happened with any of the other methods, and
 * then carries out the {@link #step}. It does so again at {@link #nextTimerMs}, even if nothing has happened. Each
 * request has a unique number, its ticket, and gets exactly one response.
 */
public final class Deliveries {
    private final GroupContext context;
    private final SharePartitions partitions;
    private final ShareSessions sessions;
    private final Fetches fetches;
    private final Redeliveries redeliveries;
    private final Map<Long, PendingRequest> unanswered = new LinkedHashMap<>();
    /** Those whose acknowledgements are confirmed, and that have not tried to lock records yet. */
    private final ArrayDeque<PendingRequest> readyToFetch = new ArrayDeque<>();

    private boolean fetchesNeedRetry;

    public Deliveries(QueueHost host, QueueLimits limits, QueueSettings settings, Now now) {
        this.context = new GroupContext(host, limits, settings, now);
        this.partitions = new SharePartitions(context);
        this.sessions = new ShareSessions(host, this::saveToDetectReset);
        this.fetches = new Fetches(context, partitions, sessions, this::respond);
        this.redeliveries = new Redeliveries(context, partitions);
    }

    /** Sets the time, and ends the locks and waits that are over. */
    public void advanceTime(Now now) {
        boolean timerHasFired = context.advanceTime(now);
        if (timerHasFired) {
            partitions.onTimer(partition -> sessions.count(partition) > 0);
            redeliveries.expire();
            fetchesNeedRetry = true;
        }
    }

    /** Gives records to the fetches that can get some now, and returns all that the caller has to do. */
    public QueueStep step() {
        // The fetches that wait already come first.
        serveWaitingRequests();
        if (fetchesNeedRetry) {
            fetchesNeedRetry = false;
            fetches.retryAndExpire();
            serveWaitingRequests();
        }
        while (!readyToFetch.isEmpty()) {
            fetches.add(readyToFetch.removeFirst());
            serveWaitingRequests();
        }
        return context.takeStep();
    }

    private void serveWaitingRequests() {
        do {
            for (TopicIdPartition changed = partitions.pollChanged();
                    changed != null;
                    changed = partitions.pollChanged()) {
                redeliveries.onPartitionChanged(changed);
                fetches.onPartitionChanged(changed);
                partitions.startPendingWork(changed);
            }
        } while (fetches.retryOneHeldBack());
    }

    /** When {@link #advanceTime} has to be called next. */
    public long nextTimerMs() {
        return context.nextTimerMs();
    }

    /** Whether it holds nothing, so that it can be thrown away. */
    public boolean isEmpty() {
        return sessions.isEmpty() && partitions.isEmpty() && unanswered.isEmpty();
    }

    /** The settings apply to the running group. */
    public void configure(QueueSettings settings) {
        QueueSettings before = context.settings();
        if (!settings.equals(before)) {
            context.configure(settings);
            partitions.forEachOpen((partition, open) -> {
                open.onSettingsChanged(before);
                partitions.markChanged(partition);
            });
        }
    }

    // Clients

    public void handle(long ticket, ShareRequest request) {
        Outcome outcome = sessions.openOrContinue(request);
        ShareSession session = outcome.succeeded() ? sessions.find(request.member()) : null;
        PendingRequest pending = new PendingRequest(ticket, request, outcome, session, context.nowMs());
        if (session != null) {
            if (request.epoch() == ShareRequest.OPENS || request.epoch() == ShareRequest.CLOSES) {
                abortFetchesOf(request.member());
            }
            stopWaiting(session.replaceNewestTicket(ticket));
            request.acknowledgements()
                    .forEach((partition, batches) -> acknowledge(pending, partition, batches, request.mayRenew()));
            if (request.epoch() == ShareRequest.CLOSES) {
                close(session, SessionEnd.BY_MEMBER);
            }
        }
        unanswered.put(ticket, pending);
        countConfirmation(pending);
    }

    private void acknowledge(
            PendingRequest pending, TopicIdPartition partition, List<Acknowledgement.Batch> batches, boolean mayRenew) {
        Errors error = pending.errorOf(partition, partitions.syncWithLog(partition));
        Outcome outcome = error == Errors.NONE ? Acknowledgement.validate(batches, mayRenew) : new Outcome(error, null);
        OpenPartition open = partitions.findOpen(partition);
        if (!outcome.succeeded() || batches.isEmpty()) {
            pending.setAcknowledged(partition, outcome);
        } else if (open == null) {
            pending.setAcknowledged(
                    partition, Locks.notLocked(Acknowledgement.of(batches).get(0)));
        } else {
            pending.expectConfirmation();
            open.acknowledge(pending.member(), Acknowledgement.of(batches), result -> {
                pending.setAcknowledged(partition, result);
                countConfirmation(pending);
            });
            partitions.markChanged(partition);
        }
    }

    private void countConfirmation(PendingRequest pending) {
        if (pending.countConfirmation()) {
            readyToFetch.add(pending);
        }
    }

    private void respond(PendingRequest pending) {
        unanswered.remove(pending.ticket());
        context.step().responses().add(pending.toResponse(context.settings().lockMs()));
    }

    /** Its connection or its session has another request, so this one waits for records no longer (rule Q13). */
    public void stopWaiting(long ticket) {
        PendingRequest pending = unanswered.get(ticket);
        if (pending != null) {
            pending.shortenDeadlineTo(context.nowMs());
            fetches.tryComplete(pending);
        }
    }

    /** The response to a request of this member will not be sent, or was not. */
    public void cancel(long ticket, String member) {
        PendingRequest pending = unanswered.get(ticket);
        ShareSession session = sessions.find(member);
        Read answered = session == null ? null : session.newestRead();
        if (pending != null) {
            abort(pending);
        } else if (answered != null && answered.ticket() == ticket) {
            fetches.unlock(ticket, answered.parts());
        }
    }

    private void abort(PendingRequest pending) {
        pending.abort();
        fetches.unlock(pending.ticket(), pending.locked());
        fetches.tryComplete(pending);
    }

    private void abortFetchesOf(String member) {
        unanswered.values().stream()
                .filter(pending -> pending.member().equals(member))
                .toList()
                .forEach(this::abort);
    }

    /** Closes the sessions that this connection has opened (rule Q2). */
    public void onDisconnected(long connection, SessionEnd end) {
        for (ShareSession session : sessions.openedBy(connection)) {
            abortFetchesOf(session.member());
            close(session, end);
        }
    }

    private void close(ShareSession session, SessionEnd end) {
        sessions.close(session);
        partitions.forEachOpen((partition, open) -> {
            if (open.locks().releaseAll(session.member(), end)) {
                partitions.markChanged(partition);
            }
        });
    }

    /**
     * The group may have been reset while it had no members, and DROP may have been lost (rule Q8). A leader at the end
     * of the log would have nothing to save, and would never learn of that. The sessions of former members may
     * still be open.
     */
    private void saveToDetectReset(TopicIdPartition partition) {
        OpenPartition open = partitions.findOpen(partition);
        if (open != null) {
            open.saves().markChangedUrgently();
            partitions.markChanged(partition);
        }
    }

    // The results of a step

    public void onOpened(QueueStep.Open request, OpenedShare answer) {
        Errors error = partitions.onOpened(request.partition(), answer);
        if (error != Errors.NONE) {
            redeliveries.refuse(request.partition().topicIdPartition(), error);
        }
    }

    /** NONE if the save is committed, and FENCED_STATE_EPOCH if its token was refused. */
    public void onSaved(QueueStep.Save save, Errors result) {
        partitions.onSaved(save.partition(), result);
    }

    /**
     * Reports the dead letters that are written.
     *
     * @param count so many of the first records
     * @param failure why no more were written; null if the others only need another batch
     */
    public void onLettersWritten(QueueStep.Letters letters, int count, @Nullable String failure) {
        OpenPartition open = partitions.findOpen(letters.partition());
        if (open != null) {
            open.deadRecords().onWritten(letters.records().subList(0, count), failure);
            partitions.markChanged(letters.partition().topicIdPartition());
        }
    }

    public void onScanned(Scan scan, Scan.Result result) {
        partitions.syncWithLog(scan.partition().topicIdPartition());
        OpenPartition open = partitions.findOpen(scan.partition());
        if (open != null) {
            open.onScanned(scan, result);
            partitions.markChanged(scan.partition().topicIdPartition());
        }
        fetchesNeedRetry = true;
    }

    /**
     * Takes the result of a read, and answers its request in the next step.
     *
     * @param found one for each part
     */
    public void onRead(Read read, List<Read.Found> found) {
        fetches.onRead(Objects.requireNonNull(unanswered.get(read.ticket())), found);
    }

    // The broker, and other brokers

    /** A replica has changed since {@link QueueHost#log} returned its state. */
    public void onLogChanged(TopicIdPartition partition) {
        if (fetches.hasWaiting()) {
            partitions.markChanged(partition);
        }
    }

    /** A coordinator has announced itself, so another attempt to open or save may succeed (rule Q18). */
    public void onCoordinatorFound() {
        partitions.retryNow();
    }

    /** The state of these share partitions was replaced or deleted (rule Q8). */
    public void drop(Set<TopicIdPartition> replaced) {
        replaced.forEach(partitions::drop);
    }

    /** Makes finished records available again (rules Q31, Q42). A later step has the answer. */
    public void redeliver(long ticket, TopicIdPartition partition, RedeliveryRequest request) {
        redeliveries.add(ticket, partition, request);
    }

    /** Those of these share partitions that are open. */
    public Map<TopicIdPartition, QueueStatus> status(Set<TopicIdPartition> wanted) {
        Map<TopicIdPartition, QueueStatus> all = new HashMap<>();
        for (TopicIdPartition partition : wanted) {
            partitions.syncWithLog(partition);
            OpenPartition open = partitions.findOpen(partition);
            if (open != null) {
                all.put(partition, open.status());
            }
        }
        return all;
    }
}
