package barnabas.management.groups;

import barnabas.broker.MetadataCache;
import barnabas.coordinator.Origin;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.coordinator.group.GroupRefusals;
import barnabas.group.GroupRequest;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;

/**
 * Asks this broker's coordinators to change groups. The same rules apply as to an Admin client. Thread-safe.
 */
record GroupsWriter(GroupCoordinators coordinators, MetadataCache metadata) {
    private static final String CLIENT = "management";

    /**
     * Commits offsets. NONE means that all are stored. Otherwise the result is the error of the first partition that
     * was refused, such as UNKNOWN_MEMBER_ID while the group has members.
     */
    CompletionStage<Errors> commit(String group, List<GroupsResponder.Position> offsets) {
        MetadataImage image = metadata.image();
        Map<String, OffsetCommitRequestTopic> topics = new TreeMap<>();
        for (GroupsResponder.Position at : offsets) {
            TopicImage topic = image.topic(at.topic());
            if (topic == null || topic.partition(at.partition()) == null) {
                return CompletableFuture.completedFuture(Errors.UNKNOWN_TOPIC_OR_PARTITION);
            }
            topics.computeIfAbsent(
                            at.topic(),
                            name -> new OffsetCommitRequestTopic().setName(name).setTopicId(topic.id()))
                    .partitions()
                    .add(new OffsetCommitRequestPartition()
                            .setPartitionIndex(at.partition())
                            .setCommittedOffset(at.committed())
                            .setCommittedMetadata(""));
        }
        OffsetCommitRequestData body = new OffsetCommitRequestData().setGroupId(group);
        body.topics().addAll(topics.values());
        return ask(new GroupRequest.CommitOffsets(body), ApiKeys.OFFSET_COMMIT).thenApply(GroupRefusals::error);
    }

    /** Sets the start offsets of a share group. NON_EMPTY_GROUP means that it has members. */
    CompletionStage<Errors> resetShares(String group, List<GroupsResponder.Position> offsets) {
        MetadataImage image = metadata.image();
        Map<String, AlterShareGroupOffsetsRequestTopic> topics = new TreeMap<>();
        for (GroupsResponder.Position at : offsets) {
            TopicImage topic = image.topic(at.topic());
            if (topic == null || topic.partition(at.partition()) == null) {
                return CompletableFuture.completedFuture(Errors.UNKNOWN_TOPIC_OR_PARTITION);
            }
            topics.computeIfAbsent(at.topic(), name -> new AlterShareGroupOffsetsRequestTopic().setTopicName(name))
                    .partitions()
                    .add(new AlterShareGroupOffsetsRequestPartition()
                            .setPartitionIndex(at.partition())
                            .setStartOffset(at.committed()));
        }
        AlterShareGroupOffsetsRequestData body = new AlterShareGroupOffsetsRequestData().setGroupId(group);
        body.topics().addAll(topics.values());
        return ask(new GroupRequest.AlterShareOffsets(body), ApiKeys.ALTER_SHARE_GROUP_OFFSETS)
                .thenApply(GroupRefusals::error);
    }

    /** Deletes a group. NON_EMPTY_GROUP means that it has members, GROUP_ID_NOT_FOUND that it does not exist. */
    CompletionStage<Errors> delete(String group) {
        return ask(new GroupRequest.Delete(group), ApiKeys.DELETE_GROUPS).thenApply(GroupRefusals::error);
    }

    private CompletionStage<Message> ask(GroupRequest request, ApiKeys api) {
        PartitionId partition = GroupCoordinators.partitionOf(metadata.image(), request.group());
        return partition == null
                ? CompletableFuture.completedFuture(request.refused(Errors.COORDINATOR_NOT_AVAILABLE))
                : coordinators.ask(partition, request, new Origin(api.latestVersion(), CLIENT, CLIENT));
    }
}
