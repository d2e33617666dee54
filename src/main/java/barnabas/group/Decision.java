package barnabas.group;

import barnabas.group.GroupRecord.OffsetForgotten;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;

/**
 * Handles one request for a group. It passes the request on to the code of the group's protocol, or handles it here if
 * it is the same for both, such as a commit of offsets. No write is under way that the request has to wait for.
 */
final class Decision {
    private final Group group;
    private final Caller caller;
    private final long nowMs;
    private final StepBuilder out;
    private final Topics topics;

    Decision(Group group, Caller caller, Topics topics, long nowMs, StepBuilder out) {
        this.group = group;
        this.caller = caller;
        this.nowMs = nowMs;
        this.out = out;
        this.topics = topics;
    }

    void on(GroupRequest request, Supplier<String> uniqueIds) {
        if (request instanceof GroupRequest.ConsumerHeartbeat heartbeat) {
            heartbeat(heartbeat, uniqueIds);
        } else if (group.consumer != null && tryHandleClassic(group.consumer, request, uniqueIds)) {
            return;
        } else if (request instanceof GroupRequest.Join join) {
            new ClassicJoin(group.classic, caller, join.body(), uniqueIds, nowMs, out).decide();
        } else if (request instanceof GroupRequest.Sync sync) {
            ClassicRequests.sync(group.classic, caller, sync.body(), nowMs, out);
        } else if (request instanceof GroupRequest.Heartbeat heartbeat) {
            ClassicRequests.heartbeat(group.classic, caller, heartbeat, nowMs, out);
        } else if (request instanceof GroupRequest.AnswerHeartbeat behind) {
            ClassicRequests.answerHeartbeat(group.classic, behind.memberId(), out);
            out.answer(caller.ticket(), behind.refused(Errors.NONE));
        } else if (request instanceof GroupRequest.Leave leave) {
            out.answer(caller.ticket(), ClassicRequests.leave(group.classic, leave.body(), nowMs, out));
        } else if (request instanceof GroupRequest.CommitOffsets commit) {
            new OffsetCommits(group, caller, commit.body(), nowMs, out).commit();
        } else if (request instanceof GroupRequest.CommitTransactionalOffsets commit) {
            new OffsetCommits(group, caller, commit.body(), nowMs, out).commitIn(commit.producer());
        } else if (request instanceof GroupRequest.FetchOffsets fetch) {
            fetch(fetch, nowMs + HeldFetches.WAIT_MS);
        } else if (request instanceof GroupRequest.Describe) {
            out.answer(caller.ticket(), describe());
        } else if (request instanceof GroupRequest.DescribeConsumer describe) {
            out.answer(
                    caller.ticket(),
                    group.consumer == null
                            ? GroupChecks.notAConsumerGroup(describe)
                            : ConsumerDescriptions.of(
                                    group.consumer, group.settings().consumer(), topics));
        } else if (request instanceof GroupRequest.Delete delete) {
            delete(delete);
        } else if (request instanceof GroupRequest.DeleteOffsets delete) {
            deleteOffsets(delete);
        } else if (request instanceof GroupRequest.ForgetTopic forget) {
            deleteTopicOffsets(forget.topicId());
        } else {
            throw new IllegalStateException("request=" + request + " is not known");
        }
    }

    private void heartbeat(GroupRequest.ConsumerHeartbeat heartbeat, Supplier<String> uniqueIds) {
        ConsumerGroupHeartbeatRequestData body = heartbeat.body();
        ConsumerGroup consumer = group.consumer;
        if (body.memberEpoch() < HeartbeatValidation.JOIN_EPOCH && consumer != null) {
            new ConsumerRemoval(group, consumer, topics, nowMs, out).leave(caller, body);
            return;
        }
        ConsumerDraft draft = (consumer == null ? group.newMembers(heartbeat.type()) : consumer).draft(topics, nowMs);
        Refusal refusal = null;
        if (consumer == null && body.memberEpoch() != HeartbeatValidation.JOIN_EPOCH) {
            refusal = ConsumerHeartbeat.withoutGroup(body);
        } else if (consumer == null && group.classic.isKnown()) {
            refusal = Conversion.toConsumer(group.classic, draft);
        }
        if (refusal != null) {
            out.answer(caller.ticket(), ConsumerHeartbeat.refused(body.memberId(), refusal));
        } else {
            new ConsumerHeartbeat(group, draft, caller, body, uniqueIds, out).decide();
        }
    }

    /**
     * Handles the requests of classic members in a consumer group. Returns false for requests that are handled alike
     * for both protocols.
     */
    private boolean tryHandleClassic(ConsumerGroup consumer, GroupRequest request, Supplier<String> uniqueIds) {
        ClassicInConsumer classic = new ClassicInConsumer(group, consumer, topics, caller, nowMs, out);
        switch (request) {
            case GroupRequest.Join join -> {
                if (consumer.isEmpty()) {
                    becomeClassic(consumer, join);
                } else {
                    classic.join(join.body(), uniqueIds);
                }
            }
            case GroupRequest.Sync sync -> classic.sync(sync.body());
            case GroupRequest.Heartbeat heartbeat -> classic.heartbeat(heartbeat.body());
            case GroupRequest.Leave leave -> classic.leave(leave.body());
            default -> {
                return false;
            }
        }
        return true;
    }

