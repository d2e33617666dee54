package barnabas.it.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import barnabas.it.cluster.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The clients of all libraries in one situation. They send their first records, and then their further ones. */
final class Trial implements AutoCloseable {
    static final String CONSUMER = "consumer";

    private static final int FIRST_RECORDS = 40;
    private static final int ALL_RECORDS = 240;

    /** Apache Kafka needs ten seconds to replace a leader. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** For the cases that fail on Apache Kafka, after all others have ended. Some of them never end. */
    private static final Duration FURTHER_PATIENCE = Duration.ofSeconds(3);

    /**
     * kafkajs does not look for a new coordinator. It tries the dead one six times, each time after its other fetches
     * have ended, and restarts after a random pause. Its new member then waits until the old member's session of 30 s
     * is over.
     */
    private static final Duration KAFKAJS_RESTART_PATIENCE = Duration.ofSeconds(50);

    /** @param role the name of a producer, or {@link #CONSUMER} */
    record Result(ContractClient client, String role, Set<Finding> findings) {}

    private final Cluster cluster;
    private final Situation situation;
    private final boolean reportsAll;
    private final List<ContractClient> clients = new ArrayList<>();

    /** The records with lower numbers were deleted with their topic. */
    private int firstKept;

    /** @param reportsAll whether to wait also for the cases that fail on Apache Kafka */
    Trial(Cluster cluster, Situation situation, boolean reportsAll) {
        this.cluster = cluster;
        this.situation = situation;
        this.reportsAll = reportsAll;
    }

    void start(Library library, String topic, Path folder) throws Exception {
        clients.add(ContractClient.start(library, situation, cluster.bootstrap(), topic, folder));
    }

    /** Returns when they are written, and each consumer is at work. */
    void sendFirstRecords() throws IOException, InterruptedException {
        for (ContractClient client : clients) {
            client.send(0, FIRST_RECORDS);
        }
        waitUntil(
                PATIENCE,
                () -> clients.stream()
                        .allMatch(client -> haveResults(client, ContractClient.PRODUCERS, FIRST_RECORDS)
                                && !client.reported("read").isEmpty()));
    }

    /**
     * Brings the consumers to offsets that a new topic of the same name does not reach. Otherwise they could not notice
     * that it is another topic, and would skip its first records.
     */
    void advanceConsumers(int partitions) throws InterruptedException {
        int perPartition = ContractClient.PRODUCERS.size() * ALL_RECORDS;
        clients.forEach(client -> cluster.clients().fill(client.topic(), partitions, perPartition));
        String last = "read m" + (perPartition - 1);
        waitUntil(
                PATIENCE,
                () -> clients.stream()
                        .allMatch(
                                client -> Collections.frequency(client.program().lines(), last) >= partitions));
    }

    void forgetFirstRecords() {
        firstKept = FIRST_RECORDS;
    }

    /** Returns when the first client is under way. */
    void beginFurtherRecords() throws IOException, InterruptedException {
        for (ContractClient client : clients) {
            client.send(FIRST_RECORDS, ALL_RECORDS);
        }
        waitUntil(
                PATIENCE,
                () -> clients.stream()
                        .anyMatch(client -> haveResults(client, ContractClient.PRODUCERS, FIRST_RECORDS + 10)));
    }

    /** Waits for the end of the cases, and compares what the clients report with the topics. */
    List<Result> results() throws InterruptedException {
        waitFor(ContractClient.PRODUCERS, (client, producer) -> haveResults(client, List.of(producer), ALL_RECORDS));
        List<Result> results = new ArrayList<>();
        Map<ContractClient, List<String>> stored = new HashMap<>();
        for (ContractClient client : clients) {
            // BEFORE the topic is read, because a record that is acknowledged later would seem lost.
            Set<String> acked = client.reported("acked");
            Set<String> failed = client.reported("failed");
            Collection<List<String>> partitions = read(client.topic());
            for (String producer : ContractClient.PRODUCERS) {
                List<String> sent = values(producer, firstKept, ALL_RECORDS);
                results.add(new Result(client, producer, Finding.ofProducer(sent, acked, failed, partitions)));
            }
            stored.put(client, partitions.stream().flatMap(List::stream).toList());
        }
        Predicate<ContractClient> hasReadAll = client -> client.reported("read").containsAll(stored.get(client));
        waitFor(List.of(CONSUMER), (client, consumer) -> hasReadAll.test(client));
        List<ContractClient> late = clients.stream().filter(hasReadAll.negate()).toList();
        for (ContractClient client : clients) {
            boolean stalls = late.contains(client) && !catchesUpAfterRestart(client, hasReadAll);
            results.add(new Result(client, CONSUMER, stalls ? Set.of(Finding.STALLED) : Set.of()));
        }
        return results;
    }

    private boolean catchesUpAfterRestart(ContractClient client, Predicate<ContractClient> hasReadAll)
            throws InterruptedException {
        if (client.library() != Library.KAFKAJS || !situation.losesBroker()) {
            return false;
        }
        waitUntil(KAFKAJS_RESTART_PATIENCE, () -> hasReadAll.test(client));
        return hasReadAll.test(client);
    }

    private void waitFor(List<String> roles, BiPredicate<ContractClient, String> isDone) throws InterruptedException {
        BiPredicate<ContractClient, String> isExcused = (client, role) ->
                ClientFaults.of(client.library(), situation, role).contains(Finding.STALLED);
        waitUntil(PATIENCE, () -> holdsForAll(roles, isExcused.or(isDone)));
        if (reportsAll) {
            waitUntil(FURTHER_PATIENCE, () -> holdsForAll(roles, isDone));
        }
    }

    private boolean holdsForAll(List<String> roles, BiPredicate<ContractClient, String> condition) {
        return clients.stream().allMatch(client -> roles.stream().allMatch(role -> condition.test(client, role)));
    }

    private static boolean haveResults(ContractClient client, List<String> producers, int below) {
        Set<String> answered = new HashSet<>(client.reported("acked"));
        answered.addAll(client.reported("failed"));
        return producers.stream().allMatch(producer -> answered.containsAll(values(producer, 0, below)));
    }

    private static List<String> values(String producer, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(number -> producer + ":" + number)
                .toList();
    }

    private Collection<List<String>> read(String topic) {
        return cluster.clients().readAll(topic).values().stream()
                .map(records -> records.stream()
                        .map(record -> new String(record.value(), UTF_8))
                        .toList())
                .toList();
    }

    /**
     * The end of the time is no failure here. It leads to the finding {@link Finding#STALLED} for those who are late.
     */
    private static void waitUntil(Duration patience, BooleanSupplier isDone) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (!isDone.getAsBoolean() && System.nanoTime() - deadline < 0) {
            Thread.sleep(100);
        }
    }

    @Override
    public void close() throws InterruptedException {
        for (ContractClient client : clients) {
            client.close();
        }
    }
}
