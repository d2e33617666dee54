package barnabas.coordinator;

import akka.actor.typed.ActorRef;
import barnabas.model.PartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/** The running coordinators of this broker, by their partitions of internal topics. Thread-safe. */
public final class RunningCoordinators {
    private final ConcurrentMap<PartitionId, ActorRef<PartitionCoordinator.Command>> running =
            new ConcurrentHashMap<>();

    void started(PartitionId partition, ActorRef<PartitionCoordinator.Command> coordinator) {
        running.put(partition, coordinator);
    }

    /** Removes this coordinator, but not a later one of the same partition. */
    void ended(PartitionId partition, ActorRef<PartitionCoordinator.Command> coordinator) {
        running.remove(partition, coordinator);
    }

    /** The partitions that have a coordinator on this broker. */
    public Set<PartitionId> partitions() {
        return Set.copyOf(running.keySet());
    }

    List<ActorRef<PartitionCoordinator.Command>> all(String topic) {
        List<ActorRef<PartitionCoordinator.Command>> all = new ArrayList<>();
        running.forEach((partition, coordinator) -> {
            if (partition.topic().equals(topic)) {
                all.add(coordinator);
            }
        });
        return all;
    }

    @Nullable ActorRef<PartitionCoordinator.Command> find(PartitionId partition) {
        return running.get(partition);
    }

    /** Stops the coordinator of a partition that has no replica here any more. */
    public void stop(PartitionId partition) {
        ActorRef<PartitionCoordinator.Command> coordinator = find(partition);
        if (coordinator != null) {
            coordinator.tell(new PartitionCoordinator.Stop());
        }
    }
}
