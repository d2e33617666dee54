package barnabas.group;

import barnabas.model.Position;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import barnabas.model.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.protocol.Errors;

/**
 * Stores the offsets that a mirror has copied from its source (rules Y15, Y16). Each one is marked, and only marked ones are
 * replaced. So a group that has moved here never gets its old offsets back.
 */
public final class CopiedOffsets {
    /** The mark of a share partition. Its first OPEN replaces it, and no coordinator draws it. */
    public static final long TOKEN = 0;

    /** The answer if the group keeps an offset of its own that is lower than the source's, and would read records again. */
    public static final Errors OWN_OFFSET_IS_LOWER = Errors.OFFSET_NOT_AVAILABLE;

    /** The answer if it keeps a higher one, as a group does that has moved here early. */
    public static final Errors OWN_OFFSET_IS_HIGHER = Errors.OFFSET_OUT_OF_RANGE;

    /** As the metadata of a start offset, which has none of its own: it is a guess, and replaces no earlier copy. */
    public static final String ONLY_IF_MISSING = "only-if-missing";

    /** The mark of a committed offset. The source's leader epoch would look like a truncation here (rule C3). */
    private static final int LEADER_EPOCH = -2;

    private static final Duration RENEWED_AFTER = Duration.ofDays(1);

    private final Group group;
    private final GroupRequest.CopyOffsets request;
    private final Topics topics;
    private final long nowMs;

    CopiedOffsets(Group group, GroupRequest.CopyOffsets request, Topics topics, long nowMs) {
        this.group = group;
        this.request = request;
        this.topics = topics;
        this.nowMs = nowMs;
    }

    /** Clients neither see the mark, nor can they set it. */
    static int withoutMark(int leaderEpoch) {
        return leaderEpoch == LEADER_EPOCH ? Position.NO_EPOCH : leaderEpoch;
    }

    void decide(long ticket, StepBuilder out) {
        Errors error = validate();
        List<GroupRecord> records = List.of();
        if (error == Errors.NONE) {
            records = request.isForShareGroup() ? shareRecords() : offsetRecords();
            error = compareOwnOffsets();
        }
        if (records.isEmpty()) {
            out.answer(ticket, request.refused(error));
        } else {
            out.write(new Write(group.id, true, records, List.of(new Answer(ticket, request.refused(error)))));
        }
    }

    private Errors validate() {
        boolean isOfOtherKind = !group.isUnused() && (group.shareMembers() != null) != request.isForShareGroup();
        if (isOfOtherKind) {
            return Errors.GROUP_ID_NOT_FOUND;
        }
        if (request.isForShareGroup() && GroupChecks.isTooLongForShareGroup(group.id)) {
            return Errors.INVALID_GROUP_ID;
        }
        if (request.offsets().stream().anyMatch(copied -> topics.of(copied.topicId()) == null)) {
            return Errors.UNKNOWN_TOPIC_ID;
        }
        return group.hasMembers() ? Errors.NON_EMPTY_GROUP : Errors.NONE;
    }

    private Errors compareOwnOffsets() {
        Errors error = Errors.NONE;
        for (CopiedOffset copied : request.offsets()) {
            long own = ownOffset(copied).orElse(copied.offset());
            if (own < copied.offset()) {
                return OWN_OFFSET_IS_LOWER;
            }
            error = own > copied.offset() ? OWN_OFFSET_IS_HIGHER : error;
        }
        return error;
    }

    private OptionalLong ownOffset(CopiedOffset copied) {
        if (request.isForShareGroup()) {
            ShareState present = group.shares.latest(new TopicIdPartition(copied.topicId(), copied.partition()));
            return present == null || present.token() == TOKEN
                    ? OptionalLong.empty()
                    : OptionalLong.of(present.startOffset());
        }
        CommittedOffset present = group.offsets.get(new TopicPartition(copied.topic(), copied.partition()));
        return present == null || present.leaderEpoch() == LEADER_EPOCH
                ? OptionalLong.empty()
                : OptionalLong.of(present.offset());
    }

    private List<GroupRecord> offsetRecords() {
        List<GroupRecord> records = new ArrayList<>();
        for (CopiedOffset copied : request.offsets()) {
            TopicPartition partition = new TopicPartition(copied.topic(), copied.partition());
            CommittedOffset present = group.offsets.get(partition);
            boolean isOfClient =
                    group.pending.has(partition) || ownOffset(copied).isPresent();
            if (!isOfClient && (present == null || !isCurrent(present, copied))) {
                records.add(new GroupRecord.OffsetCommitted(
                        group.id,
                        partition,
                        new CommittedOffset(
                                copied.offset(),
                                LEADER_EPOCH,
                                copied.metadata(),
                                nowMs,
                                -1,
                                copied.topicId(),
                                CommittedOffset.UNWRITTEN)));
            }
        }
        return records;
    }

    /** An offset that does not change is written again from time to time, so that it does not expire. */
    private boolean isCurrent(CommittedOffset present, CopiedOffset copied) {
        long renewedAfterMs = Math.min(
                RENEWED_AFTER.toMillis(), group.settings().offsetsRetention().toMillis() / 2);
        return present.offset() == copied.offset()
                && present.metadata().equals(copied.metadata())
                && present.topicId().equals(copied.topicId())
                && nowMs - present.committedMs() < renewedAfterMs;
    }

    private List<GroupRecord> shareRecords() {
        List<GroupRecord> records = new ArrayList<>();
        for (CopiedOffset copied : request.offsets()) {
            TopicIdPartition partition = new TopicIdPartition(copied.topicId(), copied.partition());
            ShareState present = group.shares.latest(partition);
            boolean isGuess = copied.metadata().equals(ONLY_IF_MISSING);
            if (present == null || (present.token() == TOKEN && !isGuess && present.startOffset() != copied.offset())) {
                records.addAll(group.shares.records(partition, ShareState.at(copied.offset(), TOKEN)));
            }
        }
        if (group.consumer == null && !records.isEmpty()) {
            ConsumerDraft created = group.newMembers(GroupType.SHARE).draft(topics, nowMs);
            created.create();
            records.addAll(0, created.records());
        }
        return records;
    }
}
