package barnabas.bench;

import static barnabas.bench.figures.Figure.CPU_PER_GB;
import static barnabas.bench.figures.Figure.HANDSHAKES;
import static barnabas.bench.figures.Figure.IDLE_CPU;
import static barnabas.bench.figures.Figure.LONGEST_WAIT;
import static barnabas.bench.figures.Figure.P99;
import static barnabas.bench.figures.Figure.RECORDS;
import static barnabas.bench.figures.Figure.RESIDENT;
import static barnabas.bench.figures.Figure.RESTART;
import static barnabas.bench.figures.Figure.ROUND_AFTER_KILL;
import static barnabas.bench.figures.Figure.ROUND_DURING_STOP;
import static barnabas.bench.figures.Figure.THROUGHPUT;
import static barnabas.bench.figures.Figure.TRANSACTIONS;

import barnabas.bench.figures.Figure;
import barnabas.bench.publish.Subject;
import barnabas.bench.publish.Subject.Line;
import java.util.List;

/**
 * The rows that users see, 20 at most: all with default settings, and each in which Barnabas is behind, unless another
 * one shows the same.
 */
final class PublishedRows {
    /** Selects them in place of names. */
    static final String SELECTOR = "published";

    private PublishedRows() {}

    static List<Subject> subjects() {
        return List.of(defaults(), sameFlushing(), encrypted(), transactionsAndQueues(), failures(), idle());
    }

    static List<String> names() {
        return subjects().stream()
                .flatMap(subject -> subject.lines().stream())
                .map(Line::row)
                .toList();
    }

    private static Subject defaults() {
        return new Subject(
                "Default settings",
                """
                Brokers and clients have their defaults. One Java producer sends records of 1 KiB with random keys, and one
                consumer reads them. Throughput is at full load. Latency is from sending to reading, at 5,000 records/s with
                one broker, and at 2,000 with three.""",
                List.of(
                        line("defaults-6", "default settings, one broker, 6 partitions", THROUGHPUT, P99)
                                .limitedBy(
                                        "The producer has at most five small requests in flight, and each waits for a flush.")
                                .inReadme(),
                        line("defaults-100", "default settings, one broker, 100 partitions", THROUGHPUT, P99)
                                .limitedBy(
                                        "Flushing and the actors of the partitions take processor time from the clients.")
                                .inReadme(),
                        line("defaults-1000", "default settings, one broker, 1,000 partitions", THROUGHPUT, P99)
                                .limitedBy(
                                        "The actors of the partitions and the flushes of their files take processor time from the clients."),
                        line(
                                        "defaults-100-cold",
                                        "default settings, 100 partitions, a client that has just started",
                                        THROUGHPUT)
                                .limitedBy(
                                        "The client, which Java is still compiling, competes with the broker for the processors."),
                        line("defaults-replicated", "default settings, three brokers, 100 partitions", THROUGHPUT, P99)
                                .limitedBy(
                                        "The three brokers and the clients keep both processors busy, and each broker writes each byte twice.")
                                .inReadme()));
    }

    private static Subject sameFlushing() {
        return new Subject(
                "The same guarantees",
                """
                Either both flush, or neither does. Topics have 6 partitions and a replica on each broker, and records have
                1 KiB, unless the row says otherwise.""",
                List.of(
                        line(
                                        "prepared",
                                        "one broker, a client repeats requests that it has encoded once",
                                        THROUGHPUT,
                                        CPU_PER_GB)
                                .limitedBy("The broker waits for the page cache while the system writes it back."),
                        line(
                                        "catch-up",
                                        "one broker, a consumer reads one long partition from its start",
                                        THROUGHPUT,
                                        CPU_PER_GB)
                                .limitedBy(
                                        "The consumer limits both: each broker uses less than half a processor, most of it for copying to the socket."),
                        line("replicated", "three brokers, `acks=all`, into the page cache", THROUGHPUT, CPU_PER_GB)
                                .inReadme(),
                        line("replicated-flushed", "three brokers, `acks=all`, onto the disk", THROUGHPUT, CPU_PER_GB)
                                .inReadme()));
    }

    private static Subject encrypted() {
        return new Subject(
                "TLS",
                "Both have the same cipher, and clients show a certificate.",
                List.of(
                        line("tls-produce", "one broker, a producer with TLS", THROUGHPUT, CPU_PER_GB)
                                .limitedBy("The producer encrypts too, and limits the throughput of both."),
                        line("tls-handshakes", "one broker, new connections with TLS", HANDSHAKES)
                                .limitedBy(
                                        "Barnabas starts an actor for each connection, beside the handshake that costs"
                                                + " both the same.")));
    }

    private static Subject transactionsAndQueues() {
        return new Subject(
                "Transactions and queues",
                "A queue is a share group. Its records have 100 B, and count when the broker has confirmed their acceptance.",
                List.of(
                        line(
                                "txn-16",
                                "three brokers, 16 producers commit one transaction after the other",
                                TRANSACTIONS),
                        line("queue-drain", "a queue on one broker, 8 workers with a backlog", RECORDS)
                                .inReadme()));
    }

    private static Subject failures() {
        return new Subject(
                "Failures",
                """
                A producer with its defaults sends 500 records/s while a leader that is not the controller is killed with
                `kill -9`. Apache Kafka waits for the broker's session to end, after 9 s by default. A broker that hangs, or
                whose machine is gone, resets no connection. [Failover](../operating/failover.md) says how long each client waits then.""",
                List.of(
                        line("failover", "one of three brokers is killed", LONGEST_WAIT)
                                .inReadme(),
                        line(
                                "failover-tuned",
                                "one of three brokers is killed, with short sessions in Apache Kafka",
                                LONGEST_WAIT),
                        line("vanished-consumer", "the machine of a broker is gone, Java's consumer", LONGEST_WAIT)
                                .inReadme(),
                        line(
                                "vanished-producer",
                                "the same, Java's producer, with `kafka.rebootstrap-producers` in Barnabas",
                                LONGEST_WAIT),
                        line(
                                "many-partitions",
                                "three brokers with 3,000 partitions: one record to each of them",
                                ROUND_AFTER_KILL,
                                ROUND_DURING_STOP),
                        line("restart-10GB", "one broker with a long log restarts after `kill -9`", RESTART)));
    }

    private static Subject idle() {
        return new Subject(
                "Without load",
                "Each broker has a heap of 1 GB.",
                List.of(line("idle", "one idle broker", RESIDENT, IDLE_CPU)
                        .limitedBy("Timers wake an idle broker many times a second, among them Akka's scheduler.")));
    }

    private static Line line(String row, String title, Figure... figures) {
        return new Line(row, title, Rows.named(row).get(0).systems().flushing(), List.of(figures), "", false);
    }
}
