package barnabas.gateway.data;

import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.metadata.MetadataImage;
import barnabas.partition.OffsetAndTimestamp;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Answers ListOffsets: the earliest offset, the latest, the one for a timestamp, or the one with the highest timestamp.
 */
public final class ListOffsetsHandler implements ApiHandler<ListOffsetsRequestData, ListOffsetsResponseData> {
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;
    private static final short MAX_TIMESTAMP_SINCE = 7;
    private static final short EARLIEST_LOCAL_SINCE = 8;
    private static final short LATEST_TIERED_SINCE = 9;
    private static final short EARLIEST_PENDING_UPLOAD_SINCE = 11;
    private static final short LEADER_EPOCH_SINCE = 4;
    private static final short OFFSET_NOT_AVAILABLE_SINCE = 5;

    private final PartitionLookup partitions;

    public ListOffsetsHandler(PartitionLookup partitions) {
        this.partitions = partitions;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.LIST_OFFSETS;
    }

    @Override
    public void handle(ApiRequest<ListOffsetsRequestData> request, Reply<ListOffsetsResponseData> reply) {
        MetadataImage image = partitions.image();
        IsolationLevel isolation = request.body().isolationLevel() == IsolationLevel.READ_COMMITTED.id()
                ? IsolationLevel.READ_COMMITTED
                : IsolationLevel.READ_UNCOMMITTED;
        List<ListOffsetsTopicResponse> topics =
                new ArrayList<>(request.body().topics().size());
        ResponseCollector collector =
                new ResponseCollector(() -> reply.send(new ListOffsetsResponseData().setTopics(topics)));
        for (ListOffsetsTopic topic : request.body().topics()) {
            List<ListOffsetsPartitionResponse> results =
                    new ArrayList<>(topic.partitions().size());
            for (ListOffsetsPartition partition : topic.partitions()) {
                ListOffsetsPartitionResponse result =
                        new ListOffsetsPartitionResponse().setPartitionIndex(partition.partitionIndex());
                results.add(result);
                PartitionLookup.Found found = partitions.find(image, topic.name(), partition.partitionIndex());
                list(request.version(), partition, isolation, found, result, collector);
            }
            topics.add(new ListOffsetsTopicResponse().setName(topic.name()).setPartitions(results));
        }
        collector.seal();
    }

    private static void list(
            short version,
            ListOffsetsPartition partition,
            IsolationLevel isolation,
            PartitionLookup.Found found,
            ListOffsetsPartitionResponse result,
            ResponseCollector collector) {
        if (!isSupported(version, partition.timestamp())) {
            fill(version, result, OffsetAndTimestamp.refused(Errors.UNSUPPORTED_VERSION));
        } else if (found.replica() == null) {
            fill(version, result, OffsetAndTimestamp.refused(found.error()));
        } else {
            collector.collect(
                    found.replica().listOffset(partition.timestamp(), partition.currentLeaderEpoch(), isolation),
                    (offset, failure) -> fill(
                            version,
                            result,
                            offset == null ? OffsetAndTimestamp.refused(Errors.UNKNOWN_SERVER_ERROR) : offset));
        }
    }

    /**
     * Whether a version knows a timestamp. Negative timestamps stand for special offsets, and each was added in some
     * version.
     */
    private static boolean isSupported(short version, long timestamp) {
        if (timestamp == MAX_TIMESTAMP) {
            return version >= MAX_TIMESTAMP_SINCE;
        }
        if (timestamp == EARLIEST_LOCAL) {
            return version >= EARLIEST_LOCAL_SINCE;
        }
        if (isTiered(timestamp)) {
            return version >= (timestamp == LATEST_TIERED ? LATEST_TIERED_SINCE : EARLIEST_PENDING_UPLOAD_SINCE);
        }
        return timestamp > EARLIEST_LOCAL;
    }

    private static boolean isTiered(long timestamp) {
        return timestamp == LATEST_TIERED || timestamp == EARLIEST_PENDING_UPLOAD;
    }

    private static void fill(short version, ListOffsetsPartitionResponse result, OffsetAndTimestamp offset) {
        Errors error = offset.error() == Errors.OFFSET_NOT_AVAILABLE && version < OFFSET_NOT_AVAILABLE_SINCE
                ? Errors.LEADER_NOT_AVAILABLE
                : offset.error();
        result.setErrorCode(error.code()).setOffset(offset.offset()).setTimestamp(offset.timestamp());
        if (version >= LEADER_EPOCH_SINCE) {
            result.setLeaderEpoch(offset.leaderEpoch());
        }
    }
}
