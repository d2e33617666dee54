package barnabas.gateway.groups;

import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import barnabas.group.TransactionalProducer;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Handles TxnOffsetCommit, with which a producer commits offsets as part of its transaction. It refuses offsets of
 * unknown partitions, and passes the rest to the group's coordinator.
 */
final class TxnOffsetCommitHandler implements ApiHandler<TxnOffsetCommitRequestData, TxnOffsetCommitResponseData> {
    /** KAFKA-7296: older producers do not try again while the coordinator is loading. */
    private static final short LOADING_SINCE = 2;

    /** KIP-890: since this version, producers know an error after which they can abort and continue. */
    private static final short ABORTABLE_SINCE = 4;

    private final GroupContext context;

    TxnOffsetCommitHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.TXN_OFFSET_COMMIT;
    }

    @Override
    public void handle(ApiRequest<TxnOffsetCommitRequestData> request, Reply<TxnOffsetCommitResponseData> reply) {
        TxnOffsetCommitRequestData body = request.body();
        OffsetCommitRequestData known = knownOffsets(body, context.metadata().image());
        if (known.topics().isEmpty()) {
            reply.send(response(body, request.version(), Map.of()));
            return;
        }
        TransactionalProducer producer = new TransactionalProducer(body.producerId(), body.producerEpoch());
        context.commit(new GroupRequest.CommitTransactionalOffsets(body.transactionalId(), producer, known), request)
                .whenComplete((committed, failure) -> {
                    if (failure != null) {
                        reply.fail(failure);
                    } else if (committed instanceof TxnOffsetCommitResponseData answer) {
                        reply.send(response(body, request.version(), errors(answer)));
                    } else {
                        reply.disconnect("late copy of a request: its producer uses a newer connection (rule X16)");
                    }
                });
    }

    /** The offsets of the partitions that exist, as the coordinator needs them. */
    private static OffsetCommitRequestData knownOffsets(TxnOffsetCommitRequestData body, MetadataImage image) {
        return new OffsetCommitRequestData()
                .setGroupId(body.groupId())
                .setGenerationIdOrMemberEpoch(body.generationIdOrMemberEpoch())
                .setMemberId(body.memberId())
                .setGroupInstanceId(body.groupInstanceId())
                .setTopics(body.topics().stream()
                        .map(topic -> knownOffsets(topic, image.topic(topic.name())))
                        .filter(topic -> !topic.partitions().isEmpty())
                        .toList());
    }

    private static OffsetCommitRequestTopic knownOffsets(
            TxnOffsetCommitRequestTopic topic, @Nullable TopicImage existing) {
        if (existing == null) {
            return new OffsetCommitRequestTopic();
        }
        return new OffsetCommitRequestTopic()
                .setName(topic.name())
                .setTopicId(existing.id())
                .setPartitions(topic.partitions().stream()
                        .filter(partition -> existing.partition(partition.partitionIndex()) != null)
                        .map(partition -> new OffsetCommitRequestPartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setCommittedOffset(partition.committedOffset())
                                .setCommittedLeaderEpoch(partition.committedLeaderEpoch())
                                .setCommittedMetadata(partition.committedMetadata()))
                        .toList());
    }

    private static Map<TopicPartition, Errors> errors(TxnOffsetCommitResponseData committed) {
        Map<TopicPartition, Errors> errors = new HashMap<>();
        for (TxnOffsetCommitResponseTopic topic : committed.topics()) {
            topic.partitions()
                    .forEach(partition -> errors.put(
                            new TopicPartition(topic.name(), partition.partitionIndex()),
                            Errors.forCode(partition.errorCode())));
        }
        return errors;
    }

    /** @param errors those of the partitions that exist */
    private static TxnOffsetCommitResponseData response(
            TxnOffsetCommitRequestData body, short version, Map<TopicPartition, Errors> errors) {
        List<TxnOffsetCommitResponseTopic> topics = body.topics().stream()
                .map(topic -> new TxnOffsetCommitResponseTopic()
                        .setName(topic.name())
                        .setPartitions(topic.partitions().stream()
                                .map(partition -> {
                                    TopicPartition of = new TopicPartition(topic.name(), partition.partitionIndex());
                                    Errors error = errors.getOrDefault(of, Errors.UNKNOWN_TOPIC_OR_PARTITION);
                                    return new TxnOffsetCommitResponsePartition()
                                            .setPartitionIndex(partition.partitionIndex())
                                            .setErrorCode(errorForVersion(error, version)
                                                    .code());
                                })
                                .toList()))
                .toList();
        return new TxnOffsetCommitResponseData().setTopics(topics);
    }

    private static Errors errorForVersion(Errors error, short version) {
        if (error == Errors.COORDINATOR_LOAD_IN_PROGRESS && version < LOADING_SINCE) {
            return Errors.COORDINATOR_NOT_AVAILABLE;
        }
        return error == Errors.TRANSACTION_ABORTABLE && version < ABORTABLE_SINCE ? Errors.INVALID_TXN_STATE : error;
    }
}
