package barnabas.client;

import akka.Done;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The elements of committable sources, and the offsets that a stream can commit. */
public final class ConsumerMessage {
    private ConsumerMessage() {}

    /** A record, and the offset to commit when the record is processed. */
    public record CommittableMessage<K, V>(ConsumerRecord<K, V> record, CommittableOffset committableOffset) {}

    /** A record of {@link Transactional#source}, and its offset, which must accompany everything made from it. */
    public record TransactionalMessage<K, V>(ConsumerRecord<K, V> record, TransactionalOffset partitionOffset) {}

    /**
     * The offset of a record that is processed in a transaction. {@link Transactional} commits it together with the
     * records that it accompanies.
     */
    public static final class TransactionalOffset {
        private final TransactionHandle handle;
        private final PartitionLease lease;
        private final TopicPartition partition;
        private final OffsetAndMetadata next;

        TransactionalOffset(
                TransactionHandle handle, PartitionLease lease, TopicPartition partition, OffsetAndMetadata next) {
            this.handle = handle;
            this.lease = lease;
            this.partition = partition;
            this.next = next;
        }

        public PartitionOffset partitionOffset() {
            return new PartitionOffset(
                    new GroupTopicPartition(handle.groupId(), partition.topic(), partition.partition()),
                    next.offset() - 1);
        }

        TransactionHandle handle() {
            return handle;
        }

        TopicPartition partition() {
            return partition;
        }

        /** The offset to commit. */
        OffsetAndMetadata next() {
            return next;
        }

        /** Returns false if the partition was revoked, so that its next owner processes the record. */
        boolean joinTransaction() {
            return lease.accept(next.offset());
        }

        /** Whether the source still owns the partition, without interruption since it emitted the record. */
        boolean isOwned() {
            return !lease.isOver();
        }

        @Override
        public String toString() {
            return "TransactionalOffset(" + partitionOffset() + ")";
        }
    }

    /** A partition, together with the consumer group that reads it. */
    public record GroupTopicPartition(String groupId, String topic, int partition) {
        public TopicPartition topicPartition() {
            return new TopicPartition(topic, partition);
        }
    }

    /**
     * The position of a record.
     *
     * @param offset the record's own offset; the group commits the next one
     */
    public record PartitionOffset(GroupTopicPartition key, long offset) {
        public long getOffset() {
            return offset;
        }
    }

    /** One or more offsets that can be committed. */
    public sealed interface Committable {
        /**
         * Commits the offsets. Fails with a {@link ClientException}. Offsets of partitions that the source no longer
         * owns are skipped without a failure, and the partition's next owner may read their records again. A
         * {@link Committer} is faster, because it commits many offsets at once.
         */
        CompletionStage<Done> commitJavadsl();

        /** The number of offsets that this object combines. */
        long batchSize();
    }

    /** The offset of one record. After it is committed, the consumer group continues with the next record. */
    public static final class CommittableOffset implements Committable {
        private final CommitHandle handle;
        private final TopicPartition partition;
        private final OffsetAndMetadata next;

        CommittableOffset(CommitHandle handle, TopicPartition partition, OffsetAndMetadata next) {
            this.handle = handle;
            this.partition = partition;
            this.next = next;
        }

        public PartitionOffset partitionOffset() {
            return new PartitionOffset(
                    new GroupTopicPartition(handle.groupId(), partition.topic(), partition.partition()),
                    next.offset() - 1);
        }

        /** The text that is committed along with the offset. */
        public String metadata() {
            return next.metadata();
        }

        @Override
        public CompletionStage<Done> commitJavadsl() {
            return handle.results().relay(commitIfOwned().thenApply(owned -> Done.getInstance()));
        }

        /** Commits the offset. Completes with false if it is not committed, because the partition was revoked. */
        CompletionStage<Boolean> commitIfOwned() {
            return handle.commit(Map.of(partition, next));
        }

        @Override
        public long batchSize() {
            return 1;
        }

        @Override
        public String toString() {
            return "CommittableOffset(" + partitionOffset() + ")";
        }
    }

    /** The latest offsets of any number of partitions. Immutable. */
    public static final class CommittableOffsetBatch implements Committable {
        private final Map<CommitHandle, Map<TopicPartition, OffsetAndMetadata>> offsets;
        private final long size;

        private CommittableOffsetBatch(Map<CommitHandle, Map<TopicPartition, OffsetAndMetadata>> offsets, long size) {
            this.offsets = offsets;
            this.size = size;
        }

        /** Returns a batch that contains this one and one more element. */
        public CommittableOffsetBatch updated(Committable more) {
            OffsetGathering gathering = new OffsetGathering();
            gathering.add(this);
            gathering.add(more);
            return gathering.take();
        }

