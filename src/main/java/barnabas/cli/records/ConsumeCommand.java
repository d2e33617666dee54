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
import barnabas.client.Subscriptions;
import barnabas.events.Printable;
import barnabas.format.DecodedRecord;
import barnabas.format.RecordDecoder;
import barnabas.management.messages.RecordJson;
import barnabas.model.StartPosition;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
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
            "Values are written byte for byte, each followed by a newline. Records of a partition keep their order. The"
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
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int WARNINGS_MAX = 10;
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

    @Option(names = "--exit-at-end", description = "End after the records that exist when the command starts")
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

    /** Null without {@code --schemas}. */
    private @Nullable RecordDecoder decoder;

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
        decoder = schemas.connect(connection)
                .map(source -> new RecordDecoder(source, RecordDecoder.Limits.DEFAULT, System::nanoTime))
                .orElse(null);
        if (queue != null) {
            return readQueue(queue);
        }
        if (group != null) {
            return readInGroup();
        }
        try (Streams streams = connection.streams(settings());
                var progress = new Progress(terminal, "Reading", -1, !terminal.outIsTerminal())) {
            TopicMetadata metadata = streams.metadata(Map.of());
            Set<TopicPartition> partitions = metadata.require(topic, partition);
            if (max == null || max > 0) {
                var sink = new Printing(terminal.out(), progress);
                var reader = new TopicReader(streams, topic, metadata.starts(partitions, start()));
                if (exitAtEnd) {
                    reader.readTo(metadata.ends(partitions), sink);
                } else {
                    reader.readOn(sink);
                }
            }
            return 0;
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
        if (from != null) {
            // Without a group, this applies if records are deleted before they are read.
            boolean latest = group != null && from instanceof StartPosition.End;
            settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, latest ? "latest" : "earliest");
        }
        return settings;
    }

    private int readInGroup() throws InterruptedException {
        boolean fromBeginningOrEnd = start() instanceof StartPosition.Beginning || start() instanceof StartPosition.End;
        if (partition != null || !fromBeginningOrEnd) {
            throw CommandFailure.usage("With --group, the group determines the partitions and offsets: leave out"
                    + " --partition, and use `barnabas group seek` in place of --from OFFSET.");
        }
        try (Streams streams = connection.streams(settings());
                var progress = new Progress(terminal, "Reading", -1, !terminal.outIsTerminal())) {
            TopicMetadata metadata = streams.metadata(Map.of());
            Set<TopicPartition> partitions = metadata.require(topic, null);
            if (max == null || max > 0) {
                AutoSubscription all = Subscriptions.topics(topic);
                GroupReader.read(
                        streams,
                        exitAtEnd ? all.until(metadata.ends(partitions)) : all,
                        new Printing(terminal.out(), progress));
            }
            return 0;
        }
    }

    private int readQueue(String shareGroup) throws InterruptedException {
        if (from != null) {
            throw CommandFailure.usage(
                    "With --queue, the group determines where to start: leave out --from. A new group begins at the first record after `barnabas group config "
                            + shareGroup + " --set share.auto.offset.reset=earliest`.");
        }
        if (group != null || partition != null || exitAtEnd) {
            throw CommandFailure.usage(
                    "With --queue, all members share the records of all partitions: leave out --group, --partition and --exit-at-end. --max ends the command.");
        }
        // A share source warns of any other reset policy, and that of commands is earliest.
        Map<String, String> settings =
                Map.of(ConsumerConfig.GROUP_ID_CONFIG, shareGroup, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "latest");
        try (Streams streams = connection.streams(settings);
                var progress = new Progress(terminal, "Reading", -1, !terminal.outIsTerminal())) {
            streams.metadata(Map.of()).require(topic, null);
            if (max == null || max > 0) {
                QueueReader.read(streams, topic, new Printing(terminal.out(), progress), terminal.err());
            }
            return 0;
        }
    }

    /** Writes each record as soon as it arrives. */
    private final class Printing implements RecordSink {
        private final OutputStream out;
        private final Progress progress;
        private long count;
        private long undecoded;

        Printing(OutputStream out, Progress progress) {
            this.out = new BufferedOutputStream(out, BUFFER_BYTES);
            this.progress = progress;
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
            DecodedRecord decoded = decoder == null ? DecodedRecord.NONE : decoder.decode(record);
            DecodedRecord.Part value = decoded.value();
            if (format == Format.JSON) {
                out.write(RecordJson.of(record, decoded));
            } else if (value != null && value.json() != null) {
                out.write((value.json() + "\n").getBytes(StandardCharsets.UTF_8));
            } else {
                if (value != null) {
                    warnOfUndecoded(record, String.valueOf(value.failure()));
                }
                // A record without a value (a tombstone) becomes an empty line. Only JSON distinguishes it from an
                // empty value.
                if (record.value() != null) {
                    out.write(record.value());
                }
                out.write('\n');
            }
            progress.update(++count);
        }

        private void warnOfUndecoded(ConsumerRecord<byte[], byte[]> record, String failure) {
            if (++undecoded <= WARNINGS_MAX) {
                terminal.err()
                        .println("The value at " + topic + "-" + record.partition() + "@" + record.offset()
                                + " is printed as it is stored. " + Printable.of(failure)
                                + (undecoded == WARNINGS_MAX
                                        ? " Further such values are only reported with --format json."
                                        : ""));
            }
        }

        @Override
        public void flush() throws IOException {
            out.flush();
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
