package barnabas.management.deadletters;

import barnabas.broker.ClusterView;
import barnabas.config.BrokerConfigLayers;
import barnabas.config.TopicConfigs;
import barnabas.management.messages.TopicRecords;
import barnabas.metadata.TopicImage;
import barnabas.model.TopicIdPartition;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records that compaction has removed, so that they do not count as sent back (rule Q31). Their leader would
 * notice only when it delivers them. For one {@link Redelivery}, which makes one call at a time.
 */
final class CompactedOffsets {
    /** Offsets that have all been removed, or none of them. */
    record Run(List<Long> offsets, boolean isRemoved) {}

    /** The offsets that have records, from {@code from} until {@code end}. */
    private record Stretch(TopicIdPartition partition, long from, long end, Set<Long> present) {
        boolean covers(long offset) {
            return offset >= from && offset < end;
        }

        Run firstRun(List<Long> offsets) {
            if (!covers(offsets.get(0))) {
                return new Run(offsets.subList(0, 1), false); // the log ends before it, or its leader is silent
            }
            boolean isPresent = present.contains(offsets.get(0));
            return new Run(
                    offsets.stream()
                            .takeWhile(offset -> covers(offset) && present.contains(offset) == isPresent)
                            .toList(),
                    !isPresent);
        }
    }

    private final ClusterView cluster;
    private final TopicRecords records;
    private final Executor blocking;
    private @Nullable Stretch lastRead;

    CompactedOffsets(ClusterView cluster, TopicRecords records, Executor blocking) {
        this.cluster = cluster;
        this.records = records;
        this.blocking = blocking;
    }

    /** The run with which {@code offsets} begin. It has one offset at least. */
    CompletionStage<Run> firstRun(TopicImage topic, int partition, List<Long> offsets) {
        BrokerConfigLayers defaults = cluster.image().configLayers(cluster.self(), Map.of());
        if (!TopicConfigs.settings(topic.configs(), defaults).cleanup().compacts()) {
            return CompletableFuture.completedFuture(new Run(offsets, false));
        }
        TopicIdPartition id = new TopicIdPartition(topic.id(), partition);
        long first = offsets.get(0);
        if (lastRead != null && lastRead.partition().equals(id) && lastRead.covers(first)) {
            return CompletableFuture.completedFuture(lastRead.firstRun(offsets));
        }
        return records.read(topic, partition, first)
                .thenApplyAsync(
                        chunk -> {
                            Set<Long> present = new HashSet<>();
                            chunk.records().forEachRemaining(record -> present.add(record.offset()));
                            lastRead = new Stretch(id, first, chunk.nextOffset(), present);
                            return lastRead.firstRun(offsets);
                        },
                        blocking);
    }
}
