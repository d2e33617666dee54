package barnabas.queue;

import barnabas.model.OpenedShare;
import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The share partitions of one group on this broker. They follow the epochs of the replicas (rules Q11, Q21). */
final class SharePartitions {
    private final GroupContext group;
    private final Map<TopicIdPartition, SharePartition> current = new LinkedHashMap<>();

    /** Dropped, but a save is under way for which acknowledgements wait. */
    private final List<SharePartition> closing = new ArrayList<>();

    /** Those that may have work to begin, or records for waiting fetches. */
    private final Set<TopicIdPartition> changed = new LinkedHashSet<>();

    SharePartitions(GroupContext group) {
        this.group = group;
    }

    boolean isEmpty() {
        return current.isEmpty() && closing.isEmpty();
    }

    Collection<SharePartition> all() {
        return current.values();
    }

    @Nullable OpenPartition open(TopicIdPartition key) {
        SharePartition partition = current.get(key);
        return partition == null ? null : partition.open();
    }

    void markChanged(TopicIdPartition key) {
        changed.add(key);
    }

    @Nullable TopicIdPartition pollChanged() {
        TopicIdPartition key = changed.isEmpty() ? null : changed.iterator().next();
        changed.remove(key);
        return key;
    }

    /** Looks at the replica, and lets the share partition follow its epoch and its log start. */
    LogState look(TopicIdPartition key) {
        LogState log = group.host.log(key);
        SharePartition partition = current.get(key);
        OpenPartition open = partition == null ? null : partition.open();
        if (partition != null && (log.error() != Errors.NONE || log.leaderEpoch() != partition.leaderEpoch())) {
            drop(key);
        } else if (open != null) {
            open.followLogStart(log.earliest());
        }
        return log;
    }

    /**
     * The share partition for somebody who needs its records. It is opened if necessary (rule Q11).
     *
     * @param log from {@link #look}, and ready
     */
    SharePartition use(TopicIdPartition key, LogState log) {
        SharePartition partition = current.get(key);
        if (partition == null) {
            partition = new SharePartition(group, key, log);
            current.put(key, partition);
        }
        partition.markUsed();
        partition.askToOpen();
        return partition;
    }

    /** Returns the error if it has not opened. */
    Errors opened(SharePartition partition, OpenedShare answer) {
        LogState log = look(partition.key());
        changed.add(partition.key());
        return partition.isDropped() ? Errors.NONE : partition.opened(answer, log);
    }

    void saved(SharePartition partition, Errors result) {
        OpenPartition open = partition.open();
        Saves saves = Objects.requireNonNull(partition.saves());
        if (result != Errors.NONE) {
            saves.failed();
        } else if (open != null) {
            open.saved();
        } else {
            saves.committed();
        }
        if (open == null) {
            saves.refuseUnsent();
            closing.remove(partition);
        } else if (result == Errors.FENCED_STATE_EPOCH) {
            drop(partition.key()); // the next fetch opens it anew (rule Q18)
        } else {
            changed.add(partition.key());
        }
    }

    void drop(TopicIdPartition key) {
        SharePartition partition = current.remove(key);
        if (partition != null) {
            partition.drop();
            Saves saves = partition.saves();
            if (saves != null && saves.hasWaiters()) {
                closing.add(partition);
            }
            changed.add(key);
        }
    }

    void carryOn(TopicIdPartition key) {
        OpenPartition open = open(key);
        if (open != null) {
            open.carryOn();
        }
    }

    /** Ends what has waited long enough. */
    void tick(Predicate<TopicIdPartition> hasSession) {

        for (SharePartition partition : List.copyOf(current.values())) {
            look(partition.key());
            OpenPartition open = partition.open();
            if (open != null) {
                open.locks.expire();
                open.saves.expireWaiters();
            }
            if (hasSession.test(partition.key())) {
                partition.markUsed();
            } else if (partition.isIdle()) {
                drop(partition.key());
            }
            changed.add(partition.key());
        }
        // This comes last, so that it includes those that were dropped just now.
        closing.forEach(partition -> Objects.requireNonNull(partition.saves()).expireWaiters());
    }
}
