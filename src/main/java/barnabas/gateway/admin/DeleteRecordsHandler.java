package barnabas.gateway.admin;

import barnabas.broker.RecordDeletion;
import barnabas.events.Events;
import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.gateway.RequestTimeouts;
import barnabas.gateway.RoutineAdvances;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.PartitionId;
import barnabas.partition.Replica.DeletedRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Handles DeleteRecords: moves the log starts of partitions that this broker leads. */
final class DeleteRecordsHandler implements ApiHandler<DeleteRecordsRequestData, DeleteRecordsResponseData> {
    private final AdminContext context;
    private final RecordDeletion deletion;
    private final RoutineAdvances purges = new RoutineAdvances();

    DeleteRecordsHandler(AdminContext context) {
        this.context = context;
        this.deletion =
                new RecordDeletion(context.self(), context.metadata(), context.replicas(), context.nodeConfigs());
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
                pending.add(delete(request, image, topic.name(), partition)
                        .completeOnTimeout(
                                RecordDeletion.refused(Errors.REQUEST_TIMED_OUT), timeoutMs, TimeUnit.MILLISECONDS)
                        .thenAccept(deleted ->
                                one.setErrorCode(deleted.error().code()).setLowWatermark(deleted.lowWatermark())));
            }
        }
        Answers.send(CompletableFuture.allOf(pending.toArray(CompletableFuture[]::new)), nothing -> response, reply);
    }

    private CompletableFuture<DeletedRecords> delete(
            ApiRequest<?> request, MetadataImage image, String name, DeleteRecordsPartition asked) {
        TopicImage topic = image.topic(name);
        PartitionId partition =
                new PartitionId(name, asked.partitionIndex(), topic == null ? Uuid.ZERO_UUID : topic.id());
        // A copy, because the timeout of this request must not keep the deletion from being reported.
        return deletion.delete(
                        partition,
                        asked.offset(),
                        request.changes(
                                isRoutine(request, partition, asked.offset()) ? Events.NONE : context.auditLog()))
                .toCompletableFuture()
                .copy();
    }

    /** Kafka Streams deletes what it has processed from its repartition topics, by default twice a minute. */
    private boolean isRoutine(ApiRequest<?> request, PartitionId partition, long offset) {
        return partition.topic().endsWith("-repartition")
                && request.clientId().endsWith("-admin")
                && purges.isRoutine(request.session().number(), "", partition.topicId(), partition.partition(), offset);
    }
}
