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
import barnabas.group.ConsumerGroupRecord.RegexResolved;
import barnabas.group.ConsumerMember;
import barnabas.group.ConsumerMember.ClassicPart;
import barnabas.group.ConsumerMember.Protocol;
import barnabas.group.CurrentAssignment;
import barnabas.group.CurrentAssignment.State;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataValue.ClassicMemberMetadata;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataValue.ClassicProtocol;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupRegularExpressionKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupRegularExpressionValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMemberKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMetadataValue;
import org.apache.kafka.coordinator.group.generated.CoordinatorRecordType;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the records of consumer groups in Kafka's format (KIP-848). {@link GroupRecordCodec} shows the
 * layout.
 */
final class ConsumerGroupRecordCodec {
    private static final short VALUE_VERSION = 0;

    /** Kafka's numbers for the states of a member. */
    private static final byte STABLE = 1;

    private static final byte UNREVOKED = 2;
    private static final byte UNRELEASED = 3;

    private ConsumerGroupRecordCodec() {}

    // Encoding

    static ByteBuffer key(ConsumerGroupRecord record) {
        return MessageUtil.toCoordinatorTypePrefixedByteBuffer(keyOf(record.group(), kind(record), name(record)));
    }

    static Kind kind(ConsumerGroupRecord record) {
        return switch (record) {
            case EpochBumped _ -> Kind.GROUP;
            case MemberSubscribed _ -> Kind.MEMBER;
            case AssignmentComputed _ -> Kind.ASSIGNMENT;
            case MemberTargeted _ -> Kind.TARGET;
            case MemberReconciled _ -> Kind.CURRENT;
            case RegexResolved _ -> Kind.REGEX;
            case Forgotten forgotten -> forgotten.kind();
        };
    }

    /** The member or the regular expression in the key. Empty if there is none. */
    static String name(ConsumerGroupRecord record) {
        return switch (record) {
            case MemberSubscribed subscribed -> subscribed.member().id();
            case MemberTargeted targeted -> targeted.memberId();
            case MemberReconciled reconciled -> reconciled.memberId();
            case RegexResolved resolved -> resolved.regex();
            case Forgotten forgotten -> forgotten.key();
            default -> "";
        };
    }

    private static ApiMessage keyOf(String group, Kind kind, String name) {
        return switch (kind) {
            case GROUP -> new ConsumerGroupMetadataKey().setGroupId(group);
            case MEMBER ->
                new ConsumerGroupMemberMetadataKey().setGroupId(group).setMemberId(name);
            case ASSIGNMENT -> new ConsumerGroupTargetAssignmentMetadataKey().setGroupId(group);
            case TARGET ->
                new ConsumerGroupTargetAssignmentMemberKey().setGroupId(group).setMemberId(name);
            case CURRENT ->
                new ConsumerGroupCurrentMemberAssignmentKey().setGroupId(group).setMemberId(name);
            case REGEX ->
                new ConsumerGroupRegularExpressionKey().setGroupId(group).setRegularExpression(name);
        };
    }

    static @Nullable ByteBuffer value(ConsumerGroupRecord record) {
        ApiMessage value = valueOf(record);
        return value == null ? null : MessageUtil.toVersionPrefixedByteBuffer(VALUE_VERSION, value);
    }

    private static @Nullable ApiMessage valueOf(ConsumerGroupRecord record) {
        return switch (record) {
            case EpochBumped bumped ->
                new ConsumerGroupMetadataValue().setEpoch(bumped.epoch()).setMetadataHash(bumped.metadataHash());
            case MemberSubscribed subscribed -> valueOf(subscribed.member());
            case AssignmentComputed computed ->
                new ConsumerGroupTargetAssignmentMetadataValue()
                        .setAssignmentEpoch(computed.epoch())
                        .setAssignmentTimestamp(computed.atMs());
            case MemberTargeted targeted ->
                new ConsumerGroupTargetAssignmentMemberValue()
                        .setTopicPartitions(TopicIdPartition.byTopic(
                                targeted.partitions(),
                                (topic, numbers) -> new ConsumerGroupTargetAssignmentMemberValue.TopicPartition()
                                        .setTopicId(topic)
                                        .setPartitions(numbers)));
            case MemberReconciled reconciled -> valueOf(reconciled.assignment());
            case RegexResolved resolved ->
                new ConsumerGroupRegularExpressionValue()
                        .setTopics(resolved.topics().stream().sorted().toList())
                        .setTimestamp(resolved.atMs());
            default -> null;
        };
    }

