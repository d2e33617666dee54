package barnabas.gateway.data;

import barnabas.access.Permissions;
import barnabas.broker.queue.Queues;
import barnabas.broker.queue.ShareReply;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.metadata.TopicImage;
import barnabas.metrics.Meters;
import barnabas.model.Outcome;
import barnabas.model.TopicIdPartition;
import barnabas.queue.Acknowledgement;
import barnabas.queue.ShareRequest;
import barnabas.queue.ShareResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** What ShareFetch and ShareAcknowledge have in common: the way to their group, and the leaders that they name. */
public final class ShareCalls {
    /** The length of a UUID as text. */
    private static final int MEMBER_ID_MAX = 36;

    /** Kafka's limit for all strings of older versions. Groups with longer names cannot exist. */
    private static final int GROUP_ID_MAX = Short.MAX_VALUE;

    /**
     * The fields that both requests have.
     *
     * @param fetch null for a ShareAcknowledge
     */
    record Call(
            @Nullable String group,
            @Nullable String member,
            int epoch,
            ShareRequest.@Nullable Fetch fetch,
            Map<TopicIdPartition, List<Acknowledgement.Batch>> acknowledgements,
            boolean mayRenew) {}

    private final Queues queues;
    private final PartitionLookup partitions;

    public ShareCalls(Queues queues, PartitionLookup partitions) {
        this.queues = queues;
        this.partitions = partitions;
    }

    /** @param encode gets the answer, and the batches of its partitions */
    <A extends ApiMessage> void handle(
            ApiKeys api,
            ApiRequest<?> request,
            Call call,
            Reply<A> reply,
            BiFunction<ShareResponse, Map<TopicIdPartition, ByteBuffer>, A> encode) {
        String group = Objects.requireNonNullElse(call.group(), "");
        String member = Objects.requireNonNullElse(call.member(), "");
        String fault = faultOf(group, member);
        if (fault != null) {
            reply.send(
                    encode.apply(ShareResponse.refused(0, Outcome.refused(Errors.INVALID_REQUEST, fault)), Map.of()));
            return;
        }
        long connection = request.session().number();
        Permissions may = request.permissions();
        ShareRequest share = new ShareRequest(
                member,
                may.client().principal().toString(),
                connection,
                call.epoch(),
                call.fetch(),
                call.acknowledgements(),
                call.mayRenew(),
                topic -> may.areUnlimited() || mayRead(api, may, topic));
        long ticket = queues.handle(group, share, new Encoding<>(reply, encode));
        if (call.epoch() == ShareRequest.OPENS) {
            reply.holdShareSession(end -> queues.disconnected(connection, end));
        }
        if (call.fetch() != null) {
            reply.onNext(() -> queues.stopWaiting(group, ticket));
            reply.onDisconnect(() -> queues.cancel(group, ticket, member));
        }
    }

    private static @Nullable String faultOf(String group, String member) {
        if (group.isEmpty() || group.length() > GROUP_ID_MAX) {
            return "The group id is missing or too long.";
        }
        return member.isEmpty() || member.length() > MEMBER_ID_MAX
                ? "The member id must have 1 to " + MEMBER_ID_MAX + " characters."
                : null;
    }

    /** An unknown topic gets another error. */
    private boolean mayRead(ApiKeys api, Permissions may, Uuid topicId) {
        TopicImage topic = partitions.image().topic(topicId);
        return topic == null || may.allow(api.name, AclOperation.READ, ResourceType.TOPIC, topic.name());
    }

    LeaderHints leaderHints() {
        return new LeaderHints(partitions);
    }

    /** Counts the records of a partition that are about to be sent. */
    void countRead(TopicIdPartition key, int bytes, Meters meters) {
        TopicImage topic = bytes == 0 ? null : partitions.image().topic(key.topicId());
        if (topic != null) {
            meters.topic(topic.name()).fetched(bytes);
            partitions.countRead(topic, key.partition(), bytes);
        }
    }

    private record Encoding<A extends ApiMessage>(
            Reply<A> reply, BiFunction<ShareResponse, Map<TopicIdPartition, ByteBuffer>, A> encode)
            implements ShareReply {
        @Override
        public int recordBytesAvailable() {
            return reply.recordBytesAvailable();
        }

        @Override
        public void send(ShareResponse response, Map<TopicIdPartition, ByteBuffer> batches) {
            reply.send(encode.apply(response, batches));
        }

        @Override
        public void fail(Throwable cause) {
            reply.fail(cause);
        }
    }
}
