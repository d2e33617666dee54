package barnabas.client;

import akka.Done;
import akka.actor.ClassicActorSystemProvider;
import akka.util.Timeout;
import barnabas.client.consume.Locator;
import barnabas.client.net.ClientRuntime;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Queries topics and offsets, outside of streams. Thread-safe. A query that has no answer after the timeout fails with
 * a {@link ClientException}. It fails at once if the brokers refuse it, for example because the client may not read the
 * topic.
 *
 * <p>If no broker has ever responded within {@code bootstrap-timeout}, the client ends, and all its queries fail.
 * Create a new client then.
 *
 * <p>Queries for offsets never create a topic. If a partition does not exist, they fail with Kafka's
 * {@code UnknownTopicOrPartitionException} as the cause.
 */
public final class MetadataClient {
    private final CompletableFuture<MetadataActor> actor;
    private final CallbackQueue results = CallbackQueue.forResults();
    /** Keeps the queries and the end in order while the settings are being enriched. */
    private CompletableFuture<?> last;

    private MetadataClient(CompletableFuture<MetadataActor> actor) {
        this.actor = actor;
        this.last = actor;
    }

    /**
     * Creates a client, which connects at once.
     *
     * @param timeout how long a query is retried before it fails
     */
    public static MetadataClient create(
            ConsumerSettings<?, ?> settings, Duration timeout, ClassicActorSystemProvider system) {
        ClientRuntime runtime = ClientRuntime.of(system);
        return new MetadataClient(settings.enriched()
                .toCompletableFuture()
                .thenApply(enriched -> MetadataActor.start(runtime, enriched, timeout)));
    }

    /** The same with the arguments of Alpakka Kafka. The executor is not needed. */
    public static MetadataClient create(
            ConsumerSettings<?, ?> settings, Timeout timeout, ClassicActorSystemProvider system, Executor executor) {
        return create(settings, Duration.ofNanos(timeout.duration().toNanos()), system);
    }

    private synchronized <T> CompletionStage<T> ask(Function<MetadataActor, CompletionStage<T>> query) {
        CompletableFuture<CompletionStage<T>> asked = last.handle((any, failure) -> actor.thenCompose(query));
        last = asked;
        return results.relay(asked.thenCompose(answer -> answer));
    }

    static Map<TopicPartition, Long> withTimestamp(Collection<TopicPartition> partitions, long timestamp) {
        return partitions.stream().distinct().collect(Collectors.toMap(partition -> partition, any -> timestamp));
    }

    /** Leaves out the partitions that have no such offset. */
    static Map<TopicPartition, Long> offsets(Map<TopicPartition, Locator.Found> found) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        found.forEach((partition, place) -> offsets.put(partition, place.offset()));
        offsets.values().removeIf(offset -> offset < 0);
        return offsets;
    }

    private CompletionStage<Map<TopicPartition, Long>> offsetsAt(Set<TopicPartition> partitions, long timestamp) {
        return ask(
                client -> client.offsets(withTimestamp(partitions, timestamp)).thenApply(MetadataClient::offsets));
    }

    /** All topics with their partitions. */
    public CompletionStage<Map<String, List<PartitionInfo>>> listTopics() {
        return ask(MetadataActor::topics);
    }

    /**
     * The partitions of a topic. The list is empty if the topic does not exist. If {@code allow.auto.create.topics} is
     * set to true, the broker may create the topic.
     */
    public CompletionStage<List<PartitionInfo>> getPartitionsFor(String topic) {
        return ask(client -> client.topic(topic)).thenApply(topics -> topics.getOrDefault(topic, List.of()));
    }

    /** The offset where each partition's log begins. */
    public CompletionStage<Map<TopicPartition, Long>> getBeginningOffsets(Set<TopicPartition> partitions) {
        return offsetsAt(partitions, Locator.EARLIEST);
    }

    /** The offset where the partition's log begins. */
    public CompletionStage<Long> getBeginningOffsetForPartition(TopicPartition partition) {
        return getBeginningOffsets(Set.of(partition)).thenApply(offsets -> offsets.getOrDefault(partition, -1L));
    }

    /**
     * The offset that the next record of each partition will get. With {@code isolation.level=read_committed}, the
     * offset where the first open transaction begins, if there is one.
     */
    public CompletionStage<Map<TopicPartition, Long>> getEndOffsets(Set<TopicPartition> partitions) {
        return offsetsAt(partitions, Locator.LATEST);
    }

    /** The same as {@link #getEndOffsets}, for one partition. */
    public CompletionStage<Long> getEndOffsetForPartition(TopicPartition partition) {
        return getEndOffsets(Set.of(partition)).thenApply(offsets -> offsets.getOrDefault(partition, -1L));
    }

    /**
     * The offset of the first record in each partition with this timestamp, in milliseconds, or a later one. Partitions
     * without such a record are left out.
     */
    public CompletionStage<Map<TopicPartition, Long>> getOffsetsForTimestamp(
            Set<TopicPartition> partitions, long timestamp) {
        return offsetsAt(partitions, Math.max(0, timestamp));
    }

    /** The offsets that the consumer group in the settings has committed. Partitions without one are left out. */
    public CompletionStage<Map<TopicPartition, OffsetAndMetadata>> getCommittedOffsets(Set<TopicPartition> partitions) {
        return ask(client -> client.committed(partitions));
    }

    /** The same for one partition. The result is null if the group has committed nothing there. */
    public CompletionStage<@Nullable OffsetAndMetadata> getCommittedOffset(TopicPartition partition) {
        return getCommittedOffsets(Set.of(partition)).thenApply(offsets -> offsets.get(partition));
    }

    /** Disconnects when the queries in progress have their answers. Further queries fail. */
    public CompletionStage<Done> close() {
        return ask(MetadataActor::close).exceptionally(neverStarted -> Done.getInstance());
    }
}
