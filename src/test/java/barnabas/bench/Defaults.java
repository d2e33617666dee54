package barnabas.bench;

import barnabas.bench.figures.Figure;
import barnabas.bench.load.Child;
import barnabas.bench.load.DefaultConsumer;
import barnabas.bench.load.DefaultProducer;
import barnabas.bench.load.Probe;
import barnabas.bench.load.ProbeOutput;
import barnabas.bench.load.SendersOutput;
import barnabas.bench.load.SendersPlan;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * One producer sends records of 1 KiB with random keys to a new topic, and one consumer reads them. Both have their
 * default settings.
 */
sealed interface Defaults extends Exercise {
    @Override
    default boolean needsWarmBrokers() {
        return true;
    }

    @Override
    default String load() {
        return "defaults";
    }

    /**
     * A turn first measures latencies at a fixed rate, and then the throughput. In this order, the system does not
     * write back the data of the full load while latencies are measured. The clients run in this process, so the turns
     * that warm up the brokers also warm up the clients.
     */
    record WarmClient(int partitions, int perSecond) implements Defaults {
        /** In this time, a new producer connects and fills its buffer. */
        private static final int WARM_UP_SECONDS = 1;

        /** In this time, the consumer also reads what was sent while the clients connected. */
        private static final int PACED_WARM_UP_SECONDS = 2;

        /** These records fill a file of the flush log, so the latencies include a late flush (rule B7). */
        private static final int PACED_RECORDS = (128 << 20) / Latency.RECORD_BYTES;

        @Override
        public void warmUp(Bout bout) throws Exception {
            turn(bout, 0);
        }

        @Override
        public Outcome turn(Bout bout) throws Exception {
            return turn(bout, PACED_RECORDS / perSecond);
        }

        private Outcome turn(Bout bout, int pacedSeconds) throws Exception {
            String topic = bout.createStartedTopic(partitions);
            String bootstrap = bout.cluster().bootstrap();

            ProbeOutput paced = Probe.measure(new Probe.Plan(
                    bootstrap, topic, partitions, true, perSecond, 0, PACED_WARM_UP_SECONDS, pacedSeconds));
            SendersPlan plan = new SendersPlan(
                    bootstrap, topic, partitions, 1, Latency.RECORD_BYTES, WARM_UP_SECONDS, (int) bout.loadSeconds());
            Outcome full = underFullLoad(bout, topic, () -> DefaultProducer.measure(plan));
            Map<Figure, Double> figures = new EnumMap<>(full.figures());
            Latency.put(figures, paced.latencies());
            return new Outcome(
                    figures, paced.fault().isEmpty() ? full.fault() : paced.fault(), full.raw(), paced.histogram());
        }
    }

    /** A new process sends at full speed. All its records count, while Java is still compiling it. */
    record ColdClient(int partitions) implements Defaults {
        @Override
        public Outcome turn(Bout bout) throws Exception {
            String topic = bout.createStartedTopic(partitions);
            SendersPlan plan =
                    new SendersPlan(bout.cluster().bootstrap(), topic, partitions, 1, Latency.RECORD_BYTES, 0, (int)
                            bout.loadSeconds());
            return underFullLoad(bout, topic, () -> {
                try (Child producer = Child.program(DefaultProducer.class, plan.arguments())) {
                    return SendersOutput.parse(producer.awaitEnd(Latency.ENDS));
                }
            });
        }
    }

    /** Runs a producer beside the consumer, and deletes the topic afterwards. */
    private static Outcome underFullLoad(Bout bout, String topic, Callable<SendersOutput> producer) throws Exception {
        long before = bout.records(topic);
        try (DefaultConsumer consumer = new DefaultConsumer(bout.cluster().bootstrap(), topic)) {
            Meter meter = Meter.begin(bout.cluster());
            SendersOutput sent = producer.call();
            long lag = sent.acked() - consumer.records();
            long there = bout.records(topic) - before;
            consumer.awaitRecords(there);
            Map<Figure, Double> figures = meter.end((double) sent.acked() * Latency.RECORD_BYTES);
            figures.put(Figure.THROUGHPUT, sent.perSecond() * Latency.RECORD_BYTES / 1e6);
            String fault = Produce.fault(sent.acked() + sent.failed(), sent.acked(), there) + sent.because();
            return Outcome.of(figures, fault, List.of(sent.toString(), "the consumer's lag at the end: " + lag));
        } finally {
            bout.deleteTopic(topic);
        }
    }
}
