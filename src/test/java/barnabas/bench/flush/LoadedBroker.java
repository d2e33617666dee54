package barnabas.bench.flush;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.bench.load.DefaultProducer;
import barnabas.bench.load.SendersOutput;
import barnabas.bench.load.SendersPlan;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import java.io.IOException;
import java.util.Map;

/** A broker with the heap of the comparison, and one topic for the load of the rows {@code defaults-…}. */
record LoadedBroker(BrokerProcess process, int partitions) implements AutoCloseable {
    static final String TOPIC = "load";
    static final int RECORD_BYTES = 1024;

    /** Not started yet. */
    static LoadedBroker withPartitions(int partitions) {
        return new LoadedBroker(BrokerProcess.create().heap("-Xms1g -Xmx1g"), partitions);
    }

    /** Returns when each partition has a first record. */
    void start() throws Exception {
        Clients.of(process.start()).createTopic(TOPIC, partitions, 1, Map.of());
        DefaultProducer.sendToEach(process.bootstrap(), TOPIC);
    }

    /** Sends at full speed. Every record must be acknowledged. */
    SendersOutput load(int warmUpSeconds, int seconds) throws InterruptedException {
        SendersOutput output = DefaultProducer.measure(
                new SendersPlan(process.bootstrap(), TOPIC, partitions, 1, RECORD_BYTES, warmUpSeconds, seconds));
        assertThat(output.failed()).as(output.because()).isZero();
        return output;
    }

    /** The value of a metric without labels. */
    double metric(String name) throws IOException, InterruptedException {
        return process.metrics(name + " ")
                .findFirst()
                .orElseThrow(() -> new AssertionError("the broker has no metric " + name));
    }

    @Override
    public void close() {
        process.close();
    }
}
