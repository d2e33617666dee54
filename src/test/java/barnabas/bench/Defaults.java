package barnabas.bench;

import barnabas.bench.figures.Figure;
import barnabas.bench.load.Child;
import barnabas.bench.load.DefaultProducer;
import barnabas.bench.load.Probe;
import barnabas.bench.load.ProbeOutput;
import barnabas.bench.load.SendersOutput;
import barnabas.bench.load.SendersPlan;
import java.util.List;
import java.util.Map;

/** One producer with its default settings sends records of 1 KiB with random keys to a new topic. */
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
     * The first half of a turn measures latencies at a fixed rate, and the second half the throughput. In this order,
     * the system does not write back the data of the full load while latencies are measured. The client runs in this
     * process, so the turns that warm up the brokers also warm up the client.
     */
    record WarmClient(int partitions, int perSecond) implements Defaults {
        /** In this time, a new producer connects and fills its buffer. */
        private static final int WARM_UP_SECONDS = 1;

        /** In this time, the consumer also reads what was sent while the clients connected. */
        private static final int PACED_WARM_UP_SECONDS = 2;

        @Override
        public Outcome turn(Bout bout) throws Exception {
            String topic = bout.createStartedTopic(partitions);
            String bootstrap = bout.cluster().bootstrap();
            int seconds = ((int) bout.loadSeconds() + 1) / 2;
            ProbeOutput paced = Probe.measure(
                    new Probe.Plan(bootstrap, topic, partitions, true, perSecond, 0, PACED_WARM_UP_SECONDS, seconds));
            long before = bout.records(topic);
            Meter meter = Meter.begin(bout.cluster());
            SendersOutput full = DefaultProducer.measure(
                    new SendersPlan(bootstrap, topic, partitions, 1, Latency.RECORD_BYTES, WARM_UP_SECONDS, seconds));
            Map<Figure, Double> figures = figures(meter, full);
            Latency.put(figures, paced.latencies());
            String fault = paced.fault().isEmpty() ? fault(full, bout.records(topic) - before) : paced.fault();
            bout.deleteTopic(topic);
            return new Outcome(figures, fault, List.of(full.toString()), paced.histogram());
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
            Meter meter = Meter.begin(bout.cluster());
            SendersOutput full;
            try (Child producer = Child.program(DefaultProducer.class, plan.arguments())) {
                full = SendersOutput.parse(producer.awaitEnd(Latency.ENDS));
            }
            Map<Figure, Double> figures = figures(meter, full);
            String fault = fault(full, bout.records(topic) - partitions);
            bout.deleteTopic(topic);
            return Outcome.of(figures, fault, List.of(full.toString()));
        }
    }

    private static Map<Figure, Double> figures(Meter meter, SendersOutput output) throws Exception {
        Map<Figure, Double> figures = meter.end((double) output.acked() * Latency.RECORD_BYTES);
        figures.put(Figure.THROUGHPUT, output.perSecond() * Latency.RECORD_BYTES / 1e6);
        return figures;
    }

    private static String fault(SendersOutput output, long there) {
        return Produce.fault(output.acked() + output.failed(), output.acked(), there) + output.because();
    }
}
