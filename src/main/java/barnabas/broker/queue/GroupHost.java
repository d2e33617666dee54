package barnabas.broker.queue;

import barnabas.model.TopicIdPartition;
import barnabas.partition.Replica;
import barnabas.queue.LogState;
import barnabas.queue.QueueHost;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** The broker, as the {@link Deliveries} of one group see it. Used by the group's actor only. */
final class GroupHost implements QueueHost {
    private record Watch(Replica replica, Replica.Waiting waiting) {}

    private final QueueContext context;
    private final BatchCache cache;
    private final AtomicInteger allSessions;
    private final Consumer<TopicIdPartition> onChange;
    private final Map<TopicIdPartition, Watch> watches = new HashMap<>();
    private int sessions;
    private long memoryBytes;

    /** @param onChange is called on another thread, and has to get {@link #endWatch} called */
    GroupHost(QueueContext context, BatchCache cache, AtomicInteger allSessions, Consumer<TopicIdPartition> onChange) {
        this.context = context;
        this.cache = cache;
        this.allSessions = allSessions;
        this.onChange = onChange;
    }

    @Override
    public LogState log(TopicIdPartition partition) {
        // A replica that closes wakes its readers, so one that is being watched is still the right one.
        Watch watch = watches.get(partition);
        Replica replica = watch != null ? watch.replica() : context.replica(partition);
        if (watch == null && replica != null) {
            // This comes BEFORE the state is read, so that no change is missed.
            watch = new Watch(replica, replica.awaitChange(() -> onChange.accept(partition)));
            watches.put(partition, watch);
        }
        LogState state = context.state(partition, replica);
        if (watch != null && state.error() != Errors.NONE) {
            // It may have closed before it was watched, and no fetch waits for a follower.
            watch.waiting().cancel();
            watches.remove(partition);
        }
        return state;
    }

    void endWatch(TopicIdPartition partition) {
        Watch watch = watches.remove(partition);
        if (watch != null) {
            watch.waiting().cancel(); // it may be newer than the one that has woken
        }
    }

    @Override
    public boolean tryOpenSession() {
        int max = context.configs().sessionsMax();
        boolean opened = allSessions.getAndUpdate(all -> Math.min(max, all + 1)) < max;
        sessions += opened ? 1 : 0;
        return opened;
    }

    @Override
    public void sessionClosed() {
        sessions--;
        allSessions.decrementAndGet();
    }

    @Override
    public boolean hasMemory() {
        return cache.hasMemoryForRecords();
    }

    @Override
    public void memoryChanged(long bytes) {
        memoryBytes += bytes;
        cache.addMemoryOfRecords(bytes);
    }

    /** Gives back all that the group has of the broker. */
    void close() {
        watches.values().forEach(watch -> watch.waiting().cancel());
        allSessions.addAndGet(-sessions);
        cache.addMemoryOfRecords(-memoryBytes);
    }
}
