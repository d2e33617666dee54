package barnabas.replication;

import barnabas.consensus.Links;
import barnabas.consensus.Message;
import barnabas.model.BrokerId;
import java.nio.ByteBuffer;
import java.util.Set;

/**
 * A replica's access to the links of its broker: it asks about the other brokers, announces that it leads, and sends
 * messages. Any thread may call the methods of {@link Links}. Only one thread at a time may call the others.
 */
public interface RaftLink extends Links {
    /**
     * What the links say at the moment of a decision. The first answer about each broker is kept, so that a session and
     * the pings that were echoed in it belong together, as a lease requires (rule T2). Not thread-safe.
     *
     * @param nowMs the time of the decision
     */
    Links at(long nowMs);

    /** Sets the brokers about whose links this replica is notified: those in its membership and its target. */
    void watchBrokers(Set<BrokerId> brokers);

    /** Announces on all links that this replica leads, BEFORE anything that is sent after this call (rule T1). */
    void announceLeader(int epoch);

    /** Announces this leader's in-sync replicas to all brokers, which show them to clients (rule C4). */
    void announceInSync(int epoch, Set<BrokerId> brokers);

    /** Withdraws the announcement that this replica leads, for this epoch and all earlier ones. */
    void withdraw(int epoch);

    /**
     * Sends a message. Drops it if there is no session with the broker, or if too much is queued for it. Replicas
     * repeat what was not answered.
     *
     * @param records for an append: its batches, from position to limit, which must not be changed any more. For a
     *     reset: a checkpoint with the producers, or nothing. Empty for all other messages
     * @return whether the message was queued
     */
    boolean send(Message message, ByteBuffer records);

    /**
     * Reports that the replica's disk has begun or ceased to hang, which concerns all replicas of this broker
     * (rule T1).
     */
    void reportDisk(boolean hangs);

    /**
     * Removes the replica from the links. They withdraw the announcement that it leads, and do not notify it any more.
     */
    void leave();
}
