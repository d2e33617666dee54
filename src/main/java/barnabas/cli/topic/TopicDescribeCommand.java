package barnabas.cli.topic;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import barnabas.cli.common.Topics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code barnabas topic describe}. */
@Command(
        name = "describe",
        description = "Show the partitions of topics, their leaders and offsets, and the settings given to the topics.",
        footer = {"", "Examples:", "  barnabas topic describe orders", "  barnabas topic describe orders --format json"
        })
final class TopicDescribeCommand extends KafkaCommand {
    /** A leader may have to wait for the store, which must not hold up all the rest. */
    private static final int STORE_TIMEOUT_MS = 3000;

    /** One topic in JSON; {@code configs} contains only the settings of the topic itself. */
    record Topic(String name, String id, boolean internal, Map<String, String> configs, List<Partition> partitions) {}

    /**
     * One partition in JSON. The leader, its epoch and the offsets are null if there is no leader, or if it does not
     * respond. Consumers with {@code read_committed} read only up to {@code lastStableOffset}. Only tiered topics have
     * the last two offsets.
     */
    record Partition(
            int partition,
            @Nullable Integer leader,
            @Nullable Integer leaderEpoch,
            List<Integer> replicas,
            List<Integer> inSync,
            @Nullable Long startOffset,
            @Nullable Long endOffset,
            @Nullable Long lastStableOffset,
            @Nullable Long localStartOffset,
            @Nullable Long remoteEndOffset) {}

    @Parameters(arity = "1..*", paramLabel = "TOPIC", description = "The names of the topics")
    private List<String> topics = List.of();

    @Mixin
    private final FormatOption format = new FormatOption();

    TopicDescribeCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            int exitCode = 0;
            var described = new ArrayList<Topic>();
            var results = admin.describeTopics(topics).topicNameValues();
            for (String name : topics) {
                try {
                    described.add(topic(
                            admin, Objects.requireNonNull(results.get(name)).get()));
                } catch (ExecutionException e) {
                    terminal.err()
                            .println("barnabas: Topic '" + name + "' cannot be shown: " + ErrorMessages.of(e) + ".");
                    exitCode = CommandFailure.FAILED;
                }
            }
            print(described);
            return exitCode;
        }
    }

    private void print(List<Topic> described) throws IOException {
        terminal.print(format.of(
                described,
                () -> described.stream().map(TopicDescribeCommand::text).collect(Collectors.joining("\n"))));
    }

    private static Topic topic(Admin admin, TopicDescription topic) throws InterruptedException, ExecutionException {
        // Send both requests at once, so that leaders that do not respond cause only one timeout.
        var earliest = listOffsets(admin, topic, OffsetSpec.earliest(), Topics::hasLeader, new ListOffsetsOptions());
        var latest = listOffsets(admin, topic, OffsetSpec.latest(), Topics::hasLeader, new ListOffsetsOptions());
        var starts = offsets(earliest, topic);
        var ends = offsets(latest, topic);
        // Ask for these AFTER the ends. Otherwise, new records would look like those of an open transaction.
        Predicate<TopicPartitionInfo> responded = info -> ends.containsKey(info.partition());
        var stables = offsets(
                listOffsets(
                        admin,
                        topic,
                        OffsetSpec.latest(),
                        responded,
                        new ListOffsetsOptions(IsolationLevel.READ_COMMITTED)),
                topic,
                responded);
        Map<String, String> configs = configs(admin, topic.name());
        Predicate<TopicPartitionInfo> tiered = responded.and(any -> isTiered(configs));
        var localStarts = tierOffsets(admin, topic, OffsetSpec.earliestLocal(), tiered);
        var lastUploaded = tierOffsets(admin, topic, OffsetSpec.latestTiered(), tiered);
        var partitions = new ArrayList<Partition>();
        for (TopicPartitionInfo info : topic.partitions()) {
            ListOffsetsResultInfo end = ends.get(info.partition());
            partitions.add(new Partition(
                    info.partition(),
                    Topics.hasLeader(info) ? (Integer) info.leader().id() : null,
                    end == null ? null : end.leaderEpoch().orElse(null),
                    ids(info.replicas()),
                    ids(info.isr()),
                    offset(starts.get(info.partition())),
                    offset(end),
                    offset(stables.get(info.partition())),
                    offset(localStarts.get(info.partition())),
                    offsetAfter(lastUploaded.get(info.partition()))));
        }
        return new Topic(topic.name(), topic.topicId().toString(), topic.isInternal(), configs, partitions);
    }

    private static boolean isTiered(Map<String, String> configs) {
        return Boolean.parseBoolean(configs.get(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG));
    }

    private static Map<Integer, ListOffsetsResultInfo> tierOffsets(
            Admin admin, TopicDescription topic, OffsetSpec spec, Predicate<TopicPartitionInfo> which)
            throws InterruptedException, ExecutionException {
        return offsets(
                listOffsets(admin, topic, spec, which, new ListOffsetsOptions().timeoutMs(STORE_TIMEOUT_MS)),
                topic,
                which);
    }

    private static @Nullable Long offsetAfter(@Nullable ListOffsetsResultInfo last) {
        return last == null || last.offset() < 0 ? null : (Long) (last.offset() + 1);
    }

    /** Without a leader, a request would only time out. */
    private static ListOffsetsResult listOffsets(
            Admin admin,
            TopicDescription topic,
            OffsetSpec spec,
            Predicate<TopicPartitionInfo> which,
            ListOffsetsOptions options) {
        return admin.listOffsets(
                topic.partitions().stream()
                        .filter(which)
                        .collect(Collectors.toMap(
                                info -> new TopicPartition(topic.name(), info.partition()), info -> spec)),
                options);
    }

    /**
     * The offsets by partition. Partitions whose leader does not respond are missing, as after the loss of its
     * majority.
     */
    static Map<Integer, ListOffsetsResultInfo> offsets(ListOffsetsResult asked, TopicDescription topic)
            throws InterruptedException, ExecutionException {
        return offsets(asked, topic, Topics::hasLeader);
    }

    private static Map<Integer, ListOffsetsResultInfo> offsets(
            ListOffsetsResult asked, TopicDescription topic, Predicate<TopicPartitionInfo> which)
            throws InterruptedException, ExecutionException {
        var offsets = new TreeMap<Integer, ListOffsetsResultInfo>();
        for (TopicPartitionInfo info : topic.partitions()) {
            if (which.test(info)) {
                try {
                    offsets.put(
                            info.partition(),
                            asked.partitionResult(new TopicPartition(topic.name(), info.partition()))
                                    .get());
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof RetriableException)) {
                        throw e;
                    }
                }
            }
        }
        return offsets;
    }

    private static @Nullable Long offset(@Nullable ListOffsetsResultInfo info) {
        return info == null ? null : (Long) info.offset();
    }

    private static Map<String, String> configs(Admin admin, String topic)
            throws InterruptedException, ExecutionException {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        var configs = new TreeMap<String, String>();
        for (var config : admin.describeConfigs(List.of(resource)).all().get().values()) {
            for (var entry : config.entries()) {
                if (entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG) {
                    configs.put(entry.name(), entry.value());
                }
            }
        }
        return configs;
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }

    private static String text(Topic topic) {
        var table = new Table("PARTITION", "LEADER", "EPOCH", "REPLICAS", "IN-SYNC", "START", "END");
        for (Partition partition : topic.partitions()) {
            table.row(
                    partition.partition(),
                    shown(partition.leader()),
                    shown(partition.leaderEpoch()),
                    partition.replicas(),
                    partition.inSync(),
                    shown(partition.startOffset()),
                    end(partition));
        }
        var text = new StringBuilder("Topic " + topic.name() + " (" + topic.id() + ")\n");
        topic.configs()
                .forEach((name, value) ->
                        text.append(name).append(" = ").append(value).append('\n'));
        return text.append(table)
                .append(isTiered(topic.configs()) ? "\n" + tiers(topic) : "")
                .toString();
    }

    private static Table tiers(Topic topic) {
        var table = new Table("PARTITION", "LOCAL START", "REMOTE END");
        topic.partitions()
                .forEach(each ->
                        table.row(each.partition(), shown(each.localStartOffset()), shown(each.remoteEndOffset())));
        return table;
    }

    /** The end of the partition, and in brackets how far consumers with {@code read_committed} can read. */
    private static String end(Partition partition) {
        Long stable = partition.lastStableOffset();
        Long end = partition.endOffset();
        return shown(end) + (stable == null || end == null || stable >= end ? "" : " (read_committed " + stable + ")");
    }

    private static String shown(@Nullable Object value) {
        return value == null ? "none" : value.toString();
    }
}
