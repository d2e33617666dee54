package barnabas.gateway.groups;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Answers OffsetFetch. Requests can require stable offsets since version 7, name several groups since version 8, and
 * name topics by their ids since version 10.
 */
final class OffsetFetchHandler implements ApiHandler<OffsetFetchRequestData, OffsetFetchResponseData> {
    private static final short GROUP_ERROR_SINCE = 2;
    private static final short SEVERAL_SINCE = 8;
    private static final short TOPIC_IDS_SINCE = 10;

    private final GroupContext context;

    OffsetFetchHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.OFFSET_FETCH;
    }

    @Override
    public void handle(ApiRequest<OffsetFetchRequestData> request, Reply<OffsetFetchResponseData> reply) {
        if (request.version() < SEVERAL_SINCE) {
            OffsetFetchRequestGroup group = toBatchedGroup(request.body());
            Answers.send(
                    context.ask(
                                    new GroupRequest.FetchOffsets(
                                            group, request.body().requireStable()),
                                    request)
                            .thenApply(OffsetFetchResponseGroup.class::cast),
                    answer -> toSingleResponse(request, answer),
                    reply);
            return;
        }
        MetadataImage image = context.metadata().image();
        boolean byId = request.version() >= TOPIC_IDS_SINCE;
        List<List<OffsetFetchResponseTopics>> unknown = new ArrayList<>();
        List<GroupRequest.FetchOffsets> groups = new ArrayList<>();
        for (OffsetFetchRequestGroup group : request.body().groups()) {
            unknown.add(byId ? nameTopics(group, image) : List.of());
            groups.add(new GroupRequest.FetchOffsets(group, request.body().requireStable()));
        }
        Answers.send(
                context.askAll(groups, OffsetFetchResponseGroup.class, request),
                answers -> {
                    for (int i = 0; i < answers.size(); i++) {
                        fillTopicIds(answers.get(i), byId ? image : null, unknown.get(i));
                    }
                    return new OffsetFetchResponseData().setGroups(answers);
                },
                reply);
    }

    private static OffsetFetchRequestGroup toBatchedGroup(OffsetFetchRequestData body) {
        List<OffsetFetchRequestTopic> topics = body.topics();
        return new OffsetFetchRequestGroup()
                .setGroupId(body.groupId())
                .setTopics(
                        topics == null
                                ? null
                                : topics.stream()
                                        .map(topic -> new OffsetFetchRequestTopics()
                                                .setName(topic.name())
                                                .setPartitionIndexes(topic.partitionIndexes()))
                                        .toList());
    }

    private static OffsetFetchResponseData toSingleResponse(
            ApiRequest<OffsetFetchRequestData> request, OffsetFetchResponseGroup answer) {
        OffsetFetchResponseData response = new OffsetFetchResponseData().setErrorCode(answer.errorCode());
        for (OffsetFetchResponseTopics topic : answer.topics()) {
            response.topics()
                    .add(new OffsetFetchResponseTopic()
                            .setName(topic.name())
                            .setPartitions(topic.partitions().stream()
                                    .map(OffsetFetchHandler::toSingleGroupFormat)
                                    .toList()));
        }
        if (answer.errorCode() != Errors.NONE.code() && request.version() < GROUP_ERROR_SINCE) {
            // This version has no other field for the error.
            for (OffsetFetchRequestTopic topic : request.body().topics()) {
                response.topics()
                        .add(new OffsetFetchResponseTopic()
                                .setName(topic.name())
                                .setPartitions(topic.partitionIndexes().stream()
                                        .map(index -> toSingleGroupFormat(withoutOffset(index, answer.errorCode())))
                                        .toList()));
            }
        }
        return response;
    }

    private static OffsetFetchResponsePartition toSingleGroupFormat(OffsetFetchResponsePartitions partition) {
        return new OffsetFetchResponsePartition()
                .setPartitionIndex(partition.partitionIndex())
                .setCommittedOffset(partition.committedOffset())
                .setCommittedLeaderEpoch(partition.committedLeaderEpoch())
                .setMetadata(partition.metadata())
                .setErrorCode(partition.errorCode());
    }

    private static OffsetFetchResponsePartitions withoutOffset(int index, short error) {
        return new OffsetFetchResponsePartitions()
                .setPartitionIndex(index)
                .setCommittedOffset(-1)
                .setMetadata("")
                .setErrorCode(error);
    }

    /** Adds the names to the topics of a request. Removes topics with unknown ids, and returns responses for them. */
    private static List<OffsetFetchResponseTopics> nameTopics(OffsetFetchRequestGroup group, MetadataImage image) {
        if (group.topics() == null) {
            return List.of();
        }
        List<OffsetFetchResponseTopics> unknown = new ArrayList<>();
        List<OffsetFetchRequestTopics> known = new ArrayList<>();
        for (OffsetFetchRequestTopics topic : group.topics()) {
            TopicImage existing = image.topic(topic.topicId());
            if (existing != null) {
                known.add(topic.setName(existing.name()));
            } else {
                unknown.add(new OffsetFetchResponseTopics()
                        .setTopicId(topic.topicId())
                        .setPartitions(topic.partitionIndexes().stream()
                                .map(index -> withoutOffset(index, Errors.UNKNOWN_TOPIC_ID.code()))
                                .toList()));
            }
        }
        group.setTopics(known);
        return unknown;
    }

    /**
     * @param image translates names into topic ids, or null if the response names topics by name. Deleted topics
     *     without an id are left out
     */
    private static void fillTopicIds(
            OffsetFetchResponseGroup answer, @Nullable MetadataImage image, List<OffsetFetchResponseTopics> unknown) {
        if (image == null || answer.errorCode() != Errors.NONE.code()) {
            return;
        }
        List<OffsetFetchResponseTopics> topics = new ArrayList<>();
        for (OffsetFetchResponseTopics topic : answer.topics()) {
            TopicImage existing = image.topic(topic.name());
            Uuid id = existing == null ? topic.topicId() : existing.id();
            if (!id.equals(Uuid.ZERO_UUID)) {
                topics.add(topic.setTopicId(id));
            }
        }
        topics.addAll(unknown);
        answer.setTopics(topics);
    }
}
