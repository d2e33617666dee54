package barnabas.testkit;

import barnabas.testkit.AdminRequests.Metadata;
import barnabas.testkit.network.Network;
import barnabas.testkit.process.LocalBroker;
import barnabas.testkit.process.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Brokers for a test, each in a process of its own, with free ports of 127.0.0.1 and a temporary folder. They end with
 * this JVM at the latest, even if it is killed. Tests that run in parallel can share a cluster if none
 * of them causes a fault. It needs no JUnit:
 *
 * <pre>
 * try (BarnabasCluster cluster = BarnabasCluster.start(3)) {
 *     cluster.createTopic("orders", 1);
 *     // Connect any Kafka client to cluster.bootstrapServers().
 *     cluster.leader("orders", 0).kill();
 * }
 * </pre>
 */
public final class BarnabasCluster implements AutoCloseable {
    private static final int BROKERS_MAX = 5;
    private static final int NO_SUCH_PARTITION = 0;
    private static final Duration AGREEMENT_MAX = Duration.ofSeconds(60);

    private final ClusterFolder folder;
    private final Network network = new Network();
    private final List<Broker> brokers = new CopyOnWriteArrayList<>();
    private volatile boolean isClosed;

    /** Only {@link Broker#isolate} needs proxies. Without the addresses for them, the brokers connect directly. */
    private volatile boolean hasProxies;

    private BarnabasCluster(ClusterFolder folder) {
        this.folder = folder;
    }

    /**
     * Starts a cluster, and waits until all of its brokers serve clients.
     *
     * @param brokers from 1 to 5. With 3, the cluster survives a fault of one
     * @param settings for all brokers, with the names of Barnabas or of Kafka, such as {@code "topics.auto-create =
     *     false"}. A string can have several, separated by commas or line breaks. They must not change the kit's hosts
     *     and ports, or add TLS or SASL to them: add a listener for that
     * @throws IllegalStateException if a broker cannot start, with the broker's own message
     */
    public static BarnabasCluster start(int brokers, String... settings) {
        if (brokers < 1 || brokers > BROKERS_MAX) {
            throw new IllegalArgumentException("A cluster has 1 to " + BROKERS_MAX + " brokers, not " + brokers + ".");
        }
        if (System.getProperty("os.name", "").startsWith("Windows")) {
            throw new IllegalStateException(
                    "Barnabas does not run on Windows: use WSL, the Windows Subsystem for Linux.");
        }
        Distribution distribution = Distribution.find();
        BarnabasCluster cluster = new BarnabasCluster(new ClusterFolder());
        try {
            cluster.configure(distribution, brokers, List.of(settings));
            cluster.launch();
            return cluster;
        } catch (RuntimeException failure) {
            cluster.keepLogs();
            cluster.close();
            throw failure;
        }
    }

    private void configure(Distribution distribution, int count, List<String> settings) {
        for (int id = 1; id <= count; id++) {
            brokers.add(new Broker(id, distribution.brokerIn(folder.createForBroker(id)), this));
        }
        LocalBroker.formCluster(processes(brokers));
        hasProxies = count > 1 && Network.missingAddresses(count).isEmpty();
        for (Broker broker : brokers) {
            LocalBroker process = broker.process();
            if (hasProxies) {
                network.addProxiesFor(process, broker.id(), count);
            }
            // With a broker's defaults, the first group or transaction would wait for seconds.
            process.setDefault("groups.initial-delay = 0s", "group.initial.rebalance.delay.ms");
            process.setDefault("transactions.partitions = 4", "transaction.state.log.num.partitions");
            process.enableSchemaRegistry();
            settings.forEach(process::set);
        }
    }

    private void launch() {
        processes(brokers).forEach(LocalBroker::launch);
        LocalBroker.awaitStarted(processes(brokers));
        for (Broker broker : brokers) {
            try {
                broker.requests().metadata(List.of());
            } catch (IOException refused) {
                throw new IllegalStateException(
                        "The test kit cannot talk to " + broker + " at "
                                + broker.process().bootstrap()
                                + ". Settings must not change this address, or add TLS or SASL to it: add a listener with"
                                + " kafka.listeners.NAME instead. The logs are in "
                                + keepLogs(),
                        refused);
            }
        }
        awaitServing();
    }

