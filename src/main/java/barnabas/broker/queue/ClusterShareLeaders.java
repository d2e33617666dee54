package barnabas.broker.queue;

import barnabas.broker.Leaders;
import barnabas.broker.LinkCalls;
import barnabas.broker.LinkFields;
import barnabas.broker.MetadataCache;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.ShareStatus;
import barnabas.model.TopicIdPartition;
import barnabas.queue.Redelivered;
import barnabas.queue.RedeliveryRequest;
import barnabas.replication.RequestKind;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Takes DROP, STATUS and REDELIVER to the leaders of share partitions, on any broker. Thread-safe. */
public final class ClusterShareLeaders implements ShareLeaders {
    /** How long the answer to a client waits for the leaders (rules Q8, Q9). */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** The leader may have to open the share partition, and then it saves. */
    private static final Duration REDELIVER_TIMEOUT = Duration.ofSeconds(10);

    private static final Redelivered NO_LEADER = Redelivered.refused(Errors.NOT_LEADER_OR_FOLLOWER);

    private final MetadataCache metadata;
    private final Leaders leaders;
    private final ShareLeaders local;
    private final LinkCalls calls;
    private final LinkCalls redeliveries;

    /** {@code local} answers for the share partitions that this broker leads. */
    public ClusterShareLeaders(ShareRequests requests, MetadataCache metadata, Leaders leaders, ShareLeaders local) {
        this.metadata = metadata;
        this.leaders = leaders;
        this.local = local;
        this.calls = requests.callsWithTimeout(TIMEOUT);
        this.redeliveries = requests.callsWithTimeout(REDELIVER_TIMEOUT);
        requests.serve(
                RequestKind.SHARE_DROP,
                body -> dropHere(ShareRequestCodec.decodeDrop(body)).thenApply(LinkFields::encode));
        requests.serve(RequestKind.SHARE_STATUS, body -> {
            ShareRequestCodec.Status status = ShareRequestCodec.decodeStatus(body);
            return local.status(status.group(), status.startOffsets())
                    .thenApply(statuses ->
                            ShareRequestCodec.encode(statuses, metadata.image().featureLevel()));
        });
        requests.serve(RequestKind.SHARE_REDELIVER, body -> redeliverHere(ShareRequestCodec.decodeRedeliver(body)));
        requests.serve(RequestKind.SHARE_FAILED, body -> redeliverHere(ShareRequestCodec.decodeFailed(body)));
    }

    private CompletionStage<ByteBuffer> redeliverHere(ShareRequestCodec.Redeliver back) {
        return local.redeliver(back.group(), back.partition(), back.request()).thenApply(ShareRequestCodec::encode);
    }

    /** Asks all brokers, because this one may not know the newest leaders. */
    @Override
    public CompletionStage<Void> drop(String group, Set<TopicIdPartition> partitions) {
        List<CompletableFuture<Errors>> answers = new ArrayList<>();
        for (List<TopicIdPartition> part : split(List.copyOf(partitions), ShareRequestCodec.DROPS_MAX)) {
            ShareRequestCodec.Drop drop = new ShareRequestCodec.Drop(group, Set.copyOf(part));
            for (BrokerId broker : metadata.image().brokers().keySet()) {
                answers.add(calls.send(
                                broker,
                                () -> dropHere(drop),
                                RequestKind.SHARE_DROP,
                                () -> ShareRequestCodec.encode(drop),
                                LinkFields::error,
                                Errors.REQUEST_TIMED_OUT)
                        .toCompletableFuture());
            }
        }
        return whenAnswered(answers);
    }

    private CompletionStage<Errors> dropHere(ShareRequestCodec.Drop drop) {
        return local.drop(drop.group(), drop.partitions()).thenApply(done -> Errors.NONE);
    }

    @Override
    public CompletionStage<Map<TopicIdPartition, ShareStatus>> status(
            String group, Map<TopicIdPartition, Long> startOffsets) {
        Map<BrokerId, List<TopicIdPartition>> byLeader = new HashMap<>();
        for (TopicIdPartition partition : startOffsets.keySet()) {
            Leaders.Leader leader = leader(partition);
            if (leader != null) {
                byLeader.computeIfAbsent(leader.broker(), broker -> new ArrayList<>())
                        .add(partition);
            }
        }
        List<CompletableFuture<Map<TopicIdPartition, ShareStatus>>> answers = new ArrayList<>();
        byLeader.forEach((broker, partitions) -> {
            for (List<TopicIdPartition> part : split(partitions, ShareRequestCodec.STATUSES_MAX)) {
                answers.add(statusAt(
                        broker, group, part.stream().collect(Collectors.toMap(each -> each, startOffsets::get))));
            }
        });
        return whenAnswered(answers).thenApply(done -> {
            Map<TopicIdPartition, ShareStatus> all = new HashMap<>();
            answers.forEach(answer -> all.putAll(answer.getNow(Map.of())));
            return all;
        });
    }

    private CompletableFuture<Map<TopicIdPartition, ShareStatus>> statusAt(
            BrokerId broker, String group, Map<TopicIdPartition, Long> startOffsets) {
        return calls.send(
                        broker,
                        () -> local.status(group, startOffsets),
                        RequestKind.SHARE_STATUS,
                        () -> ShareRequestCodec.encode(new ShareRequestCodec.Status(group, startOffsets)),
                        ShareRequestCodec::decodeStatuses,
                        Map.of())
                .toCompletableFuture();
    }

    /** Sends as many of the first offsets as one request can have. */
    @Override
    public CompletionStage<Redelivered> redeliver(String group, TopicIdPartition partition, RedeliveryRequest request) {
        Leaders.Leader leader = leader(partition);
        RedeliveryRequest first = request instanceof RedeliveryRequest.Offsets(List<Long> offsets)
                ? new RedeliveryRequest.Offsets(
                        offsets.subList(0, Math.min(offsets.size(), ShareRequestCodec.OFFSETS_MAX)))
                : request;
        return leader == null
                ? CompletableFuture.completedFuture(NO_LEADER)
                : redeliveries.send(
                        leader.broker(),
                        () -> local.redeliver(group, partition, first),
                        request instanceof RedeliveryRequest.Failed
                                ? RequestKind.SHARE_FAILED
                                : RequestKind.SHARE_REDELIVER,
                        () -> ShareRequestCodec.encode(new ShareRequestCodec.Redeliver(group, partition, first)),
                        ShareRequestCodec::decodeRedelivered,
                        NO_LEADER);
    }

    private Leaders.@Nullable Leader leader(TopicIdPartition partition) {
        TopicImage topic = metadata.image().topic(partition.topicId());
        return topic == null ? null : leaders.leader(topic, partition.partition());
    }

    /** Has its own timeout, because a request that waits for its turn on the link fails only when that comes. */
    private static CompletionStage<Void> whenAnswered(List<? extends CompletableFuture<?>> answers) {
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static <T> List<List<T>> split(List<T> all, int most) {
        List<List<T>> parts = new ArrayList<>();
        for (int from = 0; from < all.size(); from += most) {
            parts.add(all.subList(from, Math.min(all.size(), from + most)));
        }
        return parts;
    }
}
