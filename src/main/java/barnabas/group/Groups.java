package barnabas.group;

import barnabas.group.ConsumerGroupRecord.Kind;
import barnabas.group.GroupRecord.ClassicGroupForgotten;
import barnabas.group.GroupRecord.ClassicGroupStored;
import barnabas.group.GroupRecord.OffsetCommitted;
import barnabas.group.GroupRecord.OffsetForgotten;
import barnabas.model.FeatureLevel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Decides on all groups of one partition of {@code __consumer_offsets}. While the partition is loaded, {@link #replay}
 * gets each committed record. Then {@link #serve} is called. From then on, the inputs are requests, the time, and the
 * results of writes. Times are milliseconds of the coordinator's clock.
 */
public final class Groups {
    /** For requests that no client has sent. Callers never get this ticket. */
    private static final Caller NO_CLIENT = new Caller(-1, (short) 0, "", "", topic -> true);

    private record Timer(long dueMs, String group) {}

    private final GroupSettings settings;
    private final BiFunction<GroupType, String, ConsumerSettings> consumerSettings;
    private final Supplier<String> uniqueIds;
    private final LongSupplier tokens;
    private final Supplier<Topics> topics;
    private final Map<String, Group> groups = new HashMap<>();
    /** For each producer with an open transaction, the groups whose offsets it commits. */
    private final Map<Long, Set<String>> byProducer = new HashMap<>();

    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>((one, other) -> Long.compare(one.dueMs(), other.dueMs()));

    private boolean storesPartitionCounts;

    /**
     * @param consumerSettings the current settings of a single consumer group or share group, by its type and id
     * @param uniqueIds the part of a member id that makes it unique
     * @param tokens for the leaders of share partitions. No coordinator may ever draw the same one again (rule Q7)
     * @param topics the current topics. This must be the same object as long as they have not changed
     */
    public Groups(
            GroupSettings settings,
            BiFunction<GroupType, String, ConsumerSettings> consumerSettings,
            Supplier<String> uniqueIds,
            LongSupplier tokens,
            Supplier<Topics> topics) {
        this.settings = settings;
        this.consumerSettings = consumerSettings;
        this.uniqueIds = uniqueIds;
        this.tokens = tokens;
        this.topics = topics;
    }

    // Loading

    /** Replays a committed record. Called in the order of the log, BEFORE {@link #serve}. */
    public void replay(GroupRecord record) {
        switch (record) {
            case ClassicGroupStored stored ->
                getOrCreate(stored.group(), 0).classic = ClassicGroup.of(stored, settings);
            case ConsumerGroupRecord consumerRecord ->
                load(getOrCreate(record.group(), 0), GroupType.CONSUMER, consumerRecord);
            case ShareMembership membership ->
                load(getOrCreate(record.group(), 0), GroupType.SHARE, membership.record());
            case ShareStateRecord state -> getOrCreate(record.group(), 0).shares.load(state);
            default -> apply(record);
        }
    }

    /** Replays a committed record that belongs to a transaction. The transaction may be open or decided. */
    public void replay(GroupRecord record, TransactionalProducer producer) {
        if (record instanceof OffsetCommitted committed) {
            getOrCreate(committed.group(), committed.offset().committedMs())
                    .pending
                    .put(producer.id(), committed.partition(), committed.offset());
            byProducer.computeIfAbsent(producer.id(), id -> new HashSet<>()).add(committed.group());
        } else {
            replay(record);
        }
    }

    /** Replays the marker that ends a producer's transaction in this partition. */
    public void replayEnd(long producerId, boolean commit) {
        endTransaction(producerId, commit);
    }

    /** Returns the groups that have got an offset or lost a pending one. */
    private List<Group> endTransaction(long producerId, boolean commit) {
        List<Group> ended = byProducer.getOrDefault(producerId, Set.of()).stream()
                .map(groups::get)
                .filter(Objects::nonNull)
                .toList();
        byProducer.remove(producerId);
        ended.forEach(group -> group.endTransaction(producerId, commit));
        return ended;
    }

    private void apply(GroupRecord record) {
        if (record instanceof OffsetCommitted committed) {
            getOrCreate(committed.group(), committed.offset().committedMs())
                    .applyCommittedOffset(committed.partition(), committed.offset());
        } else if (record instanceof PartitionCountRecord count) {
            getOrCreate(count.group(), 0).partitionCounts.apply(count);
        } else if (record instanceof OffsetForgotten forgotten) {
            Group group = groups.get(forgotten.group());
            if (group != null) {
                group.forget(forgotten.partition());
            }
        } else if (record instanceof ClassicGroupForgotten forgotten) {
            Group group = groups.get(forgotten.group());
            if (group != null) {
                group.classic = new ClassicGroup(group.id, settings, 0);
                group.hadOffsets = !group.offsets.isEmpty();
            }
        }
    }

    private void load(Group group, GroupType type, ConsumerGroupRecord record) {
        // Compaction may have left only tombstones of an earlier group with this name.
        if (record instanceof ConsumerGroupRecord.Forgotten
                && (group.consumer == null || group.consumer.type != type)) {
            return;
        }
        ensureConsumer(group, type).load(record);
        if (isGroupTombstone(record)) {
            group.consumerEnded();
        }
    }

    private static ConsumerGroup ensureConsumer(Group group, GroupType type) {
        if (group.consumer == null || group.consumer.type != type) {
            group.consumer = group.newMembers(type);
        }
        return group.consumer;
    }

    /** The tombstone of the group itself is the last one. */
    private static boolean isGroupTombstone(ConsumerGroupRecord record) {
        return record instanceof ConsumerGroupRecord.Forgotten forgotten && forgotten.kind() == Kind.GROUP;
    }

    private Group getOrCreate(String id, long nowMs) {
        return groups.computeIfAbsent(
                id,
                named -> new Group(
                        named, new ClassicGroup(named, settings, nowMs), type -> consumerSettings.apply(type, named)));
    }

    /**
     * Begins to serve requests. Everything below the high watermark of this leader's epoch was replayed. The sessions
     * of the members begin.
     */
    public void serve(long nowMs) {
        groups.values().removeIf(Group::hasNoState);
        for (Group group : groups.values()) {
            group.classic.startSessions(nowMs);
            if (group.consumer != null) {
                group.consumer.startSessions(nowMs);
            }
            group.metadataTrustedFromMs = nowMs + ConsumerGroup.METADATA_TRUSTED_AFTER_MS;
            group.expiryMs = nowMs;
            scheduleTimers(group, nowMs);
        }
    }

    /** Called AFTER {@link #serve}, and again when the cluster's level has risen. */
    public Step onFeatureLevel(int level) {
        storesPartitionCounts |= level >= FeatureLevel.SHARE_PARTITION_COUNTS;
        return storePartitionCounts(groups.values());
    }

    private Step storePartitionCounts(Collection<Group> of) {
        StepBuilder out = new StepBuilder();
        if (storesPartitionCounts) {
            of.forEach(group -> group.storePartitionCounts(topics.get(), out));
        }
        return finishStep(out);
    }

    // Requests

    /** Handles a request. The response is in the returned step, in a later one, or among the answers of a write. */
    public Step on(Caller caller, GroupRequest request, long nowMs) {
        StepBuilder out = new StepBuilder();
        Errors error = GroupChecks.validate(caller, request, settings);
        if (error != Errors.NONE) {
            out.answer(caller.ticket(), request.refused(error));
            return out.step();
        }
        if (request instanceof GroupRequest.ConsumerHeartbeat heartbeat) {
            Refusal refusal = HeartbeatValidation.validate(heartbeat, caller.version(), settings.consumer());
            if (refusal != null) {
                out.answer(
                        caller.ticket(),
                        ConsumerHeartbeat.refused(heartbeat.body().memberId(), refusal));
                return out.step();
            }
        }
        Group group = groups.get(request.group());
        if (group != null && group.mustWait(request)) {
            group.waiting.add(new Group.Waiting(caller, request));
            return out.step();
        }
        decide(group, caller, request, nowMs, out);
        Step step = finishStep(out);
        if (!isHeartbeat(request)) {
            removeOrSchedule(groups.get(request.group()), nowMs);
        } else if (group != null) {
            scheduleTimer(group, group.classic.heartbeats.dueMs());
        }
        return step;
    }

    /** The same for the leader of a share partition. */
    public Step on(long ticket, ShareStateRequest request) {
        StepBuilder out = new StepBuilder();
        ShareDecision.on(groups.get(request.group()), ticket, request, topics, tokens, out);
        return finishStep(out);
    }

    /**
     * Whether a request keeps a session alive and seldom does more. After such a request, the group's timer may be due
     * too early, but never too late. So it need not be set again.
     */
    private static boolean isHeartbeat(GroupRequest request) {
        return request instanceof GroupRequest.Heartbeat
                || request instanceof GroupRequest.AnswerHeartbeat
                || (request instanceof GroupRequest.ConsumerHeartbeat heartbeat
                        && heartbeat.body().memberEpoch() > HeartbeatValidation.JOIN_EPOCH);
    }

    private void decide(@Nullable Group known, Caller caller, GroupRequest request, long nowMs, StepBuilder out) {
        if (known == null && !GroupChecks.mayCreateGroup(request)) {
            out.answer(caller.ticket(), GroupChecks.ofNoGroup(request));
            return;
        }
        Group group = known != null ? known : getOrCreate(request.group(), nowMs);
        Topics current = topics.get();
        if (request instanceof GroupRequest.CopyOffsets copy) {
            new CopiedOffsets(group, copy, current, nowMs).decide(caller.ticket(), out);
        } else if (!ShareDecision.tryHandle(group, caller, request, current, tokens, nowMs, out)) {
            new Decision(group, caller, current, nowMs, out).on(request, uniqueIds);
        }
    }

    /** Counts the new writes, so that requests which they exclude wait. */
    private Step finishStep(StepBuilder out) {
        Step step = out.step();
        for (Write write : step.writes()) {
            Group group = groups.get(write.group());
            if (group != null) {
                group.onWriteBegan(write);
            }
        }
        return step;
    }

    /** A topic was deleted. Deletes its offsets and share partitions, including those that are being written. */
    public Step topicDeleted(Uuid topicId, long nowMs) {
        Step step = Step.NOTHING;
        for (Group group : List.copyOf(groups.values())) {
            boolean concerned = group.writes > 0
                    || !group.shares.partitionsOf(topicId).isEmpty()
                    || group.partitionCounts.topicIds().contains(topicId)
                    || group.partitions().stream()
                            .flatMap(group::offsetsOf)
                            .anyMatch(offset -> offset.topicId().equals(topicId));
            if (concerned) {
                step = step.and(on(NO_CLIENT, new GroupRequest.ForgetTopic(group.id, topicId), nowMs));
            }
        }
        return step;
    }

    // Results of writes

    /**
     * The records of a write were committed. Applies them. The promised responses may be sent.
     *
     * <p>The results of all writes without a producer must arrive in the order of the writes. So must the results of
     * each producer's writes, and the ends of its transactions.
     *
     * @param firstOffset where the first record is in the log. The others follow it
     */
    public Step committed(Write write, long firstOffset, long nowMs) {
        Group group = groups.get(write.group());
        if (endShareWrite(group, write, true)) {
            return Step.NOTHING;
        }
        StepBuilder out = new StepBuilder();
        boolean converts = group != null
                && group.consumer != null
                && write.records().stream().anyMatch(ClassicGroupStored.class::isInstance);
        long offset = firstOffset;
        for (GroupRecord record : write.records()) {
            switch (record) {
                case OffsetCommitted committed -> committed(committed.writtenAt(offset), write.producer());
                case ClassicGroupStored stored
                when group != null -> {
                    if (converts) {
                        group.becomeClassic(stored, nowMs, out);
                    } else {
                        group.classic.onCommitted(stored, nowMs, out);
                    }
                }
                case ConsumerGroupRecord consumerRecord
                when group != null -> replay(group, GroupType.CONSUMER, consumerRecord, nowMs);
                case ShareMembership membership
                when group != null -> replay(group, GroupType.SHARE, membership.record(), nowMs);
                default -> {
                    if (record instanceof ClassicGroupForgotten && group != null) {
                        group.classic.refuseAll(Errors.REBALANCE_IN_PROGRESS, out);
                    }
                    apply(record);
                }
            }
            offset++;
        }
        if (group != null && group.consumer != null) {
            group.consumer.onReplayed(nowMs, out);
        }
        Step step = afterWrite(write, group != null ? group : groups.get(write.group()), nowMs, out);
        return group == null || group.shareMembers() == null ? step : step.and(storePartitionCounts(List.of(group)));
    }

    /** Applies the result of a write to the share partitions. Returns whether nothing else follows from it. */
    private static boolean endShareWrite(@Nullable Group group, Write write, boolean committed) {
        if (group != null) {
            group.shares.onWriteEnded(write, committed);
        }
        return write.isOfShareLeader();
    }

    private void committed(OffsetCommitted offset, @Nullable TransactionalProducer producer) {
        if (producer != null) {
            replay(offset, producer);
        } else {
            apply(offset);
        }
    }

    private void replay(Group group, GroupType type, ConsumerGroupRecord record, long nowMs) {
        ConsumerGroup consumer = ensureConsumer(group, type);
        consumer.setRebalanceCause(group.nextCause, group.nextCausedBy);
        consumer.replay(record, nowMs);
        if (isGroupTombstone(record)) {
            group.consumerEnded();
        }
    }

    /** Nothing of a write was appended. The caller refuses the requests whose responses were promised. */
    public Step failed(Write write, Errors error, long nowMs) {
        Group group = groups.get(write.group());
        if (endShareWrite(group, write, false)) {
            return Step.NOTHING;
        }
        StepBuilder out = new StepBuilder();
        for (GroupRecord record : write.records()) {
            if (record instanceof ClassicGroupStored stored && group != null) {
                group.classic.onWriteFailed(stored, error, nowMs, out);
                group.refuseConvertingJoin(error, out);
            }
        }
        if (group != null && group.consumer != null) {
            group.consumer.onWriteFailed(nowMs);
        }
        return afterWrite(write, group, nowMs, out);
    }

    private Step afterWrite(Write write, @Nullable Group group, long nowMs, StepBuilder out) {
        if (group == null) {
            return finishStep(out);
        }
        group.onWriteEnded(write);
        Step step = finishStep(out);
        while (!group.waiting.isEmpty() && !group.exclusiveWrite) {
            Group.Waiting next = group.waiting.element();
            if (next.request().isExclusive() && group.writes > 0) {
                break;
            }
            group.waiting.remove();
            StepBuilder more = new StepBuilder();
            decide(group, next.caller(), next.request(), nowMs, more);
            step = step.and(finishStep(more));
        }
        step = step.and(fetchAgain(group, nowMs));
        removeOrSchedule(group, nowMs);
        return step;
    }

    /**
     * The marker that ends a producer's transaction in this partition was committed. This always applies, whatever the
     * state of the groups (rule X41).
     */
    public Step transactionEnded(long producerId, boolean commit, long nowMs) {
        Step step = Step.NOTHING;
        for (Group group : endTransaction(producerId, commit)) {
            step = step.and(fetchAgain(group, nowMs));
            removeOrSchedule(group, nowMs);
        }
        return step;
    }

    /** Answers the OffsetFetch requests that have waited for a transaction, if they need not wait any longer. */
    private Step fetchAgain(Group group, long nowMs) {
        StepBuilder out = new StepBuilder();
        if (!group.exclusiveWrite) {
            for (HeldFetches.Held held : group.fetches.take()) {
                new Decision(group, held.caller(), topics.get(), nowMs, out).fetch(held.request(), held.untilMs());
            }
        }
        return out.step();
    }

    // Time

    /** When {@link #onTime} has to be called next. {@link Long#MAX_VALUE} if nothing is due. */
    public long dueMs() {
        Timer next = timers.peek();
        return next == null ? Long.MAX_VALUE : next.dueMs();
    }

    /**
     * Ends sessions, continues rebalances without the members that are late, and deletes expired offsets.
     *
     * @param expires whether offsets can expire; false while the wall clock may be wrong
     */
    public Step onTime(long nowMs, boolean expires) {
        // Whatever becomes due by this waits for the next call, so that other messages get their turn.
        List<Timer> due = new ArrayList<>();
        while (dueMs() <= nowMs) {
            due.add(timers.remove());
        }
        Step step = Step.NOTHING;
        for (Timer timer : due) {
            Group group = groups.get(timer.group());
            if (group != null && group.timerMs == timer.dueMs()) {
                group.timerMs = Long.MAX_VALUE;
                // A write that excludes others may change everything. Its end sets the timer again.
                if (!group.exclusiveWrite) {
                    step = step.and(onTime(group, nowMs, expires));
                }
            }
        }
        return step;
    }

    private Step onTime(Group group, long nowMs, boolean expires) {
        StepBuilder out = new StepBuilder();
        group.classic.onTime(nowMs, out);
        if (group.consumer != null) {
            new ConsumerRemoval(group, group.consumer, topics.get(), nowMs, out).onTime();
        }
        if (group.expiryMs <= nowMs) {
            group.expiryMs = nowMs + OffsetExpiry.CHECK_INTERVAL_MS;
            if (expires) {
                OffsetExpiry.expire(group, topics.get(), nowMs, out);
            }
        }
        // This repeats a write of the counts that has failed.
        Step step = finishStep(out).and(storePartitionCounts(List.of(group)));
        if (group.fetches.dueMs() <= nowMs) {
            step = step.and(fetchAgain(group, nowMs));
        }
        if (!group.exclusiveWrite) {
            removeOrSchedule(group, nowMs);
        }
        return step;
    }

    private void removeOrSchedule(@Nullable Group group, long nowMs) {
        if (group != null && group.hasNoState()) {
            groups.remove(group.id);
        } else if (group != null) {
            scheduleTimers(group, nowMs);
        }
    }

    private void scheduleTimers(Group group, long nowMs) {
        if (group.expiryMs == Long.MAX_VALUE) {
            group.expiryMs = nowMs + OffsetExpiry.CHECK_INTERVAL_MS;
        }
        scheduleTimer(group, group.dueMs());
    }

    /** Sets the group's timer, unless it is set to an earlier time already. */
    private void scheduleTimer(Group group, long due) {
        if (due < group.timerMs) {
            group.timerMs = due;
            timers.add(new Timer(due, group.id));
        }
    }

    // Views

    /** All groups, for ListGroups and the management port. */
    public List<GroupView> views() {
        Collection<Group> all = groups.values();
        Topics now = topics.get();
        return all.stream()
                .filter(group -> !group.isUnused())
                .map(group -> GroupView.of(group, now))
                .toList();
    }

    /** Null if there is no such group. While its first write is under way, its kind is not known yet. */
    public @Nullable GroupView view(String id) {
        Group group = groups.get(id);
        return group == null || group.isUnused() ? null : GroupView.of(group, topics.get());
    }
}
