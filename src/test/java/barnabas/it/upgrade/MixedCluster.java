package barnabas.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.testkit.process.Folders;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A cluster of three brokers with almost default settings, each of the old or the new version. It checks that the
 * brokers answer for each other.
 */
final class MixedCluster implements AutoCloseable {
    /** A kind of forwarded request: the version of the broker that received it, and that of the controller. */
    record Forwarded(Version asked, Version controller) {}

    static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Some of these commands ask only one broker. For others, this broker asks the rest. */
    private static final List<String> COMMANDS = List.of(
            "doctor",
            "cluster status",
            "topic describe orders",
            "group lag classic",
            "group describe consumer",
            "why orders-0",
            "why --group classic",
            "top --once");

    private final Version old;
    private final Path storeFolder = Files.createTempDirectory("store-");
    private final Cluster cluster =
            Cluster.barnabas("groups.offsets-partitions = 50", "log.retention-check-interval = 3s");
    private final Map<Integer, Version> versions = new HashMap<>();
    private final Set<Forwarded> forwarded = new HashSet<>();
    private int created;

    /** The brokers have this release until another version is installed. */
    MixedCluster(Version old) throws IOException {
        this.old = old;
        cluster.nodes().forEach(node -> install(node, old));
    }

    /** Of the new version, and not started yet. */
    Node addBroker() {
        Node added = cluster.addBroker();
        install(added, Version.NEW);
        return added;
    }

    void start() throws IOException {
        cluster.start();
    }

    private Version other(Version version) {
        return version.equals(old) ? Version.NEW : old;
    }

    Cluster cluster() {
        return cluster;
    }

    /** Sets the version in which this node starts the next time. */
    void install(Node node, Version version) {
        // The store is in the environment, because all versions read the same file, and the oldest would refuse it.
        String store = version.hasTiering() ? storeFolder.toString() : "";
        BrokerProcess broker = cluster.broker(node.id());
        List<String> command = new ArrayList<>(List.of("env", "BARNABAS_TIERING_STORE=" + store));
        if (version.equals(Version.NEW)) {
            command.addAll(List.of(
                    "BARNABAS_SCHEMAS_ENABLED=true",
                    "BARNABAS_SCHEMAS_PORT=" + broker.schemaRegistry().getPort()));
        }
        broker.from(version.distribution()).through(command);
        versions.put(node.id(), version);
    }

    boolean allHave(Version version) {
        return versions.values().stream().allMatch(version::equals);
    }

    /** The next broker to replace by this version. The controller is the last. */
    Node next(Version to) {
        Node controller = cluster.controller();
        for (Node node : cluster.nodes()) {
            if (!to.equals(versions.get(node.id())) && !node.equals(controller)) {
                return node;
            }
        }
        return controller;
    }

    void stop(Node node) throws Exception {
        assertThat(node.terminate()).as(node.log()).isZero();
    }

    /** Starts a broker in this version, and waits until it is in sync, as docs/operating/upgrade.md demands. */
    void start(Node node, Version version) throws Exception {
        install(node, version);
        node.start();
        awaitInSync(node);
    }

    void awaitInSync(Node asked) {
        await("no replica is out of sync")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptions()
                .until(() -> {
                    JsonNode topics = ask(asked, "/api/topics").path("topics");
                    for (JsonNode topic : topics) {
                        if (topic.path("underReplicated").asInt(1)
                                        + topic.path("leaderless").asInt(1)
                                > 0) {
                            return false;
                        }
                    }
                    return !topics.isEmpty();
                });
    }

    JsonNode ask(Node node, String path) throws Exception {
        return JSON.readTree(cluster.broker(node.id()).get(path));
    }

    /** Checks that each broker reports on the whole cluster, and forwards changes to the controller. */
    void everyBrokerAnswersForAll() throws Exception {
        Version controller = versions.get(cluster.controller().id());
        for (Node node : cluster.nodes()) {
            cluster.broker(node.id()).createTopicOverHttp("created-" + created++);
            forwarded.add(new Forwarded(versions.get(node.id()), controller));
            awaitReport(node, "/api/brokers", told -> told.path("brokers").size() == 3);
            for (String ofAll : List.of("/api/load", "/api/events?limit=10")) {
                awaitReport(
                        node,
                        ofAll,
                        told -> told.path("silent").isArray()
                                && told.path("silent").isEmpty());
            }
            for (String group : List.of("classic", "consumer")) {
                awaitReport(
                        node,
                        "/api/groups/" + group,
                        told -> !told.path("offsets").isEmpty());
            }
        }
    }

    /**
     * Brokers have a few seconds to answer each other. On a busy machine that may not be enough, so the request is
     * repeated.
     */
    private void awaitReport(Node node, String path, Predicate<JsonNode> expected) {
        await("broker=" + node.id() + " reports everything at " + path)
                .atMost(TIMEOUT)
                .until(() -> ask(node, path), expected);
    }

    /** The kinds of requests that {@link #everyBrokerAnswersForAll} has caused brokers to forward. */
    Set<Forwarded> forwarded() {
        return Set.copyOf(forwarded);
    }

    /**
     * Checks that the commands of the other version understand this broker's answers. A command that finds a replica
     * out of sync is repeated.
     */
    void commandsOfTheOtherVersionAsk(Node node) {
        Version other = other(versions.get(node.id()));
        Commands commands = new Commands(other, cluster.broker(node.id()));
        for (String command : COMMANDS) {
            await(other + " barnabas " + command)
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(commands.run(command)).matches(Commands.Ended::isWell));
        }
    }

    /** Runs a command of the new version, which asks this broker. */
    Commands.Ended run(Node asked, String command) throws Exception {
        return new Commands(Version.NEW, cluster.broker(asked.id())).run(command);
    }

    /**
     * Checks that the feature level cannot be raised while one of the brokers, whichever it is, has the old version.
     */
    void refusesToFinalize(Node asked) throws Exception {
        Commands.Ended ended = run(asked, "cluster finalize");
        assertThat(ended.exitCode()).as(ended.toString()).isEqualTo(1);
        assertThat(ended.err()).contains("upgrade it");
    }

    @Override
    public void close() {
        cluster.close();
        Folders.delete(storeFolder);
    }
}
