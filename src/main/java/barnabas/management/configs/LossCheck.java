package barnabas.management.configs;

import barnabas.balance.UsageReport;
import barnabas.broker.balance.RecentUsage;
import barnabas.management.groups.GroupResponders;
import barnabas.management.groups.GroupsResponder.Extent;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Asks the leaders of a topic for what {@link RecordLosses} needs to know. Thread-safe. */
record LossCheck(GroupResponders offsets, RecentUsage usage) {

    CompletionStage<List<String>> describe(TopicImage topic, RecordLosses losses) {
        if (!losses.arePossible()) {
            return CompletableFuture.completedFuture(List.of());
        }
        Long keptFromMs = losses.shortensTime()
                ? Math.max(0, System.currentTimeMillis() - losses.after().retentionMs())
                : null;
        List<TopicPartition> partitions = topic.partitions().stream()
                .map(partition -> new TopicPartition(topic.name(), partition.partition()))
                .toList();
        Set<BrokerId> brokers = topic.partitions().stream()
                .flatMap(partition -> partition.replicas().stream())
                .collect(Collectors.toSet());
        return offsets.extents(partitions, keptFromMs).thenCombine(usage.of(brokers), (extents, reports) -> {
            List<RecordLosses.Partition> known = new ArrayList<>();
            for (PartitionImage partition : topic.partitions()) {
                Extent log = extents.get(new TopicPartition(topic.name(), partition.partition()));
                UsageReport.Led led = reports.led(topic, partition);
                if (log != null) {
                    known.add(new RecordLosses.Partition(
                            log.start(),
                            Objects.requireNonNullElse(log.atTimestamp(), log.end()),
                            log.end(),
                            led == null ? null : led.bytes()));
                }
            }
            return losses.describe(known, partitions.size() - known.size());
        });
    }
}
