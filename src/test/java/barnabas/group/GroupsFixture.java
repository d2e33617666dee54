package barnabas.group;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.coordinator.group.GroupRefusals;
import barnabas.model.TopicIdPartition;
import barnabas.model.TopicPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Groups with a log in memory. Writes are committed at once, or held back until the test commits them. The test also
 * controls the time.
 */
final class GroupsFixture {
    static final String GROUP = "castle";
    static final int SESSION_MS = 10_000;
    static final int REBALANCE_MS = 60_000;

    /** A request that may have been answered already. */
    final class Asked {
        private final long ticket;

        private Asked(long ticket) {
            this.ticket = ticket;
        }

        boolean isAnswered() {
            return answers.containsKey(ticket);
        }

        <M> M answer(Class<M> type) {
            assertThat(answers).as("the request is answered").containsKey(ticket);
            return type.cast(answers.get(ticket));
        }

        JoinGroupResponseData joined() {
            return answer(JoinGroupResponseData.class);
        }

        SyncGroupResponseData synced() {
            return answer(SyncGroupResponseData.class);
        }

        Errors error() {
            Object answer = answers.get(ticket);
            assertThat(answer).as("the request is answered").isNotNull();
            if (answer instanceof JoinGroupResponseData join) {
                return Errors.forCode(join.errorCode());
            }
            if (answer instanceof SyncGroupResponseData sync) {
                return Errors.forCode(sync.errorCode());
            }
            if (answer instanceof HeartbeatResponseData heartbeat) {
                return Errors.forCode(heartbeat.errorCode());
            }
            if (answer instanceof ConsumerGroupHeartbeatResponseData heartbeat) {
                return Errors.forCode(heartbeat.errorCode());
            }
            if (answer instanceof LeaveGroupResponseData leave) {
                return Errors.forCode(
                        leave.members().isEmpty()
                                ? leave.errorCode()
                                : leave.members().get(0).errorCode());
            }
            if (answer instanceof OffsetCommitResponseData commit) {
                return Errors.forCode(commit.topics().get(0).partitions().get(0).errorCode());
            }
            if (answer instanceof TxnOffsetCommitResponseData commit) {
                return Errors.forCode(commit.topics().get(0).partitions().get(0).errorCode());
            }
            if (answer instanceof AlterShareGroupOffsetsResponseData
                    || answer instanceof DeleteShareGroupOffsetsResponseData
                    || answer instanceof OffsetDeleteResponseData
                    || answer instanceof DeletableGroupResult) {
                return GroupRefusals.error((Message) answer);
            }
            throw new AssertionError("answer=" + answer);
        }
    }

    static final long NO_PRODUCER = -1;

    /**
     * A write that is under way, or the end of a transaction.
     *
     * @param write null for the end of a transaction
     */
    private record Held(
            long offset, long producerId, @Nullable Write write, boolean commit) {}

    private final Map<Long, Object> answers = new HashMap<>();
    /** The share partitions that leaders were told to drop. */
    final Set<TopicIdPartition> dropped = new HashSet<>();

    private final Deque<Held> held = new ArrayDeque<>();
    private final GroupLog log = new GroupLog();
    private final GroupSettings settings;
    private Groups groups;
    /** The settings of each group. */
    ConsumerSettings consumer;

    private boolean holding;
    private long tickets;
    private long ids;
    private short version = 9;
    long nowMs = 1_000_000;
    Topics topics = new SomeTopics();

    GroupsFixture() {
        this(GroupSettings.DEFAULTS);
    }

    GroupsFixture(GroupSettings settings) {
        this.settings = settings;
        this.consumer = settings.consumer();
        this.groups = new Groups(
                settings,
                (type, group) -> type == GroupType.SHARE ? settings.share() : consumer,
                () -> Long.toString(++ids),
                () -> ++ids,
                () -> topics);
        groups.serve(nowMs);
    }

    /** Sets the version of the next requests. */
    GroupsFixture version(int newVersion) {
        version = (short) newVersion;
        return this;
    }

    /** Nothing is committed until {@link #commitHeld}. */
    void hold() {
        holding = true;
    }

    void commitHeld() {
        holding = false;
        while (!held.isEmpty()) {
            commitOldest();
        }
    }

    /** Commits the oldest write that is held back. The others stay held back. */
    void commitOldest() {
        commit(held.stream().map(Held::producerId).findFirst().orElse(NO_PRODUCER));
    }

    /** The same for one producer, or for writes without one. The coordinator learns of its own writes in order only. */
    void commit(long producerId) {
        held.stream()
                .filter(each -> each.producerId() == producerId)
                .findFirst()
                .ifPresent(oldest -> {
                    held.remove(oldest);
                    commit(oldest);
                });
    }

    int writesHeld() {
        return held.size();
    }

    /** Fails all writes that are held back. */
    void failHeld(Errors error) {
        holding = false;
        for (Held each : List.copyOf(held)) {
            held.remove(each);
            take(groups.failed(Objects.requireNonNull(each.write()), error, nowMs));
        }
        commitHeld();
    }