    private static ApiMessage valueOf(ConsumerMember member) {
        ConsumerGroupMemberMetadataValue value = new ConsumerGroupMemberMetadataValue()
                .setInstanceId(member.instanceId())
                .setRackId(member.rackId())
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setSubscribedTopicNames(member.topics().stream().sorted().toList())
                .setSubscribedTopicRegex(member.regex())
                .setRebalanceTimeoutMs(member.rebalanceTimeoutMs())
                .setServerAssignor(member.assignor())
                // The constructor of the generated class sets a value here, although the field's default is null.
                .setClassicMemberMetadata(null);
        ClassicPart classic = member.classic();
        return classic == null
                ? value
                : value.setClassicMemberMetadata(new ClassicMemberMetadata()
                        .setSessionTimeoutMs(classic.sessionTimeoutMs())
                        .setSupportedProtocols(classic.protocols().stream()
                                .map(protocol -> new ClassicProtocol()
                                        .setName(protocol.name())
                                        .setMetadata(Utils.toArray(protocol.metadata())))
                                .toList()));
    }

    private static ApiMessage valueOf(CurrentAssignment current) {
        return new ConsumerGroupCurrentMemberAssignmentValue()
                .setMemberEpoch(current.epoch())
                .setPreviousMemberEpoch(current.previousEpoch())
                .setState(
                        switch (current.state()) {
                            case STABLE -> STABLE;
                            case UNREVOKED_PARTITIONS -> UNREVOKED;
                            case UNRELEASED_PARTITIONS -> UNRELEASED;
                        })
                .setAssignedPartitions(withEpochs(current.assigned()))
                .setPartitionsPendingRevocation(withEpochs(current.revoking()));
    }

    private static List<TopicPartitions> withEpochs(Map<TopicIdPartition, Integer> partitions) {
        return TopicIdPartition.byTopic(
                partitions.keySet(),
                (topic, numbers) -> new TopicPartitions()
                        .setTopicId(topic)
                        .setPartitions(numbers)
                        .setAssignmentEpochs(numbers.stream()
                                .map(number ->
                                        Objects.requireNonNull(partitions.get(new TopicIdPartition(topic, number))))
                                .toList()));
    }

    // Decoding

    /**
     * Null for a record of another type. The position of {@code key} must be behind the type. The generated readers
     * throw RuntimeException itself.
     */
    static @Nullable ConsumerGroupRecord decode(short type, ByteBuffer key, @Nullable ByteBuffer value) {
        ByteBufferAccessor from = new ByteBufferAccessor(key);
        if (type == CoordinatorRecordType.CONSUMER_GROUP_METADATA.id()) {
            return epoch(new ConsumerGroupMetadataKey(from, (short) 0).groupId(), value);
        } else if (type == CoordinatorRecordType.CONSUMER_GROUP_MEMBER_METADATA.id()) {
            return member(new ConsumerGroupMemberMetadataKey(from, (short) 0), value);
        } else if (type == CoordinatorRecordType.CONSUMER_GROUP_TARGET_ASSIGNMENT_METADATA.id()) {
            return assignment(new ConsumerGroupTargetAssignmentMetadataKey(from, (short) 0).groupId(), value);
        } else if (type == CoordinatorRecordType.CONSUMER_GROUP_TARGET_ASSIGNMENT_MEMBER.id()) {
            return target(new ConsumerGroupTargetAssignmentMemberKey(from, (short) 0), value);
        } else if (type == CoordinatorRecordType.CONSUMER_GROUP_CURRENT_MEMBER_ASSIGNMENT.id()) {
            return current(new ConsumerGroupCurrentMemberAssignmentKey(from, (short) 0), value);
        } else if (type == CoordinatorRecordType.CONSUMER_GROUP_REGULAR_EXPRESSION.id()) {
            return regex(new ConsumerGroupRegularExpressionKey(from, (short) 0), value);
        }
        return null;
    }

