package barnabas.bench;

import static barnabas.bench.figures.Goal.absolute;
import static barnabas.bench.figures.Goal.medianRatio;
import static barnabas.bench.figures.Goal.ratio;
import static barnabas.bench.figures.Goal.ratioToRelease;

import barnabas.bench.figures.Contender;
import barnabas.bench.figures.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * All rows of the comparison, in the order of the report. Rows with the same brokers follow each other, so that they
 * share them.
 */
public final class Rows {
    private static final int KIB = 1024;
    private static final long GB = 1_000_000_000;
    private static final String KEYED = "100 producers with keys on 100 partitions, 100 B, small batches, acks=all, ";
    private static final String REPLICATED = "produce acks=all, three brokers, 3 replicas, 6 partitions, 1 KiB, ";

    private Rows() {}

    public static List<Row> all() {
        List<Row> rows = new ArrayList<>();
        rows.addAll(defaults());
        rows.addAll(CpuRows.all());
        rows.addAll(oneBroker());
        rows.addAll(threeBrokers());
        rows.addAll(encrypted());
        rows.addAll(transactions());
        rows.addAll(QueueRows.all());
        rows.addAll(latency());
        rows.addAll(flushed());
        rows.addAll(newBrokers());
        rows.addAll(failover());
        rows.addAll(restart());
        rows.addAll(manyPartitions());
        rows.addAll(growth());
        return List.copyOf(rows);
    }

    /**
     * The rows with these names.
     *
     * @param wanted names separated by commas; an asterisk stands for any characters
     * @throws IllegalArgumentException if there is no row with one of the names
     */
    public static List<Row> named(String wanted) {
        List<Pattern> patterns = new ArrayList<>();
        for (String name : wanted.split(",")) {
            Pattern pattern = Pattern.compile(List.of(name.trim().split("\\*", -1)).stream()
                    .map(Pattern::quote)
                    .collect(Collectors.joining(".*")));
            if (all().stream().noneMatch(row -> pattern.matcher(row.name()).matches())) {
                throw new IllegalArgumentException("no row is named " + name.trim() + "; there are: "
                        + all().stream().map(Row::name).collect(Collectors.joining(", ")));
            }
            patterns.add(pattern);
        }
        return all().stream()
                .filter(row -> patterns.stream()
                        .anyMatch(pattern -> pattern.matcher(row.name()).matches()))
                .toList();
    }

    /** Barnabas flushes before each acknowledgement, and Apache Kafka does not. */
    private static List<Row> defaults() {
        String title = "default settings, every ack flushed against none, a producer and a consumer, 1 KiB with keys, ";
        Systems one = Systems.onlyOursFlushed(1);
        List<Row> rows = new ArrayList<>();
        for (int partitions : List.of(6, 100, 1000)) {
            rows.add(Row.of(
                    "defaults-" + partitions,
                    title + "one broker, " + partitions + " partitions; latencies at 5,000 records/s",
                    one,
                    new Defaults.WarmClient(partitions, 5000),
                    // With six partitions, the disk limits the throughput.
                    partitions == 6
                            ? medianRatio(Figure.THROUGHPUT, 0.57, 0.9)
                            : medianRatio(Figure.THROUGHPUT, 0.9, 1.2),
                    medianRatio(Figure.P99, partitions == 6 ? 1.5 : 2, 1.1)));
        }
        rows.add(Row.of(
                "defaults-100-cold",
                title + "one broker, 100 partitions, a client that has just started",
                one,
                new Defaults.ColdClient(100),
                medianRatio(Figure.THROUGHPUT, 0.9, 1.1)));
        rows.add(Row.of(
                        "defaults-replicated",
                        title + "three brokers, 3 replicas, 100 partitions; latencies at 2,000 records/s",
                        Systems.onlyOursFlushed(3),
                        new Defaults.WarmClient(100, 2000),
                        medianRatio(Figure.THROUGHPUT, 0.8, 1.2),
                        medianRatio(Figure.P99, 0.8, 0.4))
                .untuned());
        return rows;
    }

