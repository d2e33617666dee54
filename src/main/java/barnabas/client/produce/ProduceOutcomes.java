package barnabas.client.produce;

import barnabas.client.net.Brokers;
import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Loop;
import barnabas.client.net.Metadata;
import barnabas.client.net.RequestFailure;
import barnabas.client.transaction.Reaction;
import barnabas.client.transaction.WriteGate;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidMetadataException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles the results of batches. A batch is acknowledged, refused, or returned to its queue to be sent again. */
final class ProduceOutcomes {
    /** Brokers need little time to write the markers of the previous transaction. */
    private static final long MARKERS_PAUSE_MS = 10;

    private final Loop loop;
    private final Brokers brokers;
    private final ProduceOptions options;
    private final Function<TopicPartition, PartitionState> partitionStates;
    private final LongConsumer settled;
    private final @Nullable WriteGate gate;
    /** The end of the last pause that a broker has asked for when it acknowledged a batch. */
    private long throttledUntilMs = Long.MIN_VALUE;

    /**
     * @param settled called with the {@link ProducerBatch#weight} of each batch whose result is known
     * @param gate of the transactions that the batches belong to; null if there are none
     */
    ProduceOutcomes(
            Loop loop,
            Brokers brokers,
            ProduceOptions options,
            Function<TopicPartition, PartitionState> partitionStates,
            LongConsumer settled,
            @Nullable WriteGate gate) {
        this.loop = loop;
        this.brokers = brokers;
        this.options = options;
        this.partitionStates = partitionStates;
        this.settled = settled;
        this.gate = gate;
    }

    /** Processes the response to a request. */
    void onAnswer(ProduceCall call, ProduceResponseData response) {
        Map<TopicPartition, PartitionProduceResponse> results = ProduceCall.results(response);
        call.parts().forEach((partition, part) -> {
            PartitionProduceResponse result = results.get(partition);
            if (!part.queue().isInFlight(part.batch(), part.attempt())) {
                return; // given up since, and sent again or failed
            }
            if (options.acks() == 0) {
                onAcked(part, -1, -1);
            } else if (result == null) {
                onError(
                        part,
                        Errors.UNKNOWN_SERVER_ERROR,
                        "the response does not contain this partition",
                        response,
                        null);
            } else if (result.errorCode() == Errors.NONE.code()) {
                recordThrottle(response.throttleTimeMs());
                onAcked(part, result.baseOffset(), result.logAppendTimeMs());
            } else {
                String detail = result.errorMessage() == null ? "" : result.errorMessage();
                onError(part, Errors.forCode(result.errorCode()), detail, response, result);
            }
        });
    }

    /** Failed attempts use up the quota too. Their pauses do not count, or they could be repeated for ever. */
    private void recordThrottle(int millis) {
        if (millis > 0) {
            throttledUntilMs = Math.max(throttledUntilMs, loop.nowMs() + millis);
        }
    }

    /** Whether batches must not expire yet, because a quota has held them back. */
    boolean waitsForQuota(long nowMs) {
        return options.waitForQuota() && throttledUntilMs >= nowMs - options.deliveryTimeoutMs();
    }

    private void onAcked(ProduceCall.Part part, long baseOffset, long logAppendTime) {
        partitionStates.apply(part.queue().partition()).backoff.reset();
        part.queue().onAcknowledged(part.batch());
        settled.accept(part.batch().weight());
        part.batch().delivered(baseOffset, logAppendTime);
    }

    private void onError(
            ProduceCall.Part part,
            Errors error,
            String detail,
            ProduceResponseData response,
            @Nullable PartitionProduceResponse result) {
        PartitionQueue queue = part.queue();
        ProducerBatch batch = part.batch();
        switch (error) {
            case DUPLICATE_SEQUENCE_NUMBER -> onAcked(part, -1, -1); // an earlier attempt has written it
            case OUT_OF_ORDER_SEQUENCE_NUMBER, UNKNOWN_PRODUCER_ID, INVALID_PRODUCER_EPOCH -> {
                if (gate != null && (error == Errors.INVALID_PRODUCER_EPOCH || queue.isOldest(batch))) {
                    refuse(part, error, detail); // only the coordinator can begin another epoch (rule X45)
                } else {
                    queue.onOutOfSequence(batch);
                }
            }
            case MESSAGE_TOO_LARGE -> {
                if (batch.recordCount() > 1) {
                    queue.split(batch);
                } else {
                    refuse(part, error, detail);
                }
            }
            default -> {
                if (error.exception() instanceof RetriableException) {
                    retry(part, error, response, result);
                } else {
                    refuse(part, error, detail);
                }
            }
        }
    }

    private void retry(
            ProduceCall.Part part,
            Errors error,
            ProduceResponseData response,
            @Nullable PartitionProduceResponse result) {
        if (error == Errors.REQUEST_TIMED_OUT || error == Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND) {
            part.batch().markMaybeWritten(); // the leader has appended it
        } else if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
            part.queue().onUnknownPartition();
        }
        part.queue().requeue(part.batch());
        TopicPartition partition = part.queue().partition();
        if (result != null) {
            LeaderIdAndEpoch named = result.currentLeader();
            brokers.metadata()
                    .updateLeader(
                            partition,
                            new Metadata.Leader(named.leaderId(), named.leaderEpoch()),
                            ProduceCall.node(response, named.leaderId()));
        }
        if (brokers.metadata().leader(partition).epoch() > part.leaderEpoch()) {
            return; // KIP-951: the batch can go to the new leader at once
        }
        PartitionState state = partitionStates.apply(partition);
        long pauseMs = error == Errors.CONCURRENT_TRANSACTIONS
                ? MARKERS_PAUSE_MS
                : state.backoff.next().toMillis();
        state.notBeforeMs = loop.nowMs() + pauseMs;
        if (error.exception() instanceof InvalidMetadataException) {
            brokers.refreshSoon();
        }
    }

    private void refuse(ProduceCall.Part part, Errors error, String detail) {
        part.queue().onRefused(part.batch());
        settled.accept(part.batch().weight());
        String message = "batch of records=" + part.batch().recordCount() + " partition="
                + part.queue().partition() + " was refused error=" + error + (detail.isEmpty() ? "" : ": " + detail);
        Failure failure =
                new Failure(remedy(part, error), message, part.queue().partition(), -1, error.exception(message));
        if (gate != null) {
            gate.onLost(failure);
        }
        part.batch().failed(failure);
    }

    private Remedy remedy(ProduceCall.Part part, Errors error) {
        if (gate != null) {
            return Reaction.to(ApiKeys.PRODUCE, error) == Reaction.ABORT ? Remedy.RETRY : Remedy.GIVE_UP;
        }
        // The broker refuses this attempt. An earlier one may have been successful.
        return part.batch().isMaybeWritten() ? Remedy.UNKNOWN_OUTCOME : Remedy.GIVE_UP;
    }

    /** Processes a batch whose request has no response. */
    void onFailure(ProduceCall.Part part, RequestFailure failure) {
        if (!part.queue().isInFlight(part.batch(), part.attempt())) {
            return;
        }
        if (failure.isFatal()) {
            refuse(part, Errors.UNSUPPORTED_VERSION, String.valueOf(failure.getMessage()));
        } else {
            if (failure.kind() == RequestFailure.Kind.UNKNOWN_OUTCOME) {
                part.batch().markMaybeWritten();
            }
            part.queue().requeue(part.batch());
        }
    }
}
