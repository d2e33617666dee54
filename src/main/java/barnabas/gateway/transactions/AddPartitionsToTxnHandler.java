package barnabas.gateway.transactions;

import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.InternalTopicNames;
import barnabas.model.TopicPartition;
import barnabas.transaction.TransactionRequest;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Handles AddPartitionsToTxn of producers that use the older protocol. If one partition cannot be added, none is (rule
 * X10).
 */
final class AddPartitionsToTxnHandler
        implements ApiHandler<AddPartitionsToTxnRequestData, AddPartitionsToTxnResponseData> {
    private final TransactionContext context;

    AddPartitionsToTxnHandler(TransactionContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.ADD_PARTITIONS_TO_TXN;
    }

    @Override
    public void handle(ApiRequest<AddPartitionsToTxnRequestData> request, Reply<AddPartitionsToTxnResponseData> reply) {
        MetadataImage image = context.metadata().image();
        Map<TopicPartition, Errors> wrong = new HashMap<>();
        for (AddPartitionsToTxnTopic topic : request.body().v3AndBelowTopics()) {
            boolean allowed = !InternalTopicNames.isInternal(topic.name())
                    && request.permissions().allow(api().name, AclOperation.WRITE, ResourceType.TOPIC, topic.name());
            TopicImage known = image.topic(topic.name());
            for (int partition : topic.partitions()) {
                if (!allowed) {
                    wrong.put(new TopicPartition(topic.name(), partition), Errors.TOPIC_AUTHORIZATION_FAILED);
                } else if (known == null || known.partition(partition) == null) {
                    wrong.put(new TopicPartition(topic.name(), partition), Errors.UNKNOWN_TOPIC_OR_PARTITION);
                }
            }
        }
        TransactionRequest.AddPartitions add = new TransactionRequest.AddPartitions(request.body());
        if (wrong.isEmpty()) {
            context.ask(add, request, AddPartitionsToTxnResponseData.class::cast, reply);
        } else {
            reply.send(add.refused(wrong));
        }
    }
}
