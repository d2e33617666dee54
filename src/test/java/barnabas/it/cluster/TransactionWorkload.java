package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.cluster.history.TransactionHistory;
import barnabas.it.cluster.history.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Writers with random transactions in four topics, a group that copies records from the first topic to the second one,
 * readers on leaders and on followers, and the history of all of them. The other two topics lose their old records.
 */
final class TransactionWorkload implements AutoCloseable {
    enum Load {
        FULL(Duration.ofMillis(20), Duration.ofMillis(50), 8, PARTITIONS),

        /** Leaves processor time for other workloads: the first two topics, with two writers and one copier. */
        LIGHT(Duration.ofMillis(350), Duration.ofMillis(500), 2, 1);

        /** The mean time between two random transactions of a writer. */
        final Duration randomPause;

        /** The time between two transactions of the steady writer, and between two requests for a stable offset. */
        final Duration steadyPause;

        /** The most records in a random transaction. */
        final int randomWritesMax;

        /** The records in a transaction of the steady writer. */
        final int steadyWrites;

        Load(Duration randomPause, Duration steadyPause, int randomWritesMax, int steadyWrites) {
            this.randomPause = randomPause;
            this.steadyPause = steadyPause;
            this.randomWritesMax = randomWritesMax;
            this.steadyWrites = steadyWrites;
        }
    }

    static final String IN = "in";
    static final String OUT = "out";
    /** DeleteRecords removes what all readers have got. */
    static final String TRIMMED = "trimmed";
    /** Retention removes records after a few seconds, also those that a reader still needs. */
    static final String EXPIRING = "expiring";

    static final List<String> TOPICS = List.of(IN, OUT, TRIMMED, EXPIRING);
    static final int PARTITIONS = 3;

    /** The longest time until every client continues after a fault. */
    static final Duration CONTINUES_MAX = Duration.ofSeconds(10);

    private static final Duration IN_SYNC_MAX = Duration.ofSeconds(90);

    private static final Duration STALL_MIN = Duration.ofSeconds(5);
    private static final Map<String, Object> COMMITTED = Map.of("isolation.level", "read_committed");
    private static final Duration READ_MAX = Duration.ofMinutes(2);

    private final Cluster cluster;
    private final List<String> topics;
    private final TransactionHistory history;
    private final List<TransactionalClient> writers = new ArrayList<>();
    private final List<Copier> copiers = new ArrayList<>();
    private final Map<Reader, String> readers = new LinkedHashMap<>();
    private final List<RepeatedRequest> requests = new ArrayList<>();
    private final SteadyWriter steady;
    private SlowWriter slow;

    /** Creates the topics and starts the clients. */
    TransactionWorkload(Cluster cluster, String groupProtocol, Load load, long seed) throws Exception {
        this.cluster = cluster;
        topics = load == Load.FULL ? TOPICS : List.of(IN, OUT);
        history = new TransactionHistory(Set.copyOf(topics), PARTITIONS);
        for (String topic : topics) {
            cluster.createTopic(topic, PARTITIONS, settings(topic));
            read("leaders-" + topic, topic, COMMITTED);
        }
        List<TopicPartition> all = allPartitions();
        writers.add(new TransactionalWriter("impatient", cluster.clients(), false, history, all, load, seed + 1));
        // The random writers alone would leave a copier without input for seconds, which looks like a stall.
        List<TopicPartition> written = partitions(load == Load.FULL ? List.of(IN, OUT) : List.of(IN));
        steady = new SteadyWriter(cluster.clients(), history, written, load);
        writers.add(steady);
        addCopier(groupProtocol);
        if (load == Load.FULL) {
            writers.add(new TransactionalWriter("patient", cluster.clients(), true, history, all, load, seed));
            addCopier(groupProtocol);
            topics.forEach(this::readFromFollowers);
            addDeletions();
        }
        clients().forEach(TransactionalClient::start);
        requests.add(Requests.askForStableOffsets(cluster.clients(), history, all, load.steadyPause));
    }

    private void addCopier(String groupProtocol) {
        String name = "copier-" + (copiers.size() + 1);
        copiers.add(new Copier(name, cluster.clients(), Map.of(), groupProtocol, history, IN, OUT));
    }

    private void readFromFollowers(String topic) {
        for (String rack : List.of("rack-1", "rack-2")) {
            read(
                    rack + "-" + topic,
                    topic,
                    Map.of("isolation.level", "read_committed", "client.rack", rack, "metadata.max.age.ms", 5000));
        }
    }

