package barnabas.coordinator.group;

import barnabas.coordinator.VersionedValues;
import barnabas.group.CommittedOffset;
import barnabas.group.ConsumerGroupRecord;
import barnabas.group.GroupRecord;
import barnabas.group.GroupRecord.ClassicGroupForgotten;
import barnabas.group.GroupRecord.ClassicGroupStored;
import barnabas.group.GroupRecord.ClassicMemberStored;
import barnabas.group.GroupRecord.OffsetCommitted;
import barnabas.group.GroupRecord.OffsetForgotten;
import barnabas.group.PartitionCountRecord;
import barnabas.group.ShareMembership;
import barnabas.group.ShareStateRecord;
import barnabas.model.TopicPartition;
import barnabas.records.LogRecord;
import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.generated.CoordinatorRecordType;
import org.apache.kafka.coordinator.group.generated.GroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the records of {@code __consumer_offsets} in Kafka's format, so that Kafka's tools can read them.
 *
 * <pre>
 * key:   type 2 | key of that type
 * value: version 2 | value in that version        (none: a tombstone)
 * </pre>
 */
final class GroupRecordCodec {
    /** For a commit with a retention time of its own, which later versions do not have. */
    private static final short EXPIRY_VERSION = 1;

    private static final short OFFSET_VERSION = 3;
    private static final short TOPIC_ID_VERSION = 4;
    private static final short GROUP_VERSION = 3;

    private GroupRecordCodec() {}

    static LogRecord encode(GroupRecord record, long timestamp) {
        return LogRecord.of(timestamp, key(record), value(record));
    }

    private static ByteBuffer key(GroupRecord record) {
        if (record instanceof ShareStateRecord state) {
            return ShareStateCodec.key(state);
        }
        if (record instanceof PartitionCountRecord count) {
            return ShareStateCodec.key(count);
        }
        if (record instanceof ShareMembership membership) {
            return ShareMembershipCodec.key(membership.record());
        }
        if (record instanceof OffsetCommitted committed) {
            return offsetKey(committed.group(), committed.partition());
        }
        if (record instanceof OffsetForgotten forgotten) {
            return offsetKey(forgotten.group(), forgotten.partition());
        }
        if (record instanceof ConsumerGroupRecord of) {
            return ConsumerGroupRecordCodec.key(of);
        }
        return MessageUtil.toCoordinatorTypePrefixedByteBuffer(new GroupMetadataKey().setGroup(record.group()));
    }

    private static ByteBuffer offsetKey(String group, TopicPartition partition) {
        return MessageUtil.toCoordinatorTypePrefixedByteBuffer(new OffsetCommitKey()
                .setGroup(group)
                .setTopic(partition.topic())
                .setPartition(partition.partition()));
    }

    private static @Nullable ByteBuffer value(GroupRecord record) {
        if (record instanceof ShareStateRecord state) {
            return ShareStateCodec.value(state);
        }
        if (record instanceof PartitionCountRecord count) {
            return ShareStateCodec.value(count);
        }
        if (record instanceof ShareMembership membership) {
            return ShareMembershipCodec.value(membership.record());
        }
        if (record instanceof OffsetCommitted committed) {
            return offsetValue(committed.offset());
        }
        if (record instanceof ClassicGroupStored stored) {
            return MessageUtil.toVersionPrefixedByteBuffer(GROUP_VERSION, groupValue(stored));
        }
        if (record instanceof ConsumerGroupRecord of) {
            return ConsumerGroupRecordCodec.value(of);
        }
        return null;
    }

    private static ByteBuffer offsetValue(CommittedOffset offset) {
        OffsetCommitValue value = new OffsetCommitValue()
                .setOffset(offset.offset())
                .setMetadata(offset.metadata())
                .setCommitTimestamp(offset.committedMs());
        if (offset.expireMs() >= 0) {
            return MessageUtil.toVersionPrefixedByteBuffer(EXPIRY_VERSION, value.setExpireTimestamp(offset.expireMs()));
        }
        boolean known = !offset.topicId().equals(Uuid.ZERO_UUID);
        return MessageUtil.toVersionPrefixedByteBuffer(
                known ? TOPIC_ID_VERSION : OFFSET_VERSION,
                value.setLeaderEpoch(offset.leaderEpoch()).setTopicId(offset.topicId()));
    }

