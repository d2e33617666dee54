package barnabas.broker.transaction;

import barnabas.partition.TransactionCoordination;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.protocol.Errors;

/**
 * Asks again for a second while the coordinator moves to another broker, or cannot be reached. Otherwise the producer
 * would have to try again, and it waits longer before each attempt.
 *
 * @param afterPause runs a task after a pause
 * @param nanos a monotonic clock
 */
public record RetryingCoordination(TransactionCoordination coordinators, Executor afterPause, LongSupplier nanos)
        implements TransactionCoordination {
    static final long RETRY_MAX_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long PAUSE_MS = 50;

    public RetryingCoordination(TransactionCoordination coordinators) {
        this(coordinators, CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS), System::nanoTime);
    }

    @Override
    public CompletionStage<JoinResult> join(JoinRequest request) {
        return join(request, nanos.getAsLong());
    }

    private CompletionStage<JoinResult> join(JoinRequest request, long beganNanos) {
        return coordinators.join(request).thenCompose(result -> {
            boolean again =
                    isCoordinatorUnavailable(result.error()) && nanos.getAsLong() - beganNanos < RETRY_MAX_NANOS;
            return again
                    ? CompletableFuture.supplyAsync(() -> join(request, beganNanos), afterPause)
                            .thenCompose(Function.identity())
                    : CompletableFuture.completedFuture(result);
        });
    }

    private static boolean isCoordinatorUnavailable(Errors error) {
        return switch (error) {
            case COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS, NOT_COORDINATOR -> true;
            default -> false;
        };
    }
}
