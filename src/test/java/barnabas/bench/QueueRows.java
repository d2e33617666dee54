package barnabas.bench;

import static barnabas.bench.figures.Goal.absolute;
import static barnabas.bench.figures.Goal.medianRatio;

import barnabas.bench.figures.Contender;
import barnabas.bench.figures.Figure;
import barnabas.bench.figures.Goal;
import barnabas.bench.load.Workers.Plan;
import java.time.Duration;
import java.util.List;

/** The rows for share groups. Barnabas flushes before each confirmation, and Apache Kafka does not. */
final class QueueRows {
    private static final Systems ONE = Systems.onlyOursFlushed(1);
    private static final Systems THREE = Systems.onlyOursFlushed(3);
    private static final List<Contender> ALONE = List.of(Contender.BARNABAS);

    private QueueRows() {}

    /** The rows that kill brokers come last, because a restarted broker is not warm. */
    static List<Row> all() {
        Drain drain = new Drain(4, Plan.pollsOf(100, 8), 800_000);
        String drained = "one broker, 4 partitions, 8 consumers, polls of 100 records of 100 B";
        return List.of(
                row(
                        "drain",
                        "a share group works on a backlog, " + drained,
                        ONE,
                        drain,
                        medianRatio(Figure.RECORDS, 1.2, 2),
                        medianRatio(Figure.CPU_PER_RECORD, 0.6, 0.35)),
                row(
                                "order",
                                "how fast a share group is with order for 10,000 keys, beside one without, " + drained,
                                ONE,
                                new OrderCost(drain),
                                absolute(Figure.WITH_ORDER, 0.5, 0.8))
                        .among(ALONE),
                row(
                        "wide",
                        "a share group works on a backlog, three brokers, 100 partitions, 50 consumers, polls of 100 records",
                        THREE,
                        new Drain(100, Plan.pollsOf(100, 50), 500_000),
                        medianRatio(Figure.RECORDS, 1, 2)),
                row(
                        "single",
                        "64 share consumers of one partition call commitSync after each record, three brokers",
                        THREE,
                        new Drain(1, Plan.oneByOne(64, 0), 30_000),
                        medianRatio(Figure.RECORDS, 1.5, 3)),
                row(
                        "latency",
                        "from sending to the confirmed acceptance at 1,000 records/s, three brokers, 4 partitions, 8 consumers",
                        THREE,
                        new QueueLatency(4, Plan.pollsOf(100, 8).committing(), 1000),
                        medianRatio(Figure.P99, 0.6, 0.3)),
                row(
                        "straggler",
                        "one of 8 share consumers of one partition takes 10 s for each poll, three brokers",
                        THREE,
                        new Drain(1, Plan.pollsOf(100, 8), 300_000, Duration.ofSeconds(10)),
                        medianRatio(Figure.RECORDS, 10, 100)),
                row(
                                "delayed",
                                "how late a million delayed records are, 50,000 due each second, three brokers, one partition",
                                THREE,
                                new Lateness(1_000_000, 50_000),
                                absolute(Figure.P99, 100, 50))
                        .among(ALONE),
                row(
                        "failover-leader",
                        "kill -9 of the partition's leader while a share group works, three brokers",
                        THREE,
                        QueueFailover.LEADER,
                        medianRatio(Figure.GAP, 0.5, 0.2)),
                row(
                        "failover-coordinator",
                        "kill -9 of the coordinator that stores a share group's acknowledgements, three brokers",
                        THREE,
                        QueueFailover.COORDINATOR,
                        medianRatio(Figure.GAP, 0.5, 0.2)),
                // The turn's own records must fit below the limit of a million (rule Q32).
                row(
                                "rebuild",
                                "kill -9 of the leader of a partition with a million delayed records, three brokers",
                                THREE,
                                new HeapRebuild(999_000),
                                absolute(Figure.REBUILT, 5000, 2000))
                        .among(ALONE));
    }

    private static Row row(String name, String title, Systems systems, Exercise exercise, Goal... goals) {
        return Row.of("queue-" + name, title, systems, exercise, goals).untuned();
    }
}
