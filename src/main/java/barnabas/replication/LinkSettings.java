package barnabas.replication;

import barnabas.events.Events;
import barnabas.model.BrokerId;
import barnabas.sockets.Channels;
import barnabas.sockets.LoginTasks;
import barnabas.sockets.WireChannel;
import barnabas.tls.BrokerCertificates;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How this broker introduces itself to the others, and the limits of its links.
 *
 * @param directory the id of its data directory (rule M1)
 * @param clusterId empty while the cluster is being formed. Read on the links' threads whenever a link opens
 * @param featureLevel the level that this broker has recorded in its data directory. It decides which frames the broker
 *     may send
 * @param incarnation when this process started, by the wall clock in milliseconds. Of two processes with the same
 *     broker id, the one with the lower number is refused (rule F6)
 * @param port the port for other brokers; 0 for any free one
 * @param electionTimeoutMs a broker that is silent for this long counts as dead (rule T4)
 * @param outgoingBytes limit for what is queued for one broker. Appends with batches beyond it are dropped
 * @param incomingBytes limit for what the replicas hold of one broker's messages. It sends no more until some are
 *     processed. Both limits are lower while other links use the same {@link LinkBudget}
 * @param recordsBytes limit for the batches of one append
 * @param dispatcher the name of the Akka dispatcher whose threads run the links
 * @param certificates null if links are not encrypted
 */
public record LinkSettings(
        BrokerId self,
        UUID directory,
        Supplier<Optional<String>> clusterId,
        IntSupplier featureLevel,
        long incarnation,
        String host,
        int port,
        long electionTimeoutMs,
        PingPace pings,
        long outgoingBytes,
        long incomingBytes,
        int recordsBytes,
        String dispatcher,
        @Nullable BrokerCertificates certificates,
        Events events) {
    private static final long MIB = 1 << 20;

    /**
     * The default limits: an election timeout of 1 s, a ping every 200 ms, and at most 64 MiB outgoing and 32 MiB
     * incoming, less on a small heap.
     */
    public static LinkSettings of(
            BrokerId self,
            UUID directory,
            Supplier<Optional<String>> clusterId,
            IntSupplier featureLevel,
            long incarnation,
            String host,
            int port,
            String dispatcher) {
        long heap = Runtime.getRuntime().maxMemory();
        return new LinkSettings(
                self,
                directory,
                clusterId,
                featureLevel,
                incarnation,
                host,
                port,
                1000,
                PingPace.DEFAULT,
                Math.min(64 * MIB, heap / 4),
                Math.min(32 * MIB, heap / 8),
                (int) (128 * MIB),
                dispatcher,
                null,
                Events.NONE);
    }

    /**
     * Encrypts the links, and accepts only brokers with these certificates.
     *
     * @param reports gets an event for each connection that is refused for that reason
     */
    public LinkSettings with(@Nullable BrokerCertificates brokers, Events reports) {
        return with(outgoingBytes, incomingBytes, brokers, reports);
    }

    LinkSettings withLimits(long outgoing, long incoming) {
        return with(outgoing, incoming, certificates, events);
    }

    /** A new budget for the queues of all links. */
    LinkBudget newOutgoingBudget() {
        return newBudget(outgoingBytes, 2);
    }

    /** A new budget for what the replicas hold of the messages of all links. */
    LinkBudget newIncomingBudget() {
        return newBudget(incomingBytes, 4);
    }

    /** With three times the limit of one link, both links of a cluster of three can reach their limits (rule A8). */
    private static LinkBudget newBudget(long linkMax, int heapDivisor) {
        return new LinkBudget(Math.min(3 * linkMax, Runtime.getRuntime().maxMemory() / heapDivisor), linkMax);
    }

    /** How a connection is encrypted that this broker has accepted or dialed. */
    Channels channels(boolean accepted) {
        if (certificates == null) {
            return Channels.PLAIN;
        }
        return Channels.tls(
                accepted
                        ? certificates::serverEngine
                        : () -> certificates.files().clientEngine("", -1, false),
                LoginTasks.LINK_POOL,
                Channels.Failures.IGNORED);
    }

    /** Whether the other side of a connection is the broker that it says it is. */
    boolean isAuthenticatedAs(BrokerId broker, WireChannel connection) {
        return certificates == null || certificates.isCertificateOf(broker.value(), connection.certificate());
    }

    /** How long a lease lasts after a ping that was echoed (rule T2). */
    long leaseMs() {
        return electionTimeoutMs * 4 / 5;
    }

    private LinkSettings with(long outgoing, long incoming, @Nullable BrokerCertificates brokers, Events reports) {
        return new LinkSettings(
                self,
                directory,
                clusterId,
                featureLevel,
                incarnation,
                host,
                port,
                electionTimeoutMs,
                pings,
                outgoing,
                incoming,
                recordsBytes,
                dispatcher,
                brokers,
                reports);
    }
}
