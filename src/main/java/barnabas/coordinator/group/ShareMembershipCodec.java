package barnabas.coordinator.group;

import barnabas.coordinator.VersionedValues;
import barnabas.group.ConsumerGroupRecord;
import barnabas.group.ConsumerGroupRecord.AssignmentComputed;
import barnabas.group.ConsumerGroupRecord.EpochBumped;
import barnabas.group.ConsumerGroupRecord.Forgotten;
import barnabas.group.ConsumerGroupRecord.Kind;
import barnabas.group.ConsumerGroupRecord.MemberReconciled;
import barnabas.group.ConsumerGroupRecord.MemberSubscribed;
import barnabas.group.ConsumerGroupRecord.MemberTargeted;
import barnabas.group.ConsumerMember;
import barnabas.group.CurrentAssignment;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.group.generated.CoordinatorRecordType;
import org.apache.kafka.coordinator.group.generated.ShareGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMemberKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMetadataValue;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the records about members of share groups in Kafka's format, the types 10 to 14 (rule Q5). They
 * lack the fields that such members never use. {@link GroupRecordCodec} shows the layout.
 */
final class ShareMembershipCodec {
    private static final short VERSION = 0;

    private ShareMembershipCodec() {}

    // Encoding

    static ByteBuffer key(ConsumerGroupRecord record) {
        String group = record.group();
        String member = ConsumerGroupRecordCodec.name(record);
        ApiMessage key = switch (ConsumerGroupRecordCodec.kind(record)) {
            case GROUP -> new ShareGroupMetadataKey().setGroupId(group);
            case MEMBER -> new ShareGroupMemberMetadataKey().setGroupId(group).setMemberId(member);
            case ASSIGNMENT -> new ShareGroupTargetAssignmentMetadataKey().setGroupId(group);
            case TARGET ->
                new ShareGroupTargetAssignmentMemberKey().setGroupId(group).setMemberId(member);
            case CURRENT ->
                new ShareGroupCurrentMemberAssignmentKey().setGroupId(group).setMemberId(member);
            case REGEX -> throw new IllegalStateException("share group=" + group + " has a regular expression");
        };
        return MessageUtil.toCoordinatorTypePrefixedByteBuffer(key);
    }

    static @Nullable ByteBuffer value(ConsumerGroupRecord record) {
        ApiMessage value = valueOf(record);
        return value == null ? null : MessageUtil.toVersionPrefixedByteBuffer(VERSION, value);
    }

    private static @Nullable ApiMessage valueOf(ConsumerGroupRecord record) {
        return switch (record) {
            case EpochBumped bumped ->
                new ShareGroupMetadataValue().setEpoch(bumped.epoch()).setMetadataHash(bumped.metadataHash());
            case MemberSubscribed subscribed -> {
                ConsumerMember member = subscribed.member();
                yield new ShareGroupMemberMetadataValue()
                        .setRackId(member.rackId())
                        .setClientId(member.clientId())
                        .setClientHost(member.clientHost())
                        .setSubscribedTopicNames(
                                member.topics().stream().sorted().toList());
            }
            case AssignmentComputed computed ->
                new ShareGroupTargetAssignmentMetadataValue()
                        .setAssignmentEpoch(computed.epoch())
                        .setAssignmentTimestamp(computed.atMs());
            case MemberTargeted targeted ->
                new ShareGroupTargetAssignmentMemberValue()
                        .setTopicPartitions(TopicIdPartition.byTopic(
                                targeted.partitions(),
                                (topic, numbers) -> new ShareGroupTargetAssignmentMemberValue.TopicPartition()
                                        .setTopicId(topic)
                                        .setPartitions(numbers)));
            case MemberReconciled reconciled -> {
                // The state stays 0, which means stable: such a member never waits for partitions, and revokes none.
                CurrentAssignment current = reconciled.assignment();
                yield new ShareGroupCurrentMemberAssignmentValue()
                        .setMemberEpoch(current.epoch())
                        .setPreviousMemberEpoch(current.previousEpoch())
                        .setAssignedPartitions(TopicIdPartition.byTopic(
                                current.assigned().keySet(),
                                (topic, numbers) -> new ShareGroupCurrentMemberAssignmentValue.TopicPartitions()
                                        .setTopicId(topic)
                                        .setPartitions(numbers)));
            }
            default -> null;
        };
    }

