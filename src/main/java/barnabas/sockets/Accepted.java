package barnabas.sockets;

import akka.actor.ActorRef;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;

/**
 * A connection that was accepted.
 *
 * @param tcp Akka's actor for it
 * @param unauthenticated limits the connections of its port that have not authenticated
 */
public record Accepted(ActorRef tcp, SocketChannel socket, InetAddress from, Unauthenticated unauthenticated) {}