    /** The clients limit the throughput, except with prepared requests. */
    private static List<Row> oneBroker() {
        Systems one = Systems.unflushed(1);
        String title = "produce acks=1, one broker, 6 partitions, 1 KiB, ";
        Consume all = new Consume(4 * GB, KIB);
        return List.of(
                Row.of(
                        "produce",
                        title + "default batches",
                        one,
                        Produce.of(6, KIB, "acks=1"),
                        ratio(Figure.CPU_PER_GB, 0.75, 0.6),
                        medianRatio(Figure.P99, 1.2, 0.8)),
                Row.of(
                        "produce-128KiB-batches",
                        title + "batches of 128 KiB",
                        one,
                        Produce.of(6, KIB, "acks=1", "batch.size=131072"),
                        ratio(Figure.CPU_PER_GB, 0.95, 0.75)),
                Row.of(
                        "prepared",
                        title + "prepared requests with batches of 16 KiB, so that the broker is the limit",
                        one,
                        Senders.prepared(),
                        ratio(Figure.THROUGHPUT, 1.3, 1.6)),
                Row.of("keyed", KEYED + "one broker", one, Senders.keyed(), ratio(Figure.CPU_PER_GB, 0.65, 0.5)),
                Row.of(
                        "catch-up",
                        "one consumer reads 4 GB from the start, one broker, 1 KiB",
                        one,
                        all,
                        ratio(Figure.CPU_PER_GB, 0.45, 0.35)),
                Row.of(
                        "catch-up-beside-tail",
                        "two consumers read 4 GB each from the start while one follows the end of another topic, one broker, 1 KiB",
                        one,
                        new Tail(all),
                        ratio(Figure.CPU_PER_GB, 0.8, 0.5)));
    }

    private static List<Row> threeBrokers() {
        return List.of(
                Row.of(
                        "replicated",
                        REPLICATED + "both in the page cache",
                        Systems.unflushed(3),
                        Produce.of(6, KIB, "acks=all"),
                        ratio(Figure.THROUGHPUT, 2.6, 4),
                        ratio(Figure.CPU_PER_GB, 0.35, 0.25)),
                Row.of(
                        "keyed-replicated",
                        KEYED + "three brokers, 3 replicas",
                        Systems.unflushed(3),
                        Senders.keyed(),
                        ratio(Figure.THROUGHPUT, 1.5, 3)));
    }

    /** All connections use TLS 1.3 with the same cipher and certificates. */
    private static List<Row> encrypted() {
        Systems one = Systems.unflushed(1).withTls();
        return List.of(
                Row.of(
                        "tls-produce",
                        "produce over TLS, acks=1, one broker, 6 partitions, 1 KiB, default batches",
                        one,
                        Produce.of(6, KIB, "acks=1"),
                        ratio(Figure.THROUGHPUT, 1.2, 1.6),
                        ratio(Figure.CPU_PER_GB, 0.8, 0.5)),
                Row.of(
                        "tls-catch-up",
                        "one consumer reads 4 GB from the start over TLS, one broker, 1 KiB",
                        one,
                        new Consume(4 * GB, KIB),
                        ratio(Figure.THROUGHPUT, 1, 1.3),
                        ratio(Figure.CPU_PER_GB, 0.9, 0.6)),
                Row.of(
                        "tls-handshakes",
                        "clients with certificates connect to one broker",
                        one,
                        new Handshakes(),
                        ratio(Figure.HANDSHAKES, 1, 1.5)),
                Row.of(
                        "tls-idle",
                        "5,000 idle connections with TLS, one broker",
                        one,
                        new IdleConnections(5_000),
                        ratio(Figure.CONNECTION_MEMORY, 0.5, 0.25)),
                Row.of(
                        "tls-replicated",
                        REPLICATED + "both in the page cache, everything over TLS",
                        Systems.unflushed(3).withTls(),
                        Produce.of(6, KIB, "acks=all"),
                        ratio(Figure.THROUGHPUT, 1.5, 2.5)),
                Row.of(
                        "tls-start",
                        "start of an empty broker with TLS to the first ack",
                        one,
                        new Start(),
                        ratio(Figure.FIRST_ACK, 0.5, 0.25)));
    }

