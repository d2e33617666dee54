package barnabas.management.configs;

import barnabas.balance.UsageReport;
import barnabas.broker.balance.RecentUsage;
import barnabas.config.RecordLosses;
import barnabas.management.groups.GroupResponders;
import barnabas.management.groups.GroupsResponder.Extent;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Asks the leaders of a topic for what {@link RecordLosses} needs to know. Thread-safe. */
record LossCheck(GroupResponders offsets, RecentUsage usage) {

    /** The sentences for each topic that can lose records. Topics with the same new retention are asked for together. */
    CompletionStage<SortedMap<String, List<String>>> describe(
            Collection<TopicImage> topics, Function<TopicImage, RecordLosses> lossesOf) {
        Map<RecordLosses, List<TopicImage>> alike = topics.stream().collect(Collectors.groupingBy(lossesOf));
        SortedMap<String, List<String>> byTopic = new ConcurrentSkipListMap<>();
        return CompletableFuture.allOf(alike.entrySet().stream()
                        .filter(group -> group.getKey().arePossible())
                        .map(group -> describeInto(byTopic, group.getValue(), group.getKey())
                                .toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> byTopic);
    }

    private CompletionStage<Void> describeInto(
            Map<String, List<String>> byTopic, List<TopicImage> topics, RecordLosses losses) {
        List<TopicPartition> partitions = topics.stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                .toList();
        Set<BrokerId> brokers = topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream())
                .collect(Collectors.toSet());
        return offsets.awaitExtents(partitions, losses.keptFromMs(System.currentTimeMillis()))
                .thenAcceptBoth(usage.of(brokers), (extents, reports) -> {
                    for (TopicImage topic : topics) {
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
                        byTopic.put(
                                topic.name(),
                                losses.describe(known, topic.partitions().size() - known.size()));
                    }
                });
    }
}
