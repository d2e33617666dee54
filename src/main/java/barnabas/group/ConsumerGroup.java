package barnabas.group;

import barnabas.group.ConsumerGroupRecord.EpochBumped;
import barnabas.group.ConsumerGroupRecord.Forgotten;
import barnabas.group.ConsumerGroupRecord.Kind;
import barnabas.group.ConsumerGroupRecord.MemberReconciled;
import barnabas.group.ConsumerGroupRecord.MemberSubscribed;
import barnabas.group.CurrentAssignment.State;
import barnabas.model.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A group of the consumer protocol (KIP-848), or a share group (rule Q5): its stored state, and its members' deadlines,
 * which only the present coordinator knows. A member has deadlines for its next heartbeat and for revoking partitions.
 * If it uses the classic protocol, it also has deadlines for joining and for fetching its assignment.
 */
final class ConsumerGroup {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long RETRY_MS = 1000;
    static final long METADATA_TRUSTED_AFTER_MS = 10_000;
    static final long REGEX_REFRESH_MS = 60_000;

    /** A member that has missed a deadline, and the cause as a text for people. */
    record Overdue(String memberId, String cause) {}

    private static final class Deadlines {
        private long sessionMs = NEVER;
        private long revokeDueMs = NEVER;
        private long joinDueMs = NEVER;
        private long syncDueMs = NEVER;

        private long first() {
            return Math.min(Math.min(sessionMs, revokeDueMs), Math.min(joinDueMs, syncDueMs));
        }
    }

    final String id;
    /** CONSUMER or SHARE. */
    final GroupType type;

    final Rebalances rebalances = new Rebalances();
    private final ConsumerState state = new ConsumerState();
    private final Supplier<ConsumerSettings> settings;
    private final Map<String, Deadlines> deadlines = new HashMap<>();
    /** The topics that the group's epoch was compared with last. */
    private @Nullable Topics compared;

    private long comparedMs;

    /**
     * Until this time, missing topics count as not known yet, because the metadata of a new coordinator's broker may be
     * a little behind.
     */
    private long metadataTrustedFromMs;

    private String cause = "";
    private String by = "";
    private long retryMs;

    ConsumerGroup(String id, GroupType type, Supplier<ConsumerSettings> settings) {
        this.id = id;
        this.type = type;
        this.settings = settings;
    }

    ConsumerState state() {
        return state;
    }

    boolean isEmpty() {
        return state.members().isEmpty();
    }

    /** Kafka's name for the state. Clients know only two states of share groups. */
    String stateName() {
        return type == GroupType.SHARE && !isEmpty() ? "Stable" : state.stateName();
    }

    ConsumerDraft draft(Topics topics, long nowMs) {
        return new ConsumerDraft(id, type, state, settings.get(), topics, nowMs);
    }

    /**
     * Whether the group's topics may have changed since its epoch began. Regular expressions are also evaluated again
     * after some time, because a member may have got the permission to know of further topics.
     */
    @SuppressWarnings("ReferenceEquality") // Topics are immutable, and large.
    boolean mayDifferFrom(Topics topics, long nowMs) {
        boolean isDue = topics != compared || (!state.regexes().isEmpty() && nowMs - comparedMs >= REGEX_REFRESH_MS);
        return isDue && (nowMs >= metadataTrustedFromMs || state.targetsAreIn(topics));
    }

    /** Whether they have changed. Regular expressions are not evaluated again. */
    boolean differsFrom(Topics topics) {
        return TopicsHash.of(state.topics(), topics) != state.metadataHash();
    }

    /** Records that the group's topics were compared with these and have not changed. */
    void markCompared(Topics topics, long nowMs) {
        compared = topics;
        comparedMs = nowMs;
    }

    /** Sets the cause of the epoch that is about to be written, and the member behind it. */
    void setRebalanceCause(String reason, String member) {
        cause = reason;
        by = member;
    }

    // Records

    /** Replays a record while the partition is loaded. No deadline runs yet. */
    void load(ConsumerGroupRecord record) {
        state.replay(record);
    }

    void startSessions(long nowMs) {
        metadataTrustedFromMs = nowMs + METADATA_TRUSTED_AFTER_MS;
        for (ConsumerMember member : state.members()) {
            renewSession(member.id(), nowMs);
            waitForRevocation(member.id(), nowMs);
        }
    }

    /** Applies a committed record of this group. */
    void replay(ConsumerGroupRecord record, long nowMs) {
        state.replay(record);
        if (record instanceof MemberSubscribed subscribed) {
            renewSession(subscribed.member().id(), nowMs);
        } else if (record instanceof MemberReconciled reconciled) {
            waitForRevocation(reconciled.memberId(), nowMs);
        } else if (record instanceof Forgotten forgotten && forgotten.kind() == Kind.MEMBER) {
            deadlines.remove(forgotten.key());
        } else if (record instanceof EpochBumped) {
            rebalances.begin(cause, by, nowMs);
        }
    }

