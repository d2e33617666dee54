package barnabas.client.consume;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A member's side of the consumer group protocol (KIP-848). It composes the heartbeats and interprets the responses.
 * The coordinator says which partitions the member should own. The member releases the others, reports this, and takes
 * over those that are new. No clock, no I/O.
 *
 * <p>joining --response--> member; member --fenced, unknown member--> joining, without partitions; joining, member
 * --{@link #leave}--> leaving; any --refused--> refused.
 */
final class GroupMember {
    /** A partition, identified by the id of its topic. */
    record PartitionKey(Uuid topicId, int partition) {}

    /**
     * What follows from a response, in this order.
     *
     * @param lost to be released at once and without a commit, because other members may already own them
     * @param revoke to be released; {@link #onRevoked} reports that this is done
     * @param assign to be read from now on
     * @param heartbeatMs delay before the next heartbeat; 0 for none
     * @param refusal why the group rejects this member; null if it does not
     */
    record Step(
            Set<PartitionKey> lost,
            Set<PartitionKey> revoke,
            Set<PartitionKey> assign,
            int heartbeatMs,
            @Nullable Errors refusal) {
        static Step waiting(int heartbeatMs) {
            return new Step(Set.of(), Set.of(), Set.of(), heartbeatMs, null);
        }
    }

    /** What the member wants to read, and how. Either {@code topics} or {@code regex} is set. */
    record MemberConfig(
            String groupId,
            @Nullable String instanceId,
            @Nullable String rackId,
            int rebalanceTimeoutMs,
            @Nullable Set<String> topics,
            @Nullable String regex,
            @Nullable String assignor) {}

    private static final int JOIN_EPOCH = 0;
    private static final int LEAVE_EPOCH = -1;
    private static final int STATIC_LEAVE_EPOCH = -2;

    private final MemberConfig config;
    private final String memberId;
    private int epoch = JOIN_EPOCH;
    private Set<PartitionKey> owned = new HashSet<>();
    private final Set<PartitionKey> revoking = new HashSet<>();
    private Set<PartitionKey> target = Set.of();
    /** The partitions that the last heartbeat reported as owned. Null if the next one must contain everything. */
    private @Nullable Set<PartitionKey> reportedOwned;

    private int heartbeatMs = 1000;
    private boolean announced;

    /** @param memberId created by the member, which keeps it for its whole life */
    GroupMember(MemberConfig config, String memberId) {
        this.config = config;
        this.memberId = memberId;
    }

    String memberId() {
        return memberId;
    }

    int epoch() {
        return epoch;
    }

    /** Whether the coordinator may know this member. That begins with its first heartbeat, not with the response. */
    boolean mayBeKnown() {
        return announced;
    }

    /**
     * The next heartbeat. It contains only what has changed, or everything if the last heartbeat may have been lost.
     */
    ConsumerGroupHeartbeatRequestData heartbeat() {
        ConsumerGroupHeartbeatRequestData request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(config.groupId())
                .setMemberId(memberId)
                .setMemberEpoch(epoch)
                .setInstanceId(config.instanceId());
        if (epoch < 0) {
            return request;
        }
        announced = true;
        boolean all = reportedOwned == null || epoch == JOIN_EPOCH;
        if (all) {
            request.setRackId(config.rackId())
                    .setRebalanceTimeoutMs(config.rebalanceTimeoutMs())
                    .setServerAssignor(config.assignor());
            Set<String> topics = config.topics();
            request.setSubscribedTopicNames(topics == null ? null : new ArrayList<>(topics));
            request.setSubscribedTopicRegex(config.regex());
        }
        Set<PartitionKey> holds = epoch == JOIN_EPOCH ? Set.of() : owned;
        if (all || !holds.equals(reportedOwned)) {
            request.setTopicPartitions(topicPartitions(holds));
        }
        reportedOwned = Set.copyOf(holds);
        return request;
    }

    private static List<ConsumerGroupHeartbeatRequestData.TopicPartitions> topicPartitions(Set<PartitionKey> parts) {
        Map<Uuid, List<Integer>> byTopic = new HashMap<>();
        parts.forEach(part -> byTopic.computeIfAbsent(part.topicId(), any -> new ArrayList<>())
                .add(part.partition()));
        List<ConsumerGroupHeartbeatRequestData.TopicPartitions> all = new ArrayList<>();
        byTopic.forEach((id, partitions) -> all.add(new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                .setTopicId(id)
                .setPartitions(partitions)));
        return all;
    }

    /** Processes the response to a heartbeat. */
    Step on(ConsumerGroupHeartbeatResponseData response) {
        if (epoch < 0) {
            return Step.waiting(heartbeatMs);
        }
        Errors error = Errors.forCode(response.errorCode());
        return switch (error) {
            case NONE -> onAccepted(response);
            case FENCED_MEMBER_EPOCH, UNKNOWN_MEMBER_ID -> onFenced();
            case COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, REQUEST_TIMED_OUT -> {
                onHeartbeatLost();
                yield Step.waiting(heartbeatMs);
            }
            case UNRELEASED_INSTANCE_ID ->
                // The coordinator still takes the previous instance for alive. Its session will end.
                Step.waiting(heartbeatMs);
            default -> new Step(Set.copyOf(owned), Set.of(), Set.of(), heartbeatMs, error);
        };
    }

    private Step onAccepted(ConsumerGroupHeartbeatResponseData response) {
        epoch = response.memberEpoch();
        if (response.heartbeatIntervalMs() > 0) {
            heartbeatMs = response.heartbeatIntervalMs();
        }
        if (response.assignment() == null) {
            return Step.waiting(heartbeatMs);
        }
        target = new HashSet<>();
        for (TopicPartitions topic : response.assignment().topicPartitions()) {
            topic.partitions().forEach(partition -> target.add(new PartitionKey(topic.topicId(), partition)));
        }
        Set<PartitionKey> revoke = new HashSet<>(owned);
        revoke.removeAll(target);
        revoke.removeAll(revoking);
        revoking.addAll(revoke);
        Set<PartitionKey> assign = assignable();
        owned.addAll(assign);
        // The next heartbeat reports the new partitions at once, because the coordinator and other members may wait for
        // that.
        return new Step(Set.of(), revoke, assign, assign.isEmpty() ? heartbeatMs : 0, null);
    }

    private Set<PartitionKey> assignable() {
        Set<PartitionKey> assign = new HashSet<>(target);
        assign.removeAll(owned);
        return assign;
    }

    private Step onFenced() {
        Set<PartitionKey> lost = Set.copyOf(owned);
        epoch = JOIN_EPOCH;
        owned = new HashSet<>();
        revoking.clear();
        target = Set.of();
        reportedOwned = null;
        return new Step(lost, Set.of(), Set.of(), 0, null);
    }

    /**
     * The member has released revoked partitions. The next heartbeat is due at once, because other members wait for
     * them.
     */
    Step onRevoked(Set<PartitionKey> parts) {
        owned.removeAll(parts);
        revoking.removeAll(parts);
        // The coordinator may have assigned them to this member again.
        Set<PartitionKey> again = assignable();
        owned.addAll(again);
        return new Step(Set.of(), Set.of(), again, 0, null);
    }

    /** The last heartbeat may have been lost. The next one contains everything. */
    void onHeartbeatLost() {
        reportedOwned = null;
    }

    /**
     * The next heartbeat leaves the group. The group keeps the place of a static member for its next instance
     * (KIP-345).
     */
    void leave() {
        epoch = config.instanceId() == null ? LEAVE_EPOCH : STATIC_LEAVE_EPOCH;
    }
}
