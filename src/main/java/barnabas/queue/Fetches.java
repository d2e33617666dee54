package barnabas.queue;

import barnabas.model.LastDeliveryHint;
import barnabas.model.TopicIdPartition;
import barnabas.queue.LastDeliveries.Admission;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** Gives records to the waiting fetches of one group, in the order of their arrival (rule Q13). */
final class Fetches {
    /** Clients do not pause after the error of a partition, so the broker has to. */
    private static final long ERROR_PAUSE_MS = 25;

    /** A confirmation waits this long for records that are being scanned, and not at all for others. */
    private static final long SCAN_WAIT_MS = 10;

    /** Nothing reports that a leader has a lease again. */
    private static final long LEASE_POLL_MS = 20;

    private final GroupContext context;
    private final SharePartitions partitions;
    private final ShareSessions sessions;
    private final LastDeliveries lastDeliveries;
    private final Consumer<PendingRequest> respond;
    private final Set<PendingRequest> waiting = new LinkedHashSet<>();
    /** The waiting fetches that rule Q39 has kept from records, and what they were allowed then. */
    private final Map<PendingRequest, Admission> heldBack = new LinkedHashMap<>();

    Fetches(
            GroupContext context,
            SharePartitions partitions,
            ShareSessions sessions,
            Consumer<PendingRequest> respond) {
        this.context = context;
        this.partitions = partitions;
        this.sessions = sessions;
        this.lastDeliveries = new LastDeliveries(context, partitions);
        this.respond = respond;
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /** Takes a request whose acknowledgements are confirmed (rule Q17). */
    void add(PendingRequest fetch) {
        waiting.add(fetch);
        lockInAllPartitions(fetch);
        if (fetch.hasAcknowledgements()) {
            fetch.shortenDeadlineTo(context.nowMs() + (fetch.awaitsScan() ? SCAN_WAIT_MS : 0));
        }
        tryComplete(fetch);
    }

    void onPartitionChanged(TopicIdPartition partition) {
        List<PendingRequest> tried = new ArrayList<>();
        for (PendingRequest fetch : waiting) {
            ShareSession session = fetch.session();
            if (session != null && session.has(partition) && fetch.remainingRecords() > 0) {
                fetch.resetExpectedRecords();
                tried.add(fetch);
                boolean mayHaveMore = lockInPartition(fetch, session, partition);
                if (!mayHaveMore) {
                    break;
                }
            }
        }
        tried.forEach(this::tryComplete);
    }

    /** Retries the fetches that have skipped partitions, and completes those whose time is over. */
    void retryAndExpire() {
        for (PendingRequest fetch : List.copyOf(waiting)) {
            if (fetch.needsRetry()) {
                lockInAllPartitions(fetch);
            }
            tryComplete(fetch);
        }
    }

    /** Retries the first fetch for which rule Q39 now decides otherwise. Returns false if there is none. */
    boolean retryOneHeldBack() {
        for (Map.Entry<PendingRequest, Admission> held : heldBack.entrySet()) {
            PendingRequest fetch = held.getKey();
            if (lastDeliveries.admission(fetch, Objects.requireNonNull(fetch.session())) != held.getValue()) {
                lockInAllPartitions(fetch);
                tryComplete(fetch);
                return true;
            }
        }
        return false;
    }

    private void lockInAllPartitions(PendingRequest fetch) {
        heldBack.remove(fetch);
        fetch.setNeedsRetry(false);
        fetch.setHint(LastDeliveryHint.NONE);
        fetch.resetExpectedRecords();
        ShareSession session = fetch.session();
        if (session != null && fetch.remainingRecords() > 0) {
            lastDeliveries.onFetch(fetch, session);
            session.visitRoundRobin(partition -> {
                lockInPartition(fetch, session, partition);
                partitions.startPendingWork(partition);
                return fetch.remainingRecords() > 0;
            });
        }
    }

    /** Returns false if the next fetch would find nothing new in the partition either. */
    private boolean lockInPartition(PendingRequest fetch, ShareSession session, TopicIdPartition partition) {
        LogState log = partitions.syncWithLog(partition);
        Errors error = fetch.errorOf(partition, log);
        if (error == Errors.UNKNOWN_TOPIC_ID && session.hasSeenTopic(partition.topicId())) {
            // After an error, the client would ask for the deleted topic, and that creates it again (rule Q3).
            fetch.setFetched(partition, Errors.NONE, List.of());
            return true;
        }
        if (error != Errors.NONE) {
            refuse(fetch, partition, error);
            return true;
        }
        session.markTopicSeen(partition.topicId());
        // Only a leader with a lease locks (rule Q13). If it gets none in time, the client should look for another.
        if (!log.canServe()) {
            fetch.setFetched(partition, Errors.NOT_LEADER_OR_FOLLOWER, List.of());
            fetch.setNeedsRetry(true);
            context.setTimer(context.nowMs() + LEASE_POLL_MS);
            return true;
        }
        // While the coordinator is away, there are no records and no error (rule Q3).
        fetch.setFetched(partition, Errors.NONE, List.of());
        OpenPartition open = partitions.findOrBeginOpening(partition, log);
        return open != null && lockAdmitted(fetch, session, open, log);
    }

    /** Returns the same as {@link #lockInPartition}. */
    private boolean lockAdmitted(PendingRequest fetch, ShareSession session, OpenPartition open, LogState log) {
        TopicIdPartition partition = open.ref().topicIdPartition();
        List<OffsetRange> locked = lastDeliveries.admission(fetch, session) == Admission.ANYTHING
                ? open.lockLastDelivery(fetch)
                : List.of();
        if (open.canLockLastDelivery()) {
            lastDeliveries.onSkipped(fetch, session, partition);
        }
        // Each of the two steps above may have changed the admission.
        Admission admission = lastDeliveries.admission(fetch, session);
        if (admission != Admission.NOTHING && !fetch.wantsOnlyLastDelivery()) {
            locked = open.lock(fetch, sessions.count(partition), log);
        }
        if (!locked.isEmpty()) {
            fetch.addLocked(open.ref(), locked);
        } else if (open.cannotReadLog()) {
            refuse(fetch, partition, Errors.KAFKA_STORAGE_ERROR);
        } else if (admission == Admission.NOTHING) {
            heldBack.put(fetch, admission);
        } else if (open.canLockLastDelivery()) {
            heldBack.putIfAbsent(fetch, admission);
        } else {
            return fetch.wantsOnlyLastDelivery();
        }
        return true;
    }

    private static void refuse(PendingRequest fetch, TopicIdPartition partition, Errors error) {
        fetch.setFetched(partition, error, List.of());
        fetch.shortenDeadlineTo(fetch.beganMs() + ERROR_PAUSE_MS);
    }

    /** Ends the wait of a fetch that has records, or whose time is over. */
    void tryComplete(PendingRequest fetch) {
        if ((fetch.hasRecords() || context.isDueElseSetTimer(fetch.deadlineMs())) && waiting.remove(fetch)) {
            heldBack.remove(fetch);
            if (fetch.hasRecords()) {
                Read read = fetch.toRead();
                Objects.requireNonNull(fetch.session()).setNewestRead(read);
                context.step().reads().add(read);
            } else {
                respond.accept(fetch);
            }
        }
    }

    /** Answers a fetch with what was read for it (rule Q14). */
    void onRead(PendingRequest fetch, List<Read.Found> found) {
        for (int index = 0; index < found.size(); index++) {
            Read.Part part = fetch.locked().get(index);
            Read.Found result = found.get(index);
            OpenPartition open = partitions.findOpen(part.partition());
            if (open != null) {
                TopicIdPartition partition = part.partition().topicIdPartition();
                List<ShareResponse.Delivered> delivered =
                        open.locks().keepLocksInResponse(fetch.ticket(), part.ranges(), result);
                boolean failed = result.failed() && delivered.isEmpty();
                fetch.setFetched(partition, failed ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE, delivered);
                if (!result.inResponse().equals(part.ranges())) {
                    partitions.markChanged(partition);
                }
            }
        }
        respond.accept(fetch);
    }

    /** Ends the locks of a fetch whose response will never be sent (rule Q14). */
    void unlock(long ticket, List<Read.Part> locked) {
        for (Read.Part part : locked) {
            OpenPartition open = partitions.findOpen(part.partition());
            if (open != null) {
                open.locks().unlock(ticket, part.ranges());
                partitions.markChanged(part.partition().topicIdPartition());
            }
        }
    }
}