    /** The consumer group has no members any more, so it becomes a classic group. The request waits for that. */
    private void becomeClassic(ConsumerGroup consumer, GroupRequest.Join join) {
        ConsumerDraft draft = consumer.draft(topics, nowMs);
        Conversion.toClassic(draft, Set.of());
        group.write(draft, "", "", null, out);
        group.waiting.addFirst(new Group.Waiting(caller, join));
    }

    private Message describe() {
        return group.consumer == null
                ? ClassicRequests.describe(group.classic)
                : GroupChecks.dead(group.id, "The group " + group.id + " does not use the classic protocol.");
    }

    /** @param untilMs how long the response may wait for transactions */
    void fetch(GroupRequest.FetchOffsets fetch, long untilMs) {
        OffsetFetchRequestGroup body = fetch.body();
        boolean anybody = body.memberId() == null && body.memberEpoch() < 0;
        Errors error = anybody || group.consumer == null
                ? Errors.NONE
                : group.consumer.validateEpoch(body.memberId(), body.memberEpoch());
        if (error != Errors.NONE) {
            out.answer(caller.ticket(), fetch.refused(error));
            return;
        }
        Set<TopicPartition> unstable = fetch.requireStable() ? undecided(body) : Set.of();
        if (!unstable.isEmpty() && nowMs < untilMs) {
            group.fetches.hold(new HeldFetches.Held(caller, fetch, untilMs));
        } else {
            out.answer(caller.ticket(), OffsetAnswers.fetchResponse(body, group.offsets, unstable, this::topicId));
        }
    }

    /** Those of the requested partitions whose offsets depend on transactions that are not decided yet. */
    private Set<TopicPartition> undecided(OffsetFetchRequestGroup body) {
        Set<TopicPartition> undecided = group.pending.undecided();
        if (body.topics() != null && !undecided.isEmpty()) {
            undecided.retainAll(body.topics().stream()
                    .flatMap(topic -> topic.partitionIndexes().stream()
                            .map(partition -> new TopicPartition(topic.name(), partition)))
                    .toList());
        }
        return undecided;
    }

    private Uuid topicId(String name) {
        Topics.Topic existing = nowMs < group.metadataTrustedFromMs ? null : topics.named(name);
        return existing == null ? Uuid.ZERO_UUID : existing.id();
    }

    /** Responds when the records are committed, or at once if there are none. */
    private void write(boolean alone, List<GroupRecord> records, Message response) {
        if (records.isEmpty()) {
            out.answer(caller.ticket(), response);
        } else {
            out.write(new Write(group.id, alone, records, List.of(new Answer(caller.ticket(), response))));
        }
    }

    private void delete(GroupRequest.Delete delete) {
        if (group.hasMembers()) {
            out.answer(caller.ticket(), delete.refused(Errors.NON_EMPTY_GROUP));
            return;
        }
        List<GroupRecord> records = new ArrayList<>();
        group.partitions().forEach(partition -> records.add(new OffsetForgotten(group.id, partition)));
        records.addAll(group.tombstones(topics, nowMs));
        Answer done = new Answer(caller.ticket(), new DeletableGroupResult().setGroupId(group.id));
        out.write(new Write(group.id, true, records, List.of(done)));
    }

    private void deleteOffsets(GroupRequest.DeleteOffsets delete) {
        Set<String> subscribed = Set.of();
        if (group.hasMembers()) {
            if (group.consumer == null && !Subscriptions.PROTOCOL_TYPE.equals(group.classic.protocolType())) {
                out.answer(caller.ticket(), delete.refused(Errors.NON_EMPTY_GROUP));
                return;
            }
            subscribed = group.consumer == null
                    ? Subscriptions.topicsOf(group.classic)
                    : group.consumer.state().topics();
        }
        OffsetDeleteResponseData response = new OffsetDeleteResponseData();
        List<GroupRecord> records = new ArrayList<>();
        Set<TopicPartition> known = group.partitions();
        for (OffsetDeleteRequestTopic topic : delete.body().topics()) {
            OffsetDeleteResponseTopic answer = new OffsetDeleteResponseTopic().setName(topic.name());
            Errors error = subscribed.contains(topic.name()) ? Errors.GROUP_SUBSCRIBED_TO_TOPIC : Errors.NONE;
            for (OffsetDeleteRequestPartition partition : topic.partitions()) {
                TopicPartition key = new TopicPartition(topic.name(), partition.partitionIndex());
                if (error == Errors.NONE && known.contains(key)) {
                    records.add(new OffsetForgotten(group.id, key));
                }
                answer.partitions()
                        .add(new OffsetDeleteResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code()));
            }
            response.topics().add(answer);
        }
        write(true, records, response);
    }

    private void deleteTopicOffsets(Uuid topicId) {
        List<GroupRecord> records = new ArrayList<>();
        for (TopicPartition partition : group.partitions()) {
            // The tombstone would also delete what was committed for a new topic of the same name.
            if (group.offsetsOf(partition).allMatch(offset -> offset.topicId().equals(topicId))) {
                records.add(new OffsetForgotten(group.id, partition));
            }
        }
        if (!records.isEmpty()) {
            out.write(new Write(group.id, true, records, List.of()));
        }
    }
}
