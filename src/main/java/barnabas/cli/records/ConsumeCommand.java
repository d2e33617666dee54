package barnabas.cli.records;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Format;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Progress;
import barnabas.cli.common.Streams;
import barnabas.cli.common.Terminal;
import barnabas.cli.common.TopicMetadata;
import barnabas.cli.schema.SchemasOption;
import barnabas.client.AutoSubscription;
import barnabas.client.ConsumerSettings;
import barnabas.client.Subscriptions;
import barnabas.format.RecordDecoder;
import barnabas.input.ShellWords;
import barnabas.model.StartPosition;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code barnabas consume}: prints the value of each record byte for byte, followed by a newline. */
@Command(
        name = "consume",
        description = {
            "Write the value of each record as a line to the standard output.",
            "Values are written byte for byte, each followed by a newline. A terminal gets control characters as escapes. Records of a partition keep their order. Those of aborted transactions are left out, unless -X isolation.level=read_uncommitted is given. The"
                    + " command runs until Ctrl-C unless an option ends it. With --schemas, a value that names a schema is written as JSON."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas consume orders --exit-at-end",
            "  barnabas consume orders --from end",
            "  barnabas consume orders --group billing",
            "  barnabas consume orders --schemas http://127.0.0.1:8081",
            "  barnabas consume mails --queue mailers --max 1",
            "  barnabas consume orders --from @2026-01-31T12:00:00Z --max 10 --format json"
        })
public final class ConsumeCommand extends KafkaCommand {
    private static final String ISOLATION = ConsumerConfig.ISOLATION_LEVEL_CONFIG;
    private static final StartPosition BEGINNING = new StartPosition.Beginning();

    @Parameters(paramLabel = "TOPIC", description = "The name of the topic")
    private String topic = "";

    @Option(
            names = "--from",
            paramLabel = "beginning|end|OFFSET|@TIMESTAMP",
            converter = FromConverter.class,
            description = "Where to start, in every partition that is read; a timestamp is an ISO instant, seconds or"
                    + " milliseconds. Default: beginning, or with --group the client's auto.offset.reset")
    private @Nullable StartPosition from;

    @Option(names = "--max", paramLabel = "N", description = "End after N records")
    private @Nullable Long max;

