package barnabas.broker;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.coordinator.CoordinatorKinds;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Keeps one coordinator running beside each replica that the committed image assigns to this broker, if its topic is
 * in {@link CoordinatorKinds}. Stops all others.
 */
public final class CoordinatorStarts {
    public sealed interface Command {}

    /** This broker has a newer image. */
    public record ImageChanged(MetadataImage image) implements Command {}

    private record Reconcile() implements Command {}

    /**
     * How often missing coordinators are started. A requested coordinator may have failed to start. One that is being
     * stopped may be needed again before it has ended.
     */
    private static final Duration RECONCILE_INTERVAL = Duration.ofSeconds(2);

    private final BrokerId self;
    private final CoordinatorKinds kinds;
    private final Consumer<PartitionId> start;
    private Set<PartitionId> assigned = Set.of();

    private CoordinatorStarts(BrokerId self, CoordinatorKinds kinds, Consumer<PartitionId> start) {
        this.self = self;
        this.kinds = kinds;
        this.start = start;
    }

    /**
     * Starts the coordinators that the image requires on this broker, and starts them again when they are missing.
     *
     * @param start requests the coordinator of a partition; does nothing if it runs already or cannot run yet
     */
    public static Behavior<Command> create(BrokerId self, CoordinatorKinds kinds, Consumer<PartitionId> start) {
        return Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Reconcile(), RECONCILE_INTERVAL);
            CoordinatorStarts starts = new CoordinatorStarts(self, kinds, start);
            return Behaviors.receive(Command.class)
                    .onMessage(ImageChanged.class, changed -> starts.onImageChanged(changed.image()))
                    .onMessage(Reconcile.class, tick -> starts.reconcile())
                    .build();
        });
    }

    private Behavior<Command> onImageChanged(MetadataImage image) {
        Set<PartitionId> now = assigned(image);
        if (now.equals(assigned)) {
            return Behaviors.same();
        }
        assigned = now;
        return reconcile();
    }

    private Set<PartitionId> assigned(MetadataImage image) {
        Set<PartitionId> here = new HashSet<>();
        for (String name : kinds.byTopic().keySet()) {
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

    private Behavior<Command> reconcile() {
        Set<PartitionId> running = kinds.running().partitions();
        running.stream().filter(partition -> !assigned.contains(partition)).forEach(kinds.running()::stop);
        assigned.stream().filter(partition -> !running.contains(partition)).forEach(start);
        return Behaviors.same();
    }
}
