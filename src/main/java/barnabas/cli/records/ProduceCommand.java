package barnabas.cli.records;

import barnabas.cli.common.Ago;
import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Lines;
import barnabas.cli.common.Progress;
import barnabas.cli.common.Streams;
import barnabas.cli.common.Terminal;
import barnabas.cli.common.TopicMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code barnabas produce}: sends each line of the standard input as a record, byte for byte. */
@Command(
        name = "produce",
        description = {
            "Send each line of the standard input as a record.",
            "Lines are sent byte for byte, without the newline. Empty lines count, and so does a last line without"
                    + " a newline. With --schemas, each value is JSON, and is encoded with a schema."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas produce orders < orders.txt",
            "  barnabas produce orders --schemas http://127.0.0.1:8081 < orders.jsonl",
            "  echo 'call anna' | barnabas produce reminders --delay 2h",
            "  printf 'anna:2 pears\\nbert:1 plum\\n' | barnabas produce orders --key-separator : --verbose"
        })
public final class ProduceCommand extends KafkaCommand {
    /** Milliseconds after the timestamp of the record (rule Q25). */
    private static final String DELIVER_AFTER = "barnabas.deliver.after";

    /** Options for the partition of each line. They exclude each other. */
    static final class Placement {
        @Option(
                names = "--partitioner",
                converter = PartitionerConverter.class,
                paramLabel = "sticky|random|round-robin",
                description = "How lines without a key are distributed; others go by the murmur2 hash of the key."
                        + " Default: sticky")
        private @Nullable Partitioner partitioner;

        @Option(names = "--partition", paramLabel = "P", description = "Send every line to this partition")
        private @Nullable Integer partition;
    }

    @Parameters(paramLabel = "TOPIC", description = "The name of the topic")
    private String topic = "";

    @Option(
            names = "--key-separator",
            paramLabel = "TEXT",
            description = "The text before its first occurrence in a line is the key; a line without it has no key."
                    + " \\t is a tab")
    private @Nullable String keySeparator;

    @ArgGroup
    private Placement placement = new Placement();

    @Option(
            names = "--delay",
            paramLabel = "DURATION",
            description =
                    "Share groups with barnabas.share.delay.headers=true get each line this much later, such as 90s, 10m, 2h or 1d. Other readers get it at once")
    private @Nullable String delay;

    @Option(names = "--verbose", description = "Print TOPIC-PARTITION@OFFSET for each line, in the order of the lines")
    private boolean verbose;

    @Mixin
    private final LineEncoding encoding = new LineEncoding();

    public ProduceCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        byte[] separator = separator(keySeparator);
        List<Header> headers = headers(delay);
        Integer partition = placement.partition;
        if (partition != null && partition < 0) {
            throw CommandFailure.usage("--partition " + partition + " is negative: partitions count from 0.");
        }
        LineEncoding.Encoder encoder = encoding.encoder(connection, topic, separator != null);
        ExecutorService acknowledgements = Executors.newSingleThreadExecutor(ProduceCommand::daemon);
        try (Streams streams = connection.streams();
                var progress = new Progress(terminal, "Sending", -1, !terminal.inIsTerminal() && !verbose)) {
            var sender = new LineSender(
                    streams.sender(), topic, acknowledgements, verbose ? orderedPrinter() : (written, line) -> {});
            var chosen = new ChosenPartition(streams);
            var lines = new Lines(terminal.in(), sender::flush);
            var saved = new EncodingWarnings(terminal.err());
            long number = 0;
            try {
                for (byte[] line = lines.next(); line != null; line = lines.next()) {
                    number++;
                    if (!encoding.readsJson()) {
                        saved.check(line);
                    } else if (new String(line, StandardCharsets.UTF_8)
                            .replace("\uFEFF", "")
                            .isBlank()) {
                        continue;
                    } else if (separator != null && !encoding.readsJsonKeys()) {
                        saved.checkStart(line);
                    }
                    var keyed = encoder.apply(
                            separator == null ? KeyedLine.withoutKey(line) : KeyedLine.split(line, separator));
                    sender.collect(keyed, chosen.of(keyed, sender.sent()), headers);
                    progress.update(sender.written());
                }
            } catch (LineEncoding.UnfitLineException unfit) {
                throw CommandFailure.failed(
                        "Line " + number + " " + unfit.getMessage() + ". Only the lines before it were written.");
            } finally {
                sender.finish(); // also if the input fails, because the earlier lines would have no known outcome
            }
            if (terminal.inIsTerminal()) {
                terminal.err().printf(Locale.ROOT, "%,d lines were written.%n", sender.written());
            }
            return 0;
        } finally {
            acknowledgements.shutdown();
        }
    }

    /** @throws CommandFailure (usage) if the delay is no duration */
    private static List<Header> headers(@Nullable String delay) {
        if (delay == null) {
            return List.of();
        }
        Duration duration = Ago.parse(delay);
        if (duration == null) {
            throw CommandFailure.usage("--delay '" + delay + "' is no duration: give one such as 90s, 10m, 2h or 1d.");
        }
        byte[] millis = Long.toString(duration.toMillis()).getBytes(StandardCharsets.US_ASCII);
        return List.of(new RecordHeader(DELIVER_AFTER, millis));
    }

    /** A daemon thread, so that it does not keep the process alive. */
    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "acknowledgements");
        thread.setDaemon(true);
        return thread;
    }

    /** @throws CommandFailure (usage) if the separator is empty */
    static byte @Nullable [] separator(@Nullable String text) {
        if (text == null) {
            return null;
        }
        if (text.isEmpty()) {
            throw CommandFailure.usage("--key-separator is empty: give the text between key and value, such as ':'.");
        }
        return text.replace("\\t", "\t").getBytes(StandardCharsets.UTF_8);
    }

    /** Chooses the partition of each line, unless the key or the producer does. */
    private final class ChosenPartition {
        private final Streams streams;
        private @Nullable PartitionCount count;

        ChosenPartition(Streams streams) {
            this.streams = streams;
        }

        @Nullable Integer of(KeyedLine line, long number) throws InterruptedException {
            Integer fixed = placement.partition;
            if (fixed != null) {
                if (number == 0) {
                    TopicMetadata.requirePartition(topic, fixed, count());
                }
                return fixed;
            }
            Partitioner partitioner = placement.partitioner;
            return line.key() != null || partitioner == null || partitioner == Partitioner.STICKY
                    ? null
                    : partitioner.partition(number, count(), ThreadLocalRandom.current());
        }

        private int count() throws InterruptedException {
            PartitionCount known = count;
            if (known == null) {
                known = new PartitionCount(streams.metadata(PartitionCount.AUTO_CREATE_CONFIG), topic);
                count = known;
            }
            return known.getOrRefresh(System.nanoTime());
        }
    }

    static final class PartitionerConverter implements ITypeConverter<Partitioner> {
        @Override
        public Partitioner convert(String text) {
            return Arrays.stream(Partitioner.values())
                    .filter(known -> known.toString().equalsIgnoreCase(text))
                    .findFirst()
                    .orElseThrow(
                            () -> new TypeConversionException("'" + text + "' is not sticky, random or round-robin"));
        }
    }

    private ObjLongConsumer<RecordMetadata> orderedPrinter() {
        var places = new InOrder(place -> {
            try {
                terminal.print(place + "\n");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return (written, line) ->
                places.accept(written.topic() + "-" + written.partition() + "@" + written.offset(), line);
    }
}
