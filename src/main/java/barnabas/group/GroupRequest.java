package barnabas.group;

import java.util.List;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;

/**
 * A request about one group, with Kafka's own message. If a message is about several groups, each of them gets a
 * request.
 */
public sealed interface GroupRequest extends GroupInput {
    @Override
    Message refused(Errors error);

    /** Whether only a share group can be the subject of this request. */
    default boolean isForShareGroup() {
        return false;
    }

    /**
     * Whether the request changes the stored state in a way that excludes other changes of the group at the same time.
     */
    default boolean isExclusive() {
        return false;
    }

    /** The response is a {@link JoinGroupResponseData}. */
    record Join(JoinGroupRequestData body) implements GroupRequest {
        @Override
        public String group() {
            return body.groupId();
        }

        @Override
        public JoinGroupResponseData refused(Errors error) {
            return new JoinGroupResponseData().setErrorCode(error.code()).setMemberId(body.memberId());
        }
    }

    /** The response is a {@link SyncGroupResponseData}. */
    record Sync(SyncGroupRequestData body) implements GroupRequest {
        @Override
        public String group() {
            return body.groupId();
        }

        @Override
        public SyncGroupResponseData refused(Errors error) {
            // Consumers throw an exception if SyncGroup returns COORDINATOR_LOAD_IN_PROGRESS. The rebalance ended with
            // the previous coordinator, so they have to join again.
            Errors reported = error == Errors.COORDINATOR_LOAD_IN_PROGRESS ? Errors.REBALANCE_IN_PROGRESS : error;
            return new SyncGroupResponseData().setErrorCode(reported.code());
        }
    }

    /**
     * The response is a {@link HeartbeatResponseData}.
     *
     * @param mayWait whether the client continues to consume while it waits for the response
     */
    record Heartbeat(HeartbeatRequestData body, boolean mayWait) implements GroupRequest {
        @Override
        public String group() {
            return body.groupId();
        }

        @Override
        public HeartbeatResponseData refused(Errors error) {
            // Sessions begin when the coordinator has loaded its groups. Until then, all members are present.
            Errors reported = error == Errors.COORDINATOR_LOAD_IN_PROGRESS ? Errors.NONE : error;
            return new HeartbeatResponseData().setErrorCode(reported.code());
        }
    }

    /**
     * Ends the wait of a held heartbeat (see {@link HeldHeartbeats}), because its client has sent another request and
     * must get the responses in order. The response to this request is a {@link HeartbeatResponseData} too.
     */
    record AnswerHeartbeat(String group, String memberId) implements GroupRequest {
        @Override
        public HeartbeatResponseData refused(Errors error) {
            return new HeartbeatResponseData().setErrorCode(error.code());
        }
    }

    /**
     * The members are always in the list, as they are since version 3. The response is a
     * {@link LeaveGroupResponseData}, with the list.
     */
    record Leave(LeaveGroupRequestData body) implements GroupRequest {
        @Override
        public String group() {
            return body.groupId();
        }

        @Override
        public LeaveGroupResponseData refused(Errors error) {
            return new LeaveGroupResponseData().setErrorCode(error.code());
        }
    }

    /**
     * A member joins a consumer group, stays in it, or leaves it (KIP-848). The response is a
     * {@link ConsumerGroupHeartbeatResponseData}.
     *
     * @param type CONSUMER, or SHARE for what {@link ShareHeartbeats} has translated
     */
    record ConsumerHeartbeat(GroupType type, ConsumerGroupHeartbeatRequestData body) implements GroupRequest {
        public ConsumerHeartbeat(ConsumerGroupHeartbeatRequestData body) {
            this(GroupType.CONSUMER, body);
        }

        @Override
        public boolean isForShareGroup() {
            return type == GroupType.SHARE;
        }

        @Override
        public String group() {
            return body.groupId();
        }

        @Override
        public ConsumerGroupHeartbeatResponseData refused(Errors error) {
            // The error is about the size of a commit, and this is not one.
            Errors reported = error == Errors.INVALID_COMMIT_OFFSET_SIZE ? Errors.UNKNOWN_SERVER_ERROR : error;
            return new ConsumerGroupHeartbeatResponseData()
                    .setErrorCode(reported.code())
                    .setErrorMessage(reported.message())
                    .setMemberId(body.memberId());
        }

        /** If a member joins, its classic group may become a consumer group as a whole. */
        @Override
        public boolean isExclusive() {
            return body.memberEpoch() == HeartbeatValidation.JOIN_EPOCH;
        }
    }

    /** The response is a {@link ConsumerGroupDescribeResponseData.DescribedGroup}. */
    record DescribeConsumer(String group) implements GroupRequest {
        @Override
        public boolean onlyReads() {
            return true;
        }

        @Override
        public ConsumerGroupDescribeResponseData.DescribedGroup refused(Errors error) {
            return new ConsumerGroupDescribeResponseData.DescribedGroup()
                    .setGroupId(group)
                    .setErrorCode(error.code())
                    .setErrorMessage(error.message());
        }
    }

    /**
     * Commits offsets. The caller has checked that the partitions exist, and has filled in the names of their topics.
     * The response is an {@link OffsetCommitResponseData}.
     */
    record CommitOffsets(OffsetCommitRequestData body) implements GroupRequest {
        @Override
        public String group() {
            return body.groupId();
        }

        @Override
        public OffsetCommitResponseData refused(Errors error) {
            return OffsetAnswers.commitResponse(body, (topic, partition) -> error);
        }
    }

