package barnabas.gateway.permissions;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.message.ConsumerProtocolSubscription;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;

/** Removes topics from the subscriptions and assignments that DescribeGroups shows of classic consumers. */
final class ClassicMembers {
    private ClassicMembers() {}

    /** If a topic is removed, the assignor's own data is removed too, because it can name the topics of any member. */
    static void removeHiddenTopics(List<DescribedGroupMember> members, Predicate<String> shown) {
        List<Member> read = members.stream().map(Member::new).toList();
        boolean removed = false;
        for (Member member : read) {
            removed |= member.retainTopics(shown);
        }
        if (removed) {
            read.forEach(Member::writeWithoutUserData);
        }
    }

    private static final class Member {
        private final DescribedGroupMember described;
        private final ConsumerProtocolSubscription subscription = new ConsumerProtocolSubscription();
        private final ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment();
        private final short subscriptionVersion;
        private final short assignmentVersion;

        Member(DescribedGroupMember described) {
            this.described = described;
            this.subscriptionVersion = read(described.memberMetadata(), subscription);
            this.assignmentVersion = read(described.memberAssignment(), assignment);
        }

        /** Returns whether a topic was removed. */
        boolean retainTopics(Predicate<String> shown) {
            boolean subscribed = subscription.topics().removeIf(shown.negate());
            boolean owned = subscription.ownedPartitions().removeIf(of -> !shown.test(of.topic()));
            boolean assigned = assignment.assignedPartitions().removeIf(of -> !shown.test(of.topic()));
            return subscribed || owned || assigned;
        }

        void writeWithoutUserData() {
            described
                    .setMemberMetadata(write(subscriptionVersion, subscription.setUserData(null)))
                    .setMemberAssignment(write(assignmentVersion, assignment.setUserData(null)));
        }
    }

    /** Returns the version; negative if the bytes are empty or have another format. */
    private static short read(byte[] bytes, ApiMessage into) {
        try {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            // Later versions only append fields.
            short version = (short) Math.min(buffer.getShort(), into.highestSupportedVersion());
            into.read(new ByteBufferAccessor(buffer), version);
            return version;
        } catch (RuntimeException strange) { // the generated readers throw RuntimeException itself
            return -1;
        }
    }

    private static byte[] write(short version, ApiMessage message) {
        return version < 0 ? new byte[0] : MessageUtil.toVersionPrefixedBytes(version, message);
    }
}
