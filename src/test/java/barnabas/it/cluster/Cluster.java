package barnabas.it.cluster;

import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.disk.FlushLogView;
import barnabas.testkit.network.Network;
import barnabas.testkit.process.Signals;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/** A cluster of Barnabas or Apache Kafka brokers, with an admin client. */
public final class Cluster implements AutoCloseable {
    private static final int TRIES_OF_ONE_ADMIN = 25;
    private static final Duration START_MAX = Duration.ofSeconds(90);
    private static final Duration SETTLES = Duration.ofSeconds(2);

    /** The heap option for a broker on the same machine as the tests. */
    private static final String SMALL = "-Xmx384m";

    private final List<Node> nodes;
    private final Network network;
    private final boolean kafka;
    private final ClusterTls tls;
    private Admin admin;

    private Cluster(List<? extends Node> nodes, Network network, boolean kafka, ClusterTls tls) {
        this.nodes = new CopyOnWriteArrayList<>(nodes);
        this.network = network;
        this.kafka = kafka;
        this.tls = tls;
    }

    /** Three Barnabas brokers with direct connections, not started yet. */
    public static Cluster barnabas(String... settings) {
        return barnabas(3, settings);
    }

    static Cluster barnabas(int count, String... settings) {
        return barnabas(count, SMALL, List.of(settings));
    }

    /**
     * Barnabas brokers with direct connections, not started yet.
     *
     * @param heap options for java, separated by spaces
     */
    public static Cluster barnabas(int count, String heap, List<String> settings) {
        List<BarnabasNode> nodes = BarnabasNode.cluster(count, null, settings);
        nodes.forEach(node -> node.broker().heap(heap));
        return new Cluster(nodes, null, false, null);
    }

    /** Barnabas brokers as above. They and their clients encrypt all connections, and need certificates. */
    public static Cluster encryptedBarnabas(int count, String heap, List<String> settings) throws IOException {
        return encrypted(count, null, heap, settings);
    }

    /** The same with the proxies of {@link #proxied}. */
    static Cluster encryptedAndProxied(int count, String heap, String... settings) throws IOException {
        return encrypted(count, new Network(), heap, List.of(settings));
    }

    private static Cluster encrypted(int count, Network network, String heap, List<String> settings)
            throws IOException {
        ClusterTls tls = ClusterTls.create(count);
        List<BarnabasNode> nodes = BarnabasNode.cluster(count, network, settings);
        nodes.forEach(node -> {
            node.broker().heap(heap + ClusterTls.JAVA_OPTIONS);
            tls.barnabas(node.id()).forEach(node.broker()::with);
        });
        return new Cluster(nodes, network, false, tls);
    }

    /** Three Barnabas brokers with proxies for connections from brokers and clients, not started yet. */
    public static Cluster proxied(String... settings) {
        Network network = new Network();
        return new Cluster(BarnabasNode.cluster(3, network, List.of(settings)), network, false, null);
    }

    /** Three Apache Kafka nodes with proxies between them, not started yet. */
    static Cluster proxiedKafka() throws Exception {
        Network network = new Network();
        return new Cluster(KafkaNode.proxied(network), network, true, null);
    }

    /** Apache Kafka nodes with direct connections, not started yet. */
    public static Cluster kafka(int count, Map<String, String> settings) throws Exception {
        return kafka(count, "-Xms384m " + SMALL, settings);
    }

    /**
     * Apache Kafka nodes with direct connections, not started yet.
     *
     * @param heap options for java, separated by spaces
     */
    public static Cluster kafka(int count, String heap, Map<String, String> settings) throws Exception {
        return new Cluster(KafkaNode.cluster(count, heap, settings, null), null, true, null);
    }

    /** One Apache Kafka node of the version of these jars, not started yet. */
    public static Cluster kafka(Path jars, Map<String, String> settings) throws Exception {
        return new Cluster(KafkaNode.cluster(jars, 1, SMALL, settings, null), null, true, null);
    }

    /** Apache Kafka nodes as above. They and their clients encrypt all connections, and need certificates. */
    public static Cluster encryptedKafka(int count, String heap, Map<String, String> settings) throws Exception {
        ClusterTls tls = ClusterTls.create(count);
        return new Cluster(KafkaNode.cluster(count, heap + ClusterTls.JAVA_OPTIONS, settings, tls), null, true, tls);
    }

