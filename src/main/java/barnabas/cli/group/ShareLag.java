package barnabas.cli.group;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ManagementAddress;
import barnabas.cli.common.Table;
import barnabas.events.Printable;
import barnabas.management.doctor.ApiReader;
import barnabas.management.doctor.QueueState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The lag of a share group (rule Q37). Start offsets and lags come from Kafka's protocol, so they work with any broker.
 * The management port adds the records by state and their age.
 *
 * @param note why the management port has added nothing; null if it has
 */
record ShareLag(List<Entry> entries, @Nullable String note) {
    /**
     * One partition in JSON. {@code start} is the first unfinished offset, {@code records} the lag, and {@code seconds}
     * the age of the oldest record that is due. Unknown values are null.
     */
    record Entry(
            String topic,
            int partition,
            @Nullable Long start,
            @Nullable Long end,
            @Nullable Long records,
            @Nullable Double seconds,
            QueueState.@Nullable Records states,
            List<String> problems) {
        static Entry of(QueueState.Partition at) {
            return new Entry(
                    at.topic(),
                    at.partition(),
                    at.start(),
                    at.end(),
                    at.lag(),
                    at.oldestSeconds(),
                    at.records(),
                    at.problems());
        }

        static Entry of(TopicPartition at, SharePartitionOffsetInfo offset) {
            return new Entry(
                    at.topic(),
                    at.partition(),
                    offset.startOffset(),
                    null,
                    offset.lag().orElse(null),
                    null,
                    null,
                    List.of());
        }
    }

    static ShareLag read(Admin admin, ManagementAddress management, String group)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, SharePartitionOffsetInfo> offsets = ShareGroups.offsets(admin, group);
        if (offsets.isEmpty()) {
            throw CommandFailure.failed("Share group '" + group
                    + "' has not begun to read a topic that this user may describe: start a consumer, or give it a"
                    + " position with `barnabas group seek`.");
        }
        Map<TopicPartition, QueueState.Partition> details = Map.of();
        String note = null;
        try {
            details = details(admin, QueueState.read(management.reader(), group), offsets.keySet());
        } catch (CommandFailure | ApiReader.RequestFailed unavailable) {
            note = unavailable.getMessage();
        }
        List<Entry> entries = new ArrayList<>();
        details.values().forEach(detail -> entries.add(Entry.of(detail)));
        offsets.keySet().removeAll(details.keySet());
        offsets.forEach((partition, offset) -> entries.add(Entry.of(partition, offset)));
        entries.sort(Comparator.comparing(Entry::topic).thenComparingInt(Entry::partition));
        return new ShareLag(entries, note);
    }

    /** Both addresses have defaults, so they may belong to two clusters. The ids of the topics show that. */
    private static Map<TopicPartition, QueueState.Partition> details(
            Admin admin, @Nullable QueueState state, Set<TopicPartition> partitions)
            throws ExecutionException, InterruptedException {
        Set<String> names = partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        Set<String> ids = admin.describeTopics(names).allTopicNames().get().values().stream()
                .map(topic -> topic.topicId().toString())
                .collect(Collectors.toSet());
        Map<TopicPartition, QueueState.Partition> details = new HashMap<>();
        (state == null ? List.<QueueState.Partition>of() : state.partitions())
                .stream()
                        .filter(partition -> ids.contains(partition.topicId()))
                        .forEach(each -> details.put(new TopicPartition(each.topic(), each.partition()), each));
        if (details.isEmpty()) {
            throw CommandFailure.failed("The management port does not show this group's topics: name one of the same"
                    + " cluster with --management HOST:PORT.");
        }
        return details;
    }

    String text() {
        var table = new Table(
                "TOPIC",
                "PARTITION",
                "START",
                "END",
                "LAG",
                "SECONDS",
                "UNREAD",
                "AVAILABLE",
                "LOCKED",
                "WAITING",
                "DELAYED",
                "DEAD");
        Map<String, List<String>> problems = new LinkedHashMap<>();
        for (Entry entry : entries) {
            QueueState.Records states = entry.states();
            table.row(
                    entry.topic(),
                    entry.partition(),
                    Objects.toString(entry.start(), "not begun"),
                    Objects.toString(entry.end(), "-"),
                    Objects.toString(entry.records(), "-"),
                    entry.seconds() == null ? "-" : String.format(Locale.ROOT, "%.1f", entry.seconds()),
                    states == null ? "-" : states.unread(),
                    states == null ? "-" : states.available(),
                    states == null ? "-" : states.locked(),
                    states == null ? "-" : states.waiting(),
                    states == null ? "-" : states.delayed(),
                    states == null ? "-" : states.dead());
            entry.problems()
                    .forEach(problem -> problems.computeIfAbsent(problem, first -> new ArrayList<>())
                            .add(entry.topic() + "-" + entry.partition()));
        }
        StringBuilder text = new StringBuilder(table.toString());
        problems.forEach((problem, partitions) -> text.append(partitions.get(0))
                .append(partitions.size() == 1 ? "" : " and " + (partitions.size() - 1) + " more")
                .append(": ")
                .append(Printable.of(problem))
                .append('\n'));
        return text.toString();
    }
}