    private static GroupMetadataValue groupValue(ClassicGroupStored stored) {
        GroupMetadataValue value = new GroupMetadataValue()
                .setProtocolType(stored.protocolType() == null ? "" : stored.protocolType())
                .setGeneration(stored.generation())
                .setProtocol(stored.protocol())
                .setLeader(stored.leader())
                .setCurrentStateTimestamp(stored.stateSinceMs());
        for (ClassicMemberStored member : stored.members()) {
            value.members()
                    .add(new GroupMetadataValue.MemberMetadata()
                            .setMemberId(member.memberId())
                            .setGroupInstanceId(member.instanceId())
                            .setClientId(member.clientId())
                            .setClientHost(member.clientHost())
                            .setRebalanceTimeout(member.rebalanceTimeoutMs())
                            .setSessionTimeout(member.sessionTimeoutMs())
                            .setSubscription(Utils.toArray(member.subscription()))
                            .setAssignment(Utils.toArray(member.assignment())));
        }
        return value;
    }

    /**
     * Null if this version does not know the type of the record. Throws {@link IllegalStateException} if the record
     * cannot be read.
     */
    static @Nullable GroupRecord decode(LogRecord record) {
        ByteBuffer key = record.key();
        if (key == null || key.remaining() < Short.BYTES) {
            throw new IllegalStateException("record offset=" + record.offset() + " of __consumer_offsets has no key");
        }
        ByteBuffer rest = key.duplicate();
        short type = rest.getShort();
        try {
            if (type == CoordinatorRecordType.OFFSET_COMMIT.id()
                    || type == CoordinatorRecordType.LEGACY_OFFSET_COMMIT.id()) {
                return offset(
                        new OffsetCommitKey(new ByteBufferAccessor(rest), (short) 0), record.value(), record.offset());
            }
            if (type == CoordinatorRecordType.GROUP_METADATA.id()) {
                return group(new GroupMetadataKey(new ByteBufferAccessor(rest), (short) 0).group(), record.value());
            }
            if (ShareStateCodec.decodes(type)) {
                return ShareStateCodec.decode(type, rest, record.value());
            }
            ConsumerGroupRecord ofShare = ShareMembershipCodec.decode(type, rest, record.value());
            return ofShare != null
                    ? new ShareMembership(ofShare)
                    : ConsumerGroupRecordCodec.decode(type, rest, record.value());
        } catch (RuntimeException broken) {
            // The generated readers throw RuntimeException itself.
            throw new IllegalStateException(
                    "record offset=" + record.offset() + " type=" + type + " is unreadable", broken);
        }
    }

    private static GroupRecord offset(OffsetCommitKey key, @Nullable ByteBuffer bytes, long recordOffset) {
        TopicPartition partition = new TopicPartition(key.topic(), key.partition());
        if (bytes == null) {
            return new OffsetForgotten(key.group(), partition);
        }
        OffsetCommitValue value = VersionedValues.read(new OffsetCommitValue(), bytes);
        return new OffsetCommitted(
                key.group(),
                partition,
                new CommittedOffset(
                        value.offset(),
                        value.leaderEpoch(),
                        value.metadata(),
                        value.commitTimestamp(),
                        value.expireTimestamp(),
                        value.topicId(),
                        recordOffset));
    }

    private static GroupRecord group(String group, @Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return new ClassicGroupForgotten(group);
        }
        GroupMetadataValue value = VersionedValues.read(new GroupMetadataValue(), bytes);
        return new ClassicGroupStored(
                group,
                value.protocolType().isEmpty() ? null : value.protocolType(),
                value.generation(),
                value.protocol(),
                value.leader(),
                value.currentStateTimestamp(),
                value.members().stream()
                        .map(member -> new ClassicMemberStored(
                                member.memberId(),
                                member.groupInstanceId(),
                                member.clientId(),
                                member.clientHost(),
                                member.rebalanceTimeout(),
                                member.sessionTimeout(),
                                ByteBuffer.wrap(member.subscription()),
                                ByteBuffer.wrap(member.assignment())))
                        .toList());
    }
}
