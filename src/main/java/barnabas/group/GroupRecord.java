package barnabas.group;

import barnabas.model.TopicPartition;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record of {@code __consumer_offsets}. A coordinator gets the state of its groups by replaying all records in order,
 * and from nothing else.
 */
public sealed interface GroupRecord
        permits GroupRecord.OffsetCommitted,
                GroupRecord.OffsetForgotten,
                GroupRecord.ClassicGroupStored,
                GroupRecord.ClassicGroupForgotten,
                ConsumerGroupRecord,
                PartitionCountRecord,
                ShareMembership,
                ShareStateRecord {
    String group();

    /** If the record belongs to a transaction, the offset is pending until the transaction ends. */
    record OffsetCommitted(String group, TopicPartition partition, CommittedOffset offset) implements GroupRecord {
        OffsetCommitted writtenAt(long recordOffset) {
            return new OffsetCommitted(group, partition, offset.writtenAt(recordOffset));
        }
    }

    /** The tombstone of an offset that the group has committed for a partition. */
    record OffsetForgotten(String group, TopicPartition partition) implements GroupRecord {}

    /**
     * A classic group, as it was after its last generation.
     *
     * @param protocolType null if the group never had members
     * @param protocol null if there are no members
     * @param leader null if there are no members
     * @param stateSinceMs when the group entered its state. If it is empty, the retention of its offsets begins then
     */
    record ClassicGroupStored(
            String group,
            @Nullable String protocolType,
            int generation,
            @Nullable String protocol,
            @Nullable String leader,
            long stateSinceMs,
            List<ClassicMemberStored> members)
            implements GroupRecord {
        public ClassicGroupStored {
            members = List.copyOf(members);
        }
    }

    /**
     * A member of a classic group.
     *
     * @param subscription the member's metadata for the group's protocol
     * @param assignment the assignment that the group's leader has made
     */
    record ClassicMemberStored(
            String memberId,
            @Nullable String instanceId,
            String clientId,
            String clientHost,
            int rebalanceTimeoutMs,
            int sessionTimeoutMs,
            ByteBuffer subscription,
            ByteBuffer assignment) {}

    /** The tombstone of a classic group. */
    record ClassicGroupForgotten(String group) implements GroupRecord {}
}
