package barnabas.broker.mirror;

import barnabas.client.consume.Fetcher;
import barnabas.client.consume.Locator;
import barnabas.client.consume.Start;
import barnabas.client.net.Failure;
import barnabas.client.net.Loop;
import barnabas.client.net.Metadata;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.metadata.MirroredTopic;
import barnabas.mirror.CopyPlan;
import barnabas.mirror.CopyStatus;
import barnabas.mirror.Lag;
import barnabas.mirror.TombstoneDeadline;
import barnabas.model.Eras;
import barnabas.model.PartitionId;
import barnabas.partition.CopyTarget;
import barnabas.partition.Replica;
import barnabas.records.BatchHeader;
import barnabas.records.CorruptBatchException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Copies one partition during one leadership: it gives the source's responses to a {@link CopyPlan}, and the plan's batches
 * to the replica. Used in the copier's loop only.
 */
final class PartitionCopier {
    /** Several times as long as a fetch waits for records. */
    private static final long SILENCE_MAX_MS = 3_000;

    /** A broker of the source with old metadata needs a moment to learn better. */
    private static final long FAILURE_PAUSE_MS = 1_000;

    /** Failures that are further apart have had successful fetches between them. */
    private static final long IN_A_ROW_MS = 60_000;

    private static final long NOT_OUT_OF_RANGE = -1;

    private final PartitionId id;
    private final TopicPartition atSource;
    private final MirroredTopic topic;
    private final Replica replica;
    private final CopyTarget target;
    private final int epoch;
    private final MirrorParts parts;
    private final Loop loop;
    private final SourceConnection source;
    private final Lag lag = new Lag();
    private final TombstoneDeadline tombstones;
    private final UsedSchemaIds schemaIds = new UsedSchemaIds();

    /** The source's log start, as far as this log has it or an event has named it. */
    private long knownStart;

    /** Null until the replica has said where its log ends, and again after it has refused a copy. */
    private @Nullable CopyPlan plan;

    private boolean isAskingReplica;
    private boolean isClosed;

    /** Where to fetch from at a tick after {@link #notBeforeMs}. Null while the fetcher has the partition. */
    private @Nullable Start nextStart;

    private long notBeforeMs = Long.MIN_VALUE;
    private long refusedOffset = NOT_OUT_OF_RANGE;

    /** Whether the source is asked for its end, because its start does not explain {@link #refusedOffset}. */
    private boolean isAskingEnd;

    private long failedAtEnd = -1;
    private long failedMs;
    private int failures;
    private @Nullable String stop;
    private @Nullable String lastError;
    private long respondedMs;

    /** When a response has last continued the copy, also without records. */
    private long copiedMs;

    private long heldBackMs;

    PartitionCopier(PartitionId id, MirroredTopic topic, Replica replica, MirrorParts parts, SourceConnection source) {
        this.id = id;
        this.atSource = new TopicPartition(id.topic(), id.partition());
        this.topic = topic;
        this.replica = replica;
        this.target = replica.copyTarget();
        this.epoch = replica.snapshot().leaderEpoch();
        this.knownStart = replica.snapshot().logStartOffset();
        this.parts = parts;
        this.loop = source.loop();
        this.source = source;
        this.tombstones = new TombstoneDeadline(parts.clock().millis());
        this.copiedMs = loop.nowMs();
        this.heldBackMs = copiedMs;
        this.respondedMs = copiedMs - SILENCE_MAX_MS;
    }

    PartitionId id() {
        return id;
    }

    MirroredTopic topic() {
        return topic;
    }

    Uuid sourceId() {
        return topic.sourceId();
    }

    boolean isStillLeader() {
        return target.leadsIn(epoch);
    }

    /** Why the partition must not be copied any more (rule Y12); null if it may. */
    @Nullable String stop() {
        return stop;
    }

    void onTick() {
        if (stop != null) {
            return;
        }
        if (Eras.isPromoted(epoch)) {
            // The controller ignores this if only this broker's metadata lack the promotion.
            stopFor("`barnabas cluster recover` has promoted the partition");
        } else if (plan == null) {
            askReplica();
        } else if (nextStart != null && loop.nowMs() >= notBeforeMs && source.assign(atSource, nextStart)) {
            nextStart = null;
        }
    }

    private void askReplica() {
        if (!isAskingReplica) {
            isAskingReplica = true;
            target.end()
                    .toCompletableFuture()
                    .completeOnTimeout(Optional.empty(), SILENCE_MAX_MS, TimeUnit.MILLISECONDS)
                    .thenAccept(end -> loop.execute(() -> onEnd(end)));
        }
    }

