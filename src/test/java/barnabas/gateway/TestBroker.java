package barnabas.gateway;

import barnabas.broker.FakeLeaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ProduceGate;
import barnabas.broker.ReplicaDirectory;
import barnabas.events.Event;
import barnabas.gateway.data.FetchHandler;
import barnabas.gateway.data.FetchSessions;
import barnabas.gateway.data.ListOffsetsHandler;
import barnabas.gateway.data.MetadataAnswer;
import barnabas.gateway.data.MetadataHandler;
import barnabas.gateway.data.OffsetForLeaderEpochHandler;
import barnabas.gateway.data.PartitionLookup;
import barnabas.gateway.data.ProduceHandler;
import barnabas.gateway.data.ReadReplicas;
import barnabas.metadata.BrokerImage.Place;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataRecord;
import barnabas.metrics.Meters;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.MemoryReplica;
import barnabas.quota.Usage;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.LoggerFactory;

/** A gateway on a free port of 127.0.0.1 in front of partitions in memory. */
public final class TestBroker implements AutoCloseable {
    public static final Limits LIMITS = new Limits(
            4 << 20,
            200,
            200,
            16 << 20,
            8,
            Duration.ofMinutes(10),
            Duration.ofMinutes(1),
            Duration.ofMinutes(1),
            Duration.ofMinutes(1));

    private final GatewaySystem actors = new GatewaySystem();
    private final Gateway gateway;
    private final FakeController controller;
    private final MetadataCache metadata = Clusters.newCache();
    private final ReplicaDirectory replicas = new ReplicaDirectory();
    private final FakeLeaders leaders = new FakeLeaders(FakeController.SELF, replicas);
    public volatile int featureLevel = FeatureLevel.NEWEST;
    private final Meters meters = new Meters();
    private final List<Event> happened = new CopyOnWriteArrayList<>();
    private final List<String> logLines = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            logLines.add(event.getFormattedMessage());
        }
    };

    /** Runs the fetches that may have to wait for the disk. */
    final ExecutorService coldReads = Executors.newSingleThreadExecutor(work -> new Thread(work, "cold-reads"));

    public TestBroker() {
        this(LIMITS);
    }

    public TestBroker(Limits limits) {
        this(limits, List.of());
    }

    /** Uses only the handlers in {@code instead}, unless it is empty. */
    public TestBroker(Limits limits, List<ApiHandler<?, ?>> instead) {
        appender.setContext((ch.qos.logback.classic.LoggerContext) LoggerFactory.getILoggerFactory());
        appender.start();
        ((Logger) LoggerFactory.getLogger(Gateway.class)).addAppender(appender);
        controller = new FakeController(metadata, replicas);
        leaders.leads(PartitionId.METADATA, FakeController.SELF.value(), 1, FakeController.SELF.value());
        PartitionLookup lookup = new PartitionLookup(metadata, replicas, leaders);
        MetadataAnswer answer = new MetadataAnswer(leaders);
        AtomicLong waitedNanos = new AtomicLong();
        LeaderWaits leaderWaits = new LeaderWaits(
                leaders,
                (after, step) -> {
                    waitedNanos.addAndGet(after.toNanos());
                    step.run();
                },
                waitedNanos::get);
        List<ApiHandler<?, ?>> handlers = List.of(
                new MetadataHandler(metadata, answer, controller, leaderWaits, true, ForkJoinPool.commonPool()),
                new ProduceHandler(lookup, new ProduceGate(), meters, happened::add),
                new FetchHandler(
                        lookup,
                        ReadReplicas.rackAware(FakeController.SELF),
                        meters,
                        happened::add,
                        new FetchSessions(),
                        actors.system().scheduler(),
                        actors.system().dispatcher(),
                        coldReads,
                        Usage.UNLIMITED),
                new ListOffsetsHandler(lookup),
                new OffsetForLeaderEpochHandler(lookup));
        gateway = actors.listen(
                limits, meters, happened::add, () -> featureLevel, instead.isEmpty() ? handlers : instead);
        metadata.publish(metadata.image()
                .replay(new MetadataRecord.ClusterFormed("the-cluster"))
                .replay(new MetadataRecord.BrokerRegistered(
                        FakeController.SELF, 1, Uuid.ZERO_UUID, "127.0.0.1", port(), "rack-a")));
    }

    /** The recorded events, which are about refusals. */
    List<Event> happened() {
        return happened;
    }

    public int port() {
        return gateway.address().getPort();
    }

    public String bootstrap() {
        return "127.0.0.1:" + port();
    }

    Losses losses() {
        return actors.losses();
    }

    public Gateway gateway() {
        return gateway;
    }

    public Uuid createTopic(String name, int partitions) {
        return controller.create(name, partitions);
    }

    /** Lets the automatic creation of this topic fail. */
    void refuseTopic(String name, Errors error) {
        controller.refuse(name, error);
    }

    /** Creates a topic with one partition, which has its replicas on these brokers. */
    public Uuid createTopic(String name, List<Integer> brokers) {
        return controller.create(name, 1, brokers.stream().map(BrokerId::new).toList());
    }

    /** The leaders of the partitions that this broker does not lead. */
    public FakeLeaders leaders() {
        return leaders;
    }

    /** Registers another broker with its address. */
    public void register(int broker, String host, int port) {
        register(broker, host, port, Map.of());
    }

    /** Registers another broker with its addresses for further listeners. */
    public void register(int broker, String host, int port, Map<String, Place> listeners) {
        metadata.publish(metadata.image()
                .replay(new MetadataRecord.BrokerRegistered(
                        new BrokerId(broker), 1, Uuid.ZERO_UUID, host, port, "rack-" + broker, listeners)));
    }

    /** Removes the replica of a partition from this broker. */
    public void moveAway(String topic, int partition) {
        replicas.closed(replica(topic, partition));
    }

    public MemoryReplica replica(String topic, int partition) {
        return (MemoryReplica) replicas.find(new TopicPartition(topic, partition));
    }

    /** The lines that the gateway logged, oldest first. */
    public List<String> logLines() {
        return List.copyOf(logLines);
    }

    public RawClient connect() {
        return new RawClient(port());
    }

    /** Whether a new connection is closed at once; its reset may come even before connecting returns. */
    public boolean refusesConnections() {
        try (RawClient client = connect()) {
            return client.isClosedByBroker();
        } catch (UncheckedIOException reset) {
            return true;
        }
    }

    @Override
    public void close() {
        coldReads.shutdown();
        ((Logger) LoggerFactory.getLogger(Gateway.class)).detachAppender(appender);
        actors.close();
    }
}