    private void addDeletions() {
        partitions(EXPIRING).forEach(each -> history.of(EXPIRING).deleting(each.partition(), Long.MAX_VALUE));
        slow = new SlowWriter(cluster.clients(), history, partitions(TRIMMED));
        writers.add(slow);
        requests.add(Requests.deleteWhatAllHaveRead(cluster.clients(), history.of(TRIMMED), partitions(TRIMMED)));
    }

    /** A broker deletes whole segments, so the topics that lose records begin a new one each second. */
    private static Map<String, String> settings(String topic) {
        return switch (topic) {
            case TRIMMED -> Map.of("segment.ms", "1000");
            case EXPIRING -> Map.of("segment.ms", "1000", "retention.ms", "3000");
            default -> Map.of("segment.bytes", "4194304");
        };
    }

    private List<TopicPartition> allPartitions() {
        return partitions(topics);
    }

    private void read(String name, String topic, Map<String, Object> settings) {
        Reader reader =
                new Reader(name, cluster.clients(), settings, history.readsOf(topic), topic, PARTITIONS, none -> false);
        readers.put(reader, topic);
    }

    private static List<TopicPartition> partitions(List<String> topics) {
        return topics.stream().flatMap(topic -> partitions(topic).stream()).toList();
    }

    private static List<TopicPartition> partitions(String topic) {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
    }

    private List<TransactionalClient> clients() {
        return Stream.concat(writers.stream(), copiers.stream()).toList();
    }

    /** Only the full load has one. */
    SlowWriter slowWriter() {
        return slow;
    }

