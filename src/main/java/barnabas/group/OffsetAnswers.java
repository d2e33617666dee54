package barnabas.group;

import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Creates the responses to OffsetCommit and OffsetFetch, with topics and partitions in the order of the request. */
final class OffsetAnswers {
    private static final long NO_OFFSET = -1;
    private static final int NO_EPOCH = -1;

    private OffsetAnswers() {}

    static OffsetCommitResponseData commitResponse(
            OffsetCommitRequestData request,
            BiFunction<OffsetCommitRequestTopic, OffsetCommitRequestPartition, Errors> error) {
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            OffsetCommitResponseTopic answer =
                    new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                answer.partitions()
                        .add(new OffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.apply(topic, partition).code()));
            }
            response.topics().add(answer);
        }
        return response;
    }

    /** The same response for a TxnOffsetCommit. */
    static TxnOffsetCommitResponseData inTransaction(OffsetCommitResponseData response) {
        return new TxnOffsetCommitResponseData()
                .setTopics(response.topics().stream()
                        .map(topic -> new TxnOffsetCommitResponseTopic()
                                .setName(topic.name())
                                .setPartitions(topic.partitions().stream()
                                        .map(partition -> new TxnOffsetCommitResponsePartition()
                                                .setPartitionIndex(partition.partitionIndex())
                                                .setErrorCode(partition.errorCode()))
                                        .toList()))
                        .toList());
    }

    /**
     * The requested offsets, or all that the group has. A partition without an offset gets -1, which is not an error.
     *
     * @param unstable the partitions that get UNSTABLE_OFFSET_COMMIT instead of an offset
     * @param topicId the current id of the topic with a name; zero if that is not known
     */
    static OffsetFetchResponseGroup fetchResponse(
            OffsetFetchRequestGroup request,
            Map<TopicPartition, CommittedOffset> offsets,
            Set<TopicPartition> unstable,
            Function<String, Uuid> topicId) {
        OffsetFetchResponseGroup answer = new OffsetFetchResponseGroup().setGroupId(request.groupId());
        if (request.topics() == null) {
            Stream.concat(offsets.keySet().stream(), unstable.stream())
                    .distinct()
                    .filter(partition -> unstable.contains(partition)
                            || unlessStale(topicId.apply(partition.topic()), offsets.get(partition)) != null)
                    .collect(Collectors.groupingBy(TopicPartition::topic))
                    .forEach((topic, partitions) -> answer.topics()
                            .add(new OffsetFetchResponseTopics()
                                    .setName(topic)
                                    .setPartitions(partitions.stream()
                                            .map(partition -> partition(partition, offsets.get(partition), unstable))
                                            .toList())));
            return answer;
        }
        for (OffsetFetchRequestTopics topic : request.topics()) {
            Uuid asked = topic.topicId().equals(Uuid.ZERO_UUID) ? topicId.apply(topic.name()) : topic.topicId();
            List<OffsetFetchResponsePartitions> partitions = new ArrayList<>();
            for (int index : topic.partitionIndexes()) {
                TopicPartition partition = new TopicPartition(topic.name(), index);
                partitions.add(partition(partition, unlessStale(asked, offsets.get(partition)), unstable));
            }
            answer.topics()
                    .add(new OffsetFetchResponseTopics()
                            .setName(topic.name())
                            .setTopicId(topic.topicId())
                            .setPartitions(partitions));
        }
        return answer;
    }

    /** Null if the offset was committed for an earlier topic of the same name, which was deleted. */
    private static @Nullable CommittedOffset unlessStale(Uuid topicId, @Nullable CommittedOffset offset) {
        boolean ofAnother = offset != null
                && !topicId.equals(Uuid.ZERO_UUID)
                && !offset.topicId().equals(Uuid.ZERO_UUID)
                && !offset.topicId().equals(topicId);
        return ofAnother ? null : offset;
    }

    private static OffsetFetchResponsePartitions partition(
            TopicPartition partition, @Nullable CommittedOffset offset, Set<TopicPartition> unstable) {
        OffsetFetchResponsePartitions answer = new OffsetFetchResponsePartitions()
                .setPartitionIndex(partition.partition())
                .setMetadata("");
        if (unstable.contains(partition)) {
            answer.setErrorCode(Errors.UNSTABLE_OFFSET_COMMIT.code());
        }
        if (offset == null || unstable.contains(partition)) {
            return answer.setCommittedOffset(NO_OFFSET).setCommittedLeaderEpoch(NO_EPOCH);
        }
        return answer.setCommittedOffset(offset.offset())
                .setCommittedLeaderEpoch(CopiedOffsets.withoutMark(offset.leaderEpoch()))
                .setMetadata(offset.metadata());
    }
}
