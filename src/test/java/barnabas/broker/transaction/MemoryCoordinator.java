package barnabas.broker.transaction;

import akka.actor.typed.Behavior;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.coordinator.CoordinatorKinds;
import barnabas.coordinator.PartitionCoordinator;
import barnabas.coordinator.RunningCoordinators;
import barnabas.coordinator.group.ActiveGroups;
import barnabas.events.Events;
import barnabas.group.GroupSettings;
import barnabas.model.PartitionId;
import barnabas.partition.MemoryReplica;
import barnabas.partition.TransactionCoordination;
import java.time.Instant;
import java.util.Map;

/** A group coordinator that stores its groups in a {@link MemoryReplica}. */
public final class MemoryCoordinator {
    private MemoryCoordinator() {}

    /** Opens a replica of the partition, which it leads at once, and returns the coordinator beside it. */
    public static Behavior<PartitionCoordinator.Command> create(
            PartitionId partition,
            GroupSettings settings,
            RunningCoordinators running,
            MetadataCache metadata,
            ReplicaDirectory replicas) {
        return create(partition, settings, running, metadata, replicas, TransactionCoordination.NONE);
    }

    /** The same with coordinators of transactions. */
    public static Behavior<PartitionCoordinator.Command> create(
            PartitionId partition,
            GroupSettings settings,
            RunningCoordinators running,
            MetadataCache metadata,
            ReplicaDirectory replicas,
            TransactionCoordination transactions) {
        MemoryReplica log = new MemoryReplica(partition.topicPartition(), partition.topicId());
        replicas.opened(log);
        ActiveGroups.Parts groups = new ActiveGroups.Parts(settings, metadata::image, Events.NONE, transactions);
        return new CoordinatorKinds(Map.of(partition.topic(), groups), running, Instant::now, System::nanoTime)
                .coordinator(partition, () -> log);
    }
}
