package barnabas.group;

import barnabas.group.GroupRecord.OffsetCommitted;
import barnabas.model.TopicIdPartition;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/** Handles a commit of offsets, for groups of both protocols, with and without a transaction. */
final class OffsetCommits {
    /** KIP-848: since this version of OffsetCommit, members of consumer groups send their epoch. */
    private static final short MEMBER_EPOCH_SINCE = 9;

    /** KIP-211: the commit has no retention time of its own. */
    private static final long DEFAULT_RETENTION = -1;

    private final Group group;
    private final Caller caller;
    private final OffsetCommitRequestData body;
    private final long nowMs;
    private final StepBuilder out;

    OffsetCommits(Group group, Caller caller, OffsetCommitRequestData body, long nowMs, StepBuilder out) {
        this.group = group;
        this.caller = caller;
        this.body = body;
        this.nowMs = nowMs;
        this.out = out;
    }

    void commit() {
        List<GroupRecord> records = new ArrayList<>();
        write(null, records, validateAndCollect(validateAndRenew(), records));
    }

    /** The offsets stay pending until the transaction of the producer ends (rule X38). */
    void commitIn(TransactionalProducer producer) {
        List<GroupRecord> records = new ArrayList<>();
        OffsetCommitResponseData response = validateAndCollect(validateTxnCommit(), records);
        // TxnOffsetCommit has no error of its own for an old member epoch (rule X40).
        response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.errorCode() == Errors.STALE_MEMBER_EPOCH.code())
                .forEach(partition -> partition.setErrorCode(Errors.ILLEGAL_GENERATION.code()));
        write(producer, records, OffsetAnswers.inTransaction(response));
    }

    /** Responds when the records are committed, or at once if there are none. */
    private void write(@Nullable TransactionalProducer producer, List<GroupRecord> records, Message response) {
        Answer answer = new Answer(caller.ticket(), response);
        if (records.isEmpty()) {
            out.answer(answer.ticket(), answer.response());
        } else {
            out.write(new Write(group.id, false, producer, records, List.of(answer)));
        }
    }

    /**
     * Checks each partition, and adds the records of those that may be committed.
     *
     * @param refusal the error for all partitions, or NONE
     */
    private OffsetCommitResponseData validateAndCollect(Errors refusal, List<GroupRecord> records) {
        return OffsetAnswers.commitResponse(body, (topic, partition) -> {
            Errors error = refusal == Errors.NONE ? validate(topic, partition) : refusal;
            if (error == Errors.NONE) {
                records.add(committed(topic, partition));
            }
            return error;
        });
    }

    /** Whether the caller may commit offsets at all. */
    private Errors validateAndRenew() {
        ConsumerGroup consumer = group.consumer;
        if (consumer == null) {
            return ClassicRequests.validateAndRenew(group.classic, body, nowMs);
        }
        if (body.generationIdOrMemberEpoch() < 0 && consumer.isEmpty()) {
            return Errors.NONE;
        }
        ConsumerMember member = consumer.state().member(body.memberId());
        if (member != null && member.classic() == null && caller.version() < MEMBER_EPOCH_SINCE) {
            return Errors.UNSUPPORTED_VERSION;
        }
        return validateEpoch(consumer);
    }

    /** The same for a transaction. The request comes from a producer, so no session is extended. */
    private Errors validateTxnCommit() {
        ConsumerGroup consumer = group.consumer;
        if (consumer == null) {
            return ClassicRequests.validateTxnCommit(group.classic, body);
        }
        if (body.generationIdOrMemberEpoch() < 0 && consumer.isEmpty()) {
            return Errors.NONE;
        }
        String instanceId = body.groupInstanceId();
        ConsumerMember existing = instanceId == null ? null : consumer.state().memberOfInstance(instanceId);
        return existing != null && !existing.id().equals(body.memberId())
                ? Errors.FENCED_INSTANCE_ID
                : validateEpoch(consumer);
    }

    private Errors validateEpoch(ConsumerGroup consumer) {
        int epoch = body.generationIdOrMemberEpoch();
        Errors memberError = consumer.validateEpoch(body.memberId(), epoch);
        // An older epoch may be accepted for some of the partitions (KIP-1251).
        boolean isOlder = memberError != Errors.UNKNOWN_MEMBER_ID
                && epoch >= 0
                && epoch < consumer.state().current(body.memberId()).epoch();
        return isOlder ? Errors.NONE : memberError;
    }

    /** Checks one partition of a commit. The caller may commit offsets. */
    private Errors validate(OffsetCommitRequestTopic topic, OffsetCommitRequestPartition partition) {
        String metadata = partition.committedMetadata();
        // Any offset is stored, as in Kafka. Some clients use negative ones for the beginning or the end of the log.
        if (metadata != null && metadata.length() > group.settings().offsetMetadataMax()) {
            return Errors.OFFSET_METADATA_TOO_LARGE;
        }
        ConsumerGroup consumer = group.consumer;
        if (consumer == null || consumer.isEmpty()) {
            return Errors.NONE;
        }
        return consumer.validateEpoch(
                body.memberId(),
                body.generationIdOrMemberEpoch(),
                new TopicIdPartition(topic.topicId(), partition.partitionIndex()));
    }

    private OffsetCommitted committed(OffsetCommitRequestTopic topic, OffsetCommitRequestPartition partition) {
        String metadata = partition.committedMetadata();
        long retention = body.retentionTimeMs();
        return new OffsetCommitted(
                group.id,
                new TopicPartition(topic.name(), partition.partitionIndex()),
                new CommittedOffset(
                        partition.committedOffset(),
                        CopiedOffsets.withoutMark(partition.committedLeaderEpoch()),
                        metadata == null ? "" : metadata,
                        nowMs,
                        retention == DEFAULT_RETENTION ? -1 : nowMs + retention,
                        topic.topicId(),
                        CommittedOffset.UNWRITTEN));
    }
}
