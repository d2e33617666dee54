package barnabas.broker.balance;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.broker.Leaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.balance.Transfers.LeaderTransfer;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/**
 * Gives leaderships back to preferred leaders that have been away or too slow, as {@link PreferredLeaders} decides. It
 * also hands over the controller's role, as {@link ControllerReach} decides.
 *
 * <pre>
 * watching --some are due---------> moving
 * moving   --all have an outcome--> watching
 * </pre>
 */
public final class PreferredLeaderRestorer {
    public sealed interface Command {}

    private enum Wake implements Command {
        CHECK
    }

    private record Moved(List<Errors> outcomes) implements Command {}

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ActorContext<Command> context;
    private final PreferredLeaders preferred;
    private final ControllerReach controllerReach;
    private final MetadataCache metadata;
    private final ReplicaDirectory replicas;
    private final Leaders leaders;
    private final Transfers transfers;

    private PreferredLeaderRestorer(
            ActorContext<Command> context,
            PreferredLeaders preferred,
            ControllerReach controllerReach,
            MetadataCache metadata,
            ReplicaDirectory replicas,
            Leaders leaders,
            Transfers transfers) {
        this.context = context;
        this.preferred = preferred;
        this.controllerReach = controllerReach;
        this.metadata = metadata;
        this.replicas = replicas;
        this.leaders = leaders;
        this.transfers = transfers;
    }

    public static Behavior<Command> create(
            BrokerId self, MetadataCache metadata, ReplicaDirectory replicas, Leaders leaders, Transfers transfers) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(PreferredLeaderRestorer.class);
            PreferredLeaders preferred = new PreferredLeaders(self, id -> {
                Replica replica = replicas.find(id);
                return replica == null ? -1 : replica.firstLeaderEpoch();
            });
            return new PreferredLeaderRestorer(
                            context, preferred, new ControllerReach(self), metadata, replicas, leaders, transfers)
                    .watching(timers);
        }));
    }

    private Behavior<Command> watching(TimerScheduler<Command> timers) {
        timers.startSingleTimer(Wake.CHECK, CHECK_INTERVAL);
        return Behaviors.receive(Command.class)
                .onMessage(Wake.class, check -> check(timers))
                .onMessage(Moved.class, moved -> onMoved(moved, timers))
                .build();
    }

    private Behavior<Command> check(TimerScheduler<Command> timers) {
        long nowMs = Duration.ofNanos(System.nanoTime()).toMillis();
        List<LeaderTransfer> due = new ArrayList<>(preferred.decide(metadata.image(), leaders, hosted(), nowMs));
        controllerReach.decide(metadata.image(), leaders, nowMs).ifPresent(move -> {
            context.getLog().info("the controller lacks a link to a broker, and hands over to broker={}", move.to());
            due.add(move);
        });
        if (due.isEmpty()) {
            return watching(timers);
        }
        context.pipeToSelf(
                transfers.transfer(due, TIMEOUT),
                (outcomes, failure) -> new Moved(outcomes == null ? List.of() : outcomes));
        return Behaviors.same();
    }

    private List<PartitionId> hosted() {
        return replicas.all().stream()
                .map(replica -> new PartitionId(
                        replica.topicPartition().topic(),
                        replica.topicPartition().partition(),
                        replica.topicId()))
                .toList();
    }

    private Behavior<Command> onMoved(Moved moved, TimerScheduler<Command> timers) {
        Map<Errors, Long> counts =
                moved.outcomes().stream().collect(Collectors.groupingBy(outcome -> outcome, Collectors.counting()));
        context.getLog().info("tried to move leaderships outcomes={}", counts);
        return watching(timers);
    }
}
