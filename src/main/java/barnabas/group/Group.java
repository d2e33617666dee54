package barnabas.group;

import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import barnabas.model.TopicPartition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A group of any kind: its members, its committed offsets or share partitions, its writes that are under way, and the
 * requests that wait for them.
 */
final class Group {
    /** A request that waits for the end of a write. */
    record Waiting(Caller caller, GroupRequest request) {}

    final String id;
    final Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();
    /** The offsets that open transactions have committed. */
    final PendingOffsets pending = new PendingOffsets();

    final HeldFetches fetches = new HeldFetches();
    final Deque<Waiting> waiting = new ArrayDeque<>();
    /**
     * Whether an offset was ever committed. The group then exists until it is deleted or expires, even if that offset
     * is deleted.
     */
    boolean hadOffsets;

    ClassicGroup classic;
    /**
     * The members of a consumer group or a share group. Null if the group uses only the classic protocol. Otherwise the
     * classic group is empty.
     */
    @Nullable ConsumerGroup consumer;

    /** Empty unless this is a share group. */
    final ShareStates shares;

    final InitialPartitionCounts partitionCounts;

    /** The number of writes that are under way, without those of the leaders of share partitions. */
    int writes;
    /** Whether one of them excludes other writes. */
    boolean exclusiveWrite;
    /** The cause of the consumer group's epoch that is being written, and the member behind it. */
    String nextCause = "";

    String nextCausedBy = "";
    /** When the group's timer is due. Timers with another time are obsolete. */
    long timerMs = Long.MAX_VALUE;
    /**
     * Until this time, the topic ids in the metadata may be outdated, because the metadata of a new coordinator's
     * broker may be a little behind.
     */
    long metadataTrustedFromMs;
    /** When the offsets are checked for expiry next. */
    long expiryMs = Long.MAX_VALUE;

    /** The current settings of the group as a consumer group or a share group. */
    final Function<GroupType, ConsumerSettings> consumerSettings;

    Group(String id, ClassicGroup classic, Function<GroupType, ConsumerSettings> consumerSettings) {
        this.id = id;
        this.shares = new ShareStates(id);
        this.partitionCounts = new InitialPartitionCounts(id);
        this.consumerSettings = consumerSettings;
        this.classic = classic;
    }

    /** What {@link #consumer} is before the first record of a consumer group or a share group. */
    ConsumerGroup newMembers(GroupType type) {
        return new ConsumerGroup(id, type, () -> consumerSettings.apply(type));
    }

    /** Null unless this is a share group. */
    @Nullable ConsumerGroup shareMembers() {
        return consumer != null && consumer.type == GroupType.SHARE ? consumer : null;
    }

    /** The committed share partitions. An added partition is at its start until it is opened (rule Q41). */
    Map<TopicIdPartition, ShareState> shareStates(Topics topics) {
        Map<TopicIdPartition, ShareState> states = new HashMap<>(shares.committed(topics));
        partitionCounts.addedPartitions(topics).forEach(added -> states.putIfAbsent(added, ShareState.at(0, 0)));
        return states;
    }

    /** Writes the counts that a share group lacks (rule Q41). Call this again when the writes under way have ended. */
    void storePartitionCounts(Topics topics, StepBuilder out) {
        ConsumerGroup members = shareMembers();
        List<GroupRecord> records = members == null || writes > 0
                ? List.of()
                : partitionCounts.missingRecords(members.state().topics(), shares.partitions(), topics);
        if (!records.isEmpty()) {
            out.write(new Write(id, true, records, List.of()));
        }
    }

    /** Whether a request has to wait for writes that are under way. */
    boolean mustWait(GroupRequest request) {
        return exclusiveWrite || !waiting.isEmpty() || (request.isExclusive() && writes > 0);
    }

    /** Counts a write, so that requests which it excludes wait. */
    void onWriteBegan(Write write) {
        shares.onWriteBegan(write);
        if (write.isOfShareLeader()) {
            return;
        }
        writes++;
        exclusiveWrite |= write.exclusive();
        if (write.producer() != null) {
            pending.onWriteBegan(write);
        }
    }

    void onWriteEnded(Write write) {
        writes--;
        if (write.exclusive()) {
            exclusiveWrite = false;
        }
        if (write.producer() != null) {
            pending.onWriteEnded(write);
        }
    }

