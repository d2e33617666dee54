package barnabas.broker.transaction;

import barnabas.broker.Leaders;
import barnabas.broker.LinkCalls;
import barnabas.broker.LinkFields;
import barnabas.broker.MetadataCache;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicIdPartition;
import barnabas.model.TopicPartition;
import barnabas.partition.TransactionCoordination;
import barnabas.replication.ReplicationLinks;
import barnabas.replication.RequestKind;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import barnabas.transaction.OpenTransactionsRequest;
import barnabas.transaction.OpenTransactionsResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Takes requests about transactions to the leader that is responsible. If the leader is on this broker, it is called
 * directly, otherwise the request goes over the replication link. Thread-safe.
 */
public final class TransactionRequests implements TransactionCoordination {
    /**
     * What this broker does itself. The functions must not block.
     *
     * @param joins answers as the coordinator of a transactional id
     * @param ends answers as the leader of a partition
     * @param finds answers for all coordinators of this broker
     * @param leaderFound is notified when another attempt to end a transaction in this partition may succeed
     * @param createsStateTopic creates {@code __transaction_state}, which does not exist
     */
    public record Local(
            Function<JoinRequest, CompletionStage<JoinResult>> joins,
            BiFunction<TopicPartition, EndRequest, CompletionStage<Errors>> ends,
            Function<OpenTransactionsRequest, CompletionStage<OpenTransactionsResult>> finds,
            Consumer<TopicPartition> leaderFound,
            Runnable createsStateTopic) {}

    /** Longer than a coordinator lets requests wait (rule X4). A broker that dies fails its requests at once. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final MetadataCache metadata;
    private final Leaders leaders;
    private final Local local;
    private final LinkCalls calls;
    /** Partitions whose leader did not get or accept the last request, until a leader announces itself. */
    private final ConcurrentMap<TopicIdPartition, TopicPartition> unreached = new ConcurrentHashMap<>();

    public TransactionRequests(
            BrokerId self, MetadataCache metadata, Leaders leaders, ReplicationLinks links, Local local) {
        this(self, metadata, leaders, links, local, TIMEOUT);
    }

    TransactionRequests(
            BrokerId self,
            MetadataCache metadata,
            Leaders leaders,
            ReplicationLinks links,
            Local local,
            Duration timeout) {
        this.metadata = metadata;
        this.leaders = leaders;
        this.local = local;
        this.calls = new LinkCalls(self, links::ask, timeout);
        links.registerHandler(
                RequestKind.TRANSACTION_JOIN.number(),
                body -> local.joins()
                        .apply(TransactionRequestCodec.joinRequest(body))
                        .thenApply(TransactionRequestCodec::encode));
        links.registerHandler(RequestKind.TRANSACTION_END.number(), body -> {
            TransactionRequestCodec.End end = TransactionRequestCodec.end(body);
            return local.ends().apply(end.partition(), end.request()).thenApply(LinkFields::encode);
        });
        links.registerHandler(
                RequestKind.TRANSACTION_FIND.number(),
                body -> local.finds()
                        .apply(TransactionRequestCodec.openRequest(body))
                        .thenApply(TransactionRequestCodec::encode));
        links.addLeaderListener(this::onLeaderAnnounced);
    }

    @Override
    public CompletionStage<JoinResult> join(JoinRequest request) {
        PartitionId partition = TransactionCoordinators.partitionOf(metadata.image(), request.transactionalId());
        Leaders.Leader coordinator = partition == null ? null : leaders.leader(partition);
        JoinResult unreachable = JoinResult.refused(Errors.COORDINATOR_NOT_AVAILABLE);
        if (coordinator == null) {
            return CompletableFuture.completedFuture(unreachable);
        }
        return calls.send(
                coordinator.broker(),
                () -> local.joins().apply(request),
                RequestKind.TRANSACTION_JOIN,
                () -> TransactionRequestCodec.encode(request),
                TransactionRequestCodec::joinResult,
                unreachable);
    }

