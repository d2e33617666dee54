package barnabas.replication;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.consensus.Message;
import barnabas.consensus.ReplicaId;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.Position;
import barnabas.model.Starts;
import barnabas.model.TopicIdPartition;
import com.typesafe.config.ConfigFactory;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;

/**
 * A broker that consists only of its replication links. It has its own actor system, and listens on a free port of
 * 127.0.0.1.
 */
public final class LinkedBroker implements AutoCloseable {
    static final BrokerId ONE = new BrokerId(1);
    static final BrokerId TWO = new BrokerId(2);
    static final BrokerId THREE = new BrokerId(3);
    static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    static final String DISPATCHER = "pool";
    static final int THREADS = 2;
    private static final AtomicLong INCARNATIONS = new AtomicLong();

    final BrokerId id;
    final UUID directory;
    final ActorSystem<?> system;
    final TcpReplicationLinks links;

    public LinkedBroker(BrokerId id) {
        this(id, settings -> settings);
    }

    LinkedBroker(BrokerId id, UnaryOperator<LinkSettings> with) {
        this.id = id;
        LinkSettings settings = with.apply(settings(id, 0, Optional.of("cluster")));
        this.directory = settings.directory();
        this.system = system();
        this.links = started(system, settings);
    }

    static LinkSettings settings(BrokerId id, int port, Optional<String> clusterId) {
        return LinkSettings.of(
                id,
                new UUID(7, id.value()),
                () -> clusterId,
                () -> FeatureLevel.NEWEST,
                INCARNATIONS.incrementAndGet(),
                "127.0.0.1",
                port,
                DISPATCHER);
    }

    /** The same settings, but with another feature level. */
    static LinkSettings atLevel(int featureLevel, LinkSettings other) {
        return LinkSettings.of(
                other.self(),
                other.directory(),
                other.clusterId(),
                () -> featureLevel,
                other.incarnation(),
                other.host(),
                other.port(),
                other.dispatcher());
    }

    /**
     * The same settings, but a busy machine cannot end the session. A new session would lose messages, which replicas
     * send again, and these tests do not.
     */
    static LinkSettings patient(LinkSettings other) {
        return patient(other, other.pings());
    }

    static LinkSettings patient(LinkSettings other, PingPace pings) {
        return new LinkSettings(
                other.self(),
                other.directory(),
                other.clusterId(),
                other.featureLevel(),
                other.incarnation(),
                other.host(),
                other.port(),
                60_000,
                pings,
                other.outgoingBytes(),
                other.incomingBytes(),
                other.recordsBytes(),
                other.dispatcher(),
                other.certificates(),
                other.events());
    }

    static ActorSystem<?> system() {
        return ActorSystem.create(
                Behaviors.empty(),
                "link-test",
                ConfigFactory.parseString("""
                                akka.loglevel = WARNING
                                akka.loggers = ["akka.event.slf4j.Slf4jLogger"]
                                akka.logging-filter = "akka.event.slf4j.Slf4jLoggingFilter"
                                akka.log-dead-letters = off
                                akka.log-dead-letters-during-shutdown = off
                                akka.io.tcp.worker-dispatcher = pool
                                akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
                                pool { type = Dispatcher, executor = "barnabas.sockets.WorkerPoolConfigurator", throughput = 32
                                  thread-pool-executor.fixed-pool-size = %d }
                                """.formatted(THREADS)).withFallback(ConfigFactory.load()));
    }

    static TcpReplicationLinks started(ActorSystem<?> system, LinkSettings settings) {
        try {
            return TcpReplicationLinks.start(system, settings)
                    .toCompletableFuture()
                    .get(10, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    static TopicIdPartition partition(int partition) {
        return new TopicIdPartition(new Uuid(5, 5), partition);
    }

    /** Exchanges addresses with other brokers. */
    public LinkedBroker knows(LinkedBroker... others) {
        for (LinkedBroker other : others) {
            links.setPeerAddress(other.id, other.address());
            other.links.setPeerAddress(id, address());
        }
        return this;
    }

    InetSocketAddress address() {
        return links.address();
    }

    ReplicaId replica() {
        return new ReplicaId(id, directory);
    }

    boolean connectedTo(LinkedBroker other) {
        ReplicationLinks.Contact contact = links.contacts().get(other.id);
        return contact != null && contact.connected();
    }

    Message append(LinkedBroker to, int number) {
        return new Message.Append(replica(), to.replica(), 1, new Position(1, number), List.of(), 3, 4, Starts.ZERO);
    }

    Message newerEpoch(LinkedBroker to, int number) {
        return new Message.NewerEpoch(replica(), to.replica(), number);
    }

    TestMember member(int partition, BrokerId... concerns) {
        return new TestMember(member -> links.join(partition(partition), member), Set.of(concerns));
    }

    public ReplicationLinks links() {
        return links;
    }

    /** Announces that a replica on this broker leads a partition. */
    public void leads(TopicIdPartition partition, int epoch) {
        new TestMember(member -> links.join(partition, member), Set.of()).link.announceLeader(epoch);
    }

    /** Ends the broker as if its process were killed. It sends nothing any more. */
    public void kill() {
        system.terminate();
        try {
            system.getWhenTerminated().toCompletableFuture().get(10, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        kill();
    }
}