    /** Starts all brokers at the same time, and waits until they serve and know each other. */
    public Cluster start() throws IOException {
        for (Node node : nodes) {
            node.launch();
        }
        nodes.forEach(Node::awaitStarted);
        awaitAllKnown(Duration.ZERO);
        return this;
    }

    /** Starts the brokers that do not run, at the same time. */
    public void startStopped() throws IOException {
        List<Node> stopped = nodes.stream().filter(node -> !node.isAlive()).toList();
        for (Node node : stopped) {
            node.launch();
        }
        stopped.forEach(Node::awaitStarted);
    }

    /** Adds a Barnabas broker that is not started yet, with the others' settings and these. */
    public Node addBroker(String... settings) {
        BarnabasNode added = BarnabasNode.joining(nodes.size() + 1, (BarnabasNode) node(1), List.of(settings));
        added.broker().heap(SMALL);
        nodes.add(added);
        return added;
    }

    private void awaitAllKnown(Duration during) {
        await("all brokers are known")
                .atMost(START_MAX)
                .during(during)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptions()
                .until(() -> admin().describeCluster()
                                .nodes()
                                .get(5, TimeUnit.SECONDS)
                                .size()
                        == nodes.size());
    }

    /** All brokers do nothing until {@link #resume}, but keep their memory and connections. */
    public void pause() throws IOException, InterruptedException {
        for (Node node : nodes) {
            Signals.pause(node.pid());
        }
    }

    /** Ends a pause, and waits until the brokers have elected leaders again if they need to. */
    public void resume() throws IOException, InterruptedException {
        for (Node node : nodes) {
            Signals.resume(node.pid());
        }
        // At first, they still know each other from before the pause.
        awaitAllKnown(nodes.size() == 1 ? Duration.ZERO : SETTLES);
    }

    public List<? extends Node> nodes() {
        return nodes;
    }

    public Node node(int id) {
        return nodes.get(id - 1);
    }

    /** The process of a Barnabas broker, for functions that Apache Kafka does not have. */
    public BrokerProcess broker(int id) {
        return ((BarnabasNode) node(id)).broker();
    }

    public FlushLogView flushLog(Node node) {
        return new FlushLogView(broker(node.id()), node.id());
    }

    /** The proxies between the brokers. Only {@link #proxied} clusters have them. */
    public Network network() {
        if (network == null) {
            throw new IllegalStateException("this cluster has no proxies");
        }
        return network;
    }

    public String bootstrap() {
        return nodes.stream().map(Node::bootstrap).collect(Collectors.joining(","));
    }

    public Clients clients() {
        return new Clients(bootstrap(), tls == null ? Map.of() : tls.client());
    }

    /** The options with which Kafka's tools connect to these brokers. */
    public List<String> toolOptions() {
        return tls == null
                ? List.of()
                : List.of("--command-config", tls.clientConfig().toString());
    }

    /** The certificates of an encrypted cluster. */
    public ClusterTls tls() {
        return tls;
    }

    public synchronized Admin admin() {
        if (admin == null) {
            admin = clients().admin(Map.of("request.timeout.ms", 3000, "default.api.timeout.ms", 10_000));
        }
        return admin;
    }

    private synchronized void closeAdmin() {
        if (admin != null) {
            admin.close(Duration.ofSeconds(2));
            admin = null;
        }
    }

    /** Creates a topic with three replicas, or as many as there are brokers, and waits until all are in sync. */
    public void createTopic(String name, int partitions, Map<String, String> configs) throws Exception {
        clients().createTopic(name, partitions, Math.min(nodes.size(), 3), configs);
        awaitInSync(name, START_MAX);
    }

    /** Changes settings of a group, which need not exist. */
    public void configureGroup(String group, Map<String, String> settings) throws Exception {
        configure(new ConfigResource(ConfigResource.Type.GROUP, group), settings);
    }

    public void configureAllBrokers(Map<String, String> settings) throws Exception {
        configure(new ConfigResource(ConfigResource.Type.BROKER, ""), settings);
    }

    /** From now on, the brokers keep about this much of a topic, and the rest is only in their store. */
    public void tier(String topic, Duration local) throws Exception {
        String ms = Long.toString(local.toMillis());
        configureTopic(topic, Map.of("remote.storage.enable", "true", "segment.ms", ms, "local.retention.ms", ms));
    }