    /**
     * Asks all coordinators whether they know the transactions of these producers in a partition (rule X43).
     *
     * @return never fails. The producers that no coordinator knows; none if a coordinator did not answer
     */
    public CompletionStage<Set<Long>> findHanging(OpenTransactionsRequest request) {
        TopicImage topic = metadata.image().topic(Topic.TRANSACTION_STATE_TOPIC_NAME);
        if (topic == null) {
            // The topic was deleted or lost, or these metadata are behind. Only its coordinators can tell which.
            local.createsStateTopic().run();
            return CompletableFuture.completedFuture(Set.of());
        }
        int partitions = topic.partitions().size();
        Map<BrokerId, Leaders.Leader> coordinators = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            Leaders.Leader leader = leaders.leader(topic, partition);
            if (leader == null) {
                return CompletableFuture.completedFuture(Set.of());
            }
            coordinators.put(leader.broker(), leader);
        }
        CompletionStage<List<OpenTransactionsResult>> all = CompletableFuture.completedFuture(List.of());
        for (Leaders.Leader coordinator : coordinators.values()) {
            all = all.thenCombine(
                    calls.send(
                            coordinator.broker(),
                            () -> local.finds().apply(request),
                            RequestKind.TRANSACTION_FIND,
                            () -> TransactionRequestCodec.encode(request),
                            TransactionRequestCodec::openResult,
                            OpenTransactionsResult.NONE),
                    (results, next) ->
                            Stream.concat(results.stream(), Stream.of(next)).toList());
        }
        return all.thenApply(results -> request.hanging(partitions, results));
    }

    /** Like the other method, for callers without a lease. */
    public CompletionStage<Errors> end(TopicPartition partition, EndRequest request) {
        return end(partition, request, () -> true);
    }

    /**
     * Ends a transaction in one partition. The request is addressed to the epoch of the leader that this broker knows
     * now (rule X14).
     *
     * @param holdsLease whether the coordinator still has its lease. This is checked AFTER the leader was read (rule
     *     X17)
     * @return never fails. NOT_COORDINATOR if there is no lease, UNKNOWN_TOPIC_OR_PARTITION if the metadata do not
     *     contain the partition, and NOT_LEADER_OR_FOLLOWER if no leader has responded. After an error that is
     *     temporary, {@link Local#leaderFound} reports the next leader
     */
    public CompletionStage<Errors> end(TopicPartition partition, EndRequest request, BooleanSupplier holdsLease) {
        TopicImage topic = metadata.image().topic(partition.topic());
        if (topic == null || topic.partition(partition.partition()) == null) {
            unreached.values().remove(partition);
            return CompletableFuture.completedFuture(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        PartitionId id = new PartitionId(partition.topic(), partition.partition(), topic.id());
        Leaders.Leader leader = leaders.leader(id);
        if (!holdsLease.getAsBoolean()) {
            return CompletableFuture.completedFuture(Errors.NOT_COORDINATOR);
        }
        if (leader == null) {
            awaitLeader(partition, id, EndRequest.UNKNOWN);
            return CompletableFuture.completedFuture(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        EndRequest addressed = request.withLeaderEpoch(leader.epoch());
        CompletableFuture<Errors> result = new CompletableFuture<>();
        calls.send(
                        leader.broker(),
                        () -> local.ends().apply(partition, addressed),
                        RequestKind.TRANSACTION_END,
                        () -> TransactionRequestCodec.encode(new TransactionRequestCodec.End(partition, addressed)),
                        LinkFields::error,
                        Errors.NOT_LEADER_OR_FOLLOWER)
                .thenAccept(error -> {
                    // The caller gets the error BEFORE it may learn of the next leader. Otherwise, it would not know
                    // yet
                    // that another attempt is necessary.
                    result.complete(error);
                    if (error.exception() instanceof RetriableException) {
                        awaitLeader(partition, id, leader.epoch());
                    }
                });
        return result;
    }

    private void awaitLeader(TopicPartition partition, PartitionId id, int triedEpoch) {
        unreached.put(id.topicIdPartition(), partition);
        // The next leader may have announced itself before this.
        Leaders.@Nullable Leader now = leaders.leader(id);
        if (now != null && now.epoch() > triedEpoch) {
            onLeaderAnnounced(id.topicIdPartition());
        }
    }

    private void onLeaderAnnounced(TopicIdPartition partitionKey) {
        TopicPartition partition = unreached.isEmpty() ? null : unreached.remove(partitionKey);
        if (partition != null) {
            local.leaderFound().accept(partition);
        }
    }
}
