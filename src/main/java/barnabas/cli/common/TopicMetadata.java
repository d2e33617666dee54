package barnabas.cli.common;

import barnabas.client.MetadataClient;
import barnabas.input.ShellWords;
import barnabas.model.StartPosition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Requests metadata of topics and waits for the responses. Used by one thread. */
public final class TopicMetadata {
    private final MetadataClient client;

    TopicMetadata(MetadataClient client) {
        this.client = client;
    }

    /** The number of partitions; 0 if the topic does not exist. */
    public int partitionCount(String topic) throws InterruptedException {
        return Streams.await(client.getPartitionsFor(topic)).size();
    }

    /**
     * One partition of a topic, or all of them.
     *
     * @param only the partition, or null for all
     * @throws CommandFailure if the topic or the partition does not exist
     */
    public Set<TopicPartition> require(String topic, @Nullable Integer only) throws InterruptedException {
        List<PartitionInfo> partitions = Streams.await(client.getPartitionsFor(topic));
        if (partitions.isEmpty()) {
            throw unknown(topic);
        }
        if (only != null) {
            requirePartition(topic, only, partitions.size());
            return Set.of(new TopicPartition(topic, only));
        }
        return partitions.stream()
                .map(info -> new TopicPartition(topic, info.partition()))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static CommandFailure unknown(String topic) {
        return CommandFailure.failed("Topic '" + topic
                + "' does not exist: `barnabas topic list` shows all topics, `barnabas topic create "
                + ShellWords.last(topic)
                + "` creates it.");
    }

    /** Waits for the response to a request about one topic, and says what to do if the topic does not exist. */
    public static <T> T await(String topic, Future<T> response) throws InterruptedException, ExecutionException {
        try {
            return response.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                throw unknown(topic);
            }
            throw e;
        }
    }

    /**
     * Checks a partition that the user has named.
     *
     * @throws CommandFailure if the topic has no such partition
     */
    public static void requirePartition(String topic, int partition, int count) {
        if (partition < 0 || partition >= count) {
            throw CommandFailure.failed("Topic '" + topic + "' has no partition " + partition
                    + (count == 1 ? ", only partition 0." : ", only 0 to " + (count - 1) + "."));
        }
    }

    /** The current end offset of each partition for consumers. */
    public Map<TopicPartition, Long> ends(Set<TopicPartition> partitions) throws InterruptedException {
        return Streams.await(client.getEndOffsets(partitions));
    }

    /**
     * The offset from which to read each partition. If a partition does not reach {@code from} yet, this is its end.
     */
    public Map<TopicPartition, Long> starts(Set<TopicPartition> partitions, StartPosition from)
            throws InterruptedException {
        var beginnings = client.getBeginningOffsets(partitions);
        var ends = client.getEndOffsets(partitions);
        Map<TopicPartition, Long> atTime = from instanceof StartPosition.AtTimestamp at
                ? Streams.await(client.getOffsetsForTimestamp(partitions, at.epochMs()))
                : Map.of();
        Map<TopicPartition, Long> first = Streams.await(beginnings);
        Map<TopicPartition, Long> last = Streams.await(ends);
        return partitions.stream()
                .collect(Collectors.toUnmodifiableMap(
                        partition -> partition,
                        partition -> from.resolve(
                                offset(first, partition), offset(last, partition), atTime.get(partition))));
    }

    private static long offset(Map<TopicPartition, Long> offsets, TopicPartition partition) {
        Long offset = offsets.get(partition);
        if (offset == null) {
            throw CommandFailure.failed("The broker returned no offset for " + partition + ": try again.");
        }
        return offset;
    }
}