    /**
     * Waits until every producer has committed a new transaction, and every reader has got what was committed before.
     */
    long awaitContinues(String after, Duration atMost) {
        long from = System.nanoTime();
        Map<TopicPartition, Long> known = history.known();
        await(
                after,
                atMost,
                () -> clients().stream().allMatch(client -> client.hasCommittedSince(from)) && haveRead(known));
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - from);
    }

    /** All clients but the steady one abandon transactions on purpose, or wait for the timeout of such a one. */
    Availability availability() {
        return new Availability(
                cluster,
                clients().stream()
                        .map(client -> new Availability.Client(
                                client.name(),
                                Availability.DEFAULT_TIMEOUT,
                                client == steady ? Availability.COORDINATOR_STALL : STALL_MIN,
                                client.gaps()::allAckedSince))
                        .toList());
    }

    /** Since the last call, the longest times without a commit, and in which a reader waited for a committed record. */
    String gaps() {
        return clients().stream()
                        .map(client -> client.name() + "=" + client.gaps().lap().millis() + "ms")
                        .collect(Collectors.joining(" "))
                + " readers=" + history.lapStallMs() + "ms";
    }

    private void await(String after, Duration atMost, Callable<Boolean> condition) {
        try {
            Awaitility.await("all clients continue after " + after)
                    .atMost(atMost)
                    .pollInterval(Duration.ofMillis(10))
                    .until(condition);
        } catch (ConditionTimeoutException stuck) {
            throw new AssertionError(stuck.getMessage() + System.lineSeparator() + state(), stuck);
        }
    }

    private boolean haveRead(Map<TopicPartition, Long> known) {
        return readers.entrySet().stream()
                .allMatch(reader -> partitions(reader.getValue()).stream()
                        .allMatch(
                                partition -> history.hasRead(reader.getKey().name(), partition, known.get(partition))));
    }

    /** What each client does, and which partitions readers have not read. */
    private String state() {
        StringBuilder state = new StringBuilder();
        clients().forEach(client -> state.append(client).append(System.lineSeparator()));
        Map<TopicPartition, Long> known = history.known();
        readers.forEach((reader, topic) -> partitions(topic).stream()
                .filter(partition -> !history.hasRead(reader.name(), partition, known.get(partition)))
                .forEach(partition -> state.append(reader.name())
                        .append(" is behind in ")
                        .append(partition)
                        .append(", known=")
                        .append(known.get(partition))
                        .append(System.lineSeparator())));
        return state.append(openTransactions()).append(history.verdict()).toString();
    }

    /** What the coordinators and the partitions report about unfinished transactions. */
    private String openTransactions() {
        StringBuilder open = new StringBuilder();
        try {
            for (TransactionListing listing :
                    cluster.admin().listTransactions().all().get(30, TimeUnit.SECONDS)) {
                open.append(listing).append(System.lineSeparator());
            }
            List<TopicPartition> all = allPartitions();
            for (Map.Entry<TopicPartition, PartitionProducerState> producers : cluster.admin()
                    .describeProducers(all)
                    .all()
                    .get(30, TimeUnit.SECONDS)
                    .entrySet()) {
                producers.getValue().activeProducers().stream()
                        .filter(producer ->
                                producer.currentTransactionStartOffset().isPresent())
                        .forEach(producer -> open.append(producers.getKey())
                                .append(' ')
                                .append(producer)
                                .append(System.lineSeparator()));
            }
        } catch (InterruptedException | ExecutionException | TimeoutException unknown) {
            open.append("the open transactions are unknown: ").append(unknown).append(System.lineSeparator());
        }
        return open.toString();
    }

    /** Ends all transactions, and reads the topics once more from the beginning. */
    private Verdict verdict(Duration endsWithin) throws Exception {
        end(writers);
        Map<TopicPartition, Long> inputs = history.known();
        await("the last input", endsWithin, () -> {
            Map<TopicPartition, Long> committed = committed();
            return partitions(IN).stream().allMatch(partition -> committed.get(partition) >= inputs.get(partition));
        });
        end(copiers);
        Map<TopicPartition, Long> all = history.known();
        await("the last transaction", endsWithin, () -> haveRead(all) && nothingIsOpen());
        requests.forEach(RepeatedRequest::close);
        readers.keySet().forEach(Reader::close);
        history.end();
        for (String topic : topics) {
            try (Reader end = new Reader(
                    "end",
                    cluster.clients(),
                    COMMITTED,
                    history.readsOf(topic),
                    topic,
                    PARTITIONS,
                    Reader::isAtTheEnd)) {
                if (!end.join(READ_MAX)) {
                    throw new AssertionError("topic=" + topic + " was not read up to its end: " + history.verdict());
                }
            }
        }
        committed().forEach(history::committedOffset);
        return history.verdict();
    }

    private void end(List<? extends TransactionalClient> clients) throws InterruptedException {
        clients.forEach(TransactionalClient::stop);
        for (TransactionalClient client : clients) {
            if (!client.join(READ_MAX)) {
                throw new AssertionError("does not end: " + client);
            }
        }
    }

    /** The group's offset of each input partition, 0 if it has none. */
    private Map<TopicPartition, Long> committed() throws Exception {
        Map<TopicPartition, OffsetAndMetadata> offsets = cluster.admin()
                .listConsumerGroupOffsets(Copier.GROUP)
                .partitionsToOffsetAndMetadata()
                .get(30, TimeUnit.SECONDS);
        Map<TopicPartition, Long> committed = new HashMap<>();
        for (TopicPartition partition : partitions(IN)) {
            OffsetAndMetadata offset = offsets.get(partition);
            committed.put(partition, offset == null ? 0 : offset.offset());
        }
        return committed;
    }

    /** Whether the last stable offset of each partition is its end. */
    private boolean nothingIsOpen() throws Exception {
        for (String topic : topics) {
            for (TopicPartition partition : partitions(topic)) {
                if (end(partition, IsolationLevel.READ_COMMITTED) < end(partition, IsolationLevel.READ_UNCOMMITTED)) {
                    return false;
                }
            }
        }
        return true;
    }

    private long end(TopicPartition partition, IsolationLevel isolation) throws Exception {
        return cluster.admin()
                .listOffsets(Map.of(partition, OffsetSpec.latest()), new ListOffsetsOptions(isolation))
                .partitionResult(partition)
                .get(30, TimeUnit.SECONDS)
                .offset();
    }

    /** Call this after the last fault. The history must have no anomaly, and the replicas must be equal. */
    void finishAndCheck() throws Exception {
        Verdict verdict = verdict(CONTINUES_MAX);
        System.out.println(history.outcomes() + " " + verdict);
        assertThat(verdict.clean()).as(verdict.toString()).isTrue();
        for (String topic : List.of(IN, OUT)) {
            cluster.awaitInSync(topic, IN_SYNC_MAX);
            assertThat(Run.divergent(cluster, topic, PARTITIONS))
                    .as("replicas that differ from their leader")
                    .isEmpty();
        }
    }

    @Override
    public void close() {
        requests.forEach(RepeatedRequest::close);
        clients().forEach(TransactionalClient::close);
        readers.keySet().forEach(Reader::close);
        history.verdict().printAnomalies();
    }
}
