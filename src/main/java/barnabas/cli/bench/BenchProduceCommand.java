package barnabas.cli.bench;

import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Progress;
import barnabas.cli.common.Streams;
import barnabas.cli.common.Terminal;
import barnabas.client.Producer;
import barnabas.client.ProducerMessage;
import barnabas.client.ProducerMessage.Envelope;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code barnabas bench produce}: measures how fast records are acknowledged. */
@Command(
        name = "produce",
        description = {
            "Send records and measure how fast they are acknowledged.",
            "Latency counts from when a record is due at the chosen rate until it is acknowledged."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas bench produce trial --records 1000000 --size 100",
            "  barnabas bench produce trial --rate 1000 --seconds 60 -X acks=1"
        })
final class BenchProduceCommand extends KafkaCommand {
    @Mixin
    private final BenchOptions options = new BenchOptions();

    @Mixin
    private final BenchLoad load = new BenchLoad();

    @Mixin
    private final FormatOption format = new FormatOption();

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "0",
            description = "Records per second, evenly spaced; 0 for as many as possible. Default: 0")
    private long rate;

    BenchProduceCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        options.check();
        load.check(0, rate);
        try (Streams streams = connection.streams();
                var progress = new Progress(terminal, "Sending", "records", options.records(), true)) {
            streams.metadata(Map.of()).require(options.topic(), null);
            var sending = new BenchSending(load, options, rate, progress);
            Streams.await(sending.planned()
                    .map(planned -> envelope(sending, planned))
                    .via(Producer.flexiFlow(streams.producerSettings()))
                    .runForeach(results -> sending.onRecordDone(results.passThrough()), streams.system()));
            BenchMeter.Result result = sending.meter().result("produce", options.topic());
            terminal.print(format.of(result, () -> result.text("Sent")));
            return 0;
        }
    }

    private Envelope<byte[], byte[], Long> envelope(BenchSending sending, BenchLoad.Planned planned) {
        return ProducerMessage.single(
                new ProducerRecord<>(options.topic(), sending.value(planned)), planned.intendedNanos());
    }
}
