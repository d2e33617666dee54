package barnabas.gateway.data;

import barnabas.broker.Leaders.Leader;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.metadata.BrokerImage;
import barnabas.metrics.Meters;
import barnabas.model.LastDeliveryHint;
import barnabas.model.TopicIdPartition;
import barnabas.queue.Acknowledgement;
import barnabas.queue.ShareRequest;
import barnabas.queue.ShareResponse;
import barnabas.quota.Usage;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.message.ShareFetchResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;

/** Answers ShareFetch: applies its acknowledgements, and locks records for the member of a share group (KIP-932). */
public final class ShareFetchHandler implements ApiHandler<ShareFetchRequestData, ShareFetchResponseData> {
    /** The acquire mode in which {@code MaxRecords} is strict (KIP-1206). */
    private static final byte RECORD_LIMIT = 1;

    /** The longest wait, even if the client allows more, because a waiting fetch holds memory. */
    private static final int WAIT_MAX_MS = 30_000;

    /** A fetch that has no room for records waits this long, so that the client does not spin. */
    private static final int NO_ROOM_WAIT_MS = 100;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final ShareCalls calls;
    private final Meters meters;
    private final FetchQuota quota;

    public ShareFetchHandler(ShareCalls calls, Meters meters, Usage usage) {
        this.calls = calls;
        this.meters = meters;
        this.quota = new FetchQuota(usage);
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.SHARE_FETCH;
    }

    @Override
    public void handle(ApiRequest<ShareFetchRequestData> request, Reply<ShareFetchResponseData> reply) {
        ShareFetchRequestData body = request.body();
        List<TopicIdPartition> added = new ArrayList<>();
        Map<TopicIdPartition, List<Acknowledgement.Batch>> acknowledgements = new LinkedHashMap<>();
        for (FetchTopic topic : body.topics()) {
            for (FetchPartition partition : topic.partitions()) {
                TopicIdPartition key = new TopicIdPartition(topic.topicId(), partition.partitionIndex());
                added.add(key);
                partition
                        .acknowledgementBatches()
                        .forEach(batch -> acknowledgements
                                .computeIfAbsent(key, first -> new ArrayList<>())
                                .add(new Acknowledgement.Batch(
                                        batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes())));
            }
        }
        int throttleMs = quota.throttleMs(request);
        ShareRequest.Fetch fetch = fetch(request, added, throttleMs > 0, reply.recordBytesAvailable() > 0);
        String listener = request.listener();
        boolean wantsHints = LastDeliveryHint.in(body) != LastDeliveryHint.NONE;
        calls.handle(
                api(),
                request,
                new ShareCalls.Call(
                        body.groupId(),
                        body.memberId(),
                        body.shareSessionEpoch(),
                        fetch,
                        acknowledgements,
                        body.isRenewAck()),
                reply,
                (response, batches) -> {
                    ShareFetchResponseData data =
                            encode(response, batches, listener).setThrottleTimeMs(throttleMs);
                    return wantsHints ? response.hint().addTo(data) : data;
                });
    }

    /** A lock must not run out before its record is sent (rule Q4). A renewal returns no records (rule Q16). */
    private ShareRequest.Fetch fetch(
            ApiRequest<ShareFetchRequestData> request,
            List<TopicIdPartition> added,
            boolean throttled,
            boolean hasRoom) {
        ShareFetchRequestData body = request.body();
        boolean wantsRecords = !throttled && !body.isRenewAck();
        List<TopicIdPartition> forgotten = new ArrayList<>();
        body.forgottenTopicsData()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> forgotten.add(new TopicIdPartition(topic.topicId(), partition))));
        return new ShareRequest.Fetch(
                added,
                forgotten,
                wantsRecords && hasRoom ? Math.max(0, body.maxRecords()) : 0,
                quota.limit(request, Math.max(0, body.maxBytes())),
                wantsRecords ? Math.min(body.maxWaitMs(), hasRoom ? WAIT_MAX_MS : NO_ROOM_WAIT_MS) : 0,
                body.shareAcquireMode() != RECORD_LIMIT,
                LastDeliveryHint.in(body));
    }

    private ShareFetchResponseData encode(
            ShareResponse response, Map<TopicIdPartition, ByteBuffer> batches, String listener) {
        ShareFetchResponseData data = new ShareFetchResponseData()
                .setErrorCode(response.outcome().error().code())
                .setErrorMessage(response.outcome().message())
                .setAcquisitionLockTimeoutMs((int) response.lockMs());
        LeaderHints hints = calls.leaderHints();
        response.partitions().forEach((key, result) -> {
            ShareFetchableTopicResponse topic = data.responses().find(key.topicId());
            if (topic == null) {
                topic = new ShareFetchableTopicResponse().setTopicId(key.topicId());
                data.responses().add(topic);
            }
            ByteBuffer bytes = result.delivered().isEmpty() ? NOTHING : Objects.requireNonNull(batches.get(key));
            calls.countRead(key, bytes.remaining(), meters);
            topic.partitions().add(encode(key, result, bytes, hints));
        });
        for (BrokerImage broker : hints.endpoints()) {
            BrokerImage.Place address = broker.address(listener);
            data.nodeEndpoints()
                    .add(new NodeEndpoint()
                            .setNodeId(broker.id().value())
                            .setHost(address.host())
                            .setPort(address.port())
                            .setRack(broker.rack()));
        }
        return data;
    }

    private static PartitionData encode(
            TopicIdPartition key, ShareResponse.Partition result, ByteBuffer batches, LeaderHints hints) {
        PartitionData data = new PartitionData()
                .setPartitionIndex(key.partition())
                .setErrorCode(result.error().code())
                .setAcknowledgeErrorCode(result.acknowledged().error().code())
                .setAcknowledgeErrorMessage(result.acknowledged().message())
                .setRecords(RecordBatches.asRecords(batches));
        result.delivered()
                .forEach(range -> data.acquiredRecords()
                        .add(new AcquiredRecords()
                                .setFirstOffset(range.first())
                                .setLastOffset(range.last())
                                .setDeliveryCount((short) range.deliveryCount())));
        Leader leader = hints.leaderAfter(result.error(), key);
        data.currentLeader()
                .setLeaderId(leader == null ? -1 : leader.broker().value())
                .setLeaderEpoch(leader == null ? -1 : leader.epoch());
        return data;
    }
}
