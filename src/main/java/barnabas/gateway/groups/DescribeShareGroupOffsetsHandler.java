package barnabas.gateway.groups;

import barnabas.broker.queue.ShareLags;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.GroupView;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Answers DescribeShareGroupOffsets with start offsets and lags (rule Q9). As in OffsetFetch, a group, topic or partition that does not exist is no error. It has no offset. */
final class DescribeShareGroupOffsetsHandler
        implements ApiHandler<DescribeShareGroupOffsetsRequestData, DescribeShareGroupOffsetsResponseData> {
    private static final int NO_EPOCH = -1;
    private static final ShareLags.Lag NOT_BEGUN = new ShareLags.Lag(-1, ShareLags.UNKNOWN, null);

    private final GroupContext context;

    DescribeShareGroupOffsetsHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS;
    }

    @Override
    public void handle(
            ApiRequest<DescribeShareGroupOffsetsRequestData> request,
            Reply<DescribeShareGroupOffsetsResponseData> reply) {
        CompletionStage<List<DescribeShareGroupOffsetsResponseGroup>> all =
                CompletableFuture.completedFuture(new ArrayList<>());
        Set<String> named = new HashSet<>();
        for (DescribeShareGroupOffsetsRequestGroup group : request.body().groups()) {
            all = all.thenCombine(
                    named.add(group.groupId()) ? describe(group) : refuseRepeated(group), (groups, next) -> {
                        groups.add(next);
                        return groups;
                    });
        }
        Answers.send(all, groups -> new DescribeShareGroupOffsetsResponseData().setGroups(groups), reply);
    }

    /** Each description makes the leaders read their logs, so a small request could queue any number of reads. */
    private static CompletionStage<DescribeShareGroupOffsetsResponseGroup> refuseRepeated(
            DescribeShareGroupOffsetsRequestGroup asked) {
        return CompletableFuture.completedFuture(new DescribeShareGroupOffsetsResponseGroup()
                .setGroupId(asked.groupId())
                .setErrorCode(Errors.INVALID_REQUEST.code())
                .setErrorMessage("The request names this group more than once."));
    }

    private CompletionStage<DescribeShareGroupOffsetsResponseGroup> describe(
            DescribeShareGroupOffsetsRequestGroup asked) {
        return context.view(asked.groupId()).thenCompose(view -> describe(asked, view));
    }

    private CompletionStage<DescribeShareGroupOffsetsResponseGroup> describe(
            DescribeShareGroupOffsetsRequestGroup asked, GroupCoordinators.View view) {
        DescribeShareGroupOffsetsResponseGroup answer =
                new DescribeShareGroupOffsetsResponseGroup().setGroupId(asked.groupId());
        GroupView group = view.group();
        if (view.error() != Errors.NONE) {
            return CompletableFuture.completedFuture(
                    answer.setErrorCode(view.error().code())
                            .setErrorMessage(view.error().message()));
        } else if (group != null && !group.isShare()) {
            return CompletableFuture.completedFuture(answer.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                    .setErrorMessage("The group " + group.id() + " is a consumer group, not a share group."));
        }
        MetadataImage image = context.metadata().image();
        Map<TopicIdPartition, ShareState> stored = new HashMap<>(group == null ? Map.of() : group.shares());
        List<DescribeShareGroupOffsetsRequestTopic> topics =
                asked.topics() == null ? topicsOf(stored.keySet(), image) : asked.topics();
        stored.keySet()
                .retainAll(topics.stream()
                        .flatMap(topic -> topic.partitions().stream()
                                .map(number -> new TopicIdPartition(idOf(topic, image), number)))
                        .collect(Collectors.toSet()));
        return ShareLags.of(context.shareLeaders(), asked.groupId(), stored)
                .thenApply(lags -> answer.setTopics(topics.stream()
                        .map(topic -> describe(topic, idOf(topic, image), lags))
                        .toList()));
    }

    private static DescribeShareGroupOffsetsResponseTopic describe(
            DescribeShareGroupOffsetsRequestTopic topic, Uuid id, Map<TopicIdPartition, ShareLags.Lag> lags) {
        return new DescribeShareGroupOffsetsResponseTopic()
                .setTopicName(topic.topicName())
                .setTopicId(id)
                .setPartitions(topic.partitions().stream()
                        .map(number -> {
                            ShareLags.Lag lag = lags.getOrDefault(new TopicIdPartition(id, number), NOT_BEGUN);
                            return new DescribeShareGroupOffsetsResponsePartition()
                                    .setPartitionIndex(number)
                                    .setStartOffset(lag.startOffset())
                                    .setLeaderEpoch(NO_EPOCH)
                                    .setLag(lag.lag());
                        })
                        .toList());
    }

    private static List<DescribeShareGroupOffsetsRequestTopic> topicsOf(
            Set<TopicIdPartition> partitions, MetadataImage image) {
        List<TopicIdPartition> existing = partitions.stream()
                .filter(partition -> image.topic(partition.topicId()) != null)
                .toList();
        return TopicIdPartition.byTopic(
                existing,
                (id, numbers) -> new DescribeShareGroupOffsetsRequestTopic()
                        .setTopicName(Objects.requireNonNull(image.topic(id)).name())
                        .setPartitions(numbers));
    }

    private static Uuid idOf(DescribeShareGroupOffsetsRequestTopic asked, MetadataImage image) {
        TopicImage topic = image.topic(asked.topicName());
        return topic == null ? Uuid.ZERO_UUID : topic.id();
    }
}
