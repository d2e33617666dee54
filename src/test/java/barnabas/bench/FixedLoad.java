package barnabas.bench;

import static org.awaitility.Awaitility.await;

import barnabas.bench.figures.Figure;
import barnabas.bench.load.FixedRequests;
import barnabas.bench.load.FixedRequests.Shape;
import barnabas.bench.machine.ProcessUse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.LeaderNotAvailableException;

/**
 * Measures the brokers' processor time for a record, with {@link FixedRequests}. A virtual machine changes its speed within
 * seconds, so a turn takes less than one, and there are many.
 *
 * @param records in a turn
 */
record FixedLoad(int partitions, Shape shape, int records) implements Exercise {
    /** In batches of one record, so that Java compiles soon. */
    private static final int WARMING_RECORDS = 32_000;

    @Override
    public boolean needsWarmBrokers() {
        return true;
    }

    @Override
    public String load() {
        return "fixed";
    }

    @Override
    public int shortTurns() {
        return 4;
    }

    @Override
    public void prepare(Bout bout) throws Exception {
        bout.createTopic(bout.keptTopic(), partitions);
        turn(bout);
        turn(bout);
    }

    @Override
    public void warmUp(Bout bout) {
        measure(bout, new Shape(shape.batches(), 1, shape.inFlight(), 1), WARMING_RECORDS);
        turn(bout);
    }

    @Override
    public Outcome turn(Bout bout) {
        return Outcome.of(Map.of(Figure.CPU_PER_RECORD, measure(bout, shape, records)), "", List.of());
    }

    /** Leaders may move while their brokers are paused. Then the turn begins again, with a new producer. */
    private double measure(Bout bout, Shape sent, int count) {
        return await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(ApiException.class)
                .until(() -> microsPerRecord(bout, sent, count), micros -> true);
    }

    private double microsPerRecord(Bout bout, Shape sent, int count) throws Exception {
        bout.cluster().awaitInSync(bout.keptTopic(), Duration.ofMinutes(1));
        var topic = bout.cluster().describe(bout.keptTopic());
        if (topic.partitions().stream().anyMatch(partition -> partition.leader() == null)) {
            throw new LeaderNotAvailableException(topic.name());
        }
        FixedRequests client = bout.take(FixedRequests.class);
        client = client == null ? new FixedRequests(topic, bout.ends(bout.keptTopic())) : client;
        try (FixedRequests.Turn turn = client.begin(topic, sent)) {
            turn.run(2L * partitions * sent.records());
            double before = seconds(bout);
            long done = turn.run(count);
            double micros = (seconds(bout) - before) * 1e6 / done;
            bout.keep(client);
            return micros;
        }
    }

    /** Without Java's compilers, which work for minutes in both brokers. */
    private static double seconds(Bout bout) throws IOException {
        double seconds = ProcessUse.cpuSeconds(bout.pids());
        for (long pid : bout.pids()) {
            seconds -= ProcessUse.compilerSeconds(pid);
        }
        return seconds;
    }

    @Override
    public void finish(Bout bout) throws Exception {
        bout.deleteTopic(bout.keptTopic());
    }
}
