package barnabas.cli.group;

import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.ManagementAddress;
import barnabas.cli.common.Streams;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import barnabas.cli.common.TopicMetadata;
import barnabas.model.StartPosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code barnabas group lag}: shows the lag in records, and in seconds since the first of them was written. */
@Command(
        name = "lag",
        description = {
            "Show a group's lag in records and in seconds.",
            "Seconds are the age of the first record that the group has not committed.",
            "For a share group, they are the age of the oldest record that is due. This age and the records by state"
                    + " come from the management port."
        },
        footer = {"", "Example:", "  barnabas group lag billing"})
final class GroupLagCommand extends KafkaCommand {
    /**
     * One partition in JSON. {@code committed} is -1 if the group has no commit, and all records count then.
     * {@code seconds} is null if the record did not arrive in time.
     */
    record Entry(
            String topic,
            int partition,
            long committed,
            long end,
            long records,
            @Nullable Double seconds) {}

    @Parameters(paramLabel = "GROUP", description = "The name of the group")
    private String group = "";

    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final ManagementAddress management = new ManagementAddress();

    GroupLagCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            if (ShareGroups.exists(admin, group)) {
                printShareLag(admin);
            } else {
                printConsumerLag(admin);
            }
            return 0;
        }
    }

    private void printShareLag(Admin admin) throws Exception {
        ShareLag lag = ShareLag.read(admin, management, group);
        terminal.print(format.of(lag.entries(), lag::text));
        if (lag.note() != null) {
            terminal.err().println("barnabas: Ages and states are unknown. " + lag.note());
        }
    }

    private void printConsumerLag(Admin admin) throws Exception {
        try (Streams streams = connection.streams()) {
            Map<TopicPartition, Long> committed = GroupOffsets.committed(admin, group);
            GroupOffsets.requireSome(group, committed);
            TopicMetadata metadata = streams.metadata(Map.of());
            Set<TopicPartition> others = new HashSet<>();
            for (String topic : committed.keySet().stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .toList()) {
                others.addAll(metadata.require(topic, null));
            }
            others.removeAll(committed.keySet());
            Map<TopicPartition, Long> next = new HashMap<>(committed);
            if (!others.isEmpty()) {
                next.putAll(metadata.starts(others, new StartPosition.Beginning()));
            }
            Map<TopicPartition, Long> ends = metadata.ends(next.keySet());
            List<Entry> entries = entries(committed, next, ends, FirstUnread.ages(connection, next, ends));
            terminal.print(format.of(entries, () -> table(entries)));
        }
    }

    /** @param next the committed offsets, and the starts of the other partitions */
    private static List<Entry> entries(
            Map<TopicPartition, Long> committed,
            Map<TopicPartition, Long> next,
            Map<TopicPartition, Long> ends,
            Map<TopicPartition, Double> ages) {
        List<Entry> entries = new ArrayList<>();
        next.forEach((partition, offset) -> {
            long end = ends.getOrDefault(partition, offset);
            entries.add(new Entry(
                    partition.topic(),
                    partition.partition(),
                    committed.getOrDefault(partition, -1L),
                    end,
                    Math.max(0, end - offset),
                    ages.get(partition)));
        });
        entries.sort(Comparator.comparing(Entry::topic).thenComparingInt(Entry::partition));
        return entries;
    }

    private static String table(List<Entry> entries) {
        var table = new Table("TOPIC", "PARTITION", "COMMITTED", "END", "LAG", "SECONDS");
        for (Entry entry : entries) {
            table.row(
                    entry.topic(),
                    entry.partition(),
                    entry.committed() < 0 ? "no commit" : entry.committed(),
                    entry.end(),
                    entry.records(),
                    entry.seconds() == null ? "-" : String.format(Locale.ROOT, "%.1f", entry.seconds()));
        }
        return table.toString();
    }
}
