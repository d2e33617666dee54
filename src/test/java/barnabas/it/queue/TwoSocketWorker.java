package barnabas.it.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.gateway.RawClient;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Like franz-go, it fetches on one connection and acknowledges on another. For one broker and one partition. */
final class TwoSocketWorker implements AutoCloseable {
    private static final int VERSION = 2;
    private static final byte RECORD_LIMIT = 1;

    private final String member = Uuid.randomUuid().toString();
    private final String group;
    private final Uuid topicId;
    private final RawClient fetches;
    private final RawClient others;
    private int memberEpoch;
    private int sessionEpoch;

    TwoSocketWorker(String bootstrap, TestQueue queue) throws Exception {
        int port = Integer.parseInt(bootstrap.substring(bootstrap.lastIndexOf(':') + 1));
        this.group = queue.name();
        this.topicId = TestQueue.got(
                        queue.admin().describeTopics(List.of(group)).allTopicNames())
                .get(group)
                .topicId();
        queue.offsets(); // Apache Kafka creates its coordinators when a client looks for one
        this.fetches = new RawClient(port);
        this.others = new RawClient(port);
        await().pollInSameThread().until(this::isAssigned);
    }

    private boolean isAssigned() {
        var request = new ShareGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setMemberEpoch(memberEpoch)
                .setSubscribedTopicNames(List.of(group));
        var response = others.send(ApiKeys.SHARE_GROUP_HEARTBEAT, 1, 0, request)
                .receive(1, 0, new ShareGroupHeartbeatResponseData());
        memberEpoch = response.memberEpoch();
        return response.assignment() != null
                && !response.assignment().topicPartitions().isEmpty();
    }

    /** The offsets that one fetch has locked. */
    List<Long> fetch(int records) {
        var request = new ShareFetchRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setShareSessionEpoch(sessionEpoch++)
                .setShareAcquireMode(RECORD_LIMIT)
                .setMaxRecords(records)
                .setBatchSize(records)
                .setMinBytes(1)
                .setMaxWaitMs(100);
        FetchTopic topic = new FetchTopic().setTopicId(topicId);
        topic.partitions().add(new FetchPartition());
        request.topics().add(topic);
        var response = fetches.send(ApiKeys.SHARE_FETCH, VERSION, 0, request)
                .receive(VERSION, 0, new ShareFetchResponseData());
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.NONE);
        return response.responses().stream()
                .flatMap(each -> each.partitions().stream())
                .flatMap(partition -> partition.acquiredRecords().stream())
                .flatMap(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                        .boxed())
                .toList();
    }

    /** Fetches until it gets records. */
    List<Long> take(int records) {
        return await().pollInSameThread().until(() -> fetch(records), offsets -> !offsets.isEmpty());
    }

    /** Accepts consecutive offsets, and returns the error of the request or else of the partition. */
    Errors accept(List<Long> offsets) {
        var request = new ShareAcknowledgeRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setShareSessionEpoch(sessionEpoch++);
        AcknowledgementBatch range = new AcknowledgementBatch()
                .setFirstOffset(offsets.get(0))
                .setLastOffset(offsets.getLast())
                .setAcknowledgeTypes(List.of(AcknowledgeType.ACCEPT.id));
        AcknowledgeTopic topic = new AcknowledgeTopic().setTopicId(topicId);
        topic.partitions().add(new AcknowledgePartition().setAcknowledgementBatches(List.of(range)));
        request.topics().add(topic);
        var response = others.send(ApiKeys.SHARE_ACKNOWLEDGE, VERSION, 0, request)
                .receive(VERSION, 0, new ShareAcknowledgeResponseData());
        return Errors.forCode(
                response.errorCode() != 0
                        ? response.errorCode()
                        : response.responses().find(topicId).partitions().get(0).errorCode());
    }

    @Override
    public void close() {
        fetches.close();
        others.close();
    }
}
