package barnabas.gateway.data;

import barnabas.broker.Leaders.Leader;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.metadata.BrokerImage;
import barnabas.model.Outcome;
import barnabas.model.TopicIdPartition;
import barnabas.queue.Acknowledgement;
import barnabas.queue.ShareResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.PartitionData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;

/** Answers ShareAcknowledge when its acknowledgements are saved (rule Q17). */
public final class ShareAcknowledgeHandler
        implements ApiHandler<ShareAcknowledgeRequestData, ShareAcknowledgeResponseData> {
    private final ShareCalls calls;

    public ShareAcknowledgeHandler(ShareCalls calls) {
        this.calls = calls;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.SHARE_ACKNOWLEDGE;
    }

    @Override
    public void handle(ApiRequest<ShareAcknowledgeRequestData> request, Reply<ShareAcknowledgeResponseData> reply) {
        ShareAcknowledgeRequestData body = request.body();
        Map<TopicIdPartition, List<Acknowledgement.Batch>> acknowledgements = new LinkedHashMap<>();
        for (AcknowledgeTopic topic : body.topics()) {
            for (AcknowledgePartition partition : topic.partitions()) {
                TopicIdPartition key = new TopicIdPartition(topic.topicId(), partition.partitionIndex());
                List<Acknowledgement.Batch> batches = acknowledgements.computeIfAbsent(key, first -> new ArrayList<>());
                partition
                        .acknowledgementBatches()
                        .forEach(batch -> batches.add(new Acknowledgement.Batch(
                                batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes())));
            }
        }
        String listener = request.listener();
        calls.handle(
                api(),
                request,
                new ShareCalls.Call(
                        body.groupId(),
                        body.memberId(),
                        body.shareSessionEpoch(),
                        null,
                        acknowledgements,
                        body.isRenewAck()),
                reply,
                (response, batches) -> encode(response, listener));
    }

    private ShareAcknowledgeResponseData encode(ShareResponse response, String listener) {
        ShareAcknowledgeResponseData data = new ShareAcknowledgeResponseData()
                .setErrorCode(response.outcome().error().code())
                .setErrorMessage(response.outcome().message())
                .setAcquisitionLockTimeoutMs((int) response.lockMs());
        LeaderHints hints = calls.leaderHints();
        response.partitions().forEach((key, result) -> {
            ShareAcknowledgeTopicResponse topic = data.responses().find(key.topicId());
            if (topic == null) {
                topic = new ShareAcknowledgeTopicResponse().setTopicId(key.topicId());
                data.responses().add(topic);
            }
            topic.partitions().add(encode(key, result.acknowledged(), hints));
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

    private static PartitionData encode(TopicIdPartition key, Outcome outcome, LeaderHints hints) {
        PartitionData data = new PartitionData()
                .setPartitionIndex(key.partition())
                .setErrorCode(outcome.error().code())
                .setErrorMessage(outcome.message());
        Leader leader = hints.leaderAfter(outcome.error(), key);
        data.currentLeader()
                .setLeaderId(leader == null ? -1 : leader.broker().value())
                .setLeaderEpoch(leader == null ? -1 : leader.epoch());
        return data;
    }
}