    public void configureTopic(String topic, Map<String, String> settings) throws Exception {
        configure(new ConfigResource(ConfigResource.Type.TOPIC, topic), settings);
    }

    private void configure(ConfigResource resource, Map<String, String> settings) throws Exception {
        List<AlterConfigOp> changes = settings.entrySet().stream()
                .map(setting -> new AlterConfigOp(
                        new ConfigEntry(setting.getKey(), setting.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        admin().incrementalAlterConfigs(Map.of(resource, changes)).all().get(15, TimeUnit.SECONDS);
    }

    public long offset(TopicPartition partition, OffsetSpec wanted) throws Exception {
        return admin().listOffsets(Map.of(partition, wanted))
                .partitionResult(partition)
                .get()
                .offset();
    }

    /** Waits until all that these tiered topics have now has left the leaders' disks. */
    public void awaitOnlyInStore(String... topics) throws Exception {
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (String topic : topics) {
            for (TopicPartitionInfo info : describe(topic).partitions()) {
                TopicPartition partition = new TopicPartition(topic, info.partition());
                ends.put(partition, offset(partition, OffsetSpec.latest()));
            }
        }
        ends.forEach((partition, end) -> await(partition + " is only in the store below " + end)
                .until(() -> offset(partition, OffsetSpec.earliestLocal()) >= end));
    }

    public TopicDescription describe(String topic) throws Exception {
        return admin().describeTopics(List.of(topic))
                .allTopicNames()
                .get(15, TimeUnit.SECONDS)
                .get(topic);
    }

    /** The leader of a partition. Waits until the cluster reports one. */
    public Node leader(String topic, int partition) {
        AtomicInteger tries = new AtomicInteger();
        return node(await("partition " + partition + " has a leader")
                .atMost(START_MAX)
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptions()
                .until(
                        () -> {
                            // An admin client stays with its broker, even if that one is cut off from all others.
                            if (tries.incrementAndGet() % TRIES_OF_ONE_ADMIN == 0) {
                                closeAdmin();
                            }
                            return describe(topic)
                                    .partitions()
                                    .get(partition)
                                    .leader()
                                    .id();
                        },
                        id -> id > 0));
    }

    /** The brokers with replicas of a partition, as the cluster reports them. */
    List<? extends Node> replicas(String topic, int partition) throws Exception {
        return describe(topic).partitions().get(partition).replicas().stream()
                .map(replica -> node(replica.id()))
                .toList();
    }

    /** The broker that is the controller. */
    public Node controller() {
        return node(await("there is a controller")
                .atMost(START_MAX)
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptions()
                .until(this::controllerId, id -> id > 0));
    }

    private int controllerId() throws Exception {
        return kafka
                ? admin().describeMetadataQuorum()
                        .quorumInfo()
                        .get(5, TimeUnit.SECONDS)
                        .leaderId()
                : admin().describeCluster()
                        .controller()
                        .get(5, TimeUnit.SECONDS)
                        .id();
    }

    public void awaitInSync(String topic, Duration atMost) {
        await("all replicas of " + topic + " are in sync")
                .atMost(atMost)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptions()
                .until(() -> describe(topic).partitions(), Cluster::inSync);
    }

    private static boolean inSync(Collection<TopicPartitionInfo> partitions) {
        return partitions.stream()
                .allMatch(info -> info.leader() != null
                        && info.leader().id() > 0
                        && info.isr().size() == info.replicas().size());
    }

    /** The end of each broker's log, for reports of failures. */
    public String logs(int charactersMax) {
        return nodes.stream()
                .map(node -> {
                    String log = node.log();
                    return "--- broker " + node.id() + System.lineSeparator()
                            + log.substring(Math.max(0, log.length() - charactersMax));
                })
                .collect(Collectors.joining(System.lineSeparator()));
    }

    /**
     * Returns all leaderships to the preferred leaders, as the brokers do some seconds after an outage. Then no leader
     * or coordinator moves unless a broker dies.
     */
    public void electPreferredLeaders() {
        await().ignoreExceptions()
                .until(() -> admin().electLeaders(ElectionType.PREFERRED, null)
                        .partitions()
                        .get(15, TimeUnit.SECONDS)
                        .isEmpty());
    }

    @Override
    public void close() {
        closeAdmin();
        nodes.forEach(Node::close);
        if (network != null) {
            network.close();
        }
        if (tls != null) {
            tls.delete();
        }
    }
}
