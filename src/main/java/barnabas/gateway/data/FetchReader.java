package barnabas.gateway.data;

import barnabas.access.Permissions;
import barnabas.events.Events;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.metrics.Meters;
import barnabas.metrics.TopicMeter;
import barnabas.model.BrokerId;
import barnabas.partition.FetchResult;
import barnabas.partition.Replica;
import barnabas.records.RecordBatches;
import barnabas.records.WireBytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.message.FetchResponseData.EpochEndOffset;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Reads batches from this broker's replicas for Fetch requests: partition by partition, until there are enough bytes.
 * It does not wait for new records. {@link DelayedFetch} does, and then reads again.
 */
final class FetchReader {
    /**
     * Limits and options of one response.
     *
     * @param maxBytes limit on the bytes of all records
     * @param atLeastOne whether the response may exceed {@code maxBytes} with a single larger batch
     * @param rack the client's rack (KIP-392), empty if unknown
     * @param may the client's permissions. They are checked at each read, because a session goes on for long
     */
    record Allowance(int maxBytes, boolean atLeastOne, IsolationLevel isolation, String rack, Permissions may) {}

    /**
     * The result of one read.
     *
     * @param answerNow whether a partition has an error, another change that the client should get without waiting,
     *     or records to which waiting would add nothing
     */
    record Found(List<PartitionResult> results, long bytes, boolean answerNow) {}

    private static final byte[] NOTHING = {};

    private final PartitionLookup partitions;
    private final ReadReplicas readReplicas;
    private final Meters meters;
    private final Refusals refusals;

    FetchReader(PartitionLookup partitions, ReadReplicas readReplicas, Meters meters, Events events) {
        this.partitions = partitions;
        this.readReplicas = readReplicas;
        this.meters = meters;
        this.refusals = new Refusals(events);
    }

    /** See {@link FetchWatch#beginPass}. */
    FetchWatch.Pass beginPass(FetchWatch watch, FetchWatch.Viewer viewer, boolean register) {
        return watch.beginPass(partitions, viewer, register);
    }

    /** Whether this read probably needs no disk access. */
    boolean isLikelyCached(FetchWatch.Pass pass, IsolationLevel isolation) {
        for (FetchWatch.Due due : pass.due()) {
            Replica replica = due.found().replica();
            if (replica != null && !replica.isHot(due.fetch().offset(), isolation)) {
                return false;
            }
        }
        return true;
    }

    /** Whether a partition is refused by its own leader, so that the client would come back here at once. */
    static boolean isRefusedForLease(FetchWatch.Pass pass, Found found) {
        for (int i = 0; found.bytes() == 0 && i < found.results().size(); i++) {
            Replica replica = pass.due().get(i).found().replica();
            if (found.results().get(i).data().errorCode() == Errors.NOT_LEADER_OR_FOLLOWER.code()
                    && replica != null
                    && replica.lacksLease()) {
                return true;
            }
        }
        return false;
    }

    /** Finds one result for each partition that is due, in the same order. */
    Found read(FetchWatch.Pass pass, Allowance allowance) {
        MetadataImage image = pass.image();
        List<PartitionResult> results = new ArrayList<>(pass.due().size());
        long bytes = 0;
        int here = pass.idle();
        boolean answerNow = false;
        for (FetchWatch.Due due : pass.due()) {
            PartitionFetch fetch = due.fetch();
            if (!mayRead(allowance.may(), image, fetch.key())) {
                results.add(errorResult(fetch, Errors.TOPIC_AUTHORIZATION_FAILED));
                answerNow = true;
                continue;
            }
            PartitionLookup.Found found = due.found();
            if (found.replica() == null) {
                results.add(errorResult(fetch, found.error()));
                // The client should look for the leader now, even if it also fetches other partitions from this broker.
                answerNow |= found.error() == Errors.NOT_LEADER_OR_FOLLOWER;
                continue;
            }
            here++;
            int left = (int) Math.max(0, allowance.maxBytes() - bytes);
            boolean atLeastOne = bytes == 0 && allowance.atLeastOne();
            Optional<BrokerId> nearer = !allowance.rack().isEmpty()
                            && found.replica().snapshot().leading()
                            && !found.replica().store().hasOnlyCopyOf(fetch.offset())
                    ? readReplicas.of(partitions, image, fetch.key(), allowance.rack())
                    : Optional.empty();
            PartitionResult result = read(
                    found.replica(), fetch, nearer.isEmpty() ? left : 0, nearer.isEmpty() && atLeastOne, allowance);
            nearer.filter(replica -> result.data().errorCode() == Errors.NONE.code())
                    .ifPresent(replica -> result.data().setPreferredReadReplica(replica.value()));
            bytes += result.bytes();
            answerNow |= result.data().errorCode() != Errors.NONE.code()
                    || result.data().divergingEpoch().epoch() >= 0
                    || result.data().preferredReadReplica() >= 0
                    || (result.bytes() > 0 && found.replica().isBeforeActiveSegment(fetch.offset()));
            results.add(result);
        }
        // As in Kafka, an unknown partition does not end the wait for the partitions that are here.
        return new Found(results, bytes, answerNow || here == 0);
    }