    // Decoding

    /** Null for a record of another type. The position of {@code key} must be behind the type. */
    static @Nullable ConsumerGroupRecord decode(short type, ByteBuffer key, @Nullable ByteBuffer value) {
        ByteBufferAccessor from = new ByteBufferAccessor(key);
        if (type == CoordinatorRecordType.SHARE_GROUP_METADATA.id()) {
            return epoch(new ShareGroupMetadataKey(from, VERSION).groupId(), value);
        } else if (type == CoordinatorRecordType.SHARE_GROUP_MEMBER_METADATA.id()) {
            return member(new ShareGroupMemberMetadataKey(from, VERSION), value);
        } else if (type == CoordinatorRecordType.SHARE_GROUP_TARGET_ASSIGNMENT_METADATA.id()) {
            return assignment(new ShareGroupTargetAssignmentMetadataKey(from, VERSION).groupId(), value);
        } else if (type == CoordinatorRecordType.SHARE_GROUP_TARGET_ASSIGNMENT_MEMBER.id()) {
            return target(new ShareGroupTargetAssignmentMemberKey(from, VERSION), value);
        } else if (type == CoordinatorRecordType.SHARE_GROUP_CURRENT_MEMBER_ASSIGNMENT.id()) {
            return current(new ShareGroupCurrentMemberAssignmentKey(from, VERSION), value);
        }
        return null;
    }

    private static ConsumerGroupRecord epoch(String group, @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return new Forgotten(group, Kind.GROUP, "");
        }
        ShareGroupMetadataValue value = VersionedValues.read(new ShareGroupMetadataValue(), bytes);
        return new EpochBumped(group, value.epoch(), value.metadataHash());
    }

    private static ConsumerGroupRecord member(ShareGroupMemberMetadataKey key, @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return new Forgotten(key.groupId(), Kind.MEMBER, key.memberId());
        }
        ShareGroupMemberMetadataValue value = VersionedValues.read(new ShareGroupMemberMetadataValue(), bytes);
        Set<String> topics = Set.copyOf(value.subscribedTopicNames());
        return new MemberSubscribed(
                key.groupId(),
                new ConsumerMember(
                        key.memberId(),
                        null,
                        value.rackId(),
                        value.clientId(),
                        value.clientHost(),
                        topics,
                        null,
                        0,
                        null,
                        null));
    }

    private static ConsumerGroupRecord assignment(String group, @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return new Forgotten(group, Kind.ASSIGNMENT, "");
        }
        ShareGroupTargetAssignmentMetadataValue value =
                VersionedValues.read(new ShareGroupTargetAssignmentMetadataValue(), bytes);
        return new AssignmentComputed(group, value.assignmentEpoch(), value.assignmentTimestamp());
    }

    private static ConsumerGroupRecord target(ShareGroupTargetAssignmentMemberKey key, @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return new Forgotten(key.groupId(), Kind.TARGET, key.memberId());
        }
        Set<TopicIdPartition> partitions = new HashSet<>();
        VersionedValues.read(new ShareGroupTargetAssignmentMemberValue(), bytes)
                .topicPartitions()
                .forEach(topic -> topic.partitions()
                        .forEach(number -> partitions.add(new TopicIdPartition(topic.topicId(), number))));
        return new MemberTargeted(key.groupId(), key.memberId(), partitions);
    }

    private static ConsumerGroupRecord current(ShareGroupCurrentMemberAssignmentKey key, @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return new Forgotten(key.groupId(), Kind.CURRENT, key.memberId());
        }
        ShareGroupCurrentMemberAssignmentValue value =
                VersionedValues.read(new ShareGroupCurrentMemberAssignmentValue(), bytes);
        // Only commits of offsets ask since which epoch a member has a partition.
        Map<TopicIdPartition, Integer> assigned = new HashMap<>();
        value.assignedPartitions()
                .forEach(topic -> topic.partitions()
                        .forEach(number ->
                                assigned.put(new TopicIdPartition(topic.topicId(), number), value.memberEpoch())));
        return new MemberReconciled(
                key.groupId(),
                key.memberId(),
                new CurrentAssignment(
                        value.memberEpoch(),
                        value.previousMemberEpoch(),
                        CurrentAssignment.State.STABLE,
                        assigned,
                        Map.of()));
    }
}
