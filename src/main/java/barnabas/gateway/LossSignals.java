package barnabas.gateway;

import barnabas.model.PartitionId;
import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Makes the client of one connection ask for metadata, once after each loss of a silent broker (rule C9). Each kind of
 * client reacts to another error, and only those that are tested with a signal get one. The connection's thread calls
 * it, and the responses are changed on any thread.
 */
final class LossSignals {
    /** The names of librdkafka in the programs that are tested. */
    private static final Set<String> LIBRDKAFKA = Set.of("librdkafka", "confluent-kafka-python");

    private static final short FETCH_BY_TOPIC_ID_SINCE = 13;
    private static final short METADATA_ERROR_SINCE = 13;

    /** The version came with Apache Kafka 4.0, whose clients are the first that bootstrap again (KIP-1102). */
    private static final short PRODUCE_OF_KAFKA_4 = 12;

    private static final int WITHOUT_FETCH_SESSION = -1;
    private static final ByteBuffer NO_RECORDS = ByteBuffer.allocate(0);

    private final Losses losses;
    private final boolean rebootstrapsProducers;

    /** The number of the last loss that is older than the connection, or that its client was told of. */
    private final AtomicLong told;

    /** A producer was made to ask for metadata, because of the losses after this number; -1 if none was. */
    private final AtomicLong rebootstrapsAfter = new AtomicLong(-1);

    LossSignals(Losses losses, boolean rebootstrapsProducers) {
        this.losses = losses;
        this.rebootstrapsProducers = rebootstrapsProducers;
        this.told = new AtomicLong(losses.count());
    }

    /**
     * Answers a request with a signal, or arranges for a signal in the handler's response, if one is due.
     *
     * @return whether the request is answered
     */
    boolean answersInstead(ApiRequest<?> request, PendingRequest pending) {
        ApiMessage body = request.body();
        if (body instanceof MetadataRequestData) {
            askToRebootstrap(request, pending);
        }
        long before = told.get();
        long newest = losses.count();
        if (before == newest) {
            return false;
        }
        if (!losses.hasRecentAfter(before)) {
            told.set(newest);
        } else if (body instanceof FetchRequestData fetch) {
            FetchResponseData signal = signalFor(request, fetch, before);
            if (signal != null) {
                told.set(newest);
                pending.send(signal);
                return true;
            }
        } else if (body instanceof ShareFetchRequestData && request.isFromJavaClient()) {
            pending.amend(response -> nameMovedPartition((ShareFetchResponseData) response, before, newest));
        } else if (body instanceof ProduceRequestData produce && mayRepeatBatch(request, produce, before)) {
            pending.amend(response -> refuseWrittenBatch((ProduceResponseData) response, before, newest));
        }
        return false;
    }

    private @Nullable FetchResponseData signalFor(ApiRequest<?> request, FetchRequestData fetch, long before) {
        if (request.isFromJavaClient() && request.version() >= FETCH_BY_TOPIC_ID_SINCE) {
            return new FetchResponseData().setErrorCode(Errors.FETCH_SESSION_TOPIC_ID_ERROR.code());
        }
        if (!LIBRDKAFKA.contains(request.software()) || fetch.sessionEpoch() != WITHOUT_FETCH_SESSION) {
            return null;
        }
        // librdkafka pauses the partition for half a second, so the consumers of other topics are left alone.
        return fetch.topics().stream()
                .filter(topic -> !topic.partitions().isEmpty())
                .filter(topic -> losses.movedAfter(before, topic.topicId(), topic.topic()) != null)
                .findFirst()
                .map(LossSignals::refuseFirstPartition)
                .orElse(null);
    }

    private static FetchResponseData refuseFirstPartition(FetchRequestData.FetchTopic topic) {
        FetchResponseData.PartitionData refused = new FetchResponseData.PartitionData()
                .setPartitionIndex(topic.partitions().get(0).partition())
                .setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code())
                .setHighWatermark(-1)
                .setRecords(RecordBatches.asRecords(NO_RECORDS));
        return new FetchResponseData()
                .setResponses(List.of(new FetchableTopicResponse()
                        .setTopic(topic.topic())
                        .setTopicId(topic.topicId())
                        .setPartitions(List.of(refused))));
    }

    /** An error for the whole request would end the share session, so the response gets a further partition. */
    private void nameMovedPartition(ShareFetchResponseData response, long before, long newest) {
        for (ShareFetchableTopicResponse topic : response.responses()) {
            PartitionId moved = losses.movedAfter(before, topic.topicId(), "");
            boolean mayBeAdded = moved != null
                    && topic.partitions().stream()
                            .allMatch(each -> each.errorCode() == Errors.NONE.code()
                                    && each.partitionIndex() != moved.partition());
            if (moved != null && mayBeAdded && told.compareAndSet(before, newest)) {
                ShareFetchResponseData.PartitionData refused = new ShareFetchResponseData.PartitionData()
                        .setPartitionIndex(moved.partition())
                        .setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code())
                        .setRecords(RecordBatches.asRecords(NO_RECORDS));
                refused.currentLeader().setLeaderId(-1).setLeaderEpoch(-1);
                topic.partitions().add(refused);
            }
        }
    }

    /** A producer without idempotence would lose, repeat or reorder records. */
    private boolean mayRepeatBatch(ApiRequest<?> request, ProduceRequestData produce, long before) {
        return rebootstrapsProducers
                && request.isFromJavaClient()
                && request.version() >= PRODUCE_OF_KAFKA_4
                && produce.topicData().stream()
                        .anyMatch(topic -> losses.movedAfter(before, topic.topicId(), topic.name()) != null)
                && produce.topicData().stream()
                        .flatMap(topic -> topic.partitionData().stream())
                        .allMatch(partition -> hasProducerId(RecordBatches.buffer(partition.records())));
    }

    private static boolean hasProducerId(ByteBuffer batch) {
        return batch.remaining() >= BatchHeader.SIZE
                && BatchHeader.read(batch, batch.position()).hasProducerId();
    }

    /**
     * The batch is refused AFTER it was written. So its partition knows the producer, no later batch can overtake it,
     * and its repetition is recognized (decision 58).
     */
    private void refuseWrittenBatch(ProduceResponseData response, long before, long newest) {
        List<PartitionProduceResponse> results = response.responses().stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .toList();
        if (results.stream().allMatch(result -> result.errorCode() == Errors.NONE.code())
                && !results.isEmpty()
                && told.compareAndSet(before, newest)) {
            rebootstrapsAfter.set(before);
            results.get(0)
                    .setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code())
                    .setErrorMessage("another broker is silent; ask for metadata, and send this batch again");
        }
    }

    /** The response keeps its content, for a producer with {@code metadata.recovery.strategy=none}. */
    private void askToRebootstrap(ApiRequest<?> request, PendingRequest pending) {
        long before = rebootstrapsAfter.getAndSet(-1);
        if (before >= 0 && request.version() >= METADATA_ERROR_SINCE && losses.hasRecentAfter(before)) {
            pending.amend(
                    response -> ((MetadataResponseData) response).setErrorCode(Errors.REBOOTSTRAP_REQUIRED.code()));
        }
    }
}
