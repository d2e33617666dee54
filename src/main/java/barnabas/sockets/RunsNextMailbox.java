package barnabas.sockets;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.dispatch.Mailbox;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.NodeMessageQueue;
import akka.dispatch.ProducesMessageQueue;
import com.typesafe.config.Config;
import scala.Option;

/**
 * The mailbox of the actors through which each batch passes. A {@link Worker} runs such an actor directly after the task that has
 * woken it. So one batch goes all the way to its log while its partition is in the processor's cache. Other actors wait in the
 * queue, where they collect the messages of many partitions.
 */
public final class RunsNextMailbox implements MailboxType, ProducesMessageQueue<NodeMessageQueue> {
    /** The path of this mailbox's section in the configuration. */
    public static final String ID = "barnabas-runs-next-mailbox";

    private static final class Messages extends NodeMessageQueue {
        private static final long serialVersionUID = 1L;
    }

    /** Called by Akka. */
    public RunsNextMailbox(ActorSystem.Settings settings, Config config) {}

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return new Messages();
    }

    static boolean isMailboxOf(Runnable task) {
        return task instanceof Mailbox mailbox && mailbox.messageQueue() instanceof Messages;
    }
}
