package barnabas.group;

import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Resets and deletes the share partitions of a group (rule Q8). Each request is one write that excludes others, and
 * replaces or deletes the tokens.
 */
final class ShareResets {
    /** Kafka's start offset of a share partition that has not begun. */
    private static final long NOT_BEGUN = -1;

    private final Group group;
    private final long ticket;
    private final Topics topics;
    private final long nowMs;
    private final StepBuilder out;
    private final List<GroupRecord> records = new ArrayList<>();
    private final Set<TopicIdPartition> replaced = new HashSet<>();

    /** @param group a share group, or for {@link #alter} an unused name */
    ShareResets(Group group, long ticket, Topics topics, long nowMs, StepBuilder out) {
        this.group = group;
        this.ticket = ticket;
        this.topics = topics;
        this.nowMs = nowMs;
        this.out = out;
    }

    void alter(GroupRequest.AlterShareOffsets request, LongSupplier tokens) {
        if (refusedForMembers(request)) {
            return;
        }
        AlterShareGroupOffsetsResponseData response = new AlterShareGroupOffsetsResponseData();
        for (AlterShareGroupOffsetsRequestTopic asked : request.body().topics()) {
            Topics.Topic topic = topics.named(asked.topicName());
            response.responses()
                    .add(new AlterShareGroupOffsetsResponseTopic()
                            .setTopicName(asked.topicName())
                            .setTopicId(topic == null ? Uuid.ZERO_UUID : topic.id())
                            .setPartitions(asked.partitions().stream()
                                    .map(partition -> alter(topic, partition, tokens))
                                    .toList()));
        }
        if (group.consumer == null && !records.isEmpty()) {
            ConsumerDraft created = group.newMembers(GroupType.SHARE).draft(topics, nowMs);
            created.create();
            records.addAll(0, created.records());
        }
        write(response);
    }

    private AlterShareGroupOffsetsResponsePartition alter(
            Topics.@Nullable Topic topic, AlterShareGroupOffsetsRequestPartition asked, LongSupplier tokens) {
        int number = asked.partitionIndex();
        long offset = asked.startOffset();
        AlterShareGroupOffsetsResponsePartition answer =
                new AlterShareGroupOffsetsResponsePartition().setPartitionIndex(number);
        if (topic == null || number < 0 || number >= topic.partitions()) {
            return answer.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code())
                    .setErrorMessage(Errors.UNKNOWN_TOPIC_OR_PARTITION.message());
        }
        if (offset < NOT_BEGUN) {
            return answer.setErrorCode(Errors.INVALID_REQUEST.code())
                    .setErrorMessage("A share partition cannot start at the offset " + offset + ".");
        }
        TopicIdPartition partition = new TopicIdPartition(topic.id(), number);
        if (offset == NOT_BEGUN) {
            forget(Set.of(partition));
        } else {
            replaced.add(partition);
            records.addAll(group.shares.records(partition, ShareState.at(offset, tokens.getAsLong())));
        }
        return answer;
    }

    void deleteOffsets(GroupRequest.DeleteShareOffsets request) {
        if (refusedForMembers(request)) {
            return;
        }
        DeleteShareGroupOffsetsResponseData response = new DeleteShareGroupOffsetsResponseData();
        for (DeleteShareGroupOffsetsRequestTopic asked : request.body().topics()) {
            Topics.Topic topic = topics.named(asked.topicName());
            Set<TopicIdPartition> stored = topic == null ? Set.of() : group.shares.partitionsOf(topic.id());
            DeleteShareGroupOffsetsResponseTopic answer = new DeleteShareGroupOffsetsResponseTopic()
                    .setTopicName(asked.topicName())
                    .setTopicId(topic == null ? Uuid.ZERO_UUID : topic.id());
            List<GroupRecord> count = topic == null ? List.of() : group.partitionCounts.tombstone(topic.id());
            records.addAll(count);
            if (stored.isEmpty() && count.isEmpty()) {
                answer.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code())
                        .setErrorMessage(
                                topic == null
                                        ? Errors.UNKNOWN_TOPIC_OR_PARTITION.message()
                                        : "The group has no offsets of this topic.");
            } else if (!replaced.containsAll(stored)) {
                forget(stored);
            }
            response.responses().add(answer);
        }
        write(response);
    }

    void deleteGroup(GroupRequest.Delete request) {
        if (!refusedForMembers(request)) {
            forget(group.shares.partitions());
            group.partitionCounts.topicIds().forEach(id -> records.addAll(group.partitionCounts.tombstone(id)));
            records.addAll(group.tombstones(topics, nowMs));
            write(request.refused(Errors.NONE));
        }
    }

    /** The leaders need no notice, because their replicas of the topic are deleted. */
    void forgetTopic(Uuid topicId) {
        forget(group.shares.partitionsOf(topicId));
        records.addAll(group.partitionCounts.tombstone(topicId));
        if (!records.isEmpty()) {
            out.write(new Write(group.id, true, records, List.of()));
        }
    }

    private boolean refusedForMembers(GroupRequest request) {
        if (group.hasMembers()) {
            out.answer(ticket, request.refused(Errors.NON_EMPTY_GROUP));
        }
        return group.hasMembers();
    }

    private void forget(Set<TopicIdPartition> partitions) {
        replaced.addAll(partitions);
        records.addAll(group.shares.tombstones(partitions));
    }

    private void write(Message response) {
        if (records.isEmpty()) {
            out.answer(ticket, response);
        } else {
            Answer answer = new Answer(ticket, new SharesReplaced(response, replaced));
            out.write(new Write(group.id, true, records, List.of(answer)));
        }
    }
}
