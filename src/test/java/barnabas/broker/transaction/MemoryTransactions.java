package barnabas.broker.transaction;

import akka.actor.typed.Behavior;
import barnabas.broker.ReplicaDirectory;
import barnabas.coordinator.CoordinatorKinds;
import barnabas.coordinator.PartitionCoordinator;
import barnabas.coordinator.RunningCoordinators;
import barnabas.coordinator.transaction.ActiveTransactions;
import barnabas.events.Events;
import barnabas.metrics.TransactionMeter;
import barnabas.model.PartitionId;
import barnabas.partition.MemoryReplica;
import barnabas.transaction.TransactionSettings;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** A transaction coordinator that stores its transactional ids in a {@link MemoryReplica}. */
public final class MemoryTransactions {
    private MemoryTransactions() {}

    /** Opens a replica of the partition, which it leads at once, and returns the coordinator beside it. */
    public static Behavior<PartitionCoordinator.Command> create(
            PartitionId partition,
            RunningCoordinators running,
            ReplicaDirectory replicas,
            ActiveTransactions.Markers markers,
            TransactionMeter meter) {
        MemoryReplica log = new MemoryReplica(partition.topicPartition(), partition.topicId());
        replicas.opened(log);
        AtomicLong producerIds = new AtomicLong(1000);
        ActiveTransactions.Parts transactions = new ActiveTransactions.Parts(
                TransactionSettings.DEFAULTS,
                () -> CompletableFuture.completedFuture(OptionalLong.of(producerIds.getAndIncrement())),
                markers,
                Events.NONE,
                meter);
        return new CoordinatorKinds(Map.of(partition.topic(), transactions), running, Instant::now, System::nanoTime)
                .coordinator(partition, () -> log);
    }
}
