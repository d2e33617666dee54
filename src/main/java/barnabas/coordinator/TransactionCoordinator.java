package barnabas.coordinator;

import akka.actor.typed.Behavior;
import barnabas.events.Events;
import barnabas.log.WallClock;
import barnabas.metrics.TransactionMeter;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.Replica;
import barnabas.transaction.EndRequest;
import barnabas.transaction.TransactionSettings;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates the transactional ids of one partition of {@code __transaction_state}. {@link PartitionCoordinator} shows
 * how.
 */
public final class TransactionCoordinator {
    private TransactionCoordinator() {}

    /** Ends transactions in their partitions, whichever brokers lead these. Thread-safe. */
    @FunctionalInterface
    public interface Markers {
        /**
         * Never fails. NONE if the marker is committed, or was not necessary.
         *
         * @param holdsLease whether the coordinator may still act
         */
        CompletionStage<Errors> end(TopicPartition partition, EndRequest request, BooleanSupplier holdsLease);
    }

    /** Where new producer ids come from. Thread-safe. */
    @FunctionalInterface
    public interface ProducerIds {
        /** A producer id that nobody has. Empty if there is none now. Never fails. */
        CompletionStage<OptionalLong> next();
    }

    /**
     * What all transaction coordinators of a broker share.
     *
     * @param nanos a monotonic clock
     * @param events gets what happens to transactions
     * @param meter counts it
     */
    public record Parts(
            RunningCoordinators living,
            TransactionSettings settings,
            ProducerIds producerIds,
            Markers markers,
            WallClock clock,
            LongSupplier nanos,
            Events events,
            TransactionMeter meter) {}

    /**
     * Creates the actor.
     *
     * @param replica the running replica of {@code partition} on this broker, null if there is none
     */
    public static Behavior<PartitionCoordinator.Command> create(
            PartitionId partition, Supplier<@Nullable Replica> replica, Parts parts) {
        return PartitionCoordinator.create(
                partition, replica, parts.living(), leader -> new TransactionLoading(leader, parts), parts.nanos());
    }
}
