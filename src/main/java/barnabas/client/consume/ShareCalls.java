package barnabas.client.consume;

import barnabas.records.KafkaClients;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchRequestData.ForgottenTopic;

/** Builds the requests of one member's share sessions. */
record ShareCalls(String groupId, String memberId) {
    /** The first version with a record limit (KIP-1206) and renewals (KIP-1222). */
    static final int VERSION = 2;

    private static final byte RECORD_LIMIT = 1;
    private static final byte GAP = 0;

    /** Names only what differs between the partitions that the session has and those that it should have. */
    ShareFetchRequestData fetch(int epoch, Set<TopicIdPartition> had, Set<TopicIdPartition> wanted, int records) {
        ShareFetchRequestData request = new ShareFetchRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setShareSessionEpoch(epoch)
                .setShareAcquireMode(RECORD_LIMIT)
                .setMinBytes(1)
                .setMaxRecords(records)
                .setBatchSize(records);
        difference(wanted, had).forEach((id, partitions) -> {
            FetchTopic topic = new FetchTopic().setTopicId(id);
            partitions.forEach(
                    index -> KafkaClients.add(topic.partitions(), new FetchPartition().setPartitionIndex(index)));
            KafkaClients.add(request.topics(), topic);
        });
        difference(had, wanted)
                .forEach((id, partitions) -> request.forgottenTopicsData()
                        .add(new ForgottenTopic().setTopicId(id).setPartitions(partitions)));
        return request;
    }

    private static Map<Uuid, List<Integer>> difference(Set<TopicIdPartition> all, Set<TopicIdPartition> without) {
        return all.stream()
                .filter(partition -> !without.contains(partition))
                .collect(Collectors.groupingBy(
                        TopicIdPartition::topicId,
                        Collectors.mapping(TopicIdPartition::partition, Collectors.toList())));
    }

    /** @param locks of each partition, in the order of their offsets */
    ShareAcknowledgeRequestData acknowledge(int epoch, Map<TopicIdPartition, List<RecordLock>> locks, boolean renew) {
        ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setShareSessionEpoch(epoch)
                .setIsRenewAck(renew);
        locks.forEach((partition, some) -> {
            AcknowledgeTopic topic = request.topics().find(partition.topicId());
            if (topic == null) {
                topic = new AcknowledgeTopic().setTopicId(partition.topicId());
                KafkaClients.add(request.topics(), topic);
            }
            KafkaClients.add(
                    topic.partitions(),
                    new AcknowledgePartition()
                            .setPartitionIndex(partition.partition())
                            .setAcknowledgementBatches(ranges(some, renew)));
        });
        return request;
    }

    private static List<AcknowledgementBatch> ranges(List<RecordLock> locks, boolean renew) {
        List<AcknowledgementBatch> ranges = new ArrayList<>();
        AcknowledgementBatch last = null;
        for (RecordLock lock : locks) {
            AcknowledgeType type = renew ? AcknowledgeType.RENEW : lock.type;
            List<Byte> types = List.of(type == null ? GAP : type.id);
            if (last == null
                    || last.lastOffset() + 1 != lock.offset()
                    || !last.acknowledgeTypes().equals(types)) {
                last = new AcknowledgementBatch().setFirstOffset(lock.offset()).setAcknowledgeTypes(types);
                ranges.add(last);
            }
            last.setLastOffset(lock.lastOffset());
        }
        return ranges;
    }
}
