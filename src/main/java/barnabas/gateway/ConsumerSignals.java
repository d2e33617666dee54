package barnabas.gateway;

import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The responses that make consumers look for the new leaders after a loss (rule C9). Each kind of consumer reacts to
 * another one, and only those that are tested with a signal get it.
 *
 * @param told the number of the last loss that the consumer knows of
 */
record ConsumerSignals(Losses losses, long told) {

    private static final short FETCH_BY_TOPIC_ID_SINCE = 13;
    private static final int WITHOUT_FETCH_SESSION = -1;
    private static final ByteBuffer NO_RECORDS = ByteBuffer.allocate(0);

    /** The response in place of records; null if this consumer gets no signal. */
    @Nullable FetchResponseData responseTo(ApiRequest<?> request, FetchRequestData fetch) {
        if (request.isFromJavaClient() && request.version() >= FETCH_BY_TOPIC_ID_SINCE) {
            return new FetchResponseData().setErrorCode(Errors.FETCH_SESSION_TOPIC_ID_ERROR.code());
        }
        if (!ApiRequest.LIBRDKAFKA.contains(request.software()) || fetch.sessionEpoch() != WITHOUT_FETCH_SESSION) {
            return null;
        }
        // librdkafka pauses the partition for half a second, so the consumers of other topics are left alone.
        return fetch.topics().stream()
                .filter(topic -> !topic.partitions().isEmpty())
                .filter(topic -> losses.hasMovedAfter(told, topic.topicId(), topic.topic()))
                .findFirst()
                .map(ConsumerSignals::refuseFirstPartition)
                .orElse(null);
    }

    private static FetchResponseData refuseFirstPartition(FetchRequestData.FetchTopic topic) {
        FetchResponseData.PartitionData refused = new FetchResponseData.PartitionData()
                .setPartitionIndex(topic.partitions().get(0).partition())
                .setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code())
                .setHighWatermark(-1)
                .setRecords(RecordBatches.asRecords(NO_RECORDS));
        return new FetchResponseData()
                .setResponses(List.of(new FetchableTopicResponse()
                        .setTopic(topic.topic())
                        .setTopicId(topic.topicId())
                        .setPartitions(List.of(refused))));
    }

    /**
     * Adds the new leaders of the response's topics (KIP-951). An error for the whole request would end the share
     * session.
     *
     * @return whether there were any
     */
    boolean addNewLeaders(ShareFetchResponseData response) {
        boolean hasAdded = false;
        for (ShareFetchableTopicResponse topic : response.responses()) {
            // A partition without an error shows that the consumer may read the topic.
            if (topic.partitions().stream().anyMatch(each -> each.errorCode() == Errors.NONE.code())) {
                Set<Integer> named = new HashSet<>();
                topic.partitions().forEach(each -> named.add(each.partitionIndex()));
                for (Losses.Moved moved :
                        losses.movedAfter(told, topic.topicId(), "").toList()) {
                    if (named.add(moved.partition().partition())) {
                        topic.partitions().add(referToLeader(moved));
                        hasAdded = true;
                    }
                }
            }
        }
        return hasAdded;
    }

    private static ShareFetchResponseData.PartitionData referToLeader(Losses.Moved moved) {
        ShareFetchResponseData.PartitionData refused = new ShareFetchResponseData.PartitionData()
                .setPartitionIndex(moved.partition().partition())
                .setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code())
                .setRecords(RecordBatches.asRecords(NO_RECORDS));
        refused.currentLeader()
                .setLeaderId(moved.leader().broker().value())
                .setLeaderEpoch(moved.leader().epoch());
        return refused;
    }
}
