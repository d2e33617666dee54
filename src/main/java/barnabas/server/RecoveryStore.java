package barnabas.server;

import barnabas.config.TopicSettings;
import barnabas.log.LogView;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import barnabas.model.TopicIdPartition;
import barnabas.store.ObjectStore;
import barnabas.store.StoreLocation;
import barnabas.tier.StoreCatalog;
import barnabas.tier.StoredHistory;
import barnabas.tier.StoredPartition;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a forced recovery learns from the store of tiered topics (rules U4, U29). A store that fails does not prevent
 * the recovery, because the leaders compare it with their logs anyway (rule U32). Blocks.
 */
public final class RecoveryStore implements AutoCloseable {
    /**
     * A history in the store with records that the recovered log lacks. Retention deletes its objects as the log start
     * passes their ends.
     *
     * @param history its number for {@code barnabas remote restore}
     * @param keptUntil when {@code retention.ms} can begin to delete them; null without this limit
     * @param keptForBytes how much the partition can take until {@code retention.bytes} does; negative without this
     *     limit
     */
    public record LostHistory(
            PartitionId partition,
            int history,
            long endOffset,
            @Nullable Instant keptUntil,
            long keptForBytes) {}

    private final @Nullable ObjectStore store;
    private final Supplier<String> clusterId;
    private final List<LostHistory> lostHistories = new ArrayList<>();
    private @Nullable Map<TopicIdPartition, StoredPartition> partitions;
    private @Nullable String failure;

    /**
     * @param location null if the broker has no store
     * @param clusterId is asked only if there are topics, and so a cluster
     */
    RecoveryStore(@Nullable StoreLocation location, Supplier<String> clusterId) {
        this.store = location == null ? null : location.open();
        this.clusterId = clusterId;
    }

    /** Why the store could not be listed or read. */
    public Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    public List<LostHistory> lostHistories() {
        return List.copyOf(lostHistories);
    }

    int highestEpoch(PartitionId id) {
        return id.equals(PartitionId.METADATA)
                ? Position.NO_EPOCH
                : find(id).map(StoredPartition::highestEpoch).orElse(Position.NO_EPOCH);
    }

    /** Notes the histories that a partition loses if it continues with this log. */
    void compare(PartitionId id, LogView log, TopicSettings settings) {
        try {
            for (StoredHistory history :
                    find(id).map(StoredPartition::histories).orElse(List.of())) {
                OptionalLong firstEnd = history.firstEndMissingIn(log);
                if (firstEnd.isPresent()) {
                    lostHistories.add(lost(id, history, firstEnd.getAsLong(), log, settings));
                }
            }
        } catch (IOException unreadable) {
            failure = String.valueOf(unreadable.getMessage());
        }
    }

    /** Retention deletes the first lost segment when it passes the local record at its end, which may exist already. */
    private static LostHistory lost(
            PartitionId id, StoredHistory history, long firstEnd, LogView log, TopicSettings settings)
            throws IOException {
        AtomicLong writtenMs = new AtomicLong(System.currentTimeMillis());
        log.forEachHeader(firstEnd - 1, header -> {
            if (header.newestRecordTime() >= 0) {
                writtenMs.accumulateAndGet(header.newestRecordTime(), Math::min);
            }
            return false;
        });
        long laterBytes = firstEnd < log.endOffset() ? log.bytesBetween(firstEnd, log.endOffset()) : 0;
        return new LostHistory(
                id,
                history.number(),
                history.endOffset(),
                settings.retentionMs() < 0
                        ? null
                        : Instant.ofEpochMilli(writtenMs.get()).plusMillis(settings.retentionMs()),
                settings.retentionBytes() < 0 ? -1 : Math.max(0, settings.retentionBytes() - laterBytes));
    }

    /** Lists the store at the first call. The topic need not be tiered here, because the metadata can be old. */
    private Optional<StoredPartition> find(PartitionId id) {
        if (partitions == null) {
            partitions = store == null ? Map.of() : list(store);
        }
        return Optional.ofNullable(partitions.get(id.topicIdPartition()));
    }

    private Map<TopicIdPartition, StoredPartition> list(ObjectStore opened) {
        Map<TopicIdPartition, StoredPartition> listed = new HashMap<>();
        try {
            for (StoreCatalog.Topic topic :
                    StoreCatalog.readCluster(opened, clusterId.get()).topics()) {
                topic.partitions().forEach(each -> listed.put(new TopicIdPartition(topic.id(), each.number()), each));
            }
        } catch (IOException unlisted) {
            failure = String.valueOf(unlisted.getMessage());
        }
        return listed;
    }

    @Override
    public void close() {
        if (store != null) {
            store.close();
        }
    }
}
