package barnabas.queue;

import barnabas.model.LastDeliveryHint;
import barnabas.model.Outcome;
import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ShareRequest} until it is answered.
 *
 * <pre>
 * confirming --its acknowledgements are saved--> waiting --it has locked records--> reading --> answered
 * </pre>
 */
final class PendingRequest {
    private final long ticket;
    private final long beganMs;
    /** Null if the request was refused. */
    private final @Nullable ShareSession session;

    private final ShareRequest request;
    private final Outcome outcome;
    private final Map<TopicIdPartition, ShareResponse.Partition> results = new LinkedHashMap<>();
    private final Map<Uuid, Boolean> readable = new HashMap<>();
    private final List<Read.Part> locked = new ArrayList<>();
    private long remainingRecords;

    /** The records that the scans under way may bring. */
    private long expectedRecords;
    /** When it is answered without records. */
    private long deadlineMs;
    /** One for each partition whose acknowledgements wait, and one until all have been applied. */
    private int awaitedConfirmations = 1;

    private boolean needsRetry;
    private LastDeliveryHint hint = LastDeliveryHint.NONE;

    PendingRequest(long ticket, ShareRequest request, Outcome outcome, @Nullable ShareSession session, long nowMs) {
        ShareRequest.Fetch fetch = request.fetch();
        boolean fetches = fetch != null && session != null && request.epoch() != ShareRequest.CLOSES;
        boolean waits = fetches || outcome.error() == Errors.SHARE_SESSION_LIMIT_REACHED;
        this.ticket = ticket;
        this.request = request;
        this.outcome = outcome;
        this.session = session;
        this.beganMs = nowMs;
        this.deadlineMs = nowMs + (fetch != null && waits ? fetch.maxWaitMs() : 0);
        this.remainingRecords = fetch != null && fetches ? fetch.maxRecords() : 0;
    }

    long ticket() {
        return ticket;
    }

    long beganMs() {
        return beganMs;
    }

    long deadlineMs() {
        return deadlineMs;
    }

    @Nullable ShareSession session() {
        return session;
    }

    String member() {
        return request.member();
    }

    /** The error of a partition for this request. The permission for a topic can only be checked once its name is known. */
    Errors errorOf(TopicIdPartition partition, LogState log) {
        boolean allowed = log.error() == Errors.UNKNOWN_TOPIC_ID
                || readable.computeIfAbsent(partition.topicId(), request.mayRead()::test);
        return allowed ? log.error() : Errors.TOPIC_AUTHORIZATION_FAILED;
    }

    boolean hasAcknowledgements() {
        return !request.acknowledgements().isEmpty();
    }

    void expectConfirmation() {
        awaitedConfirmations++;
    }

    /** Returns whether it was the last one. */
    boolean countConfirmation() {
        return --awaitedConfirmations == 0;
    }

    boolean declinesLastDeliveries() {
        return request.fetch() != null && request.fetch().hint() == LastDeliveryHint.DECLINE;
    }

    boolean wantsOnlyLastDelivery() {
        return request.fetch() != null && request.fetch().hint() == LastDeliveryHint.REQUEST;
    }

    void setHint(LastDeliveryHint newHint) {
        hint = newHint;
    }

    boolean takesWholeBatches() {
        return request.fetch() != null && request.fetch().wholeBatches();
    }

    long remainingRecords() {
        return remainingRecords;
    }

    boolean hasRecords() {
        return !locked.isEmpty();
    }

    void shortenDeadlineTo(long ms) {
        deadlineMs = Math.min(deadlineMs, ms);
    }

    /** It gets no further records, and does not wait. */
    void abort() {
        remainingRecords = 0;
        shortenDeadlineTo(beganMs);
    }

    /** Begins a scan, unless others are likely to fill the fetch. A fetch must not scan hundreds of partitions. */
    void scanUnlessEnoughExpected(LongSupplier scan) {
        if (expectedRecords < remainingRecords) {
            expectedRecords += scan.getAsLong();
        } else {
            needsRetry = true;
        }
    }

    boolean awaitsScan() {
        return expectedRecords > 0;
    }

    void resetExpectedRecords() {
        expectedRecords = 0;
    }

    /** Whether it has skipped a partition that will not report a change, so that it has to try all of them again. */
    boolean needsRetry() {
        return needsRetry;
    }

    void setNeedsRetry(boolean needed) {
        needsRetry = needed;
    }

    void addLocked(SharePartitionRef partition, List<OffsetRange> ranges) {
        locked.add(new Read.Part(partition, ranges));
        remainingRecords -= ranges.stream().mapToLong(OffsetRange::size).sum();
    }

    List<Read.Part> locked() {
        return locked;
    }

    Read toRead() {
        return new Read(ticket, Objects.requireNonNull(request.fetch()).maxBytes(), List.copyOf(locked));
    }

    void setAcknowledged(TopicIdPartition partition, Outcome acknowledged) {
        ShareResponse.Partition before = result(partition);
        results.put(partition, new ShareResponse.Partition(before.error(), acknowledged, before.delivered()));
    }

    void setFetched(TopicIdPartition partition, Errors error, List<ShareResponse.Delivered> delivered) {
        if (error != Errors.NONE || !delivered.isEmpty() || results.containsKey(partition)) {
            results.put(
                    partition,
                    new ShareResponse.Partition(error, result(partition).acknowledged(), delivered));
        }
    }

    private ShareResponse.Partition result(TopicIdPartition partition) {
        return results.getOrDefault(partition, ShareResponse.Partition.NOTHING);
    }

    ShareResponse toResponse(long lockMs) {
        return new ShareResponse(ticket, outcome, lockMs, results, hint);
    }
}
