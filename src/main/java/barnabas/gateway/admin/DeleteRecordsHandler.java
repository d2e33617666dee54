package barnabas.gateway.admin;

import barnabas.config.TopicConfigs;
import barnabas.config.TopicSettings;
import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.gateway.RequestTimeouts;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import barnabas.partition.Replica.DeletedRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles DeleteRecords: moves the log starts of partitions that this broker leads. */
final class DeleteRecordsHandler implements ApiHandler<DeleteRecordsRequestData, DeleteRecordsResponseData> {
    /** In a request, this offset means the high watermark. */
    private static final long HIGH_WATERMARK = -1;

    private static final long NO_LOW_WATERMARK = -1;

    private final AdminContext context;

    DeleteRecordsHandler(AdminContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.DELETE_RECORDS;
    }

    @Override
    public void handle(ApiRequest<DeleteRecordsRequestData> request, Reply<DeleteRecordsResponseData> reply) {
        MetadataImage image = context.metadata().image();

        DeleteRecordsResponseData response = new DeleteRecordsResponseData();
        List<CompletableFuture<?>> pending = new ArrayList<>();
        for (DeleteRecordsTopic topic : request.body().topics()) {
            DeleteRecordsTopicResult result = new DeleteRecordsTopicResult().setName(topic.name());
            response.topics().add(result);
            for (DeleteRecordsPartition partition : topic.partitions()) {
                DeleteRecordsPartitionResult one =
                        new DeleteRecordsPartitionResult().setPartitionIndex(partition.partitionIndex());
                result.partitions().add(one);
                int timeoutMs = RequestTimeouts.ofPartitionMs(
                        request.body().timeoutMs(), image.isReplicated(topic.name(), partition.partitionIndex()));
                pending.add(delete(image, topic.name(), partition)
                        .completeOnTimeout(refused(Errors.REQUEST_TIMED_OUT), timeoutMs, TimeUnit.MILLISECONDS)
                        .thenAccept(deleted ->
                                one.setErrorCode(deleted.error().code()).setLowWatermark(deleted.lowWatermark())));
            }
        }
        Answers.send(CompletableFuture.allOf(pending.toArray(CompletableFuture[]::new)), nothing -> response, reply);
    }

    private CompletableFuture<DeletedRecords> delete(
            MetadataImage image, String topicName, DeleteRecordsPartition asked) {
        TopicImage topic = image.topic(topicName);
        Errors refusal = refusal(image, topicName, topic, asked);
        if (refusal != Errors.NONE || topic == null) {
            return CompletableFuture.completedFuture(refused(refusal));
        }
        Replica replica = context.replicas().find(new PartitionId(topicName, asked.partitionIndex(), topic.id()));
        if (replica == null) {
            return CompletableFuture.completedFuture(refused(Errors.NOT_LEADER_OR_FOLLOWER));
        }
        // A copy, because the timeout of this request must not complete the replica's own future.
        return replica.deleteRecords(asked.offset()).toCompletableFuture().copy();
    }

    private Errors refusal(
            MetadataImage image, String topicName, @Nullable TopicImage topic, DeleteRecordsPartition asked) {
        if (Topic.isInternal(topicName)) {
            return Errors.INVALID_TOPIC_EXCEPTION;
        }
        if (topic == null || topic.partition(asked.partitionIndex()) == null) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        if (asked.offset() < HIGH_WATERMARK) {
            return Errors.OFFSET_OUT_OF_RANGE;
        }
        TopicSettings settings = TopicConfigs.settings(topic.configs(), context.brokerConfigs(image));
        // As in Kafka, records cannot be deleted from a topic that is only compacted.
        return settings.cleanup() == TopicSettings.Cleanup.COMPACT ? Errors.POLICY_VIOLATION : Errors.NONE;
    }

    private static DeletedRecords refused(Errors error) {
        return new DeletedRecords(error, NO_LOW_WATERMARK);
    }
}
