package barnabas.replication;

import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;

/**
 * The TCP connections of this broker to all others. They carry the replicas' messages, and show which brokers are alive
 * and which partitions each one leads. Thread-safe.
 */
public interface ReplicationLinks {
    /** Limit for the body of a request or a response, in bytes. */
    int REQUEST_MAX = 240 << 10;

    /** The limit of brokers below feature level 6, which also applies to the requests that they pass on. */
    int REQUEST_MAX_AT_ALL_LEVELS = 120 << 10;

    /** Limit for the requests to one broker that wait for a response. */
    int PENDING_REQUESTS_MAX = 10_000;

    /** Limit for the bytes of these requests. */
    int PENDING_BYTES_MAX = 2 << 20;

    /**
     * A leader that has announced itself on a link, and may answer clients as far as this broker knows (rule C1).
     *
     * @param inSync the in-sync replicas, by the leader's last announcement; includes the leader itself (rule C4)
     */
    record AnnouncedLeader(BrokerId broker, int epoch, Set<BrokerId> inSync) {}

    /**
     * The state of the link to a broker.
     *
     * @param connected whether a session is open, and something has arrived within the election timeout
     * @param knownDead whether the last attempt to connect was refused (rule T4)
     * @param sinceMs the beginning of this state, by {@link #nowMs}
     */
    record Contact(boolean connected, boolean knownDead, long sinceMs) {}

    /**
     * What the link knows about the process of a broker's last session (rule T4).
     *
     * @param incarnation with which the process has introduced itself (rule F6)
     * @param alive also while a broken connection is being replaced
     * @param refused whether its machine refuses connections
     */
    record Liveness(long incarnation, boolean alive, boolean refused) {}

    /** The monotonic clock of links and replicas, in milliseconds. */
    long nowMs();

    /**
     * Registers a replica, which gets the messages for its partition from now on. It replaces an earlier one of the
     * same partition.
     */
    RaftLink join(TopicIdPartition partition, RaftMember member);

    /** Sets the address of a broker's replication port, and keeps a connection to it. The newest address counts. */
    void setPeerAddress(BrokerId broker, InetSocketAddress address);

    /**
     * Forgets a broker that was removed from the cluster (rule W10): its address, its announcements, and its entries in
     * {@link #contacts} and {@link #directories}. If it is alive, that happens when it counts as dead. A later session
     * or address makes it known again.
     */
    void forget(BrokerId broker);

    /**
     * Akka's membership suspects a broker, so it is contacted at once. It is dead if its machine refuses the
     * connection, or after an election timeout of silence (rule T4).
     */
    void suspect(BrokerId broker);

    /**
     * Pings a broker. The result completes on the link's thread, with the echo or at the end of the session. It is
     * complete at once if there is no session, or if the broker has just echoed a ping (rule C8).
     */
    CompletionStage<Void> ping(BrokerId broker);

    /**
     * A process of a broker is no member of the cluster any more. Its link ends, and it gets no other. It counts as
     * dead after an election timeout, like any silent broker. The broker's other processes are not affected (rule F9).
     */
    void fence(BrokerId broker, long incarnation);

    /** Empty if there has never been a session with the broker. */
    Optional<Liveness> liveness(BrokerId broker);

    /**
     * The leader of a partition, on this broker or another one. If several brokers announce that they lead, the newest
     * epoch counts. The announcements of a broker without a link to this one are passed on by others. Empty if the
     * leader has been silent for as long as a lease lasts (rule T2).
     */
    Optional<AnnouncedLeader> leader(TopicIdPartition partition);

    /**
     * Like {@link #leader}, or the last leader while there is none. Only for operators. Empty if this broker has not
     * heard of any leader since it started.
     */
    Optional<AnnouncedLeader> lastLeader(TopicIdPartition partition);

    /** A topic was deleted, so its last leaders can be forgotten. */
    void topicDeleted(Uuid topic);

    /** Whether a broker is this one, or is connected to it directly or through one other broker. */
    boolean isReachable(BrokerId broker);

    /** The brokers through which this one reaches a broker to which it has no link. Empty while it has one. */
    Set<BrokerId> relaysFor(BrokerId broker);

    /** All brokers with which there has ever been a session, and the state of their links. */
    Map<BrokerId, Contact> contacts();

    /** The ids of the brokers' data directories, from their last introductions (rule F6). */
    Map<BrokerId, UUID> directories();

    /**
     * Sends a request to a broker. A request to this broker itself is a method call. Without a link to the broker, the
     * request travels over a third one that has links to both. Only brokers that have reached feature level 2 send
     * requests to others.
     *
     * <p>The stage fails with a {@link NoResponseException} if the broker is not within reach, if a link's session
     * ends, if the time is over, if too many requests wait for a response, or if the broker refuses the request. The
     * broker may have carried out the request nevertheless. The stage completes on the links' threads, so what depends
     * on it must not block.
     *
     * @param kind the number of a {@link RequestKind}. It says who answers, see {@link #registerHandler}
     * @param body at most {@link #REQUEST_MAX} bytes, from position to limit
     */
    CompletionStage<ByteBuffer> ask(BrokerId to, byte kind, ByteBuffer body, Duration timeout);

    /**
     * Registers who answers the requests of a kind, whichever broker sends them. The function runs on the links'
     * threads, so it must not block. If it throws, or its stage fails, the sender gets the message of the exception.
     *
     * @param handler returns a response of at most {@link #REQUEST_MAX} bytes. It must complete some time, because only
     *     a limited number of requests can wait for one
     */
    void registerHandler(byte kind, Function<ByteBuffer, CompletionStage<ByteBuffer>> handler);

    /**
     * Registers a listener that is notified whenever a leader announces itself, on this broker or on a link, and of
     * everything that a broker leads when its link's session begins. The listener runs on the threads of links and
     * replicas: it should first check whether anything waits for this partition.
     */
    void addLeaderListener(Consumer<TopicIdPartition> listener);

    /**
     * Registers a listener that is notified whenever a broker counts as dead because of its silence (rule T4). The
     * listener gets the partitions that the broker has led. It runs on the links' threads, so it must not block.
     */
    void addSilenceListener(BiConsumer<BrokerId, List<TopicIdPartition>> listener);
}
