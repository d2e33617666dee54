package barnabas.coordinator.group;

import barnabas.coordinator.Origin;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.group.GroupRequest;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Reports the refused requests of members and administrators as events: fenced and unknown members, session timeouts
 * that are not allowed, commits of an old generation. It does not report errors that belong to every rebalance, or that
 * only say that another broker is the coordinator now.
 */
public final class GroupRefusals {
    private static final Set<Errors> EXPECTED = EnumSet.of(
            Errors.NONE,
            Errors.MEMBER_ID_REQUIRED,
            Errors.REBALANCE_IN_PROGRESS,
            Errors.NOT_COORDINATOR,
            Errors.COORDINATOR_NOT_AVAILABLE,
            Errors.COORDINATOR_LOAD_IN_PROGRESS);

    private final Events events;

    GroupRefusals(Events events) {
        this.events = events;
    }

    /** @param answer the response. {@link GroupRequest} names its class */
    void report(GroupRequest request, Origin from, Message answer, long nowMs) {
        String name = name(request);
        Errors error = name == null ? Errors.NONE : error(answer);
        if (name != null && !EXPECTED.contains(error)) {
            events.emit(Event.of(EventKind.REQUEST_REFUSED, nowMs, error.name() + ": " + error.message())
                    .ofGroup(request.group())
                    .with("request", name)
                    .with("clientId", from.clientId())
                    .with("clientHost", from.clientHost()));
        }
    }

    /** Kafka's name of the request. Null for requests that only read, and for those that no client sends. */
    private static @Nullable String name(GroupRequest request) {
        if (request instanceof GroupRequest.Heartbeat) {
            return "Heartbeat";
        }
        if (request instanceof GroupRequest.ConsumerHeartbeat) {
            return request.isForShareGroup() ? "ShareGroupHeartbeat" : "ConsumerGroupHeartbeat";
        }
        if (request instanceof GroupRequest.AlterShareOffsets) {
            return "AlterShareGroupOffsets";
        }
        if (request instanceof GroupRequest.DeleteShareOffsets) {
            return "DeleteShareGroupOffsets";
        }
        if (request instanceof GroupRequest.CommitOffsets) {
            return "OffsetCommit";
        }
        if (request instanceof GroupRequest.CommitTransactionalOffsets) {
            return "TxnOffsetCommit";
        }
        if (request instanceof GroupRequest.Join) {
            return "JoinGroup";
        }
        if (request instanceof GroupRequest.Sync) {
            return "SyncGroup";
        }
        if (request instanceof GroupRequest.Leave) {
            return "LeaveGroup";
        }
        if (request instanceof GroupRequest.DeleteOffsets) {
            return "OffsetDelete";
        }
        return request instanceof GroupRequest.Delete ? "DeleteGroups" : null;
    }

    /** The error of the response as a whole, or of its first part that has one. NONE for requests that only read. */
    public static Errors error(Message answer) {
        if (answer instanceof HeartbeatResponseData heartbeat) {
            return Errors.forCode(heartbeat.errorCode());
        }
        if (answer instanceof ConsumerGroupHeartbeatResponseData heartbeat) {
            return Errors.forCode(heartbeat.errorCode());
        }
        if (answer instanceof OffsetCommitResponseData commit) {
            return first(commit.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .map(OffsetCommitResponsePartition::errorCode));
        }
        if (answer instanceof TxnOffsetCommitResponseData commit) {
            return first(commit.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .map(TxnOffsetCommitResponsePartition::errorCode));
        }
        if (answer instanceof JoinGroupResponseData join) {
            return Errors.forCode(join.errorCode());
        }
        if (answer instanceof SyncGroupResponseData sync) {
            return Errors.forCode(sync.errorCode());
        }
        if (answer instanceof LeaveGroupResponseData leave) {
            return first(Stream.concat(
                    leave.members().stream().map(MemberResponse::errorCode), Stream.of(leave.errorCode())));
        }
        if (answer instanceof OffsetDeleteResponseData delete) {
            return first(Stream.concat(
                    Stream.of(delete.errorCode()),
                    delete.topics().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .map(OffsetDeleteResponsePartition::errorCode)));
        }
        if (answer instanceof AlterShareGroupOffsetsResponseData alter) {
            return first(Stream.concat(
                    Stream.of(alter.errorCode()),
                    alter.responses().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .map(AlterShareGroupOffsetsResponsePartition::errorCode)));
        }
        if (answer instanceof DeleteShareGroupOffsetsResponseData delete) {
            return first(Stream.concat(
                    Stream.of(delete.errorCode()),
                    delete.responses().stream().map(DeleteShareGroupOffsetsResponseTopic::errorCode)));
        }
        return answer instanceof DeletableGroupResult delete ? Errors.forCode(delete.errorCode()) : Errors.NONE;
    }

    private static Errors first(Stream<Short> codes) {
        return codes.map(Errors::forCode)
                .filter(error -> error != Errors.NONE)
                .findFirst()
                .orElse(Errors.NONE);
    }
}