    private void commit(Held done) {
        store(done);
        Write write = done.write();
        if (write == null) {
            take(groups.transactionEnded(done.producerId(), done.commit(), nowMs));
        } else {
            write.answersOnCommit().forEach(this::answered);
            take(groups.committed(write, done.offset(), nowMs));
        }
    }

    private void store(Held done) {
        if (done.write() == null) {
            log.addEnd(done.offset(), done.producerId(), done.commit());
        } else {
            log.add(done.offset(), done.write());
        }
    }

    private void take(Step step) {
        step.answers().forEach(this::answered);
        for (Write write : step.writes()) {
            TransactionalProducer producer = write.producer();
            long producerId = producer == null ? NO_PRODUCER : producer.id();
            append(new Held(log.reserve(write.records().size()), producerId, write, false));
        }
    }

    private void append(Held next) {
        if (holding || held.stream().anyMatch(each -> each.producerId() == next.producerId())) {
            held.add(next);
        } else {
            commit(next);
        }
    }

    void featureLevel(int level) {
        take(groups.onFeatureLevel(level));
    }

    void topicDeleted(Uuid topicId) {
        take(groups.topicDeleted(topicId, nowMs));
    }

    /** Writes the marker that ends a producer's transaction. */
    void endTransaction(long producerId, boolean commit) {
        append(new Held(log.reserve(1), producerId, null, commit));
    }

    /** Replaces the coordinator. The new one knows all that is committed, even if the old one did not know that. */
    void failOver() {
        long committed = log.nextOffset();
        held.stream().filter(each -> each.offset() < committed).forEach(this::store);
        held.clear();
        groups = loaded(log);
    }

    /** Compacts the log. A coordinator sees the difference after {@link #failOver}. */
    void compact() {
        log.compact();
    }

    private Groups loaded(GroupLog from) {
        Groups loaded = new Groups(
                settings,
                (type, group) -> type == GroupType.SHARE ? settings.share() : consumer,
                () -> Long.toString(++ids),
                () -> ++ids,
                () -> topics);
        from.replayTo(loaded);
        loaded.serve(nowMs);
        return loaded;
    }

    /** All offsets of all groups, as the coordinator has them. */
    Map<String, Map<TopicPartition, CommittedOffset>> offsets() {
        return offsets(groups);
    }

    /** The same, as a new coordinator would have them, which reads the log with or without compaction. */
    Map<String, Map<TopicPartition, CommittedOffset>> offsetsLoaded(boolean compacted) {
        GroupLog copy = log.copy();
        if (compacted) {
            copy.compact();
        }
        return offsets(loaded(copy));
    }

    private static Map<String, Map<TopicPartition, CommittedOffset>> offsets(Groups of) {
        return of.views().stream()
                .filter(view -> !view.offsets().isEmpty())
                .collect(Collectors.toMap(GroupView::id, GroupView::offsets));
    }

    /** The topics that no client may know of. */
    final Set<String> hidden = new HashSet<>();

    /** Whether the time of day is trusted. */
    boolean expires = true;

    void pass(long ms) {
        long until = nowMs + ms;
        while (groups.dueMs() <= until) {
            nowMs = Math.max(nowMs, groups.dueMs());
            take(groups.onTime(nowMs, expires));
        }
        nowMs = until;
    }

    List<GroupView> views() {
        return groups.views();
    }

    @Nullable GroupView view() {
        return groups.view(GROUP);
    }

    String state() {
        GroupView view = view();
        return view == null ? "Dead" : view.state();
    }

    List<GroupRecord> log() {
        return log.records();
    }

    Asked ask(GroupRequest request) {
        return ask("client", request);
    }

    Asked ask(ShareStateRequest request) {
        long ticket = ++tickets;
        take(groups.on(ticket, request));
        return new Asked(ticket);
    }

    private Asked ask(String clientId, GroupRequest request) {
        long ticket = ++tickets;
        take(groups.on(
                new Caller(ticket, version, clientId, "/127.0.0.1", topic -> !hidden.contains(topic)), request, nowMs));
        return new Asked(ticket);
    }

    // requests of members

    static JoinGroupRequestData joinRequest(String memberId, String... protocols) {
        JoinGroupRequestProtocolCollection supported = new JoinGroupRequestProtocolCollection();
        for (String protocol : protocols) {
            supported.add(new JoinGroupRequestProtocol().setName(protocol).setMetadata(protocol.getBytes(UTF_8)));
        }
        return new JoinGroupRequestData()
                .setGroupId(GROUP)
                .setMemberId(memberId)
                .setProtocolType("consumer")
                .setSessionTimeoutMs(SESSION_MS)
                .setRebalanceTimeoutMs(REBALANCE_MS)
                .setProtocols(supported);
    }

    Asked join(JoinGroupRequestData request) {
        return ask("k", new GroupRequest.Join(request));
    }

    Asked join(String memberId, String... protocols) {
        return join(joinRequest(memberId, protocols.length == 0 ? new String[] {"range"} : protocols));
    }

