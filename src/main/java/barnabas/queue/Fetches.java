package barnabas.queue;

import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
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

    private final GroupContext group;
    private final SharePartitions partitions;
    private final ShareSessions sessions;
    private final Consumer<PendingShare> answer;
    private final Set<PendingShare> waiting = new LinkedHashSet<>();

    Fetches(GroupContext group, SharePartitions partitions, ShareSessions sessions, Consumer<PendingShare> answer) {
        this.group = group;
        this.partitions = partitions;
        this.sessions = sessions;
        this.answer = answer;
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /** Takes a request whose acknowledgements are confirmed (rule Q17). */
    void begin(PendingShare fetch) {
        waiting.add(fetch);
        lookAtAll(fetch);
        if (fetch.hasAcknowledgements()) {
            fetch.endBy(group.ms() + (fetch.expectsRecords() ? SCAN_WAIT_MS : 0));
        }
        endIfDone(fetch);
    }

    /** Offers a partition that has changed. */
    void offer(TopicIdPartition key) {
        List<PendingShare> asked = new ArrayList<>();
        for (PendingShare fetch : waiting) {
            if (fetch.session != null && fetch.session.has(key) && fetch.missingRecords() > 0) {
                fetch.beginLook();
                boolean mayHaveMore = lookAt(fetch, key);
                asked.add(fetch);
                if (!mayHaveMore) {
                    break;
                }
            }
        }
        asked.forEach(this::endIfDone);
    }

    /** Lets the fetches look again that have passed over partitions, and ends those whose time is over. */
    void review() {
        for (PendingShare fetch : List.copyOf(waiting)) {
            if (fetch.looksAgain) {
                lookAtAll(fetch);
            }
            endIfDone(fetch);
        }
    }

    private void lookAtAll(PendingShare fetch) {
        fetch.looksAgain = false;
        fetch.beginLook();
        if (fetch.session != null && fetch.missingRecords() > 0) {
            fetch.session.inTurns(key -> {
                lookAt(fetch, key);
                partitions.carryOn(key);
                return fetch.missingRecords() > 0;
            });
        }
    }

    /** Locks what a partition has for a fetch. Returns false if the next fetch would find nothing new there either. */
    private boolean lookAt(PendingShare fetch, TopicIdPartition key) {
        LogState log = partitions.look(key);
        Errors error = fetch.errorOf(key, log);
        if (error != Errors.NONE) {
            return refuse(fetch, key, error);
        }
        // Only a leader with a lease locks (rule Q13). If it gets none in time, the client should look for another.
        if (!log.ready()) {
            fetch.setFetched(key, Errors.NOT_LEADER_OR_FOLLOWER, List.of());
            fetch.looksAgain = true;
            group.wakeAt(group.ms() + LEASE_POLL_MS);
            return true;
        }
        fetch.setFetched(key, Errors.NONE, List.of());
        SharePartition partition = partitions.use(key, log);
        OpenPartition open = partition.open();
        if (open == null) {
            return false; // while the coordinator is away, there are no records and no error (rule Q3)
        }
        Locks.Locked locked = open.lock(fetch, sessions.count(key), log);
        if (locked.count() > 0) {
            fetch.add(partition, locked);
            return true;
        }
        return open.cannotReadLog() && refuse(fetch, key, Errors.KAFKA_STORAGE_ERROR);
    }

    private static boolean refuse(PendingShare fetch, TopicIdPartition key, Errors error) {
        fetch.setFetched(key, error, List.of());
        fetch.endBy(fetch.beganMs + ERROR_PAUSE_MS);
        return true;
    }

    void endIfDone(PendingShare fetch) {
        if ((!fetch.isEmpty() || group.hasCome(fetch.deadlineMs)) && waiting.remove(fetch)) {
            if (fetch.isEmpty() || fetch.session == null) {
                answer.accept(fetch);
            } else {
                fetch.session.lastDelivery = fetch;
                group.step.reads().add(fetch.toRead());
            }
        }
    }

    /** Answers a fetch with what was read for it (rule Q14). */
    void read(PendingShare fetch, List<Read.Found> found) {
        for (int index = 0; index < found.size(); index++) {
            Read.Part part = fetch.locked().get(index);
            Read.Found result = found.get(index);
            OpenPartition open = part.of().open();
            if (open != null) {
                List<ShareResponse.Delivered> delivered = open.locks.deliver(fetch.ticket, part.ranges(), result);
                boolean failed = result.failed() && delivered.isEmpty();
                fetch.setFetched(part.of().key(), failed ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE, delivered);
                if (!result.contained().equals(part.ranges())) {
                    partitions.markChanged(part.of().key());
                }
            }
        }
        answer.accept(fetch);
    }

    /** Ends the locks of a fetch whose response will never be sent (rule Q14). */
    void unlock(PendingShare fetch) {
        for (Read.Part part : fetch.locked()) {
            OpenPartition open = part.of().open();
            if (open != null) {
                open.locks.unlock(fetch.ticket, part.ranges());
                partitions.markChanged(part.of().key());
            }
        }
    }
}
