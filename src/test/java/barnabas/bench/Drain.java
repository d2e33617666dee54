package barnabas.bench;

import static org.awaitility.Awaitility.await;

import barnabas.bench.figures.Figure;
import barnabas.bench.load.Confirmations;
import barnabas.bench.load.Workers;
import barnabas.bench.machine.ProcessUse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * A new share group works on a backlog. The measurement ends early when a partition has no more records.
 *
 * @param backlogPerSecond how many records the backlog has for each second of a turn
 * @param slowPoll how long one of the consumers takes for each poll; zero if none is slow
 */
record Drain(int partitions, Workers.Plan plan, int backlogPerSecond, Duration slowPoll) implements QueueExercise {
    /** In this time, consumers open their sessions, and leaders load the group's state. */
    private static final Duration LEAD_IN = Duration.ofSeconds(1);

    private static final Duration LOOK_EVERY = Duration.ofMillis(10);
    private static final double SECONDS_MIN = 0.5;

    Drain(int partitions, Workers.Plan plan, int backlogPerSecond) {
        this(partitions, plan, backlogPerSecond, Duration.ZERO);
    }

    private int backlog(Bout bout) {
        return (int) (backlogPerSecond * (bout.loadSeconds() + LEAD_IN.toSeconds()));
    }

    @Override
    public void prepare(Bout bout) throws Exception {
        fillKeptTopic(bout, partitions, backlog(bout));
    }

    @Override
    public Outcome turn(Bout bout) throws Exception {
        return turn(bout, false);
    }

    Outcome turn(Bout bout, boolean isOrdered) throws Exception {
        String group = bout.newName();
        configure(bout, group, isOrdered ? Map.of("barnabas.share.order", "key") : Map.of());
        Confirmations confirmations = new Confirmations(partitions);
        Workers.Plan checked = isOrdered ? plan.checkingOrder(confirmations) : plan;
        try (Workers workers = join(bout, group, bout.keptTopic(), checked, confirmations)) {
            awaitUntil(() -> confirmations.count() > 0);
            Thread.sleep(LEAD_IN.toMillis());
            BooleanSupplier isOver = slowPoll.isZero() ? after(bout.loadSeconds()) : afterOneSlowPoll(workers);
            double cpuBefore = ProcessUse.cpuSeconds(bout.pids());
            long begun = System.nanoTime();
            long before = slowPoll.isZero() ? confirmations.count() : workers.confirmedBeforeSlowPolls();
            awaitUntil(() -> isOver.getAsBoolean() || confirmations.hasReachedAnEnd(backlog(bout)));
            long records = confirmations.count() - before;
            double seconds = (System.nanoTime() - begun) / 1e9;
            double cpu = ProcessUse.cpuSeconds(bout.pids()) - cpuBefore;
            if (seconds < SECONDS_MIN || records == 0) {
                confirmations.found("only records=" + records + " of backlog=" + backlog(bout) + " were measured");
            }
            workers.finish(confirmations.passed());
            return Outcome.of(
                    Map.of(Figure.RECORDS, records / seconds, Figure.CPU_PER_RECORD, cpu * 1e6 / Math.max(1, records)),
                    confirmations.fault(),
                    List.of(String.format(Locale.ROOT, "seconds=%.1f %s", seconds, confirmations)));
        }
    }

    private static BooleanSupplier after(double seconds) {
        long end = System.nanoTime() + (long) (seconds * 1e9);
        return () -> System.nanoTime() - end >= 0;
    }

    /** Apache Kafka delivers in bursts, one for each slow poll. Only a whole period gives its true rate. */
    private BooleanSupplier afterOneSlowPoll(Workers workers) {
        workers.slowDownOne(slowPoll);
        awaitUntil(() -> workers.slowPolls() > 0);
        return () -> workers.slowPolls() > 1;
    }

    private static void awaitUntil(BooleanSupplier condition) {
        await().atMost(WAIT_MAX)
                .pollDelay(Duration.ZERO)
                .pollInterval(LOOK_EVERY)
                .until(condition::getAsBoolean);
    }

    @Override
    public void finish(Bout bout) throws Exception {
        bout.deleteTopic(bout.keptTopic());
    }
}
