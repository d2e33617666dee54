package barnabas.queue;

import barnabas.model.OpenedShare;
import barnabas.model.TopicIdPartition;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The share partitions of one group on this broker. They follow the epochs of the replicas (rules Q11, Q21). */
final class SharePartitions {
    private final GroupContext context;
    private final Map<TopicIdPartition, SharePartition> current = new LinkedHashMap<>();
    /** Of dropped share partitions, while acknowledgements wait for a save that is in flight. */
    private final Map<SharePartitionRef, Saves> lastSaves = new LinkedHashMap<>();
    /** Those that may have work to begin, or records for waiting fetches. */
    private final Set<TopicIdPartition> changed = new LinkedHashSet<>();

    SharePartitions(GroupContext context) {
        this.context = context;
    }

    boolean isEmpty() {
        return current.isEmpty() && lastSaves.isEmpty();
    }

    void forEachOpen(BiConsumer<TopicIdPartition, OpenPartition> action) {
        current.forEach((partition, share) -> {
            OpenPartition open = share.ifOpen();
            if (open != null) {
                action.accept(partition, open);
            }
        });
    }

    @Nullable OpenPartition findOpen(TopicIdPartition partition) {
        SharePartition share = current.get(partition);
        return share == null ? null : share.ifOpen();
    }

    /** Null also if the share partition was dropped, and has been opened anew. */
    @Nullable OpenPartition findOpen(SharePartitionRef ref) {
        OpenPartition open = findOpen(ref.topicIdPartition());
        return open != null && open.ref().equals(ref) ? open : null;
    }

    /**
     * Null until the coordinator has answered (rule Q11).
     *
     * @param log from {@link #syncWithLog}, and ready
     */
    @Nullable OpenPartition findOrBeginOpening(TopicIdPartition partition, LogState log) {
        SharePartition share =
                current.computeIfAbsent(partition, absent -> new SharePartition(context, partition, log));
        share.markUsed();
        share.sendOpenIfDue();
        return share.ifOpen();
    }

    void markChanged(TopicIdPartition partition) {
        changed.add(partition);
    }

    @Nullable TopicIdPartition pollChanged() {
        TopicIdPartition partition =
                changed.isEmpty() ? null : changed.iterator().next();
        changed.remove(partition);
        return partition;
    }

    /** Lets the share partition follow the epoch and the log start of its replica, and returns the replica's state. */
    LogState syncWithLog(TopicIdPartition partition) {
        LogState log = context.host().log(partition);
        SharePartition share = current.get(partition);
        OpenPartition open = share == null ? null : share.ifOpen();
        if (share != null
                && (log.error() != Errors.NONE
                        || log.leaderEpoch() != share.ref().leaderEpoch())) {
            drop(partition);
        } else if (open != null) {
            open.followLogStart(log.earliestOffset());
        }
        return log;
    }

    /** Returns why it has not opened. NONE also if it was dropped meanwhile. */
    Errors onOpened(SharePartitionRef ref, OpenedShare answer) {
        LogState log = syncWithLog(ref.topicIdPartition());
        changed.add(ref.topicIdPartition());
        SharePartition share = current.get(ref.topicIdPartition());
        return share != null && share.ref().equals(ref) ? share.onOpened(answer, log) : Errors.NONE;
    }

    void onSaved(SharePartitionRef ref, Errors result) {
        Saves ofDropped = lastSaves.remove(ref);
        OpenPartition open = findOpen(ref);
        if (ofDropped != null) {
            ofDropped.onResult(result);
            ofDropped.refuseUnsent();
        } else if (open != null) {
            open.onSaved(result);
            changed.add(ref.topicIdPartition());
            if (result == Errors.FENCED_STATE_EPOCH) {
                drop(ref.topicIdPartition()); // the next fetch opens it anew (rule Q18)
            }
        }
    }

    void retryNow() {
        current.values().forEach(SharePartition::retryNow);
        changed.addAll(current.keySet());
    }

    void drop(TopicIdPartition partition) {
        OpenPartition open = findOpen(partition);
        if (current.remove(partition) != null) {
            changed.add(partition);
        }
        if (open != null) {
            open.close();
            if (open.saves().hasWaiters()) {
                lastSaves.put(open.ref(), open.saves());
            }
        }
    }

    void startPendingWork(TopicIdPartition partition) {
        OpenPartition open = findOpen(partition);
        if (open != null) {
            open.startPendingWork();
        }
    }

    /** Ends the locks, back-offs and waits whose time is over, and drops unused share partitions. */
    void onTimer(Predicate<TopicIdPartition> hasSession) {
        for (SharePartition share : List.copyOf(current.values())) {
            TopicIdPartition partition = share.ref().topicIdPartition();
            syncWithLog(partition);
            OpenPartition open = findOpen(partition);
            if (open != null) {
                open.locks().expire();
                open.saves().expireWaiters();
            }
            if (hasSession.test(partition)) {
                share.markUsed();
            } else if (share.isUnused()) {
                drop(partition);
            }
            changed.add(partition);
        }
        // This comes last, so that it includes those that were dropped just now.
        lastSaves.values().forEach(Saves::expireWaiters);
    }
}
