package barnabas.it.cluster;

import static org.awaitility.Awaitility.await;

import barnabas.it.cluster.history.History;
import barnabas.it.cluster.history.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Writers and readers of a topic, a thread that requests its end offsets, and the history of their results. */
public final class Workload implements AutoCloseable {
    /** Kafka's defaults with {@code acks=all}. */
    public static final Map<String, Object> DEFAULTS = Map.of("acks", "all");

    /** Short timeouts, so that the outcome of writes is often unknown. */
    static final Map<String, Object> IMPATIENT =
            Map.of("acks", "all", "request.timeout.ms", 1000, "delivery.timeout.ms", 10_000, "max.block.ms", 10_000);

    private static final Duration FINISH_MAX = Duration.ofSeconds(130);
    private static final Duration READ_MAX = Duration.ofMinutes(2);
    private static final Duration ASK_EVERY = Duration.ofMillis(60);

    private final Cluster cluster;
    private final String topic;
    private final int partitions;
    private final History history;
    private final List<Writer> writers = new ArrayList<>();
    private final List<Reader> readers = new ArrayList<>();
    private final List<Reader> tails = new ArrayList<>();
    private final RepeatedRequest ends;
    private volatile boolean written;

    /** Creates a workload for an existing topic. Nothing else may write to it. */
    public Workload(Cluster cluster, String topic, int partitions) {
        this.cluster = cluster;
        this.topic = topic;
        this.partitions = partitions;
        this.history = new History(topic);
        this.ends = new RepeatedRequest("asks for ends", cluster.clients(), ASK_EVERY, this::askForEnd);
    }

    public Workload write(String name, Map<String, Object> settings, double perSecond) {
        int[] all = IntStream.range(0, partitions).toArray();
        writers.add(new Writer(name, cluster.clients(), settings, history, topic, all, perSecond));
        return this;
    }

    /** Adds a writer with default settings for each partition. It needs a connection only to that one's leader. */
    Workload writeEachPartitionAlone(int perSecond) {
        for (int partition = 0; partition < partitions; partition++) {
            int[] only = {partition};
            writers.add(new Writer("only-" + partition, cluster.clients(), DEFAULTS, history, topic, only, perSecond));
        }
        return this;
    }

    /** Adds a reader for each partition. */
    Workload readEachPartitionAlone(Map<String, Object> settings) {
        IntStream.range(0, partitions).forEach(partition -> readAlone(partition, settings));
        return this;
    }

    /**
     * Adds a reader that needs a connection only to this partition's leader. Such readers take turns in using Kafka's
     * two implementations of the consumer.
     */
    void readAlone(int partition, Map<String, Object> settings) {
        String protocol = readers.size() % 2 == 0 ? "classic" : "consumer";
        String name = "only-" + partition + "-" + protocol + "-" + readers.size();
        List<TopicPartition> only = List.of(new TopicPartition(topic, partition));
        Map<String, Object> all = new HashMap<>(settings);
        all.put("group.protocol", protocol);
        readers.add(new Reader(name, cluster.clients(), all, history, only, none -> false));
    }

    /** Waits until each reader gets records from all its partitions. */
    void awaitReads() {
        long now = System.nanoTime();
        await("each reader gets records")
                .until(() -> readers.stream()
                        .allMatch(reader -> reader.asClient().hasWorkedSince().test(now)));
    }

    /** Watches the writers and readers that have been added so far. */
    Availability availability() {
        return new Availability(
                cluster,
                Stream.concat(
                                writers.stream().map(Writer::asClient),
                                readers.stream().map(Reader::asClient))
                        .toList());
    }

    public Workload read(String name) {
        readers.add(new Reader(name, cluster.clients(), history, topic, partitions, none -> false));
        return this;
    }

    /** Reads the topic from its beginning to its end. The caller closes the reader. */
    Reader readOnce(String name) {
        return new Reader(name, cluster.clients(), history, topic, partitions, Reader::isAtTheEnd);
    }

    /**
     * Adds a reader that begins at the end of each partition. After each change of a leader, Kafka's consumer asks whether
     * the log was truncated. If it believes so, it fails with the policy {@code none}, and skips records with
     * {@code latest}.
     */
    Workload tail(String resetPolicy) {
        String name = "tail-" + resetPolicy;
        Map<String, Object> settings = Map.of(Reader.RESET, resetPolicy);
        tails.add(new Reader(
                name, cluster.clients(), settings, history, topic, partitions, consumer -> tailEnds(name, consumer)));
        return this;
    }

    /** A reader that has skipped the last records of a partition gets no later one. Only its position shows the gap. */
    private boolean tailEnds(String name, Consumer<byte[], byte[]> consumer) {
        if (!written || !Reader.isAtTheEnd(consumer)) {
            return false;
        }
        consumer.assignment().forEach(each -> history.reached(name, each.partition(), consumer.position(each)));
        return true;
    }

    public History history() {
        return history;
    }

    String topic() {
        return topic;
    }

    int partitions() {
        return partitions;
    }

    List<Writer> writers() {
        return writers;
    }

    /** The number of failed requests for an end offset. */
    public long failedQuestions() {
        return ends.failures();
    }

    /** The longest time between two acks of a partition since the last call. */
    public long longestGapMs() {
        return writers.stream()
                .mapToLong(writer -> writer.gaps().lap().millis())
                .max()
                .orElse(0);
    }

    /** Whether every partition has acknowledged a write after this time. */
    boolean allAckedSince(long nanos) {
        return writers.stream()
                .filter(writer -> writer.partitionCount() == partitions)
                .anyMatch(writer -> writer.gaps().allAckedSince(nanos));
    }

    /** Waits until each writer gets acknowledgements for all its partitions. */
    void awaitAcks() {
        long now = System.nanoTime();
        await("each writer gets acknowledgements")
                .pollInterval(Duration.ofMillis(10))
                .until(() -> writers.stream().allMatch(writer -> writer.gaps().allAckedSince(now)));
    }

    private void askForEnd(Admin admin, int round) throws InterruptedException, ExecutionException {
        TopicPartition asked = new TopicPartition(topic, round % partitions);
        long known = history.known(asked.partition());
        long end = admin.listOffsets(Map.of(asked, OffsetSpec.latest()))
                .partitionResult(asked)
                .get()
                .offset();
        history.told(asked.partition(), known, end);
    }

    /** Stops writing, and waits for the outstanding responses. */
    public void finishWriting() throws InterruptedException {
        for (Writer writer : writers) {
            writer.finish(FINISH_MAX);
        }
    }

    /**
     * Call this after the last fault. It stops writing, and reads all records once more from the beginning.
     *
     * @throws TimeoutException if the topic cannot be read up to its end
     */
    public Verdict verdict() throws InterruptedException, TimeoutException {
        finishWriting();
        written = true;
        for (Reader tail : tails) {
            awaitEnd(tail);
        }
        stop();
        history.end();
        try (Reader end = readOnce("end")) {
            awaitEnd(end);
        }
        return history.verdict();
    }

    private void awaitEnd(Reader reader) throws InterruptedException, TimeoutException {
        if (!reader.join(READ_MAX)) {
            throw new TimeoutException(
                    reader.name() + " did not read " + topic + " up to its end: " + history.verdict());
        }
    }

    private void stop() {
        readers.forEach(Reader::close);
        tails.forEach(Reader::close);
        ends.close();
    }

    @Override
    public void close() {
        writers.forEach(Writer::close);
        stop();
        history.verdict().printAnomalies();
    }
}
