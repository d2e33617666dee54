package barnabas.broker.balance;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.balance.Plan;
import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.config.BalanceSettings;
import barnabas.controller.ControllerApi;
import barnabas.events.Events;
import barnabas.metadata.MetadataImage;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts the rounds of the {@link PlanExecutor} while this broker is the controller, one at a time.
 *
 * <pre>
 * waiting --a round is due--> working
 * working --it has ended----> waiting
 * </pre>
 */
public final class BalanceScheduler {
    public sealed interface Command {}

    private enum Wake implements Command {
        CHECK
    }

    private record Ended(
            @Nullable Duration planning, @Nullable Throwable failure) implements Command {}

    /**
     * What the balancer works with.
     *
     * @param internalFactors the configured replication factors of internal topics, by name
     * @param voters the brokers that are to vote on the metadata
     * @param up the brokers whose members of the Akka cluster are up
     * @param thread runs the planning, which can take seconds in a large cluster
     */
    public record Parts(
            ClusterView cluster,
            BalanceSettings settings,
            Map<String, Integer> internalFactors,
            Supplier<List<BrokerId>> voters,
            Supplier<Set<BrokerId>> up,
            UsageReports usage,
            CopyReports copies,
            ControllerApi controller,
            Transfers transfers,
            Events events,
            Executor thread) {}

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);

    /** Without new metadata and planned moves, a round looks at the brokers this often. */
    private static final Duration ROUND_INTERVAL = Duration.ofSeconds(1);

    /** The balancer rests this many times as long as it has planned, so that the broker serves clients above all. */
    private static final int REST_FACTOR = 4;

    private static final Duration REST_AFTER_FAILURE = Duration.ofSeconds(30);

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final Parts parts;
    private final PublishedPlans plans;

    private @Nullable PlanExecutor executor;
    private MetadataImage lastImage = MetadataImage.EMPTY;
    private long lastNanos;

    private BalanceScheduler(
            ActorContext<Command> context, TimerScheduler<Command> timers, Parts parts, PublishedPlans plans) {
        this.context = context;
        this.timers = timers;
        this.parts = parts;
        this.plans = plans;
    }

    public static Behavior<Command> create(Parts parts, PublishedPlans plans) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(BalanceScheduler.class);
            return new BalanceScheduler(context, timers, parts, plans).waiting(CHECK_INTERVAL);
        }));
    }

    private Behavior<Command> waiting(Duration time) {
        timers.startTimerWithFixedDelay(Wake.CHECK, time, CHECK_INTERVAL); // such timers share their wake-ups
        return Behaviors.receive(Command.class)
                .onMessage(Wake.class, check -> check())
                .onMessage(Ended.class, this::onEnded)
                .build();
    }

    private Behavior<Command> check() {
        CompletableFuture<Optional<Plan>> wanted = plans.takeWanted();
        MetadataImage image = parts.cluster().image();
        PlanExecutor current = executorOfThisController(image);
        if (current == null) {
            plans.publish(Optional.empty());
            if (wanted != null) {
                wanted.complete(Optional.empty());
            }
            return Behaviors.same();
        }
        boolean isIdle = wanted == null
                && image.equals(lastImage)
                && plans.latest().map(plan -> plan.moves().isEmpty()).orElse(true);
        if (isIdle && System.nanoTime() - lastNanos < ROUND_INTERVAL.toNanos()) {
            return Behaviors.same();
        }
        timers.cancel(Wake.CHECK);
        lastImage = image;
        lastNanos = System.nanoTime();
        context.pipeToSelf(run(current, wanted), Ended::new);
        return Behaviors.same();
    }

    /** Null unless this broker is the controller of a cluster that balances itself. */
    private @Nullable PlanExecutor executorOfThisController(MetadataImage image) {
        Leader controller = parts.cluster().leaders().leader(PartitionId.METADATA);
        boolean isHere =
                controller != null && controller.broker().equals(parts.cluster().self());
        if (controller == null || !isHere || image.featureLevel() < FeatureLevel.BALANCING) {
            executor = null;
        } else if (executor == null || executor.epoch() != controller.epoch()) {
            executor = new PlanExecutor(parts, controller.epoch());
        }
        return executor;
    }

    private CompletionStage<Duration> run(PlanExecutor current, @Nullable CompletableFuture<Optional<Plan>> wanted) {
        CompletableFuture<Optional<Plan>> planned = wanted == null ? new CompletableFuture<>() : wanted;
        return current.run(wanted != null, plan -> {
                    plans.publish(Optional.of(plan));
                    planned.complete(Optional.of(plan));
                })
                .whenComplete((planning, failure) -> planned.complete(Optional.empty()));
    }

    private Behavior<Command> onEnded(Ended ended) {
        Duration planning = ended.planning();
        if (planning == null) {
            context.getLog()
                    .error(
                            "balancing has failed, and continues in " + REST_AFTER_FAILURE.toSeconds() + " s",
                            ended.failure());
            return waiting(REST_AFTER_FAILURE);
        }
        return waiting(CHECK_INTERVAL.plus(planning.multipliedBy(REST_FACTOR)));
    }
}
