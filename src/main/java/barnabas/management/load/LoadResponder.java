package barnabas.management.load;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.broker.BrokerService;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** The actor on each broker that reports the load and the clock of its broker to other brokers. */
public final class LoadResponder {
    /**
     * The actor's name, directly under the guardian. Answers may be large, so it is among the
     * {@code large-message-destinations}.
     */
    public static final String NAME = "load";

    public sealed interface Command extends BrokerService.Message {}

    /** Requests the load. The response is {@link Report}. */
    record Ask(ActorRef<Report> replyTo) implements Command {}

    /** @param timeMs this broker's time when it answered */
    record Report(long timeMs, LoadViews.BrokerLoad load) implements BrokerService.CompressedMessage {}

    private LoadResponder() {}

    /**
     * Answers from this broker's own state.
     *
     * @param readers called when the actor starts, which is where the uptime counts from
     * @param blocking threads on which thousands of partitions may be checked
     */
    static Behavior<Command> create(Supplier<LoadReader> readers, Executor blocking) {
        return Behaviors.supervise(Behaviors.<Command>setup(context -> {
                    LoadReader reader = readers.get();
                    return Behaviors.receive(Command.class)
                            .onMessage(Ask.class, ask -> {
                                reader.read(blocking)
                                        .thenAccept(load ->
                                                ask.replyTo().tell(new Report(System.currentTimeMillis(), load)));
                                return Behaviors.same();
                            })
                            .build();
                }))
                .onFailure(SupervisorStrategy.restart());
    }
}