        /** The offset of the last record of each partition. */
        public Map<GroupTopicPartition, Long> getOffsets() {
            Map<GroupTopicPartition, Long> all = new HashMap<>();
            offsets.forEach((handle, some) -> some.forEach((partition, next) -> all.put(
                    new GroupTopicPartition(handle.groupId(), partition.topic(), partition.partition()),
                    next.offset() - 1)));
            return all;
        }

        public boolean isEmpty() {
            return size == 0;
        }

        @Override
        public CompletionStage<Done> commitJavadsl() {
            return commit((handle, some) -> handle.results().relay(handle.commit(some)));
        }

        /** The result completes in the actor of a source, so it is not for the application. */
        CompletionStage<Done> commit() {
            return commit(CommitHandle::commit);
        }

        private CompletionStage<Done> commit(
                BiFunction<CommitHandle, Map<TopicPartition, OffsetAndMetadata>, CompletionStage<Boolean>> how) {
            CompletableFuture<Done> all = CompletableFuture.completedFuture(Done.getInstance());
            for (var each : offsets.entrySet()) {
                all = all.thenCombine(how.apply(each.getKey(), each.getValue()), (done, owned) -> done);
            }
            return all;
        }

        @Override
        public long batchSize() {
            return size;
        }
    }

    /** Collects offsets, and keeps the latest of each partition. Not thread-safe. */
    static final class OffsetGathering {
        private final CommitWhen when;
        private final BiConsumer<CommitHandle, TopicPartition> seen;
        private final Map<CommitHandle, Map<TopicPartition, OffsetAndMetadata>> deferred = new HashMap<>();
        private Map<CommitHandle, Map<TopicPartition, OffsetAndMetadata>> offsets = new LinkedHashMap<>();
        private long size;

        OffsetGathering() {
            this(CommitWhen.OFFSET_FIRST_OBSERVED, (handle, partition) -> {});
        }

        /** @param seen called for each offset */
        OffsetGathering(CommitWhen when, BiConsumer<CommitHandle, TopicPartition> seen) {
            this.when = when;
            this.seen = seen;
        }

        /**
         * Adds offsets. With {@link CommitWhen#NEXT_OFFSET_OBSERVED}, each of them replaces an earlier one, which may
         * be committed now.
         */
        void add(Committable more) {
            if (when == CommitWhen.OFFSET_FIRST_OBSERVED) {
                size += more.batchSize();
            }
            if (more instanceof CommittableOffset one) {
                add(one.handle, one.partition, one.next);
            } else if (more instanceof CommittableOffsetBatch batch) {
                batch.offsets.forEach(
                        (handle, some) -> some.forEach((partition, next) -> add(handle, partition, next)));
            }
        }

        private void add(CommitHandle handle, TopicPartition partition, OffsetAndMetadata next) {
            seen.accept(handle, partition);
            if (when == CommitWhen.OFFSET_FIRST_OBSERVED) {
                of(handle).put(partition, next);
                return;
            }
            Map<TopicPartition, OffsetAndMetadata> waiting = deferred.computeIfAbsent(handle, any -> new HashMap<>());
            OffsetAndMetadata before = waiting.get(partition);
            if (before == null || before.offset() < next.offset()) {
                waiting.put(partition, next);
            }
            if (before != null && before.offset() < next.offset()) {
                of(handle).put(partition, before);
                size++;
            }
        }

        private Map<TopicPartition, OffsetAndMetadata> of(CommitHandle handle) {
            return offsets.computeIfAbsent(handle, any -> new HashMap<>());
        }

        long size() {
            return size;
        }

        /** Removes all collected offsets and returns them. */
        CommittableOffsetBatch take() {
            CommittableOffsetBatch batch = new CommittableOffsetBatch(offsets, size);
            offsets = new LinkedHashMap<>();
            size = 0;
            return batch;
        }
    }

    /**
     * Combines offsets into a batch. Later elements replace earlier ones of the same partition, even if their offsets
     * are lower. So add the offsets in the order of their records.
     */
    public static CommittableOffsetBatch createCommittableOffsetBatch(List<? extends Committable> offsets) {
        OffsetGathering gathering = new OffsetGathering();
        offsets.forEach(gathering::add);
        return gathering.take();
    }

    public static CommittableOffsetBatch createCommittableOffsetBatch(Committable first) {
        return createCommittableOffsetBatch(List.of(first));
    }

    public static CommittableOffsetBatch emptyCommittableOffsetBatch() {
        return createCommittableOffsetBatch(List.of());
    }
}
