package barnabas.broker;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.coordinator.RunningCoordinators;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.internals.Topic;

/**
 * Keeps one coordinator running beside each replica of {@code __consumer_offsets} and {@code __transaction_state} that
 * the committed image assigns to this broker, and stops all others.
 */
public final class CoordinatorStarts {
    public sealed interface Command {}

    /** This broker has a newer image. */
    public record ImageChanged(MetadataImage image) implements Command {}

    private record Look() implements Command {}

    /**
     * How often missing coordinators are started. A requested coordinator may have failed to start. One that is being
     * stopped may be needed again before it has ended.
     */
    private static final Duration LOOK_EVERY = Duration.ofSeconds(2);

    private final BrokerId self;
    private final RunningCoordinators coordinators;
    private final Consumer<PartitionId> start;
    private Set<PartitionId> assigned = Set.of();

    private CoordinatorStarts(BrokerId self, RunningCoordinators coordinators, Consumer<PartitionId> start) {
        this.self = self;
        this.coordinators = coordinators;
        this.start = start;
    }

    /**
     * Starts the coordinators that the image requires on this broker, and starts them again when they are missing.
     *
     * @param start requests the coordinator of a partition; does nothing if it runs already or cannot run yet
     */
    public static Behavior<Command> create(
            BrokerId self, RunningCoordinators coordinators, Consumer<PartitionId> start) {
        return Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Look(), LOOK_EVERY);
            CoordinatorStarts starts = new CoordinatorStarts(self, coordinators, start);
            return Behaviors.receive(Command.class)
                    .onMessage(ImageChanged.class, changed -> starts.onImageChanged(changed.image()))
                    .onMessage(Look.class, look -> starts.look())
                    .build();
        });
    }

    private Behavior<Command> onImageChanged(MetadataImage image) {
        Set<PartitionId> now = assigned(image);
        if (now.equals(assigned)) {
            return Behaviors.same();
        }
        assigned = now;
        return look();
    }

    private Set<PartitionId> assigned(MetadataImage image) {
        Set<PartitionId> here = new HashSet<>();
        for (String name : List.of(Topic.GROUP_METADATA_TOPIC_NAME, Topic.TRANSACTION_STATE_TOPIC_NAME)) {
            TopicImage topic = image.topic(name);
            if (topic != null) {
                topic.partitions().stream()
                        .filter(partition -> partition.replicas().contains(self))
                        .forEach(partition ->
                                here.add(new PartitionId(topic.name(), partition.partition(), topic.id())));
            }
        }
        return here;
    }

    private Behavior<Command> look() {
        Set<PartitionId> living = coordinators.partitions();
        living.stream().filter(partition -> !assigned.contains(partition)).forEach(coordinators::stop);
        assigned.stream().filter(partition -> !living.contains(partition)).forEach(start);
        return Behaviors.same();
    }
}
