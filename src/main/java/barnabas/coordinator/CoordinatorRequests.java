package barnabas.coordinator;

import akka.actor.typed.ActorRef;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.PartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the coordinators of one kind on this broker. Thread-safe.
 *
 * @param <M> their state machine
 */
public final class CoordinatorRequests<M extends StateMachine<?, ?, ?>> {
    private final RunningCoordinators running;
    private final String topic;

    /** @param topic the topic that has {@code M} in its row of {@link CoordinatorKinds} */
    public CoordinatorRequests(RunningCoordinators running, String topic) {
        this.running = running;
        this.topic = topic;
    }

    /** The partition that a key belongs to, computed as in Kafka. */
    public static int partitionOf(String key, int partitions) {
        return Utils.abs(key.hashCode()) % partitions;
    }

    /** The partition of an internal topic in which a key is stored. Null while the topic does not exist. */
    public static @Nullable PartitionId partitionOf(MetadataImage image, String internalTopic, String key) {
        TopicImage topic = image.topic(internalTopic);
        return topic == null
                ? null
                : new PartitionId(
                        topic.name(), partitionOf(key, topic.partitions().size()), topic.id());
    }

    /** The partitions that have a coordinator of this kind on this broker. */
    public List<PartitionId> partitions() {
        return running.partitions().stream()
                .filter(partition -> partition.topic().equals(topic))
                .toList();
    }

    /**
     * Asks the coordinator of a partition.
     *
     * @param partition null if the internal topic does not exist
     * @param refused the result for NOT_COORDINATOR if the coordinator is not on this broker, and for
     *     COORDINATOR_LOAD_IN_PROGRESS while it loads its state
     */
    public <R extends @Nullable Object> CompletionStage<R> ask(
            @Nullable PartitionId partition, BiConsumer<M, CompletableFuture<R>> step, Function<Errors, R> refused) {
        ActorRef<PartitionCoordinator.Command> coordinator = partition == null ? null : running.find(partition);
        return coordinator == null
                ? CompletableFuture.completedFuture(refused.apply(Errors.NOT_COORDINATOR))
                : ask(coordinator, step, refused);
    }

    private static <M, R extends @Nullable Object> CompletionStage<R> ask(
            ActorRef<PartitionCoordinator.Command> coordinator,
            BiConsumer<M, CompletableFuture<R>> step,
            Function<Errors, R> refused) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        coordinator.tell(new PartitionCoordinator.Request<M>(
                machine -> step.accept(machine, reply), error -> reply.complete(refused.apply(error))));
        return reply;
    }

    /**
     * Asks all coordinators. Those that do not lead their partition are left out.
     *
     * @param refused the result while a coordinator loads its state
     */
    public <R> CompletionStage<List<R>> askAll(
            BiConsumer<M, CompletableFuture<@Nullable R>> step, Function<Errors, @Nullable R> refused) {
        CompletionStage<List<R>> all = CompletableFuture.completedFuture(new ArrayList<>());
        for (ActorRef<PartitionCoordinator.Command> coordinator : running.all(topic)) {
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
    public void tellAll(Consumer<M> step) {
        PartitionCoordinator.Notification<M> notification = new PartitionCoordinator.Notification<>(step);
        running.all(topic).forEach(coordinator -> coordinator.tell(notification));
    }

    /** The error of several results: NONE only if none has one. */
    public static Errors error(Stream<Errors> results) {
        return results.filter(error -> error != Errors.NONE).findFirst().orElse(Errors.NONE);
    }
}