    private boolean mayRead(Permissions may, MetadataImage image, PartitionFetch.Key key) {
        if (may.areUnlimited()) {
            return true;
        }
        TopicImage known = key.topicId().equals(Uuid.ZERO_UUID) ? null : partitions.topic(image, key);
        String topic = known == null ? key.topic() : known.name();
        return topic.isEmpty() || may.allow(ApiKeys.FETCH.name, AclOperation.READ, ResourceType.TOPIC, topic);
    }

    /**
     * Counts the results that are about to be sent. Reads that found too little while a fetch waits are not counted.
     */
    void report(List<PartitionResult> results, String clientId) {
        MetadataImage image = partitions.image();
        for (PartitionResult result : results) {
            TopicImage topic = partitions.topic(image, result.key());
            short error = result.data().errorCode();
            if (error != Errors.NONE.code()) {
                refusals.report(
                        "Fetch",
                        clientId,
                        topic == null ? null : topic.name(),
                        result.key().partition(),
                        Errors.forCode(error),
                        null);
            }
            if (topic != null) {
                TopicMeter meter = meters.topic(topic.name());
                if (error == Errors.NONE.code()) {
                    meter.fetched(result.bytes());
                    partitions.countRead(topic, result.key().partition(), result.bytes());
                } else {
                    meter.fetchFailed();
                }
            }
        }
    }

    /** The leaders to name in a response that is about to be sent. */
    LeaderHints leaderHints() {
        return new LeaderHints(partitions);
    }

    private static PartitionResult read(
            Replica replica, PartitionFetch fetch, int left, boolean atLeastOne, Allowance allowance) {
        if (fetch.lastFetchedEpoch() < 0) {
            return readBatches(replica, fetch, left, atLeastOne, allowance);
        }
        Replica.EpochEnd end = replica.endOfEpoch(fetch.currentLeaderEpoch(), fetch.lastFetchedEpoch());
        return switch (Divergence.of(fetch, end, replica.snapshot().earliestOffset())) {
            case NONE -> readBatches(replica, fetch, left, atLeastOne, allowance);
            case FOUND -> diverging(replica, fetch, end, allowance);
            case UNKNOWN_EPOCH -> errorResult(fetch, Errors.OFFSET_OUT_OF_RANGE);
        };
    }

    /** The client's own offset may lie beyond the log, so the watermarks come from a read at the end of its epoch. */
    private static PartitionResult diverging(
            Replica replica, PartitionFetch fetch, Replica.EpochEnd end, Allowance allowance) {
        PartitionFetch atEnd = new PartitionFetch(fetch.key(), end.endOffset(), fetch.currentLeaderEpoch(), -1, 0);
        PartitionResult result = readBatches(replica, atEnd, 0, false, allowance);
        result.data()
                .setDivergingEpoch(
                        new EpochEndOffset().setEpoch(end.leaderEpoch()).setEndOffset(end.endOffset()));
        return result;
    }

    private static PartitionResult readBatches(
            Replica replica, PartitionFetch fetch, int left, boolean atLeastOne, Allowance allowance) {
        int maxBytes = Math.max(0, Math.min(left, fetch.maxBytes()));
        FetchResult found = replica.fetchToSend(
                fetch.offset(), fetch.currentLeaderEpoch(), maxBytes, atLeastOne, allowance.isolation());
        if (found.error() == Errors.NOT_LEADER_OR_FOLLOWER
                && !allowance.rack().isEmpty()
                && replica.isInSyncFollower()
                && !replica.store().hasOnlyCopyOf(fetch.offset())) {
            found = atEndOfFollower(replica.snapshot(), fetch.offset());
        }
        PartitionData data = new PartitionData()
                .setPartitionIndex(fetch.key().partition())
                .setErrorCode(found.error().code())
                .setHighWatermark(found.highWatermark())
                .setLastStableOffset(found.lastStableOffset())
                .setLogStartOffset(found.logStartOffset())
                .setAbortedTransactions(allowance.isolation() == IsolationLevel.READ_COMMITTED ? aborted(found) : null)
                .setRecords(RecordBatches.asRecords(found.batches()));
        return new PartitionResult(fetch.key(), data, found.batches().size());
    }

    private static List<AbortedTransaction> aborted(FetchResult found) {
        if (found.abortedTransactions() == null) {
            return List.of();
        }
        return found.abortedTransactions().stream()
                .map(transaction -> new AbortedTransaction()
                        .setProducerId(transaction.producerId())
                        .setFirstOffset(transaction.firstOffset()))
                .toList();
    }

    /**
     * KIP-392: a rack-aware consumer waits at the follower's high watermark as it would at the leader's. If it asks for
     * an offset beyond this log, the leader may have it. OFFSET_NOT_AVAILABLE makes the consumer ask there.
     */
    private static FetchResult atEndOfFollower(Replica.Snapshot follower, long offset) {
        return offset > follower.logEndOffset()
                ? FetchResult.refused(Errors.OFFSET_NOT_AVAILABLE)
                : new FetchResult(
                        Errors.NONE,
                        WireBytes.NOTHING,
                        follower.latestOffset(),
                        follower.lastStableOffset(),
                        follower.earliestOffset(),
                        null);
    }

    private static PartitionResult errorResult(PartitionFetch fetch, Errors error) {
        PartitionData data = new PartitionData()
                .setPartitionIndex(fetch.key().partition())
                .setErrorCode(error.code())
                .setHighWatermark(-1)
                .setRecords(RecordBatches.asRecords(ByteBuffer.wrap(NOTHING)));
        return new PartitionResult(fetch.key(), data, 0);
    }
}