    private static List<LocalBroker> processes(List<Broker> brokers) {
        return brokers.stream().map(Broker::process).toList();
    }

    /** The value for {@code bootstrap.servers}, with the addresses of all brokers. No fault changes it. */
    public String bootstrapServers() {
        return processes(brokers).stream().map(LocalBroker::bootstrap).collect(Collectors.joining(","));
    }

    /** The value for {@code schema.registry.url}, with the addresses of all brokers. No fault changes it. */
    public String schemaRegistryUrl() {
        return brokers.stream()
                .map(broker -> broker.schemaRegistry().toString())
                .collect(Collectors.joining(","));
    }

    /** All brokers, in the order of their ids. */
    public List<Broker> brokers() {
        return List.copyOf(brokers);
    }

    /** Creates a topic with default settings, as {@link #createTopic(String, int, Map)} does. */
    public void createTopic(String name, int partitions) {
        createTopic(name, partitions, Map.of());
    }

    /**
     * Creates a topic with a replica on each broker, and waits until all of its partitions have leaders.
     *
     * @param settings with Kafka's names, such as {@code cleanup.policy}
     * @throws IllegalArgumentException with the broker's message if it refuses, for example because the topic exists
     * @throws IllegalStateException if a majority of the brokers has a fault
     */
    public void createTopic(String name, int partitions, Map<String, String> settings) {
        Broker asked = requireMajority().get(0);
        awaitServing();
        try {
            asked.requests().createTopic(name, partitions, brokers.size(), settings);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The broker did not answer the request to create the topic '" + name + "'.", e);
        }
        awaitAgreement(
                "the leaders of '" + name + "'",
                List.of(name),
                metadata -> Optional.of(metadata.leaders())
                        .filter(leaders ->
                                !leaders.isEmpty() && leaders.stream().allMatch(this::hasNoFault)));
    }

    /**
     * The leader of a partition. After a fault, this waits until a broker without a fault has taken over, and all such
     * brokers know it. A broker that is back takes over its former partitions again after some seconds.
     *
     * @throws IllegalArgumentException if there is no such partition
     * @throws IllegalStateException if a majority of the brokers has a fault, or no leader is elected within a minute
     */
    public Broker leader(String topic, int partition) {
        String name = topic + "-" + partition;
        int id = awaitAgreement("the leader of " + name, List.of(topic), metadata -> {
            if (metadata.isTopicUnknown()) {
                return Optional.of(NO_SUCH_PARTITION);
            }
            List<Integer> leaders = metadata.leaders();
            if (partition < 0 || partition >= leaders.size()) {
                return leaders.isEmpty() ? Optional.empty() : Optional.of(NO_SUCH_PARTITION);
            }
            return Optional.of(leaders.get(partition)).filter(this::hasNoFault);
        });
        if (id == NO_SUCH_PARTITION) {
            throw new IllegalArgumentException("There is no partition " + name + ".");
        }
        return brokers.get(id - 1);
    }

