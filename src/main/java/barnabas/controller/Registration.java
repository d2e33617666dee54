package barnabas.controller;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.metadata.BrokerImage;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Registers the broker and its addresses with the controller, once after each start.
 *
 * <pre>
 * asking  --refused, may succeed later-------> pausing
 * pausing --100 ms---------------------------> asking
 * asking  --registered, or refused for good--> stopped
 * </pre>
 */
public final class Registration {
    public sealed interface Command {}

    private record Answered(Outcome outcome) implements Command {}

    private enum Wake implements Command {
        AGAIN
    }

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final ControllerApi controller;
    private final String clusterId;
    private final BrokerImage self;
    private final CompletionStage<?> permission;
    private final CompletableFuture<Void> registered;

    private Registration(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ControllerApi controller,
            String clusterId,
            BrokerImage self,
            CompletionStage<?> permission,
            CompletableFuture<Void> registered) {
        this.context = context;
        this.timers = timers;
        this.controller = controller;
        this.clusterId = clusterId;
        this.self = self;
        this.permission = permission;
        this.registered = registered;
    }

    /**
     * Registers the broker as soon as {@code permission} is given.
     *
     * @param clusterId the cluster's id in this broker's data directory; a cluster without an id takes this one
     * @param permission completed when this is known to be the only broker with its number, and to belong to this
     *     cluster. Otherwise it is never completed, because a registration replaces the previous one, and all its
     *     replicas with it.
     * @param registered completed when this broker's own committed image contains the registration; failed if the
     *     cluster refuses the broker
     */
    public static Behavior<Command> create(
            ControllerApi controller,
            String clusterId,
            BrokerImage self,
            CompletionStage<?> permission,
            CompletableFuture<Void> registered) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(Registration.class);
            return new Registration(context, timers, controller, clusterId, self, permission, registered).asking();
        }));
    }

    private Behavior<Command> asking() {
        context.pipeToSelf(
                permission.thenCompose(given -> controller.registerBroker(clusterId, self, TIMEOUT)),
                (outcome, failure) -> new Answered(
                        outcome != null
                                ? outcome
                                : Outcome.refused(Errors.UNKNOWN_SERVER_ERROR, String.valueOf(failure))));
        return Behaviors.receive(Command.class)
                .onMessage(Answered.class, answered -> onAnswered(answered.outcome()))
                .onMessage(Wake.class, again -> asking())
                .build();
    }

    private Behavior<Command> onAnswered(Outcome outcome) {
        if (outcome.succeeded()) {
            context.getLog().info("registered broker={} incarnation={}", self.id(), self.incarnation());
            registered.complete(null);
            return Behaviors.stopped();
        }
        if (outcome.error() == Errors.INCONSISTENT_CLUSTER_ID) {
            registered.completeExceptionally(new IllegalStateException(
                    "the data of broker " + self.id() + " belongs to another cluster: " + outcome.message()));
            return Behaviors.stopped();
        }
        if (outcome.error() == Errors.UNSUPPORTED_VERSION) {
            registered.completeExceptionally(new UnsupportedMetadataException(String.valueOf(outcome.message())));
            return Behaviors.stopped();
        }
        context.getLog().info("not registered yet broker={} error={}", self.id(), outcome.error());
        timers.startSingleTimer(Wake.AGAIN, PAUSE);
        return Behaviors.same();
    }
}
