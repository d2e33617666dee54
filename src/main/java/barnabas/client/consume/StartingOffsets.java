package barnabas.client.consume;

import barnabas.client.net.Failure;
import barnabas.client.net.Reply;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Finds out where newly owned partitions begin. The first of these that exists counts: the application's choice, the
 * group's committed offset, the offset at which this consumer has lost the partition, the reset policy.
 */
final class StartingOffsets {
    private final Consumption.Starts application;
    private final @Nullable GroupOffsets group;
    private final Duration timeout;
    private final Consumer<Map<TopicPartition, Start>> found;
    private final Consumer<Failure> failed;
    /** A partition may be revoked and assigned again during a search. Only its latest search counts. */
    private final Map<TopicPartition, Search> searches = new HashMap<>();

    private final Map<TopicPartition, Long> lostAt = new HashMap<>();

    /** @param group null for a consumer without a group */
    StartingOffsets(
            Consumption.Starts application,
            @Nullable GroupOffsets group,
            Duration timeout,
            Consumer<Map<TopicPartition, Start>> found,
            Consumer<Failure> failed) {
        this.application = application;
        this.group = group;
        this.timeout = timeout;
        this.found = found;
        this.failed = failed;
    }

    /**
     * Returns the search for these partitions, which the caller must run.
     *
     * @param named the starts that the subscription names
     */
    Runnable begin(Set<TopicPartition> partitions, Map<TopicPartition, Start> named) {
        Search search = new Search(partitions);
        search.chosen.putAll(named);
        search.chosen.values().removeIf(start -> start instanceof Start.ByPolicy);
        partitions.forEach(partition -> searches.put(partition, search));
        return () -> application.accept(partitions, search::onApplication);
    }

    boolean contains(TopicPartition partition) {
        return searches.containsKey(partition);
    }

    void choose(TopicPartition partition, long offset) {
        Search search = searches.get(partition);
        if (search != null) {
            search.chosen.put(partition, new Start.AtOffset(offset, -1));
        }
    }

    /** @param offset -1 if the consumer had not begun to read */
    void remember(TopicPartition partition, long offset) {
        if (offset >= 0) {
            lostAt.put(partition, offset);
        }
    }

    void cancel(Set<TopicPartition> partitions) {
        partitions.forEach(searches::remove);
    }

    private final class Search implements Reply<Map<TopicPartition, OffsetAndMetadata>> {
        private final Set<TopicPartition> partitions;
        private final Map<TopicPartition, Start> chosen = new HashMap<>();

        Search(Set<TopicPartition> partitions) {
            this.partitions = Set.copyOf(partitions);
        }

        private Set<TopicPartition> pending() {
            Set<TopicPartition> open = new HashSet<>(partitions);
            open.removeIf(partition -> searches.get(partition) != this);
            return open;
        }

        void onApplication(Map<TopicPartition, Start> stored) {
            chosen.putAll(stored);
            Set<TopicPartition> rest = pending();
            rest.removeAll(chosen.keySet());
            if (group == null || rest.isEmpty()) {
                done(Map.of());
            } else {
                group.fetch(rest, timeout, this);
            }
        }

        @Override
        public void done(Map<TopicPartition, OffsetAndMetadata> committed) {
            Map<TopicPartition, Start> starts = new HashMap<>();
            for (TopicPartition partition : pending()) {
                searches.remove(partition);
                Start fallback = fallback(committed.get(partition), lostAt.remove(partition));
                starts.put(partition, chosen.getOrDefault(partition, fallback));
            }
            found.accept(starts);
        }

        @Override
        public void failed(Failure failure) {
            if (!pending().isEmpty()) {
                failed.accept(failure);
            }
        }
    }

    private static Start fallback(@Nullable OffsetAndMetadata committed, @Nullable Long lost) {
        if (committed != null) {
            return new Start.AtOffset(
                    committed.offset(), committed.leaderEpoch().orElse(-1));
        }
        return lost == null ? new Start.ByPolicy() : new Start.AtOffset(lost, -1);
    }
}