    private static List<Row> transactions() {
        Systems three = Systems.unflushed(3);
        String sixteen = "transactions of 16 producers, back to back, with a record of 1 KiB in each of 3 partitions, ";
        return List.of(
                Row.of(
                        "txn-1",
                        "transactions of one producer, back to back, with one record of 1 KiB, three brokers, 3 replicas",
                        three,
                        TransactionLoad.producers(1, 1),
                        ratio(Figure.TRANSACTIONS, 2, 5)),
                Row.of(
                        "txn-16",
                        sixteen + "three brokers, 3 replicas",
                        three,
                        TransactionLoad.producers(16, 3),
                        ratio(Figure.TRANSACTIONS, 1.5, 3)),
                Row.of(
                        "txn-latency",
                        "time of commitTransaction at 50 transactions/s, 10 records in 3 partitions, three brokers, 3 replicas",
                        three,
                        TransactionLoad.times(),
                        ratio(Figure.P50, 0.6, 0.3),
                        ratio(Figure.P99, 0.6, 0.3)),
                Row.of(
                        "txn-read",
                        "from sending to reading with read_committed, 1,000 records/s, a commit every 100 ms, three brokers, 3"
                                + " replicas",
                        three,
                        new Latency(1000, 100),
                        ratio(Figure.P99, 0.6, 0.4)),
                Row.of(
                        "txn-copy",
                        "from topic to topic with the offsets in the transactions, 8 members of a group, 100 B, three"
                                + " brokers, 3 replicas",
                        three,
                        TransactionLoad.copy(8),
                        ratio(Figure.RECORDS, 1.5, 3)),
                Row.of(
                        "txn-16-flushed",
                        sixteen + "three brokers, 3 replicas, every ack flushed",
                        Systems.flushed(3),
                        TransactionLoad.producers(16, 3),
                        ratio(Figure.TRANSACTIONS, 3, 8)),
                Row.of(
                                "txn-read-cost",
                                "how fast read_committed reads a log with a tenth of aborted records, beside"
                                        + " read_uncommitted, one broker, 1 KiB",
                                Systems.unflushed(1),
                                new CommittedReads(2 * GB, KIB),
                                absolute(Figure.WITH_TRANSACTIONS, 0.95, 1))
                        .among(List.of(Contender.BARNABAS)),
                Row.of(
                                "txn-commit-cost",
                                "how fast a producer is that commits every 100 ms, beside one without transactions, three"
                                        + " brokers, 3 replicas, 6 partitions, 1 KiB",
                                three,
                                new Commits(100, KIB),
                                absolute(Figure.WITH_TRANSACTIONS, 0.95, 1))
                        .among(List.of(Contender.BARNABAS)));
    }

    private static List<Row> latency() {
        List<Row> rows = new ArrayList<>();
        for (int perSecond : List.of(1000, 10_000)) {
            rows.add(Row.of(
                    "latency-" + perSecond,
                    "from sending to reading at " + perSecond
                            + " records/s, acks=all, three brokers, 3 replicas, 6 partitions, 1 KiB",
                    Systems.unflushed(3),
                    new Latency(perSecond, 0),
                    ratio(Figure.P50, 0.6, 0.3),
                    ratio(Figure.P99, 0.6, 0.3),
                    ratio(Figure.P999, 0.6, 0.3)));
        }
        return rows;
    }

    private static List<Row> flushed() {
        Produce produce = Produce.of(6, KIB, "acks=all");
        return List.of(
                Row.of(
                        "replicated-flushed",
                        REPLICATED + "every ack flushed",
                        Systems.flushed(3),
                        produce,
                        ratio(Figure.THROUGHPUT, 7.5, 10)),
                Row.of(
                        "replicated-ours-flushed",
                        REPLICATED + "every ack flushed against Apache Kafka's unflushed defaults",
                        Systems.onlyOursFlushed(3),
                        produce,
                        ratio(Figure.THROUGHPUT, 0.8, 1.5)));
    }

    private static List<Row> newBrokers() {
        return List.of(
                Row.of(
                        "first-minute",
                        "the first minute of a new broker: prepared requests as in the row prepared",
                        Systems.unflushed(1),
                        new FirstMinute(Senders.prepared()),
                        ratio(Figure.THROUGHPUT, 1.2, 2),
                        ratio(Figure.CPU_PER_GB, 0.6, 0.35)),
                Row.of(
                        "start",
                        "start of an empty broker to the first ack",
                        Systems.unflushed(1),
                        new Start(),
                        ratio(Figure.FIRST_ACK, 0.5, 0.25)),
                Row.of(
                        "start-three",
                        "start of three empty brokers to the first ack of three replicas",
                        Systems.unflushed(3),
                        new Start(),
                        ratio(Figure.FIRST_ACK, 0.5, 0.25)),
                Row.of(
                        "idle",
                        "one idle broker with a heap of 1 GB",
                        Systems.unflushed(1),
                        new Idle(),
                        ratio(Figure.RESIDENT, 0.6, 0.35),
                        absolute(Figure.THREADS, 50, 30)),
                Row.of(
                        "partitions",
                        "10,000 partitions on one broker with a heap of 1 GB",
                        Systems.unflushed(1),
                        new ManyPartitions(10_000),
                        ratio(Figure.ALL_LED, 0.6, 0.25),
                        absolute(Figure.PARTITION_MEMORY, 20, 6),
                        absolute(Figure.IDLE_CPU, 3, 1)));
    }

