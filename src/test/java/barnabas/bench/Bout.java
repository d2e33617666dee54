package barnabas.bench;

import static org.awaitility.Awaitility.await;

import barnabas.bench.figures.Contender;
import barnabas.bench.load.DefaultProducer;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** All turns of one contender in one session of a row. */
public final class Bout {
    /** The default duration of the load in a turn. Amounts of data are chosen for it. */
    static final Duration USUAL = Duration.ofSeconds(15);

    private static final int ANSWER_SECONDS_MAX = 60;
    private static final Duration DELETED_MAX = Duration.ofMinutes(2);

    private final Row row;
    private final Contender contender;
    private final Cluster cluster;
    private final Duration load;
    private final Path scratch;
    private final Map<String, Double> remembered = new HashMap<>();
    private Object kept;
    private int names;

    /**
     * Before the first turn.
     *
     * @param cluster null if each turn starts its own brokers
     * @param load the approximate duration of the load in a turn
     * @param scratch a folder for files of the load
     */
    Bout(Row row, Contender contender, Cluster cluster, Duration load, Path scratch) {
        this.row = row;
        this.contender = contender;
        this.cluster = cluster;
        this.load = load;
        this.scratch = scratch;
    }

    /** The same with brokers that only one turn uses. */
    Bout on(Cluster ownCluster) {
        return new Bout(row, contender, ownCluster, load, scratch);
    }

    Contender contender() {
        return contender;
    }

    Systems systems() {
        return row.systems();
    }

    Cluster cluster() {
        if (cluster == null) {
            throw new IllegalStateException("row=" + row.name() + " starts brokers of its own");
        }
        return cluster;
    }

    double loadSeconds() {
        return load.toNanos() / 1e9;
    }

    Path scratch() {
        return scratch;
    }

    /** Reduces an amount for turns that are shorter than usual. */
    long scaled(long amount) {
        return Math.max(1, Math.min(amount, amount * load.toMillis() / USUAL.toMillis()));
    }

    /** Keeps a value for the next turn, such as the speed of this one. */
    void remember(String name, double value) {
        remembered.put(name, value);
    }

    /** Keeps a client for the next turn. */
    void keep(Object client) {
        kept = client;
    }

    /** Null unless the last turn has kept its client. */
    <T> T take(Class<T> type) {
        T client = type.cast(kept);
        kept = null;
        return client;
    }

    double remembered(String name) {
        return remembered.get(name);
    }

    /**
     * Creates a topic with a new name. It has as many replicas as there are brokers, all of them in sync. Returns the
     * name.
     */
    String createTopic(int partitions) throws Exception {
        String topic = newName();
        createTopic(topic, partitions);
        return topic;
    }

    /** A name for a topic or a group that no turn has used. */
    String newName() {
        return row.name() + "-" + names++;
    }

    void createTopic(String name, int partitions) throws Exception {
        cluster().createTopic(name, partitions, Map.of());
    }

    /** Creates a topic, and writes one record to each partition. So all of them accept writes, and have their files. */
    String createStartedTopic(int partitions) throws Exception {
        String topic = createTopic(partitions);
        DefaultProducer.sendToEach(cluster().bootstrap(), topic);
        return topic;
    }

    /** The name of the topic that all turns share. */
    String keptTopic() {
        return row.name() + "-kept";
    }

    /** Deletes a topic, and waits until its files are gone. Otherwise the next turn would pay for that. */
    void deleteTopic(String topic) throws Exception {
        cluster().admin().deleteTopics(List.of(topic)).all().get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
        for (Node node : cluster().nodes()) {
            await("the files of " + topic + " are deleted")
                    .atMost(DELETED_MAX)
                    .pollInterval(Duration.ofMillis(50))
                    .ignoreExceptions() // a folder may be deleted while it is being listed
                    .until(() -> !hasFiles(node, topic));
        }
    }

    private static boolean hasFiles(Node node, String topic) throws IOException {
        Pattern partition = Pattern.compile(Pattern.quote(topic) + "-\\d.*");
        try (Stream<Path> files = Files.walk(node.dataDir(), 2)) {
            return files.anyMatch(
                    file -> partition.matcher(file.getFileName().toString()).matches());
        }
    }

    /** The number of records in a topic, computed from its end offsets. */
    long records(String topic) throws Exception {
        return LongStream.of(ends(topic)).sum();
    }

    /** The end offset of each partition. */
    long[] ends(String topic) throws Exception {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        int partitions = cluster().describe(topic).partitions().size();
        for (int partition = 0; partition < partitions; partition++) {
            ends.put(new TopicPartition(topic, partition), OffsetSpec.latest());
        }
        Map<TopicPartition, ListOffsetsResultInfo> found =
                cluster().admin().listOffsets(ends).all().get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
        return IntStream.range(0, partitions)
                .mapToLong(partition ->
                        found.get(new TopicPartition(topic, partition)).offset())
                .toArray();
    }

    List<Long> pids() {
        return cluster().nodes().stream().map(Node::pid).toList();
    }
}
