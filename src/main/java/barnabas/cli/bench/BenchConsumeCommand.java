package barnabas.cli.bench;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Progress;
import barnabas.cli.common.Streams;
import barnabas.cli.common.Terminal;
import barnabas.cli.common.TopicMetadata;
import barnabas.client.Consumer;
import barnabas.client.Subscriptions;
import barnabas.input.ShellWords;
import barnabas.model.StartPosition;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code barnabas bench consume}: measures how fast the records of a topic are read. */
@Command(
        name = "consume",
        description = "Read the records that a topic has now, and measure how fast that is.",
        footer = {"", "Example:", "  barnabas bench consume trial --records 1000000"})
final class BenchConsumeCommand extends KafkaCommand {
    @Mixin
    private final BenchOptions options = new BenchOptions();

    @Mixin
    private final FormatOption format = new FormatOption();

    BenchConsumeCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        options.check();
        try (Streams streams = connection.streams();
                var progress = new Progress(terminal, "Reading", "records", options.records(), true)) {
            TopicMetadata metadata = streams.metadata(Map.of());
            var partitions = metadata.require(options.topic(), null);
            var starts = metadata.starts(partitions, new StartPosition.Beginning());
            var ends = metadata.ends(partitions);
            var meter = new BenchMeter(System.nanoTime());
            Streams.await(Consumer.plainSource(
                            streams.consumerSettings(Map.of()),
                            Subscriptions.assignmentWithOffset(starts).until(ends))
                    .take(options.records())
                    .takeWithin(Duration.ofSeconds(options.seconds()))
                    .runForeach(
                            record -> {
                                meter.record(bytes(record), System.nanoTime());
                                progress.update(meter.records());
                            },
                            streams.system()));
            if (meter.records() == 0) {
                throw CommandFailure.failed(
                        "Topic '" + options.topic() + "' has no records: send some with `barnabas bench produce "
                                + ShellWords.last(options.topic()) + "`.");
            }
            BenchMeter.Result result = meter.result("consume", options.topic());
            terminal.print(format.of(result, () -> result.text("Read")));
            return 0;
        }
    }

    private static int bytes(ConsumerRecord<byte[], byte[]> record) {
        return Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
    }
}