    GroupSettings settings() {
        return classic.settings();
    }

    /** Writes a decision on the consumer group. If it needs no record, the response is sent at once. */
    void write(ConsumerDraft draft, String cause, String by, @Nullable Answer answer, StepBuilder out) {
        if (!draft.records().isEmpty()) {
            nextCause = cause;
            nextCausedBy = by;
            out.write(new Write(id, true, draft.records(), answer == null ? List.of() : List.of(answer)));
        } else if (answer != null) {
            out.answer(answer.ticket(), answer.response());
        }
    }

    /** The partitions for which an offset is committed or pending. */
    Set<TopicPartition> partitions() {
        if (pending.isEmpty()) {
            return offsets.keySet();
        }
        Set<TopicPartition> all = new HashSet<>(offsets.keySet());
        all.addAll(pending.partitions());
        return all;
    }

    /** All that is committed or pending for a partition. */
    Stream<CommittedOffset> offsetsOf(TopicPartition partition) {
        return Stream.concat(Stream.ofNullable(offsets.get(partition)), pending.of(partition).stream());
    }

    /**
     * Sets the offset of a partition, unless a later record has set another one (rule X38). The results of writes
     * arrive in another order than their records have in the log, and a transaction may end after later commits. A
     * coordinator that reads the log, with or without compaction, gets the same result.
     */
    void applyCommittedOffset(TopicPartition partition, CommittedOffset offset) {
        hadOffsets = true;
        offsets.merge(partition, offset, (known, next) -> next.recordOffset() < known.recordOffset() ? known : next);
    }

    void forget(TopicPartition partition) {
        offsets.remove(partition);
        pending.forget(partition);
    }

    /** Ends a producer's transaction. If it is committed, its offsets become those of the group. */
    void endTransaction(long producerId, boolean commit) {
        Map<TopicPartition, CommittedOffset> ended = pending.end(producerId);
        if (commit) {
            ended.forEach(this::applyCommittedOffset);
        }
    }

    /** The consumer group was deleted. If there are offsets that were committed since, the group continues to exist. */
    void consumerEnded() {
        consumer = null;
        hadOffsets = !offsets.isEmpty();
    }

    /** The last member that used the consumer protocol has left. The others join again with the classic protocol. */
    void becomeClassic(GroupRecord.ClassicGroupStored stored, long nowMs, StepBuilder out) {
        classic = ClassicGroup.of(stored, settings());
        classic.startSessions(nowMs);
        if (!classic.members.isEmpty()) {
            classic.rebalance(nextCause, nextCausedBy, nowMs, out);
        }
    }

    /**
     * A conversion to a classic group was not written. The JoinGroup that waits for it would begin it again and again.
     */
    void refuseConvertingJoin(Errors error, StepBuilder out) {
        Waiting first = waiting.peek();
        if (consumer != null
                && consumer.isEmpty()
                && first != null
                && first.request() instanceof GroupRequest.Join join) {
            waiting.remove();
            out.answer(first.caller().ticket(), join.refused(error));
        }
    }

    /** The records that delete the group itself, without its offsets. It must not have any members. */
    List<GroupRecord> tombstones(Topics topics, long nowMs) {
        if (consumer == null) {
            return List.of(new GroupRecord.ClassicGroupForgotten(id));
        }
        ConsumerDraft draft = consumer.draft(topics, nowMs);
        draft.deleteGroup();
        return draft.records();
    }

    boolean hasMembers() {
        return (consumer != null && !consumer.isEmpty()) || !classic.members.isEmpty() || !classic.pending.isEmpty();
    }

    /** Whether nothing is stored or known of the group. It can then be forgotten without a record. */
    boolean hasNoState() {
        return isUnused() && writes == 0 && waiting.isEmpty();
    }

    /** Whether a group of any kind can get this name. */
    boolean isUnused() {
        return consumer == null
                && !hadOffsets
                && pending.isEmpty()
                && shares.isEmpty()
                && !hasMembers()
                && classic.generation() == 0
                && classic.state() == ClassicGroup.State.EMPTY;
    }

    long dueMs() {
        long due = Math.min(Math.min(classic.dueMs(), fetches.dueMs()), expiryMs);
        return consumer == null ? due : Math.min(due, consumer.dueMs());
    }
}
