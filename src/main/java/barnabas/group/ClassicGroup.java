package barnabas.group;

import barnabas.group.GroupRecord.ClassicGroupStored;
import barnabas.group.GroupRecord.ClassicMemberStored;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * A group of the classic protocol (JoinGroup, SyncGroup). One of the members, the group's leader, assigns the
 * partitions. This class decides when a rebalance begins, who takes part, and when it ends.
 *
 * <pre>
 * empty      --a member joins-----------------------------------------> preparing
 * preparing  --all have joined, or the rebalance timeout has passed---> completing (next generation)
 * preparing  --nobody has joined in time------------------------------> empty
 * completing --the leader's assignment is committed-------------------> stable
 * completing, stable --a member joins, leaves, or has other metadata--> preparing
 * </pre>
 *
 * <p>{@link ClassicJoin} and {@link ClassicRequests} handle the members' requests.
 */
final class ClassicGroup {
    enum State {
        EMPTY("Empty"),
        PREPARING("PreparingRebalance"),
        COMPLETING("CompletingRebalance"),
        STABLE("Stable");

        final String kafkaName;

        State(String kafkaName) {
            this.kafkaName = kafkaName;
        }
    }

    /** A member that was never in a generation has this long to get into one, as in Kafka. */
    static final long NEW_MEMBER_TIMEOUT_MS = 5 * 60 * 1000;

    /**
     * If all members are static and absent, the group waits at least this long for them, even if their rebalance
     * timeouts are shorter.
     */
    private static final long STATIC_WAIT_MIN_MS = 1000;

    private static final long NEVER = Long.MAX_VALUE;

    final String id;
    final Rebalances rebalances = new Rebalances();
    final Map<String, ClassicMember> members = new LinkedHashMap<>();
    final HeldHeartbeats heartbeats = new HeldHeartbeats(members.values());
    /** Member ids that were given out and not used yet (KIP-394), and until when they are valid. */
    final Map<String, Long> pending = new LinkedHashMap<>();

    private final Map<String, String> idByInstance = new HashMap<>();
    private final GroupSettings settings;
    private State state = State.EMPTY;
    private int generation;
    private @Nullable String protocolType;
    private @Nullable String protocol;
    private @Nullable String leader;
    private long stateSinceMs;
    /** When the current rebalance began, if the group was empty before it; otherwise 0. */
    private long initialJoinMs;

    private long initialDelayUntilMs;
    private long phaseEndsMs = NEVER;

    ClassicGroup(String id, GroupSettings settings, long nowMs) {
        this.id = id;
        this.settings = settings;
        this.stateSinceMs = nowMs;
    }

    // State

    State state() {
        return state;
    }

    int generation() {
        return generation;
    }

    @Nullable String protocolType() {
        return protocolType;
    }

    @Nullable String protocol() {
        return protocol;
    }

    long stateSinceMs() {
        return stateSinceMs;
    }

    GroupSettings settings() {
        return settings;
    }

    @Nullable String memberOfInstance(String instanceId) {
        return idByInstance.get(instanceId);
    }

    /** Whether the group has members now, or had any before. */
    boolean isKnown() {
        return generation > 0 || !members.isEmpty();
    }

    boolean isLeader(ClassicMember member) {
        return member.id.equals(leader);
    }

    private boolean allSupport(String name) {
        return members.values().stream().allMatch(member -> member.protocols().containsKey(name));
    }

    boolean supportsProtocols(String type, Collection<String> names) {
        if (type.isEmpty() || names.isEmpty()) {
            return false;
        }
        return state == State.EMPTY
                || (type.equals(protocolType) && names.stream().anyMatch(this::allSupport));
    }

