package barnabas.management.groups;

import barnabas.broker.MetadataCache;
import barnabas.broker.queue.ShareLags;
import barnabas.broker.queue.ShareLeaders;
import barnabas.config.ShareRows;
import barnabas.group.GroupView;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.ShareStatus;
import barnabas.model.TopicIdPartition;
import barnabas.queue.OffsetRange;
import barnabas.queue.SavedRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Joins what this broker's coordinators have stored for share groups with what the leaders of their partitions know
 * (rule Q37). Thread-safe.
 */
public final class SharesReader {
    /** Saves use the same links, so a scrape must not ask for thousands of groups at once. */
    static final int GROUPS_AT_ONCE = 16;

    /** After this time, a scrape asks no further leaders. Prometheus waits for ten seconds. */
    private static final Duration ALL_MAX = Duration.ofSeconds(3);

    private final ShareLeaders leaders;
    private final MetadataCache metadata;
    private final Executor executor;

    /** Asks {@code leaders}, which are those of the whole cluster. The executor keeps the work off the links' threads. */
    public SharesReader(ShareLeaders leaders, MetadataCache metadata, Executor executor) {
        this.executor = executor;
        this.leaders = leaders;
        this.metadata = metadata;
    }

    /** The partitions that have a state, by the names of the share groups among {@code groups}. Never fails. */
    public CompletionStage<Map<String, GroupViews.Share>> all(List<GroupView> groups) {
        Queue<GroupView> left = new ConcurrentLinkedQueue<>(
                groups.stream().filter(GroupView::isShare).toList());
        Map<String, GroupViews.Share> found = new ConcurrentHashMap<>();
        long untilNanos = System.nanoTime() + ALL_MAX.toNanos();
        CompletableFuture<?>[] lanes = new CompletableFuture<?>[GROUPS_AT_ONCE];
        Arrays.setAll(lanes, lane -> readNext(left, found, untilNanos).toCompletableFuture());
        return CompletableFuture.allOf(lanes).thenApply(done -> {
            left.forEach(group -> found.put(group.id(), view(group, Map.of())));
            return found;
        });
    }

    private CompletionStage<Void> readNext(
            Queue<GroupView> left, Map<String, GroupViews.Share> found, long untilNanos) {
        GroupView group = System.nanoTime() - untilNanos < 0 ? left.poll() : null;
        return group == null
                ? CompletableFuture.completedFuture(null)
                : read(group)
                        .thenComposeAsync(
                                share -> {
                                    found.put(group.id(), share);
                                    return readNext(left, found, untilNanos);
                                },
                                executor);
    }

    /** The partitions of one share group that have a state. Never fails. */
    CompletionStage<GroupViews.Share> read(GroupView group) {
        return ShareLags.of(leaders, group.id(), group.shares()).thenApplyAsync(lags -> view(group, lags), executor);
    }

    private GroupViews.Share view(GroupView group, Map<TopicIdPartition, ShareLags.Lag> lags) {
        MetadataImage image = metadata.image();
        long nowMs = System.currentTimeMillis();
        List<GroupViews.SharePartition> partitions = new ArrayList<>();
        group.shares().forEach((id, stored) -> {
            TopicImage topic = image.topic(id.topicId());
            if (topic != null) {
                List<OffsetRange> failed = SavedRecords.of(stored).failed();
                partitions.add(partition(topic, id.partition(), stored.startOffset(), lags.get(id), nowMs)
                        .withFailed(failed, countDeleted(failed, lags.get(id))));
            }
        });
        partitions.sort(GroupViews.SharePartition.IN_ORDER);
        String deadLetterTopic = ShareRows.DEAD_LETTER_TOPIC.ofGroup(image.groupConfigs(group.id()));
        return new GroupViews.Share(
                deadLetterTopic == null || deadLetterTopic.isEmpty() ? null : deadLetterTopic, partitions);
    }

    private static GroupViews.SharePartition partition(
            TopicImage topic, int partition, long storedStart, ShareLags.@Nullable Lag lag, long nowMs) {
        ShareStatus status = lag == null ? null : lag.status();
        if (lag == null || status == null) {
            return GroupViews.SharePartition.withoutStatus(topic, partition, storedStart);
        }
        ShareStatus.Records open = status.records();
        return new GroupViews.SharePartition(
                topic.name(),
                topic.id().toString(),
                partition,
                lag.startOffset(),
                status.latestOffset(),
                lag.lag(),
                ageSeconds(status.oldestDueMs(), nowMs),
                open == null
                        ? null
                        : new GroupViews.ShareRecords(
                                lag.lag() - open.unfinished(),
                                open.available(),
                                open.locked(),
                                open.waiting(),
                                open.delayed(),
                                open.dead()),
                // The event for these comes only when a consumer returns (rule Q20).
                open == null ? Math.max(0, status.earliestOffset() - lag.startOffset()) : 0,
                status.full(),
                status.deadLettersBlocked(),
                status.waits().stream().map(WaitDescriptions::view).toList(),
                0,
                0);
    }

    /** Retention may have deleted failed records since the last save. */
    private static long countDeleted(List<OffsetRange> failed, ShareLags.@Nullable Lag lag) {
        ShareStatus status = lag == null ? null : lag.status();
        long logStart = status == null ? 0 : status.earliestOffset();
        return failed.stream()
                .mapToLong(range -> Math.clamp(logStart - range.first(), 0, range.size()))
                .sum();
    }

    private static @Nullable Double ageSeconds(long dueMs, long nowMs) {
        if (dueMs == ShareStatus.AGE_UNKNOWN) {
            return null;
        }
        return dueMs == ShareStatus.NONE_DUE ? 0 : Math.max(0, nowMs - dueMs) / 1000.0;
    }
}