    private void onEnd(Optional<CopyTarget.End> end) {
        isAskingReplica = false;
        if (!isClosed && end.isPresent() && end.get().epoch() == epoch) {
            plan = new CopyPlan(
                    end.get().offset(), end.get().lastBatch(), parts.files().batchBytesMax());
            fetchAgain();
            onTick();
        }
    }

    /** Begins with the comparison, because the source may have changed while nothing was fetched. */
    void fetchAgain() {
        if (plan != null) {
            fetchFrom(plan.beginFetching());
        }
    }

    /** Without a batch to compare, the fetcher stays as it is, because it still checks the source's epochs. */
    void onPaused() {
        if (plan != null && plan.canCompare()) {
            fetchAgain();
        }
    }

    private void fetchFrom(long offset) {
        source.unassign(atSource);
        refusedOffset = NOT_OUT_OF_RANGE;
        nextStart = new Start.AtOffset(offset, Metadata.NO_EPOCH);
    }

    /** Calls {@code release} when the response's bytes are no longer needed. */
    void onResponse(Fetcher.Response response, Runnable release) {
        CopyPlan current = Objects.requireNonNull(plan);
        respondedMs = loop.nowMs();
        lastError = null;
        boolean hasNoRecords = current.end() <= response.logStart();
        CopyPlan.Step step = current.onResponse(
                response.session(), response.batches(), response.logStart(), response.highWatermark());
        if (missesTombstones(step, hasNoRecords)) {
            release.run();
            return;
        }
        if (current.isCopying() && step.stop() == null) {
            copiedMs = respondedMs;
            lag.onResponse(response.sentMs(), respondedMs, response.logStart(), response.highWatermark());
            lag.onCommitted(target.highWatermark(), respondedMs);
        }
        if (step.append() == null) {
            release.run();
        } else {
            append(current, step.append(), release);
        }
        step.fetchFrom().ifPresent(this::fetchFrom);
        if (step.stop() != null) {
            stopFor(step.stop());
        }
    }

    /**
     * Stops the partition if it may have missed tombstones (rule Y11).
     *
     * @param hadNoRecords whether the copy was empty before this step, or the source has deleted all that it had
     */
    private boolean missesTombstones(CopyPlan.Step step, boolean hadNoRecords) {
        long nowMs = parts.clock().millis();
        lag.onCommitted(target.highWatermark(), respondedMs);
        (hadNoRecords ? OptionalLong.of(0) : lag.lagMs(respondedMs))
                .ifPresent(lagMs -> tombstones.onSafeAt(nowMs - lagMs));
        if (step.append() != null && step.append().hasGaps()) {
            tombstones.onGap(
                    parts.cluster().image().account(topic.mirror()).position(id.topicId(), id.partition()), nowMs);
        }
        String missed = tombstones.stop(replica.settings(), nowMs);
        if (missed != null) {
            stopFor(missed);
        }
        return missed != null;
    }

    private void append(CopyPlan madeBy, CopyPlan.Append append, Runnable release) {
        schemaIds.scan(append.batches(), parts.earlierSchemaIds().current());
        CopyTarget.Copy copy = new CopyTarget.Copy(
                epoch, append.expectedEnd(), append.batches(), append.sourceStart(), append.missedOffsets() > 0);
        target.copy(copy)
                .thenAccept(result -> loop.execute(() -> {
                    release.run();
                    onCopied(madeBy, append, result);
                }));
    }

    private void onCopied(CopyPlan madeBy, CopyPlan.Append append, CopyTarget.Result result) {
        if (result == CopyTarget.Result.COMMITTED) {
            long deletedTo = Math.min(append.sourceStart(), append.expectedEnd());
            if (deletedTo > knownStart) {
                emit(
                        EventKind.MIRROR_RECORDS_DELETED,
                        "the source has deleted the offsets " + knownStart + " to " + (deletedTo - 1)
                                + ", so the copy deletes them too");
            }
            knownStart = Math.max(knownStart, append.sourceStart());
            if (append.missedOffsets() > 0) {
                emit(EventKind.MIRROR_RECORDS_MISSED, missed(append));
            }
        } else if (madeBy.equals(plan) && !isClosed) {
            source.unassign(atSource);
            plan = null;
            if (result == CopyTarget.Result.MAY_MISS_MARKER) {
                stopFor("the source has deleted offsets from " + append.expectedEnd()
                        + " on before they were copied, and the end of an open transaction may be among them");
            }
        }
    }

    private void emit(EventKind kind, String cause) {
        parts.events()
                .emit(Event.of(kind, parts.clock().millis(), cause)
                        .at(id.topic(), id.partition())
                        .with("mirror", topic.mirror()));
    }

