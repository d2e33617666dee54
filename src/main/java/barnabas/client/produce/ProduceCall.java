package barnabas.client.produce;

import barnabas.records.KafkaClients;
import barnabas.records.RecordBatches;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.jspecify.annotations.Nullable;

/** One Produce request, with one batch for each of its partitions. */
final class ProduceCall {
    /** The newest version that identifies topics by their names. */
    static final int VERSION_MAX = 12;

    /** A batch, and which attempt to send it this is. */
    record Part(PartitionQueue queue, ProducerBatch batch, int attempt, int leaderEpoch) {}

    private final Map<TopicPartition, Part> parts = new LinkedHashMap<>();
    private int bytes;

    void add(PartitionQueue queue, ProducerBatch batch, int leaderEpoch) {
        parts.put(queue.partition(), new Part(queue, batch, batch.attempts(), leaderEpoch));
        bytes += batch.sizeInBytes();
    }

    boolean isEmpty() {
        return parts.isEmpty();
    }

    /** Whether this many more bytes would exceed the limit. The first batch always fits. */
    boolean wouldExceed(int moreBytes, int bytesMax) {
        return !parts.isEmpty() && bytes + moreBytes > bytesMax;
    }

    Map<TopicPartition, Part> parts() {
        return parts;
    }

    ProduceRequestData request(short acks, long timeoutMs, @Nullable String transactionalId) {
        ProduceRequestData request = new ProduceRequestData()
                .setTransactionalId(transactionalId)
                .setAcks(acks)
                .setTimeoutMs((int) Math.min(timeoutMs, Integer.MAX_VALUE));
        parts.forEach((partition, part) -> {
            TopicProduceData topic = request.topicData().find(partition.topic(), Uuid.ZERO_UUID);
            if (topic == null) {
                topic = new TopicProduceData().setName(partition.topic());
                KafkaClients.add(request.topicData(), topic);
            }
            topic.partitionData()
                    .add(new PartitionProduceData()
                            .setIndex(partition.partition())
                            .setRecords(RecordBatches.asRecords(part.batch().bytes())));
        });
        return request;
    }

    /** The results in a response, by partition. */
    static Map<TopicPartition, PartitionProduceResponse> results(ProduceResponseData response) {
        Map<TopicPartition, PartitionProduceResponse> results = new HashMap<>();
        for (TopicProduceResponse topic : response.responses()) {
            topic.partitionResponses()
                    .forEach(result -> results.put(new TopicPartition(topic.name(), result.index()), result));
        }
        return results;
    }

    /** The address of this broker, or null if the response does not contain it (KIP-951). */
    static @Nullable Node node(ProduceResponseData response, int id) {
        NodeEndpoint endpoint = response.nodeEndpoints().find(id);
        return endpoint == null ? null : new Node(id, endpoint.host(), endpoint.port(), endpoint.rack());
    }
}