    /**
     * Each member votes for the first of its protocols that all members support. The protocol with the most votes wins.
     */
    @Nullable String selectedProtocol() {
        Map<String, Integer> votes = new LinkedHashMap<>();
        for (ClassicMember member : members.values()) {
            member.protocols().keySet().stream()
                    .filter(this::allSupport)
                    .findFirst()
                    .ifPresent(preferred -> votes.merge(preferred, 1, Integer::sum));
        }
        return votes.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    // Members

    void add(ClassicMember member, @Nullable String type) {
        if (members.isEmpty()) {
            protocolType = type;
        }
        members.put(member.id, member);
        if (member.instanceId != null) {
            idByInstance.put(member.instanceId, member.id);
        }
        if (leader == null) {
            leader = member.id;
        }
        pending.remove(member.id);
    }

    /** Removes a member. Its waiting requests get {@code error}. */
    void remove(ClassicMember member, Errors error, StepBuilder out) {
        members.remove(member.id);
        if (member.instanceId != null) {
            idByInstance.remove(member.instanceId, member.id);
        }
        if (isLeader(member)) {
            leader = members.keySet().stream().findFirst().orElse(null);
        }
        refuseWaiting(member, error, out);
    }

    /** A static member has joined again under a new member id. The old id is fenced (KIP-345). */
    void replace(ClassicMember former, ClassicMember renamed, StepBuilder out) {
        boolean wasLeader = isLeader(former);
        remove(former, Errors.FENCED_INSTANCE_ID, out);
        add(renamed, protocolType);
        if (wasLeader) {
            leader = renamed.id;
        }
    }

    /**
     * Refuses all waiting requests, so that the members join again. Called when the classic group ends, for example
     * because it becomes a consumer group.
     */
    void refuseAll(Errors error, StepBuilder out) {
        for (ClassicMember member : members.values()) {
            HeldHeartbeats.answer(member, Errors.NONE, out);
            refuseWaiting(member, error, out);
        }
    }

    private static void refuseWaiting(ClassicMember member, Errors error, StepBuilder out) {
        if (member.pendingJoin != null) {
            out.answer(
                    member.pendingJoin.ticket(),
                    new JoinGroupResponseData().setErrorCode(error.code()).setMemberId(member.id));
            member.pendingJoin = null;
        }
        HeldHeartbeats.answer(member, error, out);
        refuseSyncing(member, error, out);
    }

    private static void refuseSyncing(ClassicMember member, Errors error, StepBuilder out) {
        if (member.pendingSync != null) {
            out.answer(member.pendingSync.ticket(), new SyncGroupResponseData().setErrorCode(error.code()));
            member.pendingSync = null;
        }
    }

    /**
     * Refuses all waiting SyncGroup requests. Restarts the session timeouts of these members, because they were
     * connected all the time.
     */
    private void refuseAllSyncing(Errors error, long nowMs, StepBuilder out) {
        for (ClassicMember member : members.values()) {
            if (member.pendingSync != null) {
                refuseSyncing(member, error, out);
                member.renewSession(nowMs);
            }
        }
    }

    // Rebalances

    /** Begins a rebalance: all members have to join again. */
    void rebalance(String cause, String by, long nowMs, StepBuilder out) {
        if (state == State.PREPARING) {
            completeIfAllJoined(nowMs, out);
            return;
        }
        rebalances.begin(cause, by, nowMs);
        refuseAllSyncing(Errors.REBALANCE_IN_PROGRESS, nowMs, out);
        initialJoinMs = state == State.EMPTY ? nowMs : 0;
        initialDelayUntilMs = state == State.EMPTY ? settings.initialDelay().untilMs(members.size(), nowMs, nowMs) : 0;
        transitionTo(State.PREPARING, nowMs);
        heartbeats.answerAll(Errors.REBALANCE_IN_PROGRESS, out);
        phaseEndsMs = nowMs + rebalanceTimeoutMs();
        completeIfAllJoined(nowMs, out);
    }

    /** A new group waits for members that start at the same time. */
    void extendInitialDelay(long nowMs) {
        if (state == State.PREPARING && initialJoinMs > 0) {
            initialDelayUntilMs = settings.initialDelay().untilMs(members.size(), initialJoinMs, nowMs);
        }
    }

    void completeIfAllJoined(long nowMs, StepBuilder out) {
        boolean all = pending.isEmpty() && members.values().stream().allMatch(member -> member.pendingJoin != null);
        if (state == State.PREPARING && ((all && nowMs >= initialDelayUntilMs) || nowMs >= phaseEndsMs)) {
            nextGeneration(nowMs, out);
        }
    }

    private void nextGeneration(long nowMs, StepBuilder out) {
        List<ClassicMember> absent = members.values().stream()
                .filter(member -> member.pendingJoin == null && member.instanceId == null)
                .toList();
        absent.forEach(member -> remove(member, Errors.UNKNOWN_MEMBER_ID, out));
        if (!members.isEmpty() && !ensureJoinedLeader()) {
            // Only static members are left, and none of them has joined again. Wait for them until their sessions
            // expire.
            phaseEndsMs = nowMs + Math.max(STATIC_WAIT_MIN_MS, rebalanceTimeoutMs());
            return;
        }
        generation++;
        if (members.isEmpty()) {
            becomeEmpty(nowMs, out);
            return;
        }
        protocol = selectedProtocol();
        transitionTo(State.COMPLETING, nowMs);
        phaseEndsMs = nowMs + rebalanceTimeoutMs();
        for (ClassicMember member : members.values()) {
            Caller joining = member.pendingJoin;
            member.pendingJoin = null;
            member.fresh = false;
            member.renewSession(nowMs);
            if (joining != null) {
                out.answer(joining.ticket(), joinResponse(member));
            }
        }
    }

    private boolean ensureJoinedLeader() {
        ClassicMember leaderMember = leader == null ? null : members.get(leader);
        if (leaderMember == null || leaderMember.pendingJoin == null) {
            members.values().stream()
                    .filter(member -> member.pendingJoin != null)
                    .findFirst()
                    .ifPresent(member -> leader = member.id);
            leaderMember = leader == null ? null : members.get(leader);
        }
        return leaderMember != null && leaderMember.pendingJoin != null;
    }

    private void becomeEmpty(long nowMs, StepBuilder out) {
        protocol = null;
        leader = null;
        transitionTo(State.EMPTY, nowMs);
        phaseEndsMs = NEVER;
        out.rebalanced(id, rebalances.end(generation, nowMs));
        store(List.of(), out);
    }

    private void transitionTo(State next, long nowMs) {
        state = next;
        stateSinceMs = nowMs;
    }

    private long rebalanceTimeoutMs() {
        return members.values().stream()
                .mapToInt(member -> member.rebalanceTimeoutMs)
                .max()
                .orElse(0);
    }

    // Stored state

    /** Writes the group as it is. The responses in {@code answersOnCommit} are sent when that is committed. */
    void store(List<Answer> answersOnCommit, StepBuilder out) {
        store(member -> member.assignment, answersOnCommit, out);
    }

    /** Writes the group with the assignment of its leader. The members get it when it is committed. */
    void store(Function<ClassicMember, byte[]> assignment, List<Answer> answersOnCommit, StepBuilder out) {
        List<ClassicMemberStored> stored = members.values().stream()
                .map(member -> member.stored(protocol, assignment.apply(member)))
                .toList();
        ClassicGroupStored record =
                new ClassicGroupStored(id, protocolType, generation, protocol, leader, stateSinceMs, stored);
        out.write(new Write(id, false, List.of(record), answersOnCommit));
    }

    /**
     * Called when a record of this group was committed. If it has the assignment that the members wait for, they get
     * it.
     */
    void onCommitted(ClassicGroupStored record, long nowMs, StepBuilder out) {
        if (state != State.COMPLETING || generation != record.generation()) {
            return;
        }
        transitionTo(State.STABLE, nowMs);
        phaseEndsMs = NEVER;
        out.rebalanced(id, rebalances.end(generation, nowMs));
        for (ClassicMemberStored stored : record.members()) {
            ClassicMember member = members.get(stored.memberId());
            if (member != null) {
                member.assignment = Utils.toArray(stored.assignment());
                member.renewSession(nowMs);
            }
        }
        for (ClassicMember member : members.values()) {
            Caller syncing = member.pendingSync;
            member.pendingSync = null;
            if (syncing != null) {
                out.answer(syncing.ticket(), syncResponse(member));
            }
        }
    }

    /** Called when the assignment could not be written. All members have to join again. */
    void onWriteFailed(ClassicGroupStored record, Errors error, long nowMs, StepBuilder out) {
        if (state == State.COMPLETING && generation == record.generation()) {
            refuseAllSyncing(error, nowMs, out);
            rebalance("the assignment could not be stored: " + error, "", nowMs, out);
        }
    }

    /** Restores a group from its record. The sessions begin with {@link #startSessions}. */
    static ClassicGroup of(ClassicGroupStored record, GroupSettings settings) {
        ClassicGroup group = new ClassicGroup(record.group(), settings, record.stateSinceMs());
        group.generation = record.generation();
        group.protocolType = record.protocolType();
        group.protocol = record.protocol();
        String protocol = Objects.requireNonNullElse(record.protocol(), "");
        record.members().forEach(member -> group.add(ClassicMember.of(protocol, member), record.protocolType()));
        group.leader = record.leader();
        group.state = record.members().isEmpty() ? State.EMPTY : State.STABLE;
        return group;
    }

    void startSessions(long nowMs) {
        members.values().forEach(member -> member.renewSession(nowMs));
    }

    // Time

    /** When {@link #onTime} has to be called next. {@link Long#MAX_VALUE} if nothing is due. */
    long dueMs() {
        long due = pending.values().stream().mapToLong(Long::longValue).min().orElse(NEVER);
        due = Math.min(due, Math.min(phaseEndsMs, heartbeats.dueMs()));
        if (state == State.PREPARING && initialDelayUntilMs > 0) {
            due = Math.min(due, initialDelayUntilMs);
        }
        for (ClassicMember member : members.values()) {
            if (!member.hasPendingRequest() || member.fresh) {
                due = Math.min(due, member.sessionEndsMs);
            }
        }
        return due;
    }

    void onTime(long nowMs, StepBuilder out) {
        pending.values().removeIf(until -> until <= nowMs);
        heartbeats.answerDue(nowMs, out);
        for (ClassicMember member : List.copyOf(members.values())) {
            if (member.sessionEndsMs <= nowMs && (!member.hasPendingRequest() || member.fresh)) {
                remove(member, Errors.UNKNOWN_MEMBER_ID, out);
                rebalance(
                        "member " + member.id + " sent no heartbeat for " + member.sessionTimeoutMs + " ms",
                        member.id,
                        nowMs,
                        out);
            }
        }
        if (state == State.COMPLETING && nowMs >= phaseEndsMs) {
            removeUnsyncedMembers(nowMs, out);
        }
        if (initialDelayUntilMs <= nowMs) {
            initialDelayUntilMs = 0;
        }
        completeIfAllJoined(nowMs, out);
    }

    /** Removes the members that have not sent SyncGroup in time (KAFKA-9752, which follows up on KIP-394). */
    private void removeUnsyncedMembers(long nowMs, StepBuilder out) {
        List<ClassicMember> missing = members.values().stream()
                .filter(member -> member.pendingSync == null)
                .toList();
        phaseEndsMs = NEVER;
        if (!missing.isEmpty()) {
            missing.forEach(member -> remove(member, Errors.UNKNOWN_MEMBER_ID, out));
            String first = missing.get(0).id;
            rebalance("member " + first + " did not send SyncGroup in time", first, nowMs, out);
        }
    }

    // Responses

    JoinGroupResponseData joinResponse(ClassicMember member) {
        JoinGroupResponseData response = new JoinGroupResponseData()
                .setGenerationId(generation)
                .setProtocolType(protocolType)
                .setProtocolName(Objects.requireNonNullElse(protocol, ""))
                .setLeader(Objects.requireNonNullElse(leader, ""))
                .setMemberId(member.id);
        if (isLeader(member)) {
            for (ClassicMember other : members.values()) {
                response.members()
                        .add(new JoinGroupResponseMember()
                                .setMemberId(other.id)
                                .setGroupInstanceId(other.instanceId)
                                .setMetadata(other.subscription(protocol)));
            }
        }
        return response;
    }

    SyncGroupResponseData syncResponse(ClassicMember member) {
        return new SyncGroupResponseData()
                .setProtocolType(protocolType)
                .setProtocolName(protocol)
                .setAssignment(member.assignment);
    }
}
