package barnabas.management.metrics;

import barnabas.management.groups.GroupViews;
import barnabas.management.groups.GroupViews.SharePartition;
import barnabas.management.groups.GroupViews.ShareRecords;
import barnabas.metrics.QueueMeter;
import barnabas.queue.Settlement;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Metrics on share groups (rule Q38). A group's coordinator reports its gauges, so they exist once in the cluster, and
 * also without a consumer. Each leader reports what it has counted itself.
 */
final class ShareMetrics {
    private static final Map<String, ToLongFunction<ShareRecords>> STATES = Map.of(
            "unread", ShareRecords::unread,
            "available", ShareRecords::available,
            "locked", ShareRecords::locked,
            "waiting", ShareRecords::waiting,
            "delayed", ShareRecords::delayed,
            "dead", ShareRecords::dead);

    private final QueueUsage usage;
    private final QueueMeter meter;

    ShareMetrics(QueueUsage usage, QueueMeter meter) {
        this.usage = usage;
        this.meter = meter;
    }

    /** @param shares the share groups that this broker coordinates, by name */
    void add(Families families, Map<String, GroupViews.Share> shares) {
        addBroker(families);
        shares.forEach((group, share) -> share.partitions().stream()
                .collect(Collectors.groupingBy(SharePartition::topic))
                .forEach((topic, partitions) -> {
                    addLag(families, partitions, "group", group, "topic", topic);
                    addStates(families, partitions, group, topic);
                    addProblems(families, partitions, "group", group, "topic", topic);
                }));
    }

    /** If no leader answers, there is no sample, because 0 would look like an empty queue. */
    private static void addLag(Families families, List<SharePartition> partitions, String... labels) {
        partitions.stream()
                .map(SharePartition::lagRecords)
                .filter(Objects::nonNull)
                .reduce(Long::sum)
                .ifPresent(lag -> families.gauge(
                        "barnabas_share_lag", "Records that a share group has not finished.", lag, labels));
        partitions.stream()
                .map(SharePartition::oldestSeconds)
                .filter(Objects::nonNull)
                .reduce(Math::max)
                .ifPresent(seconds -> families.gauge(
                        "barnabas_share_oldest_seconds",
                        "For how long the oldest unfinished record has been due.",
                        seconds,
                        labels));
    }

    private static void addStates(Families families, List<SharePartition> partitions, String group, String topic) {
        List<ShareRecords> open = partitions.stream()
                .map(SharePartition::records)
                .filter(Objects::nonNull)
                .toList();
        STATES.forEach((state, records) -> families.gauge(
                "barnabas_share_records",
                "Unfinished records by state, in the partitions from which consumers fetch.",
                open.stream().mapToLong(records).sum(),
                "group",
                group,
                "topic",
                topic,
                "state",
                state));
    }

    private static void addProblems(Families families, List<SharePartition> partitions, String... labels) {
        families.gauge(
                "barnabas_share_expired_offsets",
                "Unfinished offsets that were deleted while no consumer fetched. The next fetch counts them as expired.",
                partitions.stream().mapToLong(SharePartition::expired).sum(),
                labels);
        families.gauge(
                "barnabas_share_failed_records",
                "Records that are out of attempts and have no dead letter. They wait to be sent back or discarded.",
                partitions.stream().mapToLong(SharePartition::failed).sum(),
                labels);
        families.gauge(
                "barnabas_share_failed_ranges",
                "The most ranges of failed records in one partition. At 10,000, the partition waits.",
                partitions.stream().mapToInt(SharePartition::failedRanges).max().orElseThrow(),
                labels);
        families.gauge(
                "barnabas_share_partitions_full",
                "Partitions in which a share group takes in no further records.",
                partitions.stream().filter(each -> each.full() != null).count(),
                labels);
        families.gauge(
                "barnabas_share_partitions_blocked",
                "Partitions whose dead letters cannot be written.",
                partitions.stream()
                        .filter(each -> each.deadLettersBlocked() != null)
                        .count(),
                labels);
        families.gauge(
                "barnabas_share_partitions_silent",
                "Partitions whose leader has not answered. The other gauges of the share group leave them out.",
                partitions.stream().filter(each -> each.end() == null).count(),
                labels);
    }

    private void addBroker(Families families) {
        families.gauge(
                "barnabas_share_sessions",
                "Share sessions on this broker.",
                usage.sessions().getAsInt());
        families.gauge(
                "barnabas_share_memory_bytes",
                "Memory for open records, delayed records and opened batches.",
                usage.memoryBytes().getAsLong());
        families.histogram(
                "barnabas_share_save_seconds",
                "Time in which a coordinator has stored the state of a share partition.",
                meter.saves());
        meter.counts().forEach((queue, counts) -> {
            // Also those that are 0, so that rate() sees the first record.
            for (Settlement settlement : Settlement.values()) {
                String outcome = settlement.name().toLowerCase(Locale.ROOT);
                families.counter(
                        "barnabas_share_outcomes",
                        "Records by how their delivery has ended, in the partitions that this broker leads.",
                        counts.outcomes().getOrDefault(outcome, 0L),
                        "group",
                        queue.group(),
                        "topic",
                        queue.topic(),
                        "outcome",
                        outcome);
            }
            families.counter(
                    "barnabas_share_ignored_delays",
                    "Records whose header for a delay is not a number.",
                    counts.ignoredDelays(),
                    "group",
                    queue.group(),
                    "topic",
                    queue.topic());
        });
    }
}
