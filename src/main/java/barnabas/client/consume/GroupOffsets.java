package barnabas.client.consume;

import barnabas.client.net.Coordinator;
import barnabas.client.net.CoordinatorQuery;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Loop;
import barnabas.client.net.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Commits and fetches the offsets of a group. It repeats a request until the coordinator can carry it out or the
 * timeout is over.
 */
final class GroupOffsets {
    /** The newest versions that identify topics by their names. */
    private static final int COMMIT_VERSION_MAX = 9;

    private static final int FETCH_VERSION_MAX = 9;
    private static final int FETCH_BATCHED_VERSION = 8;

    /** How requests identify the consumer to the coordinator. */
    record Identity(String memberId, int epoch) {
        /** For a consumer that is not a member of the group. */
        static final Identity NONE = new Identity("", -1);
    }

    private final Loop loop;
    private final Coordinator coordinator;
    private final Supplier<Identity> identity;
    private final boolean stableOnly;

    /** @param stableOnly whether to wait for transactions that may still change the offsets (KIP-447) */
    GroupOffsets(Loop loop, Coordinator coordinator, Supplier<Identity> identity, boolean stableOnly) {
        this.loop = loop;
        this.coordinator = coordinator;
        this.identity = identity;
        this.stableOnly = stableOnly;
    }

    /**
     * Commits offsets. Do not commit the same partition again before the reply, because a retry could overwrite the
     * newer offset.
     */
    void commit(
            Map<TopicPartition, OffsetAndMetadata> offsets,
            Duration timeout,
            Reply<Map<TopicPartition, OffsetAndMetadata>> reply) {
        new CoordinatorQuery<>(
                loop, coordinator, timeout, "committing offsets=" + offsets, Remedy.UNKNOWN_OUTCOME, reply) {
            @Override
            protected void ask(Coordinator.Reply answer) {
                coordinator.send(ApiKeys.OFFSET_COMMIT, COMMIT_VERSION_MAX, version -> commitRequest(offsets), answer);
            }

            @Override
            protected void on(ApiMessage response, short version) {
                completeOrRetry(mostSevereError((OffsetCommitResponseData) response), offsets);
            }
        }.attempt();
    }

    private OffsetCommitRequestData commitRequest(Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<String, OffsetCommitRequestTopic> topics = new LinkedHashMap<>();
        offsets.forEach((partition, offset) -> topics.computeIfAbsent(
                        partition.topic(), name -> new OffsetCommitRequestTopic().setName(name))
                .partitions()
                .add(new OffsetCommitRequestPartition()
                        .setPartitionIndex(partition.partition())
                        .setCommittedOffset(offset.offset())
                        .setCommittedLeaderEpoch(offset.leaderEpoch().orElse(-1))
                        .setCommittedMetadata(offset.metadata())));
        Identity as = identity.get();
        return new OffsetCommitRequestData()
                .setGroupId(coordinator.key())
                .setMemberId(as.memberId())
                .setGenerationIdOrMemberEpoch(as.epoch())
                .setTopics(new ArrayList<>(topics.values()));
    }

    private static Errors mostSevereError(OffsetCommitResponseData response) {
        Errors worst = Errors.NONE;
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                worst = moreSevere(worst, Errors.forCode(partition.errorCode()));
            }
        }
        return worst;
    }

    /** The one of two partitions' errors that decides: one that a retry cannot help, if there is any. */
    static Errors moreSevere(Errors one, Errors next) {
        boolean fatal = !(next.exception() instanceof RetriableException);
        return next != Errors.NONE && (one == Errors.NONE || fatal) ? next : one;
    }

    /** The committed offsets. Partitions without one are left out. */
    void fetch(Set<TopicPartition> partitions, Duration timeout, Reply<Map<TopicPartition, OffsetAndMetadata>> reply) {
        new CoordinatorQuery<>(loop, coordinator, timeout, "fetching offsets of " + partitions, Remedy.RETRY, reply) {
            @Override
            protected void ask(Coordinator.Reply answer) {
                coordinator.send(
                        ApiKeys.OFFSET_FETCH, FETCH_VERSION_MAX, version -> fetchRequest(partitions, version), answer);
            }

            @Override
            protected void on(ApiMessage response, short version) {
                onOffsets((OffsetFetchResponseData) response, version, this::completeOrRetry);
            }
        }.attempt();
    }

    private OffsetFetchRequestData fetchRequest(Set<TopicPartition> partitions, short version) {
        Map<String, List<Integer>> indexes = new LinkedHashMap<>();
        partitions.forEach(partition -> indexes.computeIfAbsent(partition.topic(), any -> new ArrayList<>())
                .add(partition.partition()));
        OffsetFetchRequestData request = new OffsetFetchRequestData().setRequireStable(stableOnly && version >= 7);
        if (version < FETCH_BATCHED_VERSION) {
            List<OffsetFetchRequestTopic> topics = new ArrayList<>();
            indexes.forEach((name, some) ->
                    topics.add(new OffsetFetchRequestTopic().setName(name).setPartitionIndexes(some)));
            return request.setGroupId(coordinator.key()).setTopics(topics);
        }
        Identity as = identity.get();
        OffsetFetchRequestGroup group = new OffsetFetchRequestGroup().setGroupId(coordinator.key());
        if (version > FETCH_BATCHED_VERSION && !as.equals(Identity.NONE)) {
            group.setMemberId(as.memberId()).setMemberEpoch(as.epoch());
        }
        List<OffsetFetchRequestTopics> topics = new ArrayList<>();
        indexes.forEach((name, some) ->
                topics.add(new OffsetFetchRequestTopics().setName(name).setPartitionIndexes(some)));
        return request.setGroups(List.of(group.setTopics(topics)));
    }

    private static void onOffsets(
            OffsetFetchResponseData response,
            short version,
            BiConsumer<Errors, Map<TopicPartition, OffsetAndMetadata>> then) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        Errors[] error = {Errors.NONE};
        if (version < FETCH_BATCHED_VERSION) {
            error[0] = Errors.forCode(response.errorCode());
            response.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> collectOffset(
                                    new TopicPartition(topic.name(), each.partitionIndex()),
                                    each.errorCode(),
                                    each.committedOffset(),
                                    each.committedLeaderEpoch(),
                                    each.metadata(),
                                    offsets,
                                    error)));
        } else {
            OffsetFetchResponseGroup group = response.groups().get(0);
            error[0] = Errors.forCode(group.errorCode());
            group.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> collectOffset(
                                    new TopicPartition(topic.name(), each.partitionIndex()),
                                    each.errorCode(),
                                    each.committedOffset(),
                                    each.committedLeaderEpoch(),
                                    each.metadata(),
                                    offsets,
                                    error)));
        }
        then.accept(error[0], offsets);
    }

    private static void collectOffset(
            TopicPartition partition,
            short code,
            long offset,
            int epoch,
            String metadata,
            Map<TopicPartition, OffsetAndMetadata> offsets,
            Errors[] error) {
        if (code != Errors.NONE.code()) {
            error[0] = Errors.forCode(code);
        } else if (offset >= 0) {
            var known = epoch < 0 ? Optional.<Integer>empty() : Optional.of(epoch);
            offsets.put(partition, new OffsetAndMetadata(offset, known, metadata));
        }
    }
}
