package barnabas.gateway;

import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;

/**
 * Makes the producer of one connection ask for metadata after a loss (rule C9), by refusing one request. That is safe
 * only if each partition of the request knows the producer, because otherwise a later batch could overtake the refused
 * one. So an earlier request has to be written first. The connection's thread calls it.
 */
final class ProducerSignal {
    /** The version came with Apache Kafka 4.0, whose clients are the first that bootstrap again (KIP-1102). */
    private static final short PRODUCE_OF_KAFKA_4 = 12;

    private static final int WRITERS_MAX = 10_000;

    /** A partition forgets a producer by the timestamps of its records, so an older record proves nothing. */
    private static final long RECORD_AGE_MAX_MS = 60_000;

    /** A producer in one partition. */
    private record Writer(Uuid topicId, String topic, int partition, long producerId, short epoch) {}

    private final Losses losses;
    private final long told;

    /** The last sequence that each writer is known to have written. */
    private final Map<Writer, Integer> written = new ConcurrentHashMap<>();

    private boolean mayRefuse = true;

    /** @param told the number of the last loss that the producer knows of */
    ProducerSignal(Losses losses, long told) {
        this.losses = losses;
        this.told = told;
    }

    /** Whether an idempotent producer of Java has written to a topic that had a leader on the lost broker. */
    boolean shouldBootstrapAgain() {
        return !written.isEmpty();
    }

    /** Refuses the request if that is safe, and returns whether it has. */
    boolean refuses(ApiRequest<?> request, ProduceRequestData produce, PendingRequest pending) {
        if (!mayRefuse
                || !request.isFromJavaClient()
                || request.version() < PRODUCE_OF_KAFKA_4
                || produce.topicData().stream()
                        .noneMatch(topic -> losses.hasMovedAfter(told, topic.topicId(), topic.name()))) {
            return false;
        }
        Map<Writer, BatchHeader> batches = batchesOf(produce);
        if (batches.isEmpty() || !batches.values().stream().allMatch(ProducerSignal::keepsItsProducerKnown)) {
            mayRefuse = false;
            return false;
        }
        if (batches.entrySet().stream().allMatch(batch -> followsAWrite(batch.getKey(), batch.getValue()))) {
            mayRefuse = false;
            pending.send(refusal(produce));
            return true;
        }
        pending.amend(response -> noteIfWritten(batches, (ProduceResponseData) response));
        return false;
    }

    /** A producer without idempotence would lose, repeat or reorder records, and so would one that is forgotten. */
    private static boolean keepsItsProducerKnown(BatchHeader batch) {
        return batch.hasProducerId() && batch.maxTimestamp() >= System.currentTimeMillis() - RECORD_AGE_MAX_MS;
    }

    /** An earlier batch is a repetition. After one more refusal, the partition might no longer recognize it. */
    private boolean followsAWrite(Writer writer, BatchHeader batch) {
        return batch.baseSequence() > written.getOrDefault(writer, Integer.MAX_VALUE);
    }

    /** Empty if a partition has no batch. */
    private static Map<Writer, BatchHeader> batchesOf(ProduceRequestData produce) {
        Map<Writer, BatchHeader> batches = new HashMap<>();
        for (TopicProduceData topic : produce.topicData()) {
            for (PartitionProduceData partition : topic.partitionData()) {
                ByteBuffer bytes = RecordBatches.buffer(partition.records());
                if (bytes.remaining() < BatchHeader.SIZE) {
                    return Map.of();
                }
                BatchHeader batch = BatchHeader.read(bytes, bytes.position());
                batches.put(
                        new Writer(
                                topic.topicId(),
                                topic.name(),
                                partition.index(),
                                batch.producerId(),
                                batch.producerEpoch()),
                        batch);
            }
        }
        return batches;
    }

    private void noteIfWritten(Map<Writer, BatchHeader> batches, ProduceResponseData response) {
        boolean areWritten = response.responses().stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .allMatch(result -> result.errorCode() == Errors.NONE.code());
        if (areWritten && written.size() < WRITERS_MAX) {
            batches.forEach((writer, batch) -> written.merge(writer, batch.lastSequence(), Math::max));
        }
    }

    private static ProduceResponseData refusal(ProduceRequestData produce) {
        ProduceResponseData response = new ProduceResponseData();
        for (TopicProduceData topic : produce.topicData()) {
            TopicProduceResponse refused =
                    new TopicProduceResponse().setName(topic.name()).setTopicId(topic.topicId());
            for (PartitionProduceData partition : topic.partitionData()) {
                refused.partitionResponses()
                        .add(new PartitionProduceResponse()
                                .setIndex(partition.index())
                                .setBaseOffset(-1)
                                .setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code())
                                .setErrorMessage(
                                        "another broker is silent; ask for metadata, and send this batch again"));
            }
            response.responses().add(refused);
        }
        return response;
    }
}