    private static String missed(CopyPlan.Append append) {
        return "the source has deleted the offsets " + append.expectedEnd() + " to "
                + (append.expectedEnd() + append.missedOffsets() - 1) + " before they were copied";
    }

    /** The fetcher has given up the partition. */
    void onFailed(Failure failure) {
        switch (failure.cause()) {
            case LogTruncationException _ ->
                stopFor("a new leader of the source lacks records below offset " + failure.offset()
                        + " that were copied");
            case CorruptBatchException corrupt ->
                stopIfRepeated("the source's batch at offset " + failure.offset() + " cannot be copied: "
                        + corrupt.getMessage());
            case OffsetOutOfRangeException _ -> {
                refusedOffset = failure.offset();
                isAskingEnd = false;
                nextStart = new Start.AtTime(Locator.EARLIEST);
                onTick();
            }
            case null, default -> fetchAgainLater(failure.message());
        }
    }

    private void fetchAgainLater(String reason) {
        lastError = reason;
        notBeforeMs = loop.nowMs() + SourceFiles.PAUSE_MAX.toMillis();
        fetchAgain();
    }

    /** The fetcher knows the offset at which it begins. After a refused offset, that is the source's start or its end. */
    void onLocated(long offset) {
        if (plan == null || refusedOffset == NOT_OUT_OF_RANGE) {
            return;
        }
        if (isAskingEnd) {
            String loss = plan.onOutOfRange(refusedOffset, offset);
            if (loss == null) {
                fetchAgainLater(
                        "it refuses the offset " + refusedOffset + " as out of range, although it has that offset");
            } else {
                stopIfRepeated(loss);
            }
        } else if (offset > refusedOffset) {
            refusedOffset = NOT_OUT_OF_RANGE; // rule Y11
        } else {
            isAskingEnd = true;
            source.unassign(atSource);
            nextStart = new Start.AtTime(Locator.LATEST);
            onTick();
        }
    }

    void onDelayed(String reason) {
        lastError = reason;
    }

    /** A stop is final, so one damaged response is not enough, and neither are the answers of two different leaders. */
    private void stopIfRepeated(String reason) {
        long end = Objects.requireNonNull(plan).end();
        failures = end == failedAtEnd && loop.nowMs() - failedMs < IN_A_ROW_MS ? failures + 1 : 1;
        failedAtEnd = end;
        failedMs = loop.nowMs();
        if (failures < CopyPlan.FAILURES_MAX) {
            notBeforeMs = loop.nowMs() + FAILURE_PAUSE_MS;
            fetchAgain();
        } else {
            stopFor(reason);
        }
    }

    private void stopFor(String reason) {
        stop = stop == null ? reason : stop;
        source.unassign(atSource);
    }

    void close() {
        isClosed = true;
        source.unassign(atSource);
    }

    /** The copier has held back its fetches, so the source's silence says nothing. */
    void onHeldBack() {
        heldBackMs = loop.nowMs();
    }

    CopyStatus status() {
        lag.onCommitted(target.highWatermark(), loop.nowMs());
        long timestamp = plan == null ? BatchHeader.NO_TIMESTAMP : plan.lastTimestamp();
        // A timestamp in the future says nothing about the age of the copy.
        long recordAgeMs = timestamp < 0 ? -1 : Math.max(-1, parts.clock().millis() - timestamp);
        CopyStatus status = lag.status(waitsFor(), loop.nowMs(), recordAgeMs)
                .withSchemaIds(schemaIds.among(parts.earlierSchemaIds().current()));
        // While a throttle holds back all fetches, nothing shows that a connection was lost.
        boolean isInTouch = lastError == null && loop.nowMs() - copiedMs <= SILENCE_MAX_MS;
        return plan != null && plan.isCopying() && isInTouch ? status : status.notCompared();
    }

    /** Why nothing is copied now; null while something can be. */
    @Nullable String waitsFor() {
        if (stop != null) {
            return stop;
        }
        if (source.failure() != null) {
            return source.failure();
        }
        if (!isSilent()) {
            return null;
        }
        if (plan == null) {
            return "the leader cannot append now";
        }
        return loop.nowMs() - respondedMs <= SILENCE_MAX_MS
                ? "the source does not return the last batch of the copy, which has to be compared"
                : "the source does not answer: " + Objects.requireNonNullElseGet(lastError, source::lastFailure);
    }

    private boolean isSilent() {
        if (lastError != null) {
            return loop.nowMs() - copiedMs > SILENCE_MAX_MS;
        }
        return loop.nowMs() - Math.max(copiedMs, heldBackMs) > SILENCE_MAX_MS && !isCommitting();
    }

    private boolean isCommitting() {
        return plan != null && plan.end() > target.highWatermark();
    }
}
