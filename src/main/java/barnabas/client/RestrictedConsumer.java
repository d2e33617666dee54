package barnabas.client;

import barnabas.client.consume.ConsumeOptions;
import barnabas.client.consume.Locator;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link PartitionAssignmentHandler} may do with its source. The methods block until they have their result, for
 * {@code commit-timeout} if no broker responds, and throw a {@link ClientException} if they fail.
 */
public final class RestrictedConsumer {
    private final SourceQueries source;
    private final ConsumeOptions.Reset reset;

    RestrictedConsumer(SourceQueries source, ConsumeOptions.Reset reset) {
        this.source = source;
        this.reset = reset;
    }

    /** The partitions that the source owns. */
    public Set<TopicPartition> assignment() {
        return await(source.assignment());
    }

    /** The offset where each partition's log begins. */
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        return offsetsAt(partitions, Locator.EARLIEST);
    }

    /** The offset that the next record of each partition will get. */
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return offsetsAt(partitions, Locator.LATEST);
    }

    private Map<TopicPartition, Long> offsetsAt(Collection<TopicPartition> partitions, long timestamp) {
        return MetadataClient.offsets(await(source.offsets(MetadataClient.withTimestamp(partitions, timestamp))));
    }

    /** The first record of each partition with this timestamp or a later one. Partitions without one are left out. */
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> timestamps) {
        Map<TopicPartition, Long> asked = new HashMap<>(timestamps);
        asked.replaceAll((partition, timestamp) -> Math.max(0, timestamp));
        Map<TopicPartition, OffsetAndTimestamp> offsets = new HashMap<>();
        await(source.offsets(asked)).forEach((partition, found) -> {
            if (found.offset() >= 0) {
                offsets.put(partition, new OffsetAndTimestamp(found.offset(), found.timestamp()));
            }
        });
        return offsets;
    }

    /** Commits offsets. Those of partitions that the source does not own are left out, with a warning in the log. */
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        await(source.commit(offsets));
    }

    /** The offset that the group has committed, or null if there is none. */
    public @Nullable OffsetAndMetadata committed(TopicPartition partition) {
        return committed(Set.of(partition)).get(partition);
    }

    /** The offsets that the group has committed. Partitions without one are left out. */
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions) {
        return await(source.committed(Set.copyOf(partitions)));
    }

    /** The offset of the next record that the source emits from an owned partition. */
    public long position(TopicPartition partition) {
        long known = await(source.position(partition));
        // The seek makes the answer true even if the partition's end moves before reading begins.
        return known >= 0 ? known : await(source.seek(partition, findStartOffset(partition)));
    }

    private long findStartOffset(TopicPartition partition) {
        OffsetAndMetadata committed = committed(partition);
        if (committed != null) {
            return committed.offset();
        }
        long timestamp = switch (reset) {
            case EARLIEST -> Locator.EARLIEST;
            case LATEST, NOT_SET -> Locator.LATEST;
            case NONE ->
                throw ClientException.giveUp(
                        "partition=" + partition + " has no offset to start from, and auto.offset.reset=none",
                        new NoOffsetForPartitionException(partition));
        };
        return offsetsAt(Set.of(partition), timestamp).getOrDefault(partition, -1L);
    }

    /** The source continues an owned partition at this offset. */
    public void seek(TopicPartition partition, long offset) {
        if (offset < 0) {
            throw ClientException.giveUp("offset=" + offset + " of partition=" + partition + " is negative", null);
        }
        await(source.seek(partition, offset));
    }

    /** The source continues these partitions at their beginning; all that it owns if none is named. */
    public void seekToBeginning(Collection<TopicPartition> partitions) {
        beginningOffsets(partitions.isEmpty() ? assignment() : partitions).forEach(this::seek);
    }

    /** The source continues these partitions at their end; all that it owns if none is named. */
    public void seekToEnd(Collection<TopicPartition> partitions) {
        endOffsets(partitions.isEmpty() ? assignment() : partitions).forEach(this::seek);
    }

    private static <T> T await(CompletionStage<T> answer) {
        try {
            return answer.toCompletableFuture().join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }
}
