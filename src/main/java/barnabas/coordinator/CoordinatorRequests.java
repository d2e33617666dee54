package barnabas.coordinator;

import akka.actor.typed.ActorRef;
import barnabas.model.PartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the coordinators of one kind on this broker. Thread-safe.
 *
 * @param <S> their state, while they serve it
 */
final class CoordinatorRequests<S extends Coordinated> {
    private final RunningCoordinators living;
    private final Predicate<PartitionId> coordinates;

    /** @param coordinates whether a coordinator of this kind belongs to a partition */
    CoordinatorRequests(RunningCoordinators living, Predicate<PartitionId> coordinates) {
        this.living = living;
        this.coordinates = coordinates;
    }

    /**
     * Asks the coordinator of a partition.
     *
     * @param partition null if the internal topic does not exist
     * @param refused the result for NOT_COORDINATOR if the coordinator is not on this broker, and for
     *     COORDINATOR_LOAD_IN_PROGRESS while it loads its state
     */
    <R extends @Nullable Object> CompletionStage<R> ask(
            @Nullable PartitionId partition, BiConsumer<S, CompletableFuture<R>> step, Function<Errors, R> refused) {
        ActorRef<PartitionCoordinator.Command> coordinator = partition == null ? null : living.find(partition);
        return coordinator == null
                ? CompletableFuture.completedFuture(refused.apply(Errors.NOT_COORDINATOR))
                : ask(coordinator, step, refused);
    }

    private static <S, R extends @Nullable Object> CompletionStage<R> ask(
            ActorRef<PartitionCoordinator.Command> coordinator,
            BiConsumer<S, CompletableFuture<R>> step,
            Function<Errors, R> refused) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        coordinator.tell(new PartitionCoordinator.Request<S>(
                state -> step.accept(state, reply), error -> reply.complete(refused.apply(error))));
        return reply;
    }

    /**
     * Asks all coordinators. Those that do not lead their partition are left out.
     *
     * @param refused the result while a coordinator loads its state
     */
    <R> CompletionStage<List<R>> askAll(
            BiConsumer<S, CompletableFuture<@Nullable R>> step, Function<Errors, @Nullable R> refused) {
        CompletionStage<List<R>> all = CompletableFuture.completedFuture(new ArrayList<>());
        for (ActorRef<PartitionCoordinator.Command> coordinator : living.all(coordinates)) {
            CompletionStage<@Nullable R> one =
                    ask(coordinator, step, error -> error == Errors.NOT_COORDINATOR ? null : refused.apply(error));
            all = all.thenCombine(one, (results, result) -> {
                if (result != null) {
                    results.add(result);
                }
                return results;
            });
        }
        return all;
    }

    /** Tells all coordinators something that they must not miss, also those that are loading their state. */
    void tellAll(Consumer<S> step) {
        PartitionCoordinator.News<S> news = new PartitionCoordinator.News<>(step);
        living.all(coordinates).forEach(coordinator -> coordinator.tell(news));
    }

    /** The error of several results: NONE only if none has one. */
    static Errors error(Stream<Errors> results) {
        return results.filter(error -> error != Errors.NONE).findFirst().orElse(Errors.NONE);
    }
}
