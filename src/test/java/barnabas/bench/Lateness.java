package barnabas.bench;

import barnabas.bench.figures.Figure;
import barnabas.bench.figures.Histograms;
import barnabas.bench.load.Confirmations;
import barnabas.bench.load.Jobs;
import barnabas.bench.load.Workers;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Writes delayed records to one partition, all before the first is due, and measures how late they are delivered. */
record Lateness(int records, int duePerSecond) implements QueueExercise {
    private static final int WRITING_MS = 25_000;

    /** Each time is later by a random part of this, so neighbours in a batch are not due together. */
    private static final int SCATTER_MS = 1000;

    @Override
    public Outcome turn(Bout bout) throws Exception {
        String topic = bout.createTopic(1);
        configure(bout, topic, Map.of("barnabas.share.delay.headers", "true"));
        Confirmations confirmations = new Confirmations(1);
        Histogram micros = new ConcurrentHistogram(TimeUnit.HOURS.toMicros(1), 3);
        Workers.Plan plan = Workers.Plan.pollsOf(500, 4).watchedBy(job -> {
            long lateMs = System.currentTimeMillis() - Jobs.dueMs(job);
            if (lateMs < 0) {
                confirmations.found("offset=" + job.offset() + " came early by ms=" + -lateMs);
            } else {
                micros.recordValue(TimeUnit.MILLISECONDS.toMicros(lateMs));
            }
        });
        long spareMs;
        try (Workers workers = join(bout, topic, topic, plan, confirmations)) {
            long firstMs = System.currentTimeMillis() + WRITING_MS;
            write(bout, topic, firstMs);
            spareMs = firstMs - System.currentTimeMillis();
            Thread.sleep(Math.max(0, spareMs + records * 1000L / duePerSecond));
            workers.finish(records);
        }
        if (spareMs < 0) {
            confirmations.found("the first record was due ms=" + -spareMs + " before the last was written");
        }
        bout.deleteTopic(topic);
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        Latency.put(figures, micros);
        return new Outcome(
                figures,
                confirmations.fault(),
                List.of("spareMs=" + spareMs + " " + confirmations),
                Histograms.encoded(micros));
    }

    private void write(Bout bout, String topic, long firstMs) {
        SplittableRandom random = new SplittableRandom(1);
        try (Jobs jobs = Jobs.inBatches(bout.cluster().bootstrap(), topic, 1)) {
            for (int i = 0; i < records; i++) {
                jobs.sendDueAt(firstMs + i * 1000L / duePerSecond + random.nextInt(SCATTER_MS));
            }
        }
    }
}