    @Option(names = "--partition", paramLabel = "P", description = "Read this partition only")
    private @Nullable Integer partition;

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "Read as a member of this group, from its committed offsets; --from beginning or end applies"
                    + " to partitions without a committed offset")
    private @Nullable String group;

    @Option(
            names = "--queue",
            paramLabel = "GROUP",
            description =
                    "Read as a member of this share group, and accept each record when it is written. A new group begins at the end, unless its share.auto.offset.reset says otherwise")
    private @Nullable String queue;

    @Option(
            names = "--exit-at-end",
            description =
                    "End after the records that exist when the command starts. Fail if some of them are deleted first, or if an open transaction still hides them after 10 s")
    private boolean exitAtEnd;

    @Option(
            names = "--format",
            paramLabel = "text|json",
            defaultValue = "text",
            description =
                    "Only the values, or one JSON object per line with key, offset and timestamp." + " Default: text")
    private Format format = Format.TEXT;

    @Mixin
    private final SchemasOption schemas = new SchemasOption();

    public ConsumeCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        if (partition != null && partition < 0) {
            throw CommandFailure.usage("--partition " + partition + " is negative: partitions count from 0.");
        }
        if (max != null && max < 0) {
            throw CommandFailure.usage("--max " + max + " is negative: give the number of records to read.");
        }
        if (queue != null) {
            return readQueue(queue);
        }
        boolean fromBeginningOrEnd = start() instanceof StartPosition.Beginning || start() instanceof StartPosition.End;
        if (group != null && (partition != null || !fromBeginningOrEnd)) {
            throw CommandFailure.usage("With --group, the group determines the partitions and offsets: leave out"
                    + " --partition, and use `barnabas group seek` in place of --from OFFSET.");
        }
        try (Streams streams = connection.streams(settings())) {
            read(streams);
            return 0;
        }
    }

    private void read(Streams streams) throws InterruptedException {
        ConsumerSettings<byte[], byte[]> settings = streams.consumerSettings(Map.of(ISOLATION, "read_committed"));
        boolean marks =
                format == Format.JSON && !settings.getProperty(ISOLATION).equalsIgnoreCase("read_committed");
        // Behind an open transaction, the end of the log is further than a consumer of committed records is told.
        TopicMetadata logs = streams.metadata(settings.withProperty(ISOLATION, "read_uncommitted"));
        Set<TopicPartition> partitions = logs.require(topic, partition);
        try (var sink = new Printing(marks)) {
            if (sink.hasEnough()) {
                return;
            }
            var missing = new MissingRecords(terminal.err(), logs.starts(partitions, BEGINNING));
            var reporting = settings.withOffsetResetListener(missing);
            Map<TopicPartition, Long> starts = group == null ? logs.starts(partitions, start()) : Map.of();
            Map<TopicPartition, Long> ends =
                    exitAtEnd ? missing.awaitReadable(logs.ends(partitions), streams.metadata(settings)) : null;
            if (group != null) {
                AutoSubscription all = Subscriptions.topics(topic);
                GroupReader.read(streams, reporting, ends == null ? all : all.until(ends), sink);
            } else if (ends == null) {
                new TopicReader(streams, reporting, topic, starts).readOn(sink);
            } else {
                new TopicReader(streams, reporting, topic, starts).readTo(ends, sink);
            }
            missing.requireNone(sink.hasEnough());
        }
    }

    private StartPosition start() {
        return from == null ? BEGINNING : from;
    }

    /** The settings of the consumer for the options that the user has given. */
    private Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>();
        if (group != null) {
            settings.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        }
        if (from != null || group == null) {
            // Without a group, this applies if records are deleted before they are read.
            boolean latest = group != null && from instanceof StartPosition.End;
            settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, latest ? "latest" : "earliest");
        }
        return settings;
    }

    private int readQueue(String shareGroup) throws InterruptedException {
        if (from != null) {
            throw CommandFailure.usage(
                    "With --queue, the group determines where to start: leave out --from. A new group begins at the first record after `barnabas group config --set share.auto.offset.reset=earliest "
                            + ShellWords.last(shareGroup) + "`.");
        }
        if (group != null || partition != null || exitAtEnd) {
            throw CommandFailure.usage(
                    "With --queue, all members share the records of all partitions: leave out --group, --partition and --exit-at-end. --max ends the command.");
        }
        // A share source warns of any other reset policy, and that of commands is earliest.
        Map<String, String> settings =
                Map.of(ConsumerConfig.GROUP_ID_CONFIG, shareGroup, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "latest");
        try (Streams streams = connection.streams(settings);
                var sink = new Printing(false)) {
            streams.metadata(Map.of()).require(topic, null);
            if (!sink.hasEnough()) {
                QueueReader.read(streams, topic, sink, terminal.err());
            }
            return 0;
        }
    }

    /** Writes each record as soon as it arrives. */
    private final class Printing implements RecordSink, AutoCloseable {
        private final RecordPrinter printer;
        private final Progress progress;
        private long count;

        /** @param marks whether records that are not committed are marked */
        Printing(boolean marks) throws InterruptedException {
            RecordDecoder decoder = schemas.connect(connection)
                    .map(source -> new RecordDecoder(source, RecordDecoder.Limits.DEFAULT, System::nanoTime))
                    .orElse(null);
            this.printer =
                    new RecordPrinter(terminal, format, decoder, marks ? new TransactionOutcomes(connection) : null);
            this.progress = new Progress(terminal, "Reading", -1, !terminal.outIsTerminal());
        }

        boolean hasEnough() {
            return count >= max();
        }

        @Override
        public boolean wants(ConsumerRecord<byte[], byte[]> record) {
            return start().includes(record.offset());
        }

        @Override
        public long max() {
            return max == null ? Long.MAX_VALUE : max;
        }

        @Override
        public void take(ConsumerRecord<byte[], byte[]> record) throws IOException {
            printer.print(record);
            progress.update(++count);
        }

        @Override
        public void flush() throws IOException {
            printer.flush();
        }

        @Override
        public void close() {
            progress.close();
            printer.close();
        }
    }

    static final class FromConverter implements ITypeConverter<StartPosition> {
        @Override
        public StartPosition convert(String text) {
            try {
                return StartPosition.parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
