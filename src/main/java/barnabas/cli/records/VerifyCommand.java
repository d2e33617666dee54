package barnabas.cli.records;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Lines;
import barnabas.cli.common.Progress;
import barnabas.cli.common.Streams;
import barnabas.cli.common.Terminal;
import barnabas.cli.common.TopicMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas verify}: sends the lines of a file and checks that the same lines come back. */
@Command(
        name = "verify",
        description = {
            "Send the lines of a file to a topic, read them back and compare.",
            "They are sent to its partitions in turn. Each must come back once, in order within its partition,"
                    + " byte for byte. Otherwise the exit code is 1. The topic is created if it does not exist. No"
                    + " other program may write to it meanwhile."
        },
        footer = {"", "Example:", "  barnabas verify /var/log/dpkg.log trial --partitions 3"})
public final class VerifyCommand extends KafkaCommand {
    /** Kafka's default for the largest batch. A topic for longer lines needs a higher limit. */
    private static final int DEFAULT_BATCH_BYTES = 1024 * 1024;
    /** A generous estimate for the fields of a record and the header of its batch. */
    private static final int RECORD_OVERHEAD_BYTES = 4096;

    private static final int OVER_MAX_SECONDS = 24 * 60 * 60;

    @Parameters(paramLabel = "FILE", description = "The file whose lines are sent")
    private Path file = Path.of("");

    @Parameters(paramLabel = "TOPIC", description = "The topic that they are sent to")
    private String topic = "";

    @Option(
            names = {"-p", "--partitions"},
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of partitions if the topic is created. Default: 3")
    private int partitions;

    @Option(
            names = "--over",
            paramLabel = "SECONDS",
            defaultValue = "0",
            description = "Send evenly over this time, for example to kill a broker meanwhile. Default: 0")
    private int overSeconds;

    public VerifyCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        if (partitions < 1) {
            throw CommandFailure.usage("--partitions " + partitions + " is too few: give at least 1.");
        }
        if (overSeconds < 0 || overSeconds > OVER_MAX_SECONDS) {
            throw CommandFailure.usage(
                    "--over " + overSeconds + " is out of range: give 0 to " + OVER_MAX_SECONDS + " seconds.");
        }
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw CommandFailure.usage("'" + file + "' is not a readable file: name a text file.");
        }
        var input = InputFile.measure(file);
        try (Admin admin = connection.admin()) {
            createTopic(admin, input.longestLine());
        }
        try (Streams streams = connection.streams()) {
            TopicMetadata metadata = streams.metadata(Map.of());
            Map<TopicPartition, Long> starts = metadata.ends(metadata.require(topic, null));
            send(streams, input, starts.size());
            readBack(streams, input, starts, metadata.ends(starts.keySet()));
        }
        terminal.print("Every line came back once, in order and byte for byte.\n");
        return 0;
    }

    private void createTopic(Admin admin, long longestLine) throws InterruptedException {
        var newTopic = new NewTopic(topic, Optional.of(partitions), Optional.empty());
        if (longestLine + RECORD_OVERHEAD_BYTES > DEFAULT_BATCH_BYTES) {
            newTopic.configs(Map.of("max.message.bytes", Long.toString(longestLine + RECORD_OVERHEAD_BYTES)));
        }
        try {
            admin.createTopics(List.of(newTopic)).all().get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw CommandFailure.failed(
                        "Topic '" + topic + "' " + ErrorMessages.notDone("created", e) + ": " + ErrorMessages.of(e)
                                + ".",
                        e);
            }
        }
    }

    private void send(Streams streams, InputFile input, int partitionCount) throws IOException, InterruptedException {
        long started = System.nanoTime();
        try (Lines lines = input.open();
                var progress = new Progress(terminal, "Sending", input.lines(), true)) {
            var sender = new LineSender(streams.sender(), topic, Runnable::run, (written, line) -> {});
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                awaitTurn(sender.sent(), input.lines(), started);
                sender.send(KeyedLine.withoutKey(line), (int) (sender.sent() % partitionCount));
                progress.update(sender.written());
            }
            sender.finish();
        }
        terminal.print(speed("Sent", input, partitionCount, System.nanoTime() - started));
    }

    /** Waits until the line with this number, from 0, is due. */
    private void awaitTurn(long line, long lines, long started) {
        long due = started + (long) (TimeUnit.SECONDS.toNanos(overSeconds) * ((double) line / lines));
        for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    private void readBack(
            Streams streams, InputFile input, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends)
            throws IOException, InterruptedException {
        long started = System.nanoTime();
        try (var expected = new ExpectedLines(input, starts.size());
                var progress = new Progress(terminal, "Reading", input.lines(), true)) {
            new TopicReader(streams, streams.consumerSettings(Map.of()), topic, starts).readTo(ends, new RecordSink() {
                @Override
                public void take(ConsumerRecord<byte[], byte[]> record) throws IOException {
                    expected.verifyNext(record.partition(), record.offset(), record.value());
                    progress.update(expected.seen());
                }

                @Override
                public void flush() {}
            });
            if (expected.seen() != input.lines()) {
                throw CommandFailure.failed(String.format(
                        Locale.ROOT,
                        "Only %,d of %,d lines came back: the rest is lost.",
                        expected.seen(),
                        input.lines()));
            }
        }
        terminal.print(speed("Read", input, starts.size(), System.nanoTime() - started));
    }

    private static String speed(String verb, InputFile input, int partitionCount, long nanos) {
        double seconds = Math.max(1, nanos) / 1e9;
        return String.format(
                Locale.ROOT,
                "%-4s %,d lines, %,d bytes, %d %s in %.2f s: %,.0f lines/s, %.1f MB/s\n",
                verb,
                input.lines(),
                input.bytes(),
                partitionCount,
                partitionCount == 1 ? "partition" : "partitions",
                seconds,
                input.lines() / seconds,
                input.bytes() / seconds / 1e6);
    }
}
