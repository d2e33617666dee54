package barnabas.client;

import barnabas.client.consume.ClusterReader;
import barnabas.client.consume.Locator;
import barnabas.client.net.Loop;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Passes the application's questions from any thread to the actor of a source. The results complete there. */
final class SourceQueries {
    private final Loop loop;
    private final PendingResults pending;
    private final CommitHandle commits;
    private final Supplier<SourcePartitions> partitions;
    private final Supplier<ClusterReader> readers;
    private @Nullable ClusterReader reader;

    /** @param readers called at the first question that brokers must answer */
    SourceQueries(
            Loop loop,
            PendingResults pending,
            CommitHandle commits,
            Supplier<SourcePartitions> partitions,
            Supplier<ClusterReader> readers) {
        this.loop = loop;
        this.pending = pending;
        this.commits = commits;
        this.partitions = partitions;
        this.readers = readers;
    }

    <T> CompletionStage<T> ask(Supplier<T> query) {
        CompletableFuture<T> answer = pending.open();
        loop.execute(() -> answer.completeAsync(query, Runnable::run));
        return answer;
    }

    CompletionStage<Set<TopicPartition>> assignment() {
        return ask(() -> partitions.get().names());
    }

    /** The offset of the next record to emit; -1 while this is not known. */
    CompletionStage<Long> position(TopicPartition partition) {
        return ask(() -> owned(partition).position());
    }

    CompletionStage<Long> seek(TopicPartition partition, long offset) {
        return ask(() -> {
            partitions.get().seek(owned(partition), offset);
            return offset;
        });
    }

    private OwnedPartition owned(TopicPartition partition) {
        OwnedPartition owned = partitions.get().get(partition);
        if (owned == null) {
            throw ClientException.giveUp("partition=" + partition + " is not assigned to this source", null);
        }
        return owned;
    }

    CompletionStage<Boolean> commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        return commits.commit(Map.copyOf(offsets));
    }

    CompletionStage<Map<TopicPartition, OffsetAndMetadata>> committed(Set<TopicPartition> some) {
        return pending.ask(loop, reply -> reader().committed(some, reply));
    }

    /** @param timestamps or {@link Locator#EARLIEST} or {@link Locator#LATEST} */
    CompletionStage<Map<TopicPartition, Locator.Found>> offsets(Map<TopicPartition, Long> timestamps) {
        return pending.ask(loop, reply -> reader().offsets(timestamps, reply));
    }

    private ClusterReader reader() {
        if (reader == null) {
            reader = readers.get();
        }
        return reader;
    }

    /** Must be called in the actor. */
    void close() {
        if (reader != null) {
            reader.close();
        }
    }
}