    private static ConsumerGroupRecord epoch(String group, @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return new Forgotten(group, Kind.GROUP, "");
        }
        ConsumerGroupMetadataValue value = VersionedValues.read(new ConsumerGroupMetadataValue(), bytes);
        return new EpochBumped(group, value.epoch(), value.metadataHash());
    }

    private static ConsumerGroupRecord member(ConsumerGroupMemberMetadataKey key, @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return new Forgotten(key.groupId(), Kind.MEMBER, key.memberId());
        }
        ConsumerGroupMemberMetadataValue value = VersionedValues.read(new ConsumerGroupMemberMetadataValue(), bytes);
        ClassicMemberMetadata classic = value.classicMemberMetadata();
        return new MemberSubscribed(
                key.groupId(),
                new ConsumerMember(
                        key.memberId(),
                        value.instanceId(),
                        value.rackId(),
                        value.clientId(),
                        value.clientHost(),
                        Set.copyOf(value.subscribedTopicNames()),
                        value.subscribedTopicRegex(),
                        value.rebalanceTimeoutMs(),
                        value.serverAssignor(),
                        classic == null
                                ? null
                                : new ClassicPart(
                                        classic.sessionTimeoutMs(),
                                        classic.supportedProtocols().stream()
                                                .map(protocol -> new Protocol(
                                                        protocol.name(), ByteBuffer.wrap(protocol.metadata())))
                                                .toList())));
    }

    private static ConsumerGroupRecord assignment(String group, @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return new Forgotten(group, Kind.ASSIGNMENT, "");
        }
        ConsumerGroupTargetAssignmentMetadataValue value =
                VersionedValues.read(new ConsumerGroupTargetAssignmentMetadataValue(), bytes);
        return new AssignmentComputed(group, value.assignmentEpoch(), value.assignmentTimestamp());
    }

    private static ConsumerGroupRecord target(ConsumerGroupTargetAssignmentMemberKey key, @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return new Forgotten(key.groupId(), Kind.TARGET, key.memberId());
        }
        ConsumerGroupTargetAssignmentMemberValue value =
                VersionedValues.read(new ConsumerGroupTargetAssignmentMemberValue(), bytes);
        Set<TopicIdPartition> partitions = new HashSet<>();
        value.topicPartitions()
                .forEach(topic -> topic.partitions()
                        .forEach(number -> partitions.add(new TopicIdPartition(topic.topicId(), number))));
        return new MemberTargeted(key.groupId(), key.memberId(), partitions);
    }

    private static ConsumerGroupRecord current(
            ConsumerGroupCurrentMemberAssignmentKey key, @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return new Forgotten(key.groupId(), Kind.CURRENT, key.memberId());
        }
        ConsumerGroupCurrentMemberAssignmentValue value =
                VersionedValues.read(new ConsumerGroupCurrentMemberAssignmentValue(), bytes);
        State state = switch (value.state()) {
            case STABLE -> State.STABLE;
            case UNREVOKED -> State.UNREVOKED_PARTITIONS;
            case UNRELEASED -> State.UNRELEASED_PARTITIONS;
            default -> throw new IllegalStateException("state=" + value.state() + " of a member is not known");
        };
        return new MemberReconciled(
                key.groupId(),
                key.memberId(),
                new CurrentAssignment(
                        value.memberEpoch(),
                        value.previousMemberEpoch(),
                        state,
                        epochs(value.assignedPartitions(), value.memberEpoch()),
                        epochs(value.partitionsPendingRevocation(), value.memberEpoch())));
    }

    /** Kafka before 4.3 does not write the epochs in which partitions were assigned. */
    private static Map<TopicIdPartition, Integer> epochs(List<TopicPartitions> topics, int unknown) {
        Map<TopicIdPartition, Integer> epochs = new HashMap<>();
        for (TopicPartitions topic : topics) {
            List<Integer> since = topic.assignmentEpochs();
            for (int i = 0; i < topic.partitions().size(); i++) {
                epochs.put(
                        new TopicIdPartition(topic.topicId(), topic.partitions().get(i)),
                        since == null || since.isEmpty() ? unknown : since.get(i));
            }
        }
        return epochs;
    }

    private static ConsumerGroupRecord regex(ConsumerGroupRegularExpressionKey key, @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return new Forgotten(key.groupId(), Kind.REGEX, key.regularExpression());
        }
        ConsumerGroupRegularExpressionValue value =
                VersionedValues.read(new ConsumerGroupRegularExpressionValue(), bytes);
        return new RegexResolved(key.groupId(), key.regularExpression(), Set.copyOf(value.topics()), value.timestamp());
    }
}
