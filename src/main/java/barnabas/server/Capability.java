package barnabas.server;

import akka.actor.typed.javadsl.ActorContext;
import barnabas.controller.ControllerApi;
import barnabas.coordinator.StateMachine;
import barnabas.management.HttpPort;
import barnabas.management.http.Subject;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Something that a broker can do, such as queues or tiered storage. {@link NodeParts} has the list of them, and starts what
 * each one brings.
 */
interface Capability {
    /**
     * An internal topic, with the state machine that coordinates each of its partitions.
     *
     * @param replicationFactor the balancer adds replicas until the topic has this many
     */
    record CoordinatedTopic(String name, int replicationFactor, StateMachine.Factory stateMachine) {}

    default List<CoordinatedTopic> coordinatedTopics() {
        return List.of();
    }

    /** The capability's subjects on the management port. Called once. */
    default List<Subject> subjects() {
        return List.of();
    }

    /** Starts the work in the background. The broker has not registered yet, so it does not serve clients. */
    default void startUpkeep(ActorContext<?> guardian, ControllerApi controller) {}

    /** Binds the capability's own ports, when the broker has registered. Fails if one of them is not available. */
    default List<CompletionStage<HttpPort>> bindPorts() {
        return List.of();
    }

    /** The broker has begun to serve clients. */
    default void onServing() {}
}
