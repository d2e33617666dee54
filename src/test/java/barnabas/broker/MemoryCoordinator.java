package barnabas.broker;

import akka.actor.typed.Behavior;
import barnabas.coordinator.GroupCoordinator;
import barnabas.coordinator.GroupCoordinators;
import barnabas.coordinator.PartitionCoordinator;
import barnabas.events.Events;
import barnabas.group.GroupSettings;
import barnabas.model.PartitionId;
import barnabas.partition.MemoryReplica;
import barnabas.partition.TransactionCoordination;
import java.time.Clock;

/** A group coordinator that stores its groups in a {@link MemoryReplica}. */
public final class MemoryCoordinator {
    private MemoryCoordinator() {}

    /** Opens a replica of the partition, which it leads at once, and returns the coordinator beside it. */
    public static Behavior<PartitionCoordinator.Command> create(
            PartitionId partition,
            GroupSettings settings,
            GroupCoordinators coordinators,
            MetadataCache metadata,
            ReplicaDirectory replicas) {
        return create(partition, settings, coordinators, metadata, replicas, TransactionCoordination.NONE);
    }

    /** The same with coordinators of transactions. */
    public static Behavior<PartitionCoordinator.Command> create(
            PartitionId partition,
            GroupSettings settings,
            GroupCoordinators coordinators,
            MetadataCache metadata,
            ReplicaDirectory replicas,
            TransactionCoordination transactions) {
        MemoryReplica log = new MemoryReplica(partition.topicPartition(), partition.topicId());
        replicas.opened(log);
        return GroupCoordinator.create(
                partition,
                () -> log,
                new GroupCoordinator.Parts(
                        coordinators,
                        settings,
                        Clock.systemUTC()::instant,
                        System::nanoTime,
                        metadata::image,
                        Events.NONE,
                        transactions));
    }
}
