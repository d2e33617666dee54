package barnabas.cli.group;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import barnabas.model.StartPosition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas group seek}: sets the offsets of a consumer group or a share group. */
@Command(
        name = "seek",
        description = {
            "Set a group's offsets. Stop its members first.",
            "An offset or a time outside a partition's range becomes its start or its end.",
            "A share group gets all records from there on, also those that it has finished."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas group seek billing --to start --dry-run",
            "  barnabas group seek billing --to @2026-01-31T12:00:00Z --topic orders",
            "  barnabas group seek billing --to-group reporting",
            "  barnabas group seek mailers --share --to start --topic mails"
        })
final class GroupSeekCommand extends KafkaCommand {
    /** One partition in JSON; {@code from} is null if the group had no offset. */
    record Entry(String topic, int partition, @Nullable Long from, long to) {}

    @Parameters(paramLabel = "GROUP", description = "The name of the group")
    private String group = "";

    @Option(
            names = "--to",
            paramLabel = "start|end|OFFSET|@TIMESTAMP",
            description = "The new position; a timestamp is an ISO instant, seconds or milliseconds")
    private @Nullable String to;

    @Option(names = "--to-group", paramLabel = "GROUP", description = "Take over the offsets of another group")
    private @Nullable String toGroup;

    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            description = "Change only this topic; may be repeated. Default: all topics with offsets of the group")
    private Set<String> topics = Set.of();

    @Option(names = "--share", description = "If the group does not exist, create a share group, not a consumer group")
    private boolean createShare;

    @Option(names = "--dry-run", description = "Only show what would be changed")
    private boolean dryRun;

    @Mixin
    private final FormatOption format = new FormatOption();

    GroupSeekCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        if ((to == null) == (toGroup == null)) {
            throw CommandFailure.usage(
                    "Give the new position: --to start, end, an offset or @TIMESTAMP, or --to-group GROUP.");
        }
        StartPosition position = to == null ? null : position(to);
        try (Admin admin = connection.admin()) {
            boolean share = ShareGroups.exists(admin, group);
            if (createShare && !share && GroupStates.read(admin).exists(group)) {
                throw CommandFailure.failed(
                        "Group '" + group + "' is no share group. Leave out --share, or choose another name.");
            }
            Map<TopicPartition, Long> before = GroupOffsets.positions(admin, group, share);
            Map<TopicPartition, Long> after = position == null
                    ? ofOtherGroup(admin, String.valueOf(toGroup))
                    : resolveOffsets(admin, before, position);
            if (!dryRun && (share || createShare)) {
                ShareGroups.reset(admin, group, after);
            } else if (!dryRun) {
                Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                after.forEach((partition, offset) -> offsets.put(partition, new OffsetAndMetadata(offset)));
                admin.alterConsumerGroupOffsets(group, offsets).all().get();
            }
            List<Entry> entries = entries(before, after);
            terminal.print(format.of(entries, () -> table(entries)));
            if (dryRun && GroupStates.read(admin).hasMembers(group)) {
                throw new UnknownMemberIdException(); // as the brokers refuse the change
            }
            return 0;
        }
    }

    private static StartPosition position(String text) {
        try {
            return StartPosition.parse(text);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage("--to: " + e.getMessage() + ".");
        }
    }

    private Map<TopicPartition, Long> ofOtherGroup(Admin admin, String other) throws Exception {
        Map<TopicPartition, Long> offsets = GroupOffsets.positions(admin, other, ShareGroups.exists(admin, other));
        offsets.keySet().removeIf(partition -> !topics.isEmpty() && !topics.contains(partition.topic()));
        GroupOffsets.requireSome(other, offsets);
        return offsets;
    }

    private Map<TopicPartition, Long> resolveOffsets(
            Admin admin, Map<TopicPartition, Long> before, StartPosition position) throws Exception {
        Set<TopicPartition> partitions = partitions(admin, before);
        Map<TopicPartition, Long> starts = offsets(admin, partitions, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = offsets(admin, partitions, OffsetSpec.latest());
        Map<TopicPartition, Long> atTime = position instanceof StartPosition.AtTimestamp at
                ? offsets(admin, partitions, OffsetSpec.forTimestamp(at.epochMs()))
                : Map.of();
        Map<TopicPartition, Long> found = new HashMap<>();
        for (TopicPartition partition : partitions) {
            Long timely = atTime.get(partition);
            found.put(
                    partition,
                    position.resolve(
                            starts.getOrDefault(partition, 0L),
                            ends.getOrDefault(partition, 0L),
                            timely == null || timely < 0 ? null : timely));
        }
        return found;
    }

    private Set<TopicPartition> partitions(Admin admin, Map<TopicPartition, Long> before) throws Exception {
        if (topics.isEmpty()) {
            GroupOffsets.requireSome(group, before);
            return before.keySet();
        }
        Set<TopicPartition> partitions =
                new TreeSet<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        for (TopicDescription topic :
                admin.describeTopics(topics).allTopicNames().get().values()) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                partitions.add(new TopicPartition(topic.name(), partition.partition()));
            }
        }
        return partitions;
    }

    private static Map<TopicPartition, Long> offsets(Admin admin, Set<TopicPartition> partitions, OffsetSpec which)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        partitions.forEach(partition -> asked.put(partition, which));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        admin.listOffsets(asked).all().get().forEach((partition, info) -> offsets.put(partition, info.offset()));
        return offsets;
    }

    private static List<Entry> entries(Map<TopicPartition, Long> before, Map<TopicPartition, Long> after) {
        return after.entrySet().stream()
                .map(entry -> new Entry(
                        entry.getKey().topic(),
                        entry.getKey().partition(),
                        before.get(entry.getKey()),
                        entry.getValue()))
                .sorted(Comparator.comparing(Entry::topic).thenComparingInt(Entry::partition))
                .toList();
    }

    private String table(List<Entry> entries) {
        var table = new Table("TOPIC", "PARTITION", "FROM", "TO");
        for (Entry entry : entries) {
            table.row(entry.topic(), entry.partition(), entry.from() == null ? "-" : entry.from(), entry.to());
        }
        return table + (dryRun ? "Nothing was changed: --dry-run.\n" : "");
    }
}