    /** Called when all records of a write were applied. */
    void onReplayed(long nowMs, StepBuilder out) {
        if (state.isStable()) {
            out.rebalanced(id, rebalances.end(state.epoch(), nowMs));
        }
    }

    /** Called when nothing of a write was appended. */
    void onWriteFailed(long nowMs) {
        retryMs = nowMs + RETRY_MS;
        deadlines.keySet().removeIf(memberId -> state.member(memberId) == null);
    }

    // Time

    private Deadlines deadlinesOf(String memberId) {
        return deadlines.computeIfAbsent(memberId, named -> new Deadlines());
    }

    private long sessionMs(@Nullable ConsumerMember member) {
        return member == null || member.classic() == null
                ? settings.get().sessionTimeout().toMillis()
                : member.classic().sessionTimeoutMs();
    }

    void renewSession(String memberId, long nowMs) {
        deadlinesOf(memberId).sessionMs = nowMs + sessionMs(state.member(memberId));
    }

    private void waitForRevocation(String memberId, long nowMs) {
        ConsumerMember member = state.member(memberId);
        boolean revokes = state.current(memberId).state() == State.UNREVOKED_PARTITIONS;
        deadlinesOf(memberId).revokeDueMs = revokes && member != null ? nowMs + member.rebalanceTimeoutMs() : NEVER;
    }

    /** Called when a classic member was told to join again. */
    void awaitJoin(ConsumerMember member, long nowMs) {
        Deadlines own = deadlinesOf(member.id());
        own.joinDueMs = Math.min(own.joinDueMs, nowMs + member.rebalanceTimeoutMs());
    }

    /** Called when a classic member has joined, and has to fetch its assignment. */
    void awaitSync(ConsumerMember member, long nowMs) {
        Deadlines own = deadlinesOf(member.id());
        own.joinDueMs = NEVER;
        own.syncDueMs = nowMs + member.rebalanceTimeoutMs();
    }

    void onSynced(String memberId) {
        deadlinesOf(memberId).syncDueMs = NEVER;
    }

    /** When {@link #overdue} has to be called next. {@link Long#MAX_VALUE} if there is no deadline. */
    long dueMs() {
        long due = deadlines.values().stream().mapToLong(Deadlines::first).min().orElse(NEVER);
        return due == NEVER ? NEVER : Math.max(due, retryMs);
    }

    /** A member that has missed a deadline. Null if there is none. */
    @Nullable Overdue overdue(long nowMs) {
        if (nowMs < retryMs) {
            return null;
        }
        for (Map.Entry<String, Deadlines> each : deadlines.entrySet()) {
            String memberId = each.getKey();
            Deadlines own = each.getValue();
            if (own.sessionMs <= nowMs) {
                long ms = sessionMs(state.member(memberId));
                return new Overdue(memberId, "member " + memberId + " sent no heartbeat for " + ms + " ms");
            } else if (own.revokeDueMs <= nowMs) {
                return new Overdue(memberId, "member " + memberId + " did not revoke its partitions in time");
            } else if (own.joinDueMs <= nowMs) {
                return new Overdue(memberId, "member " + memberId + " did not join again in time");
            } else if (own.syncDueMs <= nowMs) {
                return new Overdue(memberId, "member " + memberId + " did not send SyncGroup in time");
            }
        }
        return null;
    }

    // Fencing

    /**
     * Whether a member may read or write offsets with this epoch. Returns NONE, UNKNOWN_MEMBER_ID, STALE_MEMBER_EPOCH
     * or ILLEGAL_GENERATION.
     */
    Errors validateEpoch(@Nullable String memberId, int epoch) {
        ConsumerMember member = memberId == null ? null : state.member(memberId);
        if (member == null) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        if (epoch == state.current(member.id()).epoch()) {
            return Errors.NONE;
        }
        return member.classic() == null ? Errors.STALE_MEMBER_EPOCH : Errors.ILLEGAL_GENERATION;
    }

    /**
     * The same for one partition. An older epoch is accepted if the partition has belonged to the member since then
     * (KIP-1251).
     */
    Errors validateEpoch(String memberId, int epoch, TopicIdPartition partition) {
        Errors memberError = validateEpoch(memberId, epoch);
        CurrentAssignment current = state.current(memberId);
        if (memberError == Errors.UNKNOWN_MEMBER_ID || memberError == Errors.NONE || epoch > current.epoch()) {
            return memberError;
        }
        Integer since = current.assigned().get(partition);
        Integer losing = since == null ? current.revoking().get(partition) : since;
        return losing != null && losing <= epoch ? Errors.NONE : memberError;
    }
}
