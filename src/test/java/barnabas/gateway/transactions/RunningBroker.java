package barnabas.gateway.transactions;

import barnabas.gateway.RawClient;
import barnabas.it.Clients;
import barnabas.server.EmbeddedBrokers;
import barnabas.server.Node;
import barnabas.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** An {@link EmbeddedBrokers embedded broker} with its coordinators. As a static extension, it serves a test class. */
final class RunningBroker implements BeforeAllCallback, AfterAllCallback {
    private static final int TIMEOUT_SECONDS = 60;

    /** A topic with one partition. */
    record Topic(String name, Uuid id) {}

    private final String settings;
    private Path dir;
    private NodeConfig config;
    private Node node;

    RunningBroker() {
        this("");
    }

    /** @param settings further settings, below {@code barnabas} */
    RunningBroker(String settings) {
        this.settings = settings;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        dir = Files.createTempDirectory("barnabas-transactions-");
        config = EmbeddedBrokers.config(
                dir.resolve("data"),
                "barnabas { groups.offsets-partitions = 1, transactions.partitions = 1\n" + settings + "\n}");
        start();
        awaitCoordinators();
    }

    private void start() {
        node = Node.start(config);
    }

    private void stop() {
        EmbeddedBrokers.stop(node);
    }

    /** Its coordinators read their logs. Clients have to connect again. */
    void restart() throws Exception {
        stop();
        start();
        awaitCoordinators();
    }

    /** Restarts with topics whose files cannot be read. Their partitions are offline until {@link #repair}. */
    void restartWithout(String... topics) throws Exception {
        stop();
        for (String topic : topics) {
            Path folder = folder(topic);
            Files.move(folder, aside(folder));
            Files.createFile(folder);
        }
        start();
    }

    void repair(String topic) throws IOException {
        Path folder = folder(topic);
        Files.delete(folder);
        Files.move(aside(folder), folder);
    }

    private Path folder(String topic) throws IOException {
        try (var folders = Files.list(dir.resolve("data/partitions"))) {
            return folders.filter(folder -> folder.getFileName().toString().startsWith(topic + "-0."))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private Path aside(Path folder) {
        return dir.resolve(folder.getFileName());
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        stop();
        try (var files = Files.walk(dir)) {
            for (Path file : files.sorted((one, other) -> other.compareTo(one)).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Their topics are created when a client looks for them. Kafka's clients wait for that. */
    void awaitCoordinators() throws Exception {
        try (Producer<byte[], byte[]> producer = clients().producer(Map.of("transactional.id", "first"));
                Admin admin = clients().admin()) {
            producer.initTransactions();
            admin.listConsumerGroupOffsets("first")
                    .partitionsToOffsetAndMetadata()
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Kafka's own clients. */
    Clients clients() {
        return new Clients(node.kafka().toString());
    }

    TransactionalClient connect(String transactionalId) {
        return new TransactionalClient(new RawClient(node.kafka().port()), transactionalId);
    }

    Topic createTopic(String name) throws Exception {
        try (Admin admin = clients().admin()) {
            Uuid id = admin.createTopics(List.of(new NewTopic(name, 1, (short) 1)))
                    .topicId(name)
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return new Topic(name, id);
        }
    }
}