    /**
     * Commits offsets as part of a transaction, which has this partition of {@code __consumer_offsets} already. The
     * response is a {@link TxnOffsetCommitResponseData}.
     *
     * @param body what the TxnOffsetCommit request contains, with the topics' ids. As for {@link CommitOffsets}, the
     *     partitions exist
     */
    record CommitTransactionalOffsets(
            String transactionalId, TransactionalProducer producer, OffsetCommitRequestData body)
            implements GroupRequest {
        @Override
        public String group() {
            return body.groupId();
        }

        @Override
        public TxnOffsetCommitResponseData refused(Errors error) {
            return OffsetAnswers.inTransaction(OffsetAnswers.commitResponse(body, (topic, partition) -> error));
        }
    }

    /**
     * The response is an {@link OffsetFetchResponseGroup}.
     *
     * @param requireStable whether the response waits until the transactions are decided that commit one of the offsets
     *     (KIP-447)
     */
    record FetchOffsets(OffsetFetchRequestGroup body, boolean requireStable) implements GroupRequest {
        @Override
        public String group() {
            return body.groupId();
        }

        @Override
        public OffsetFetchResponseGroup refused(Errors error) {
            // Java's consumers before 3.9 throw COORDINATOR_NOT_AVAILABLE to the application. With either error,
            // clients look for the coordinator.
            Errors reported = error == Errors.COORDINATOR_NOT_AVAILABLE ? Errors.NOT_COORDINATOR : error;
            return new OffsetFetchResponseGroup().setGroupId(body.groupId()).setErrorCode(reported.code());
        }

        @Override
        public boolean onlyReads() {
            return true;
        }
    }

    /** The response is an {@link OffsetDeleteResponseData}. */
    record DeleteOffsets(OffsetDeleteRequestData body) implements GroupRequest {
        @Override
        public String group() {
            return body.groupId();
        }

        @Override
        public OffsetDeleteResponseData refused(Errors error) {
            return new OffsetDeleteResponseData().setErrorCode(error.code());
        }

        @Override
        public boolean isExclusive() {
            return true;
        }
    }

    /** The response is a {@link DescribedGroup}. */
    record Describe(String group) implements GroupRequest {
        @Override
        public boolean onlyReads() {
            return true;
        }

        @Override
        public DescribedGroup refused(Errors error) {
            return new DescribedGroup().setGroupId(group).setErrorCode(error.code());
        }
    }

    /** Deletes the group and all its offsets. The response is a {@link DeletableGroupResult}. */
    record Delete(String group) implements GroupRequest {
        @Override
        public DeletableGroupResult refused(Errors error) {
            return new DeletableGroupResult().setGroupId(group).setErrorCode(error.code());
        }

        @Override
        public boolean isExclusive() {
            return true;
        }
    }

    /** Deletes the offsets of a topic that was deleted. Nobody waits for the response. */
    record ForgetTopic(String group, Uuid topicId) implements GroupRequest {
        @Override
        public OffsetDeleteResponseData refused(Errors error) {
            return new OffsetDeleteResponseData().setErrorCode(error.code());
        }

        @Override
        public boolean isExclusive() {
            return true;
        }
    }

    /**
     * Offsets of a mirror's source (rules Y15, Y16). NON_EMPTY_GROUP means that the group has members here, and
     * GROUP_ID_NOT_FOUND that a group of the other kind has its name. No client gets the response.
     */
    record CopyOffsets(String group, boolean isForShareGroup, List<CopiedOffset> offsets) implements GroupRequest {
        @Override
        public OffsetDeleteResponseData refused(Errors error) {
            return new OffsetDeleteResponseData().setErrorCode(error.code());
        }

        @Override
        public boolean isExclusive() {
            return true;
        }
    }

    /** The response is a {@link ShareGroupDescribeResponseData.DescribedGroup}. */
    record DescribeShare(String group) implements GroupRequest {
        @Override
        public ShareGroupDescribeResponseData.DescribedGroup refused(Errors error) {
            return new ShareGroupDescribeResponseData.DescribedGroup()
                    .setGroupId(group)
                    .setErrorCode(error.code())
                    .setErrorMessage(error.message());
        }

        @Override
        public boolean isForShareGroup() {
            return true;
        }

        @Override
        public boolean onlyReads() {
            return true;
        }
    }

    /**
     * Sets start offsets, and creates the share group if there is none. The response is an {@link
     * AlterShareGroupOffsetsResponseData}.
     */
    record AlterShareOffsets(AlterShareGroupOffsetsRequestData body) implements GroupRequest {
        @Override
        public String group() {
            return body.groupId();
        }

        @Override
        public AlterShareGroupOffsetsResponseData refused(Errors error) {
            return new AlterShareGroupOffsetsResponseData()
                    .setErrorCode(error.code())
                    .setErrorMessage(error.message());
        }

        @Override
        public boolean isForShareGroup() {
            return true;
        }

        @Override
        public boolean isExclusive() {
            return true;
        }
    }

    /** Deletes the share partitions of topics. The response is a {@link DeleteShareGroupOffsetsResponseData}. */
    record DeleteShareOffsets(DeleteShareGroupOffsetsRequestData body) implements GroupRequest {
        @Override
        public String group() {
            return body.groupId();
        }

        @Override
        public DeleteShareGroupOffsetsResponseData refused(Errors error) {
            return new DeleteShareGroupOffsetsResponseData()
                    .setErrorCode(error.code())
                    .setErrorMessage(error.message());
        }

        @Override
        public boolean isForShareGroup() {
            return true;
        }

        @Override
        public boolean isExclusive() {
            return true;
        }
    }
}
