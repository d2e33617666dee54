package barnabas.broker.schema;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.broker.BrokerService;
import barnabas.coordinator.schema.SchemaCoordinator;
import barnabas.schema.SchemaRequest;
import barnabas.schema.SchemaResponse;

/** The actor on each broker that passes other brokers' requests to the registry's coordinator, if that is here. */
public final class SchemasResponder {
    /** The actor's name, directly under the guardian. It is among the {@code large-message-destinations}. */
    public static final String NAME = "schemas";

    record Ask(SchemaRequest request, ActorRef<Answer> replyTo) implements BrokerService.Message {}

    record Answer(SchemaResponse response) implements BrokerService.Message {}

    private SchemasResponder() {}

    public static Behavior<?> create(SchemaCoordinator coordinator) {
        return Behaviors.<Ask>receiveMessage(ask -> {
            coordinator.ask(ask.request()).thenAccept(response -> ask.replyTo().tell(new Answer(response)));
            return Behaviors.same();
        });
    }
}
