package barnabas.bench;

import static org.awaitility.Awaitility.await;

import barnabas.bench.figures.Figure;
import barnabas.bench.figures.Histograms;
import barnabas.bench.load.Confirmations;
import barnabas.bench.load.Jobs;
import barnabas.bench.load.Workers;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * Measures the time from the moment at which a record is due to be sent until its acceptance is confirmed. The schedule
 * does not wait for responses.
 */
record QueueLatency(int partitions, Workers.Plan plan, int perSecond) implements QueueExercise {
    private static final int LEAD_IN_SECONDS = 2;

    /** The rows with a backlog do not warm up the code for small writes and for fetches that wait. */
    @Override
    public String load() {
        return "";
    }

    @Override
    public Outcome turn(Bout bout) throws Exception {
        String topic = bout.createTopic(partitions);
        configure(bout, topic, Map.of());
        int firstCounted = partitions + perSecond * LEAD_IN_SECONDS;
        long[] dueNanos = new long[firstCounted + (int) (perSecond * bout.loadSeconds())];
        Histogram micros = new Histogram(3);
        Confirmations confirmations = new Confirmations(partitions, number -> {
            if (number >= firstCounted) {
                micros.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - dueNanos[number]));
            }
        });
        try (Jobs jobs = Jobs.atOnce(bout.cluster().bootstrap(), topic, partitions);
                Workers workers = join(bout, topic, topic, plan, confirmations)) {
            // The schedule begins when every partition has worked once.
            for (int i = 0; i < partitions; i++) {
                jobs.send();
            }
            await().atMost(WAIT_MAX).until(() -> confirmations.count() >= partitions);
            long begun = System.nanoTime();
            for (int number = partitions; number < dueNanos.length; number++) {
                dueNanos[number] = begun + number * TimeUnit.SECONDS.toNanos(1) / perSecond;
                while (dueNanos[number] - System.nanoTime() > 0) {
                    LockSupport.parkNanos(dueNanos[number] - System.nanoTime());
                }
                jobs.send();
            }
            workers.finish(dueNanos.length);
        }
        bout.deleteTopic(topic);
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        Latency.put(figures, micros);
        return new Outcome(
                figures, confirmations.fault(), List.of(confirmations.toString()), Histograms.encoded(micros));
    }
}
