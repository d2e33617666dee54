package barnabas.cli.bench;

import barnabas.cli.common.ClientConfigs;
import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Progress;
import barnabas.cli.common.Streams;
import barnabas.cli.common.Terminal;
import barnabas.cli.common.TopicMetadata;
import barnabas.client.Consumer;
import barnabas.client.Producer;
import barnabas.client.Subscriptions;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code barnabas bench roundtrip}: measures how long records take from the producer to a consumer. */
@Command(
        name = "roundtrip",
        description = {
            "Send records, read them back at once, and measure how long that takes.",
            "Latency counts from when a record is due at the chosen rate until it is read."
        },
        footer = {"", "Example:", "  barnabas bench roundtrip trial --rate 1000 --seconds 60"})
final class BenchRoundtripCommand extends KafkaCommand {
    /** Each value begins with two numbers: the id of this run, and the time at which the record was due. */
    private static final int MARK_BYTES = 2 * Long.BYTES;

    private static final int ANSWER_MAX_MS = ClientConfigs.TIMEOUT_MS;

    @Mixin
    private final BenchOptions options = new BenchOptions();

    @Mixin
    private final BenchLoad load = new BenchLoad();

    @Mixin
    private final FormatOption format = new FormatOption();

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Records per second, evenly spaced; 0 for as many as possible. Default: 1000")
    private long rate;

    BenchRoundtripCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        options.check();
        load.check(MARK_BYTES, rate);
        try (Streams streams = connection.streams();
                var progress = new Progress(terminal, "Round trip", "records", options.records(), true)) {
            TopicMetadata metadata = streams.metadata(Map.of());
            Map<TopicPartition, Long> ends = metadata.ends(metadata.require(options.topic(), null));
            BenchMeter.Result result = new Run(streams, new BenchSending(load, options, rate, progress)).measure(ends);
            terminal.print(format.of(result, () -> result.text("Sent and read back")));
            return 0;
        }
    }

    private final class Run {
        private final Streams streams;
        private final BenchSending sending;
        private final AtomicLong sent = new AtomicLong();
        private final long mark = ThreadLocalRandom.current().nextLong();

        Run(Streams streams, BenchSending sending) {
            this.streams = streams;
            this.sending = sending;
        }

        BenchMeter.Result measure(Map<TopicPartition, Long> from) throws InterruptedException {
            var read = Consumer.plainSource(
                            streams.consumerSettings(Map.of()), Subscriptions.assignmentWithOffset(from))
                    .runForeach(this::take, streams.system())
                    .toCompletableFuture();
            sending.endUnlessBegun(read, ANSWER_MAX_MS);
            Streams.await(sending.planned()
                    .map(this::record)
                    .runWith(Producer.plainSink(streams.producerSettings()), streams.system()));
            BenchMeter meter = sending.meter();
            boolean all = meter.await(sent.get() - 1, ANSWER_MAX_MS);
            if (read.isCompletedExceptionally()) {
                Streams.await(read);
            }
            if (!all || meter.records() == 0) {
                throw CommandFailure.failed(String.format(
                        Locale.ROOT,
                        "Only %,d of %,d records came back: check with `barnabas topic describe %s` whether each"
                                + " partition has a leader.",
                        meter.records(),
                        sent.get(),
                        options.topic()));
            }
            return meter.result("roundtrip", options.topic());
        }

        private ProducerRecord<byte[], byte[]> record(BenchLoad.Planned planned) {
            sent.incrementAndGet();
            byte[] value = BenchLoad.marked(sending.value(planned), mark, planned.intendedNanos());
            return new ProducerRecord<>(options.topic(), value);
        }

        private void take(ConsumerRecord<byte[], byte[]> record) {
            byte[] value = record.value();
            if (value == null
                    || value.length < MARK_BYTES
                    || ByteBuffer.wrap(value).getLong() != mark) {
                return; // a record of another program
            }
            sending.onRecordDone(ByteBuffer.wrap(value).getLong(Long.BYTES));
        }
    }
}
