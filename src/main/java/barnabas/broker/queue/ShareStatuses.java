package barnabas.broker.queue;

import barnabas.model.ShareStatus;
import barnabas.model.ShareWait;
import barnabas.model.TopicIdPartition;
import barnabas.partition.Replica;
import barnabas.queue.LogState;
import barnabas.queue.QueueSettings;
import barnabas.queue.QueueStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers what operators and coordinators ask about the partitions that this broker leads (rules Q9, Q37). */
final class ShareStatuses {
    /** The coordinator waits for a second. The lag must arrive in time, even if the disk is too slow for the ages. */
    private static final long READING_MS_MAX = 500;

    private static final Logger LOG = LoggerFactory.getLogger(ShareStatuses.class);

    /** @param inMemory null if the share partition is not open here */
    private record LedPartition(
            TopicIdPartition id,
            Replica replica,
            LogState log,
            long storedStart,
            @Nullable QueueStatus inMemory) {
        long oldestOffset() {
            return Math.max(log.earliestOffset(), inMemory == null ? storedStart : inMemory.oldestOffset());
        }

        long cursor() {
            return Math.max(
                    log.earliestOffset(),
                    inMemory == null ? storedStart : inMemory.records().cursor());
        }
    }

    private final QueueContext context;
    private final LogReads reads;
    private final RecordAges.Cache knownDueTimes = new RecordAges.Cache();

    ShareStatuses(QueueContext context, LogReads reads) {
        this.context = context;
        this.reads = reads;
    }

    /**
     * The partitions that this broker does not lead are left out. Does not block.
     *
     * @param inMemory the share partitions that are open here
     */
    CompletionStage<Map<TopicIdPartition, ShareStatus>> of(
            String group, Map<TopicIdPartition, Long> startOffsets, Map<TopicIdPartition, QueueStatus> inMemory) {
        QueueSettings settings = context.configs().of(context.metadata().image(), group);
        List<LedPartition> led = new ArrayList<>();
        startOffsets.forEach((id, storedStart) -> {
            Replica replica = context.replica(id);
            LogState log = context.state(id, replica);
            if (replica != null && log.canServe()) {
                led.add(new LedPartition(id, replica, log, storedStart, inMemory.get(id)));
            }
        });
        Map<TopicIdPartition, ShareStatus> all = new ConcurrentHashMap<>();
        led.forEach(each -> all.put(each.id(), status(each, settings, ShareStatus.AGE_UNKNOWN, Optional.empty())));
        return readAges(led, settings, all).thenApply(done -> Map.copyOf(all));
    }

    /** Replaces the statuses by ones with ages, until the time is over. No read begins after that. */
    private CompletionStage<Void> readAges(
            List<LedPartition> led, QueueSettings settings, Map<TopicIdPartition, ShareStatus> all) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        RecordAges ages =
                new RecordAges(reads, knownDueTimes, settings, context.clock().millis());
        try {
            context.coldReads().execute(() -> {
                for (int index = 0; index < led.size() && !done.isDone(); index++) {
                    readAge(led.get(index), settings, ages, all);
                }
                done.complete(null);
            });
        } catch (RejectedExecutionException full) {
            done.complete(null);
        }
        return done.completeOnTimeout(null, READING_MS_MAX, TimeUnit.MILLISECONDS);
    }

    private void readAge(
            LedPartition led, QueueSettings settings, RecordAges ages, Map<TopicIdPartition, ShareStatus> all) {
        try {
            long dueMs = ages.oldestDueMs(led.id(), led.replica(), led.log(), led.oldestOffset());
            all.put(led.id(), status(led, settings, dueMs, ages.groupDelayAt(led.replica(), led.log(), led.cursor())));
        } catch (IOException unreadable) {
            LOG.debug("the age of partition={} is unknown", led.id(), unreadable);
        }
    }

    private ShareStatus status(LedPartition led, QueueSettings settings, long dueMs, Optional<ShareWait> groupDelay) {
        QueueStatus inMemory = led.inMemory();
        LogState log = led.log();
        List<ShareWait> waits = new ArrayList<>(inMemory == null ? List.of() : inMemory.waits());
        groupDelay.ifPresent(waits::add);
        if (log.readableEnd(settings) < log.latestOffset()) {
            waits.add(new ShareWait(
                    ShareWait.Cause.TRANSACTION, log.latestOffset() - log.lastStable(), log.lastStable(), -1));
        }
        long oldestMs = inMemory == null ? dueMs : Math.min(dueMs, inMemory.nextDueMs());
        return new ShareStatus(
                log.earliestOffset(),
                log.latestOffset(),
                oldestMs <= context.clock().millis() ? oldestMs : ShareStatus.NONE_DUE,
                inMemory == null ? null : inMemory.records(),
                inMemory == null ? null : inMemory.fullReason(),
                inMemory == null ? null : inMemory.deadLettersBlocked(),
                waits);
    }
}
