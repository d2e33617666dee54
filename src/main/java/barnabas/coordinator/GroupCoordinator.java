package barnabas.coordinator;

import akka.actor.typed.Behavior;
import barnabas.events.Events;
import barnabas.group.GroupSettings;
import barnabas.log.WallClock;
import barnabas.metadata.MetadataImage;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import barnabas.partition.TransactionCoordination;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Coordinates the groups of one partition of {@code __consumer_offsets}. {@link PartitionCoordinator} shows how. */
public final class GroupCoordinator {
    private GroupCoordinator() {}

    /**
     * What all group coordinators of a broker share.
     *
     * @param nanos a monotonic clock
     * @param image the metadata that this broker has now
     * @param events gets the rebalances
     * @param transactions reaches the coordinators of the transactions that commit offsets
     */
    public record Parts(
            GroupCoordinators coordinators,
            GroupSettings settings,
            WallClock clock,
            LongSupplier nanos,
            Supplier<MetadataImage> image,
            Events events,
            TransactionCoordination transactions) {}

    /**
     * Creates the actor.
     *
     * @param replica the running replica of {@code partition} on this broker, null if there is none
     */
    public static Behavior<PartitionCoordinator.Command> create(
            PartitionId partition, Supplier<@Nullable Replica> replica, Parts parts) {
        return PartitionCoordinator.create(
                partition,
                replica,
                parts.coordinators().living(),
                leader -> new GroupLoading(leader, parts),
                parts.nanos());
    }
}