    private static List<Row> failover() {
        String title = "kill -9 of a leader while a producer sends 500 records/s, three brokers, ";
        Systems three = Systems.onlyOursFlushed(3);
        return List.of(
                Row.of(
                                "failover",
                                title + "default settings",
                                three,
                                new Failover(),
                                ratio(Figure.LONGEST_WAIT, 0.1, 0.02))
                        .untuned(),
                Row.of(
                        "failover-tuned",
                        title + "Apache Kafka's sessions end after 3 s",
                        three,
                        new Failover(),
                        ratio(Figure.LONGEST_WAIT, 0.3, 0.06)),
                vanished("consumer", "java consumer, protocol classic"),
                vanished("producer", "java producer, one bootstrap address"));
    }

    private static Row vanished(String name, String client) {
        return Row.of(
                        "vanished-" + name,
                        "a leader answers nothing and resets no connection, three brokers, Java's " + name,
                        Systems.onlyOursFlushed(3),
                        new VanishedMachine(client),
                        ratio(Figure.LONGEST_WAIT, 0.083, 0.05))
                .untuned();
    }

    private static List<Row> restart() {
        return List.of(
                Row.of(
                        "restart-10GB",
                        "restart after kill -9 with a log of 10 GB, one broker",
                        Systems.unflushed(1),
                        new Restart(10 * GB, 0),
                        ratio(Figure.RESTART, 0.5, 0.15)),
                Row.of(
                        "restart-5000-partitions",
                        "restart after kill -9 with 5,000 partitions, one broker",
                        Systems.unflushed(1),
                        new Restart(GB / 10, 5000),
                        ratio(Figure.RESTART, 0.5, 0.15)));
    }

    /** The rows with other numbers of partitions show how the cost grows. */
    private static List<Row> manyPartitions() {
        return List.of(
                manyPartitions("many-partitions", 30),
                manyPartitions("many-partitions-1000", 10),
                manyPartitions("many-partitions-10000", 100));
    }

    private static Row manyPartitions(String name, int topics) {
        return Row.of(
                        name,
                        "one record to each partition of " + topics
                                + " topics with 100 partitions, three brokers with a"
                                + " heap of 1 GB, 3 replicas, default settings",
                        Systems.onlyOursFlushed(3).withHeap("1g"),
                        new PartitionRounds(topics),
                        ratioToRelease(Figure.CALM_ROUND, 0.85, 0.5),
                        ratioToRelease(Figure.ROUND_AFTER_KILL, 0.85, 0.5),
                        ratioToRelease(Figure.ROUND_DURING_STOP, 0.35, 0.2),
                        ratioToRelease(Figure.FIRST_ROUND, 0.6, 0.2),
                        ratioToRelease(Figure.IN_SYNC, 0.7, 0.3),
                        ratioToRelease(Figure.RESIDENT, 1, 0.6),
                        absolute(Figure.LONGEST_WAIT, 500, 100))
                .untuned();
    }

    /** These rows only measure Barnabas. */
    private static List<Row> growth() {
        return List.of(
                growth("partitions", "1 to 10,000 partitions", new Growth(Many.Partitions::new, 10_000)),
                growth("connections", "1 to 9,900 connections", new Growth(Many.Connections::new, 9_900)),
                growth("groups", "1 to 10,000 consumer groups that commit", new Growth(Many.Groups::new, 10_000)),
                growth("log", "1 MB to 5 GB in a log", new Growth(Many.Megabytes::new, 5_000)));
    }

    private static Row growth(String name, String title, Growth growth) {
        return Row.of(
                        "growth-" + name,
                        "how the cost grows from " + title + ", one broker",
                        Systems.unflushed(1),
                        growth,
                        absolute(Figure.EXPONENT, 1.05, 1),
                        absolute(Figure.IDLE_EXPONENT, 1.05, 0.3))
                .among(List.of(Contender.BARNABAS));
    }
}