    /** Sends the first request of a new member, and returns the id that it gets (KIP-394). */
    String newId() {
        Asked first = join("");
        assertThat(first.error()).isEqualTo(Errors.MEMBER_ID_REQUIRED);
        return first.joined().memberId();
    }

    Asked joinStatic(String memberId, String instanceId) {
        return join(joinRequest(memberId, "range").setGroupInstanceId(instanceId));
    }

    Asked sync(String memberId, int generation, Map<String, String> assignments) {
        return sync(memberId, null, generation, assignments);
    }

    Asked sync(String memberId, @Nullable String instanceId, int generation, Map<String, String> assignments) {
        SyncGroupRequestData request = new SyncGroupRequestData()
                .setGroupId(GROUP)
                .setMemberId(memberId)
                .setGroupInstanceId(instanceId)
                .setGenerationId(generation);
        assignments.forEach((member, assignment) -> request.assignments()
                .add(new SyncGroupRequestAssignment().setMemberId(member).setAssignment(assignment.getBytes(UTF_8))));
        return ask(new GroupRequest.Sync(request));
    }

    Errors heartbeat(String memberId, int generation) {
        return beat(memberId, generation, false).error();
    }

    Asked beat(String memberId, int generation, boolean mayWait) {
        return ask(new GroupRequest.Heartbeat(
                new HeartbeatRequestData()
                        .setGroupId(GROUP)
                        .setMemberId(memberId)
                        .setGenerationId(generation),
                mayWait));
    }

    Errors leave(String... memberIds) {
        return ask(new GroupRequest.Leave(new LeaveGroupRequestData()
                        .setGroupId(GROUP)
                        .setMembers(Arrays.stream(memberIds)
                                .map(id -> new MemberIdentity().setMemberId(id))
                                .toList())))
                .error();
    }

    static OffsetCommitRequestData commitRequest(String memberId, int generation, long offset) {
        return new OffsetCommitRequestData()
                .setGroupId(GROUP)
                .setMemberId(memberId)
                .setGenerationIdOrMemberEpoch(generation)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName("orders")
                        .setPartitions(List.of(new OffsetCommitRequestPartition()
                                .setPartitionIndex(0)
                                .setCommittedOffset(offset)))));
    }

    Asked commit(String memberId, int generation, long offset) {
        return ask(new GroupRequest.CommitOffsets(commitRequest(memberId, generation, offset)));
    }

    /** Commits an offset as part of the transaction of a producer. */
    Asked commitIn(long producerId, OffsetCommitRequestData request) {
        var producer = new TransactionalProducer(producerId, (short) 0);
        return ask(new GroupRequest.CommitTransactionalOffsets("t-" + producerId, producer, request));
    }

    /** The same from a client that names no member, as all did before KIP-447. */
    Asked commitIn(long producerId, long offset) {
        return commitIn(producerId, commitRequest("", -1, offset));
    }

    /** Fetches the offset that {@link #commitRequest} sets, with {@code requireStable}. */
    Asked fetchStable() {
        return ask(new GroupRequest.FetchOffsets(
                new OffsetFetchRequestGroup()
                        .setGroupId(GROUP)
                        .setTopics(List.of(
                                new OffsetFetchRequestTopics().setName("orders").setPartitionIndexes(List.of(0)))),
                true));
    }

    long committed() {
        return committed(Uuid.ZERO_UUID);
    }

    /** @param topicId zero to ask by name only */
    long committed(Uuid topicId) {
        OffsetFetchResponseGroup answer = ask(new GroupRequest.FetchOffsets(
                        new OffsetFetchRequestGroup()
                                .setGroupId(GROUP)
                                .setTopics(List.of(new OffsetFetchRequestTopics()
                                        .setName("orders")
                                        .setTopicId(topicId)
                                        .setPartitionIndexes(List.of(0)))),
                        false))
                .answer(OffsetFetchResponseGroup.class);
        assertThat(answer.errorCode()).isZero();
        return answer.topics().get(0).partitions().get(0).committedOffset();
    }

    /**
     * Creates a stable group in which all members have their assignment. Returns their ids. The first member is the
     * leader.
     */
    List<String> stableGroup(int size) {
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            ids.add(newId());
        }
        List<Asked> joins = ids.stream().map(id -> join(id)).toList();
        pass(200);
        int generation = joins.get(0).joined().generationId();
        Map<String, String> assignments = new HashMap<>();
        ids.forEach(id -> assignments.put(id, "of " + id));
        String leader = joins.get(0).joined().leader();
        List<Asked> syncs = new ArrayList<>();
        for (String id : ids) {
            syncs.add(sync(id, generation, id.equals(leader) ? assignments : Map.of()));
        }
        syncs.forEach(sync -> assertThat(sync.error()).isEqualTo(Errors.NONE));
        assertThat(state()).isEqualTo("Stable");
        return ids;
    }

    private void answered(Answer answer) {
        if (answer.response() instanceof SharesReplaced replaced) {
            dropped.addAll(replaced.partitions());
            answers.put(answer.ticket(), replaced.response());
        } else {
            answers.put(answer.ticket(), answer.response());
        }
    }
}
