package barnabas.gateway.data;

import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.log.producer.ProducerStates;
import barnabas.metadata.MetadataImage;
import barnabas.model.TopicPartition;
import barnabas.partition.Replica;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Answers DescribeProducers (KIP-664) with the idempotent producers that a replica on this broker knows, whether it
 * leads or follows.
 */
public final class DescribeProducersHandler
        implements ApiHandler<DescribeProducersRequestData, DescribeProducersResponseData> {
    private final PartitionLookup partitions;

    public DescribeProducersHandler(PartitionLookup partitions) {
        this.partitions = partitions;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.DESCRIBE_PRODUCERS;
    }

    @Override
    public void handle(ApiRequest<DescribeProducersRequestData> request, Reply<DescribeProducersResponseData> reply) {
        MetadataImage image = partitions.image();
        DescribeProducersResponseData response = new DescribeProducersResponseData();
        ResponseCollector collector = new ResponseCollector(() -> reply.send(response));
        Set<TopicPartition> answered = new HashSet<>();
        for (TopicRequest topic : request.body().topics()) {
            TopicResponse topicResponse = new TopicResponse().setName(topic.name());
            response.topics().add(topicResponse);
            for (int partition : topic.partitionIndexes()) {
                if (!answered.add(new TopicPartition(topic.name(), partition))) {
                    continue;
                }
                PartitionResponse result = new PartitionResponse().setPartitionIndex(partition);
                topicResponse.partitions().add(result);
                PartitionLookup.Found found = partitions.find(image, topic.name(), partition);
                if (found.replica() == null) {
                    result.setErrorCode(found.error().code());
                } else {
                    collector.collect(found.replica().producers(), (producers, failure) -> fill(result, producers));
                }
            }
        }
        collector.seal();
    }

    private static void fill(PartitionResponse result, Replica.@Nullable Producers producers) {
        if (producers == null) {
            result.setErrorCode(Errors.UNKNOWN_SERVER_ERROR.code());
            return;
        }
        List<ProducerState> active =
                producers.active().stream().map(DescribeProducersHandler::state).toList();
        result.setErrorCode(producers.error().code()).setActiveProducers(active);
    }

    private static ProducerState state(ProducerStates.Active producer) {
        return new ProducerState()
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.epoch())
                .setLastSequence(producer.lastSequence())
                .setLastTimestamp(producer.lastTimestampMs())
                .setCoordinatorEpoch(producer.coordinatorEpoch())
                .setCurrentTxnStartOffset(producer.transactionStart());
    }
}
