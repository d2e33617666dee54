package barnabas.gateway.groups;

import barnabas.broker.Leaders;
import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.Position;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Handles OffsetCommit. It refuses offsets of unknown partitions, and passes the rest to the group's coordinator. Since
 * version 10, requests name topics by their ids.
 */
final class OffsetCommitHandler implements ApiHandler<OffsetCommitRequestData, OffsetCommitResponseData> {
    private static final short TOPIC_IDS_SINCE = 10;

    private final GroupContext context;
    private final OffsetResets resets;

    OffsetCommitHandler(GroupContext context) {
        this.context = context;
        this.resets = new OffsetResets(context.auditLog());
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.OFFSET_COMMIT;
    }

    @Override
    public void handle(ApiRequest<OffsetCommitRequestData> request, Reply<OffsetCommitResponseData> reply) {
        MetadataImage image = context.metadata().image();
        boolean byId = request.version() >= TOPIC_IDS_SINCE;
        boolean isOfMember = request.body().generationIdOrMemberEpoch() >= 0;
        OffsetCommitRequestData known = request.body().duplicate().setTopics(new ArrayList<>());
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        for (OffsetCommitRequestTopic topic : request.body().topics()) {
            TopicImage existing = byId ? image.topic(topic.topicId()) : image.topic(topic.name());
            if (existing != null) {
                topic.setName(existing.name());
            }
            List<OffsetCommitRequestPartition> toCommit = new ArrayList<>();
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                if (existing != null && existing.partition(partition.partitionIndex()) != null) {
                    if (!byId && isOfMember && mayBeOfDeletedTopic(existing, partition)) {
                        partition.setCommittedLeaderEpoch(Position.NO_EPOCH);
                    }
                    toCommit.add(partition);
                }
            }
            response.topics().add(defaultErrors(topic, existing, byId));
            if (existing != null && !toCommit.isEmpty()) {
                known.topics()
                        .add(new OffsetCommitRequestTopic()
                                .setName(existing.name())
                                .setTopicId(existing.id())
                                .setPartitions(toCommit));
            }
        }
        if (known.topics().isEmpty()) {
            reply.send(response);
            return;
        }
        Answers.send(
                context.ask(new GroupRequest.CommitOffsets(known), request)
                        .thenApply(OffsetCommitResponseData.class::cast),
                committed -> {
                    Map<TopicPartition, Short> errors = errors(committed);
                    if (!isOfMember) {
                        resets.onCommitted(request, known, at -> Objects.equals(errors.get(at), Errors.NONE.code()));
                    }
                    return mergeErrors(response, errors);
                },
                reply);
    }

    /**
     * A member may commit its position in a deleted topic when a new one has the name. With that position's leader
     * epoch, Java's consumer would ignore the new topic's leaders for good, or skip its first records. Without an
     * epoch, it only does not check for a truncation.
     */
    private boolean mayBeOfDeletedTopic(TopicImage topic, OffsetCommitRequestPartition partition) {
        Leaders.Leader leader = context.leaders().leader(topic, partition.partitionIndex());
        return context.metadata().isNew(topic.id())
                || (leader != null && partition.committedLeaderEpoch() > leader.epoch());
    }

    private static OffsetCommitResponseTopic defaultErrors(
            OffsetCommitRequestTopic topic, @Nullable TopicImage existing, boolean byId) {
        Errors error = existing == null && byId ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
        OffsetCommitResponseTopic answer =
                new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
        for (OffsetCommitRequestPartition partition : topic.partitions()) {
            answer.partitions()
                    .add(new OffsetCommitResponsePartition()
                            .setPartitionIndex(partition.partitionIndex())
                            .setErrorCode(error.code()));
        }
        return answer;
    }

    private static Map<TopicPartition, Short> errors(OffsetCommitResponseData committed) {
        Map<TopicPartition, Short> errors = new HashMap<>();
        for (OffsetCommitResponseTopic topic : committed.topics()) {
            topic.partitions()
                    .forEach(partition -> errors.put(
                            new TopicPartition(topic.name(), partition.partitionIndex()), partition.errorCode()));
        }
        return errors;
    }

    /** Adds the coordinator's results to the response, which keeps the order of the request. */
    private static OffsetCommitResponseData mergeErrors(
            OffsetCommitResponseData response, Map<TopicPartition, Short> errors) {
        for (OffsetCommitResponseTopic topic : response.topics()) {
            for (OffsetCommitResponsePartition partition : topic.partitions()) {
                Short error = errors.get(new TopicPartition(topic.name(), partition.partitionIndex()));
                if (error != null) {
                    partition.setErrorCode(error);
                }
            }
        }
        return response;
    }
}
