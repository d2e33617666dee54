package barnabas.broker.queue;

import barnabas.model.ShareStatus;
import barnabas.model.TopicIdPartition;
import barnabas.queue.LogState;
import barnabas.queue.Now;
import barnabas.queue.OffsetRange;
import barnabas.queue.QueueSettings;
import barnabas.queue.QueueStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Answers what operators and coordinators ask about the partitions that this broker leads (rules Q9, Q37). */
record ShareStatuses(QueueContext context, LogReads reads) {

    /**
     * The partitions that this broker does not lead are left out.
     *
     * @param open the share partitions that are open here
     */
    CompletionStage<Map<TopicIdPartition, ShareStatus>> of(
            String group, Map<TopicIdPartition, Long> startOffsets, Map<TopicIdPartition, QueueStatus> open) {
        QueueSettings settings = context.configs().of(context.metadata().image(), group);
        Map<TopicIdPartition, ShareStatus> all = new ConcurrentHashMap<>();
        List<CompletableFuture<?>> work = new ArrayList<>();
        startOffsets.forEach((partition, startOffset) -> {
            LogState log = context.state(partition, context.replica(partition));
            if (log.ready()) {
                QueueStatus status = open.get(partition);
                long oldest = Math.max(log.earliest(), status == null ? startOffset : status.oldestOffset());
                work.add(dueMs(partition, log, oldest, settings)
                        .thenAccept(dueMs -> all.put(partition, status(log, settings, status, dueMs))));
            }
        });
        return CompletableFuture.allOf(work.toArray(CompletableFuture<?>[]::new))
                .handle((done, failure) -> all);
    }

    /** When the first record from an offset on is due. */
    private CompletableFuture<Long> dueMs(TopicIdPartition partition, LogState log, long from, QueueSettings settings) {
        if (from >= log.end(settings)) {
            return CompletableFuture.completedFuture(Now.NEVER);
        }
        return reads.scan(
                        new BatchCache.Log(partition, log.leaderEpoch()),
                        List.of(new OffsetRange(from, log.end(settings) - 1)),
                        1,
                        settings.readCommitted(),
                        settings.delayHeaders())
                .thenApply(found -> found.spans().stream()
                        .findFirst()
                        .filter(span -> span.newestMs() >= 0)
                        .map(span -> Math.max(span.newestMs() + settings.delayMs(), span.dueMs()))
                        .orElse(Now.NEVER));
    }

    private ShareStatus status(LogState log, QueueSettings settings, @Nullable QueueStatus open, long dueMs) {
        long oldestMs = open == null ? dueMs : Math.min(dueMs, open.nextDueMs());
        return new ShareStatus(
                log.earliest(),
                log.end(settings),
                oldestMs <= context.clock().millis() ? oldestMs : -1,
                open == null ? null : open.records(),
                open == null ? null : open.full(),
                open == null ? null : open.deadLettersBlocked());
    }
}
