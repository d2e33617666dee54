package barnabas.gateway;

import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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

    private static final int WRITES_MAX = 10_000;

    private record Write(Uuid topicId, String topic, int partition, long producerId) {}

    private final Losses losses;
    private final long told;
    private final Set<Write> written = ConcurrentHashMap.newKeySet();
    private boolean hasRefused;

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
        if (hasRefused
                || !request.isFromJavaClient()
                || request.version() < PRODUCE_OF_KAFKA_4
                || produce.topicData().stream()
                        .noneMatch(topic -> losses.hasMovedAfter(told, topic.topicId(), topic.name()))) {
            return false;
        }
        List<Write> writes = writesOf(produce);
        // A producer without idempotence would lose, repeat or reorder records.
        if (writes.isEmpty() || writes.stream().anyMatch(write -> write.producerId() == BatchHeader.NO_PRODUCER_ID)) {
            return false;
        }
        if (written.containsAll(writes)) {
            hasRefused = true;
            pending.send(refusal(produce));
            return true;
        }
        pending.amend(response -> noteIfWritten(writes, (ProduceResponseData) response));
        return false;
    }

    private static List<Write> writesOf(ProduceRequestData produce) {
        List<Write> writes = new ArrayList<>();
        for (TopicProduceData topic : produce.topicData()) {
            for (PartitionProduceData partition : topic.partitionData()) {
                ByteBuffer batch = RecordBatches.buffer(partition.records());
                long producerId = batch.remaining() < BatchHeader.SIZE
                        ? BatchHeader.NO_PRODUCER_ID
                        : BatchHeader.read(batch, batch.position()).producerId();
                writes.add(new Write(topic.topicId(), topic.name(), partition.index(), producerId));
            }
        }
        return writes;
    }

    private void noteIfWritten(List<Write> writes, ProduceResponseData response) {
        boolean areWritten = response.responses().stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .allMatch(result -> result.errorCode() == Errors.NONE.code());
        if (areWritten && written.size() < WRITES_MAX) {
            written.addAll(writes);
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