    /**
     * Begins to copy topics of another cluster with the same offsets, and the offsets of its groups. The copies appear a moment
     * later, and are read-only until their promotion.
     *
     * @param name letters, digits, {@code -} and {@code _}
     * @param bootstrapServers of Apache Kafka or of another Barnabas, without TLS and SASL
     * @param topics a regular expression for the whole names, such as {@code orders|payments}
     * @throws IllegalArgumentException with the broker's message if it refuses, for example because the source is silent
     */
    public void mirror(String name, String bootstrapServers, String topics) {
        MirrorRequests requests = mirrorRequests(name);
        try {
            for (Broker broker : brokers) {
                Path sources = Files.createDirectories(broker.process().folder().resolve("mirrors"));
                Files.writeString(sources.resolve(name + ".properties"), "bootstrap.servers=" + bootstrapServers);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The file of the mirror '" + name + "' cannot be written.", e);
        }
        requests.create(name, topics);
    }

    /**
     * Waits until the source of a mirror is no longer in use and all is copied, and makes the copies ordinary topics.
     *
     * @throws IllegalArgumentException if there is no such mirror
     * @throws IllegalStateException if the source is still in use after a minute, or does not answer
     */
    public void promote(String mirror) {
        mirrorRequests(mirror).promote(mirror, false);
    }

    /**
     * Makes the copies of a mirror ordinary topics at once, as after a disaster. What was not copied is lost.
     *
     * @throws IllegalArgumentException if there is no such mirror
     */
    public void promoteByForce(String mirror) {
        mirrorRequests(mirror).promote(mirror, true);
    }

    /** The name becomes part of a file's path and of a URL. */
    private MirrorRequests mirrorRequests(String mirror) {
        if (!mirror.matches("[\\w-]+")) {
            throw new IllegalArgumentException(
                    "A mirror's name has only letters, digits, - and _, unlike '" + mirror + "'.");
        }
        return new MirrorRequests(requireMajority().get(0).management());
    }

    /**
     * Keeps the brokers' logs, events and configurations when the cluster is closed, or the JVM ends.
     *
     * @return their folder
     * @throws IllegalStateException if the cluster is closed already
     */
    public Path keepLogs() {
        requireOpen();
        return folder.keepLogs();
    }

    /** Kills the brokers, and deletes their data. */
    @Override
    public void close() {
        isClosed = true;
        processes(brokers).forEach(LocalBroker::close);
        network.close();
        folder.close();
    }

    Network network() {
        return network;
    }

    /** Throws an exception that says what to do if no broker of this cluster can be isolated. */
    void requireProxies() {
        if (brokers.size() == 1) {
            throw new IllegalStateException("A single broker has no others to be cut off from. Use pause() or kill().");
        }
        if (!hasProxies) {
            throw new IllegalStateException("isolate() needs a loopback address for each broker. "
                    + Network.howToAddAddresses(brokers.size()) + "kill(), pause() and restart() work without them.");
        }
    }

    boolean isOpen() {
        return !isClosed;
    }

    void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("The cluster is closed.");
        }
    }

    /** Waits until the brokers without a fault serve clients and know each other, if they are enough for that. */
    void awaitServing() {
        List<Broker> working = withoutFault();
        if (isMajority(working)) {
            LocalBroker.awaitStarted(processes(working));
            awaitAgreement(
                    "the list of brokers",
                    List.of(),
                    metadata -> Optional.of(true).filter(known -> metadata.brokerCount() >= working.size()));
        }
    }

    /** Waits until the metadata of all brokers without a fault give the same answer. */
    private <T> T awaitAgreement(String subject, List<String> topics, Function<Metadata, Optional<T>> question) {
        return Waiting.forResult(AGREEMENT_MAX, () -> {
                    List<Optional<T>> answers = requireMajority().stream()
                            .map(broker -> metadata(broker, topics).flatMap(question))
                            .distinct()
                            .toList();
                    return answers.size() == 1 ? answers.get(0) : Optional.<T>empty();
                })
                .orElseThrow(() -> new IllegalStateException("The brokers did not agree on " + subject + " within "
                        + AGREEMENT_MAX.toSeconds() + " s: " + brokers + ". Their logs are in " + keepLogs()));
    }

    private static Optional<Metadata> metadata(Broker broker, List<String> topics) {
        try {
            return Optional.of(broker.requests().metadata(topics));
        } catch (IOException stillStarting) {
            return Optional.empty();
        }
    }

    private List<Broker> requireMajority() {
        requireOpen();
        List<Broker> working = withoutFault();
        try {
            processes(working).forEach(LocalBroker::requireAlive);
        } catch (IllegalStateException crashed) {
            keepLogs();
            throw crashed;
        }
        if (!isMajority(working)) {
            throw new IllegalStateException("This needs a majority of brokers without a fault: " + brokers + ".");
        }
        return working;
    }

    private List<Broker> withoutFault() {
        return brokers.stream().filter(Broker::hasNoFault).toList();
    }

    private boolean hasNoFault(int id) {
        return id > 0 && brokers.get(id - 1).hasNoFault();
    }

    private boolean isMajority(List<Broker> some) {
        return some.size() > brokers.size() / 2;
    }
}
