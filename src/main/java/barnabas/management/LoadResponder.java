package barnabas.management;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.broker.Leaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.metrics.Meters;
import barnabas.model.BrokerId;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** The actor on each broker that reports the load and the clock of its broker to other brokers. */
public final class LoadResponder {
    /**
     * The actor's name, directly under the guardian. Answers may be large, so it is among the
     * {@code large-message-destinations}.
     */
    public static final String NAME = "load";

    public sealed interface Command {}

    /** Requests the load. The response is {@link Told}. */
    record Tell(ActorRef<Told> replyTo) implements Command {}

    /** @param timeMs this broker's time when it answered */
    record Told(long timeMs, Views.BrokerLoad load) {}

    /**
     * The parts of this broker from which the load is read.
     *
     * @param clockDoubt why nothing is deleted by age at the moment; empty while the broker trusts its clock
     */
    public record Parts(
            BrokerId self,
            Leaders leaders,
            MetadataCache metadata,
            ReplicaDirectory replicas,
            GroupCoordinators coordinators,
            Meters meters,
            Supplier<Optional<String>> clockDoubt) {}

    private LoadResponder() {}

    /**
     * Answers from this broker's own state.
     *
     * @param blocking threads on which thousands of partitions may be checked
     */
    public static Behavior<Command> create(Parts parts, Executor blocking) {
        return Behaviors.supervise(Behaviors.<Command>setup(context -> {
                    LoadReader reader = new LoadReader(parts);
                    return Behaviors.receive(Command.class)
                            .onMessage(Tell.class, tell -> {
                                reader.read(blocking).thenAccept(load -> tell.replyTo()
                                        .tell(new Told(System.currentTimeMillis(), load)));
                                return Behaviors.same();
                            })
                            .build();
                }))
                .onFailure(SupervisorStrategy.restart());
    }
}
