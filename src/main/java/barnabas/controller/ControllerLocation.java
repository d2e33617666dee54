package barnabas.controller;

import akka.actor.typed.ActorRef;
import barnabas.model.BrokerId;

/**
 * Which broker is the controller, and how to reach it. The controller is the leader of the metadata log.
 *
 * @param epoch the epoch in which it leads; each new controller has a new epoch
 * @param controller its {@link Controller}, on this broker or over remoting
 */
public record ControllerLocation(BrokerId broker, int epoch, ActorRef<Controller.Command> controller) {}
