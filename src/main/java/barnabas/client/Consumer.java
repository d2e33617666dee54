package barnabas.client;

import akka.Done;
import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.SourceWithContext;
import barnabas.client.ConsumerMessage.CommittableMessage;
import barnabas.client.ConsumerMessage.CommittableOffset;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;

/**
 * Sources of records. Each running source has its own connections. The records of a partition arrive in order.
 *
 * <p>The sources differ in what happens to the offsets:
 *
 * <ul>
 * <li>{@link #committableSource} emits each record with its offset, which the stream commits when it has processed the
 *     record. After a failure, some records are processed again: at least once.
 * <li>{@link #atMostOnceSource} commits each offset before it emits the record. After a failure, a record can be
 *     missing.
 * <li>{@link #plainSource} commits nothing.
 * <li>{@link #shareSource} has no offsets. The stream acknowledges each record by itself.
 * </ul>
 *
 * <p>Partitioned sources emit a source for each partition, so that a slow partition does not hold up the others.
 *
 * <p>If a record cannot be deserialized or is damaged, the stream's supervision strategy decides.
 * {@code Supervision.stop()}, the default, fails the source. Any other decision skips the record, or the whole batch if
 * it is damaged. Later commits cover what was skipped, so the group does not read it again.
 */
public final class Consumer {
    private Consumer() {}

    /** Stops a running source. This is the source's materialized value. Thread-safe. */
    public interface Control {
        /**
         * Stops emitting records, and completes the source downstream. Records that were already emitted can still be
         * committed. The result completes when the source has stopped.
         *
         * <p>The source stays in its consumer group and keeps its partitions, which nobody reads. So call
         * {@link #shutdown} afterwards.
         */
        CompletionStage<Done> stop();

        /**
         * Stops emitting records, waits for their commits, leaves the consumer group and closes the connections. The
         * result completes when this is done.
         *
         * <p>It waits while a {@link Committer} that has got offsets of this source is running, for
         * {@code stop-timeout} at most. Without one, it waits until no commit has come for 5 s. Later commits fail, and
         * their records are read again. {@link #drainAndShutdown} waits for the stream, however long it takes.
         */
        CompletionStage<Done> shutdown();

        /**
         * Ends the stream without losing records or processing them again. The source stops emitting records, waits
         * until the stream has processed the emitted ones, and shuts down.
         *
         * @param streamCompletion completes when the stream has processed all records, such as the materialized value
         *     of its sink
         * @param executor runs the steps in between
         * @return the result of {@code streamCompletion}, after the source has shut down
         */
        <T> CompletionStage<T> drainAndShutdown(CompletionStage<T> streamCompletion, Executor executor);

        /** Completes when the source has ended for any reason, including a failure. */
        CompletionStage<Done> isShutdown();

        /**
         * The current values of the source's metrics, under the names that Kafka's consumer uses. Fails when the source
         * has ended.
         */
        default CompletionStage<Map<MetricName, Metric>> getMetrics() {
            return CompletableFuture.completedFuture(Map.of());
        }
    }

    /** A placeholder for the control of a source that has not started yet. All its operations fail. */
    public static Control createNoopControl() {
        return new NoopControl();
    }

    /** The control of a source, together with the completion of its stream. */
    public interface DrainingControl<T> extends Control {
        /**
         * Ends the stream without losing records or processing them again. The source stops emitting records, waits
         * until the stream has processed the emitted ones, and shuts down.
         *
         * @param executor runs the steps in between
         * @return the result of {@link #streamCompletion}, after the source has shut down
         */
        CompletionStage<T> drainAndShutdown(Executor executor);

        /** The materialized value of the stream's sink. */
        CompletionStage<T> streamCompletion();
    }

    /** Combines the materialized values of source and sink: {@code toMat(sink, Consumer::createDrainingControl)}. */
    public static <T> DrainingControl<T> createDrainingControl(Control control, CompletionStage<T> completion) {
        return new DrainingControl<>() {
            @Override
            public CompletionStage<Done> stop() {
                return control.stop();
            }

            @Override
            public CompletionStage<Done> shutdown() {
                return control.shutdown();
            }

            @Override
            public <U> CompletionStage<U> drainAndShutdown(CompletionStage<U> stream, Executor executor) {
                return control.drainAndShutdown(stream, executor);
            }

            @Override
            public CompletionStage<Done> isShutdown() {
                return control.isShutdown();
            }

            @Override
            public CompletionStage<Map<MetricName, Metric>> getMetrics() {
                return control.getMetrics();
            }

            @Override
            public CompletionStage<T> drainAndShutdown(Executor executor) {
                return control.drainAndShutdown(completion, executor);
            }

            @Override
            public CompletionStage<T> streamCompletion() {
                return completion;
            }
        };
    }

    /** Combines a pair of materialized values: {@code mapMaterializedValue(Consumer::createDrainingControl)}. */
    public static <T> DrainingControl<T> createDrainingControl(Pair<Control, CompletionStage<T>> pair) {
        return createDrainingControl(pair.first(), pair.second());
    }

    /**
     * Emits records and commits nothing. Use it if the application stores the offsets itself, with
     * {@link Subscriptions#assignmentWithOffset}, or needs none.
     */
    public static <K, V> Source<ConsumerRecord<K, V>, Control> plainSource(
            ConsumerSettings<K, V> settings, Subscription subscription) {
        return Source.fromGraph(new MergedSourceStage<>(settings, subscription, Elements.plain()));
    }

    /**
     * Emits records with their offsets. The stream commits an offset when it has processed the record, usually through
     * a {@link Committer}. After a failure, the group continues at the committed offset: at least once.
     *
     * <p>A committed offset covers all earlier records of its partition. So commit in order, for example after
     * {@code mapAsync}, not {@code mapAsyncUnordered}. Before the first commit, {@code auto.offset.reset} decides where
     * to begin. With {@code latest}, the default, a failure before that commit can lose records.
     *
     * <p>Requires {@code group.id}.
     */
    public static <K, V> Source<CommittableMessage<K, V>, Control> committableSource(
            ConsumerSettings<K, V> settings, Subscription subscription) {
        return commitWithMetadataSource(settings, subscription, record -> "");
    }

    /**
     * Like {@link #committableSource}, with a text that is committed along with each offset.
     *
     * @param metadataFromRecord returns the text for a record
     */
    public static <K, V> Source<CommittableMessage<K, V>, Control> commitWithMetadataSource(
            ConsumerSettings<K, V> settings,
            Subscription subscription,
            Function<ConsumerRecord<K, V>, String> metadataFromRecord) {
        return Source.fromGraph(
                new MergedSourceStage<>(settings, subscription, Elements.committable(metadataFromRecord)));
    }

    /** Like {@link #committableSource}, with the offset as the stream's context. */
    public static <K, V> SourceWithContext<ConsumerRecord<K, V>, CommittableOffset, Control> sourceWithOffsetContext(
            ConsumerSettings<K, V> settings, Subscription subscription) {
        return sourceWithOffsetContext(settings, subscription, record -> "");
    }

    /**
     * Like {@link #committableSource}, with the offset as the stream's context, and with a text that is committed along
     * with it.
     *
     * @param metadataFromRecord returns the text for a record
     */
    public static <K, V> SourceWithContext<ConsumerRecord<K, V>, CommittableOffset, Control> sourceWithOffsetContext(
            ConsumerSettings<K, V> settings,
            Subscription subscription,
            Function<ConsumerRecord<K, V>, String> metadataFromRecord) {
        return commitWithMetadataSource(settings, subscription, metadataFromRecord)
                .asSourceWithContext(CommittableMessage::committableOffset)
                .map(CommittableMessage::record);
    }

    /**
     * Commits the offset of each record before it emits the record. After a failure, no record is read again, but one
     * may be lost: at most once. This is slow, because each record needs its own commit. Records of a partition that
     * was revoked before the commit are left to the next consumer.
     *
     * <p>Requires {@code group.id}.
     */
    public static <K, V> Source<ConsumerRecord<K, V>, Control> atMostOnceSource(
            ConsumerSettings<K, V> settings, Subscription subscription) {
        return committableSource(settings, subscription).via(committedFirst());
    }

    /**
     * Reads topics as a queue: {@code group.id} names a share group (KIP-932), whose members all get records of the same
     * partitions. The stream accepts, releases or rejects each {@link ShareMessage}, in any order. A record comes again
     * until it is accepted, rejected, or out of attempts: at least once.
     *
     * <p>The source renews the locks of its records, for {@code max-processing-time} at most, also while the stream
     * blocks. When it ends, it waits for acknowledgements as other sources wait for commits, and releases the rest.
     *
     * <p>A record that cannot be deserialized is released, and the supervision strategy decides whether the source
     * fails. The settings of the group, not those of the client, say where it begins ({@code share.auto.offset.reset},
     * by default {@code latest}) and whether it reads only committed records.
     *
     * @param subscription {@link Subscriptions#topics}, without further options
     */
    public static <K, V> Source<ShareMessage<K, V>, Control> shareSource(
            ConsumerSettings<K, V> settings, AutoSubscription subscription) {
        return Source.fromGraph(new ShareSourceStage<>(settings, subscription));
    }

    /** Commits the offset of each record, and then emits the record. Drops records whose offset is not committed. */
    static <K, V> Flow<CommittableMessage<K, V>, ConsumerRecord<K, V>, NotUsed> committedFirst() {
        return Flow.<CommittableMessage<K, V>>create()
                .mapAsync(
                        1,
                        message -> message.committableOffset()
                                .commitIfOwned()
                                .thenApply(committed -> Pair.create(committed, message.record())))
                .filter(Pair::first)
                .map(Pair::second);
    }

    /**
     * Emits a source of records for each partition that the consumer group assigns. That source completes when the
     * partition is revoked. If the stream cancels it earlier, a new one is emitted, which continues after the last
     * emitted record. Each of these sources runs once: a second run completes at once.
     *
     * <p>Nothing tells this source which records were processed. So if the stream of a partition fails, end the whole
     * stream, or use {@link #committablePartitionedSource}. If the partition's source itself fails, for example at a
     * record that cannot be deserialized, the whole source fails with it.
     */
    public static <K, V>
            Source<Pair<TopicPartition, Source<ConsumerRecord<K, V>, NotUsed>>, Control> plainPartitionedSource(
                    ConsumerSettings<K, V> settings, AutoSubscription subscription) {
        return Source.fromGraph(new PartitionedSourceStage<>(settings, subscription, Elements.plain(), null));
    }

    /**
     * Like {@link #plainPartitionedSource}, with the offset of each record, to be committed as with
     * {@link #committableSource}. If the stream of a partition fails or cancels its source, the new source continues
     * after the last committed record. It is emitted when the stream has committed all records or its {@link Committer}
     * has ended, or after {@code revocation-timeout}.
     */
    public static <K, V>
            Source<Pair<TopicPartition, Source<CommittableMessage<K, V>, NotUsed>>, Control>
                    committablePartitionedSource(ConsumerSettings<K, V> settings, AutoSubscription subscription) {
        return commitWithMetadataPartitionedSource(settings, subscription, record -> "");
    }

    /**
     * Like {@link #committablePartitionedSource}, with a text that is committed along with each offset.
     *
     * @param metadataFromRecord returns the text for a record
     */
    public static <K, V>
            Source<Pair<TopicPartition, Source<CommittableMessage<K, V>, NotUsed>>, Control>
                    commitWithMetadataPartitionedSource(
                            ConsumerSettings<K, V> settings,
                            AutoSubscription subscription,
                            Function<ConsumerRecord<K, V>, String> metadataFromRecord) {
        return Source.fromGraph(
                new PartitionedSourceStage<>(settings, subscription, Elements.committable(metadataFromRecord), null));
    }

    /**
     * Like {@link #plainPartitionedSource}, for applications that store the offsets themselves.
     *
     * @param getOffsetsOnAssign returns the offsets where newly assigned partitions begin. Partitions that it leaves
     *     out begin at the group's committed offset
     */
    public static <K, V>
            Source<Pair<TopicPartition, Source<ConsumerRecord<K, V>, NotUsed>>, Control>
                    plainPartitionedManualOffsetSource(
                            ConsumerSettings<K, V> settings,
                            AutoSubscription subscription,
                            Function<Set<TopicPartition>, CompletionStage<Map<TopicPartition, Long>>>
                                    getOffsetsOnAssign) {
        return plainPartitionedManualOffsetSource(settings, subscription, getOffsetsOnAssign, partitions -> {});
    }

    /**
     * Like {@link #plainPartitionedSource}, for applications that store the offsets themselves.
     *
     * @param getOffsetsOnAssign returns the offsets where newly assigned partitions begin. Partitions that it leaves
     *     out begin at the group's committed offset
     * @param onRevoke called with partitions that the consumer group has taken away
     */
    public static <K, V>
            Source<Pair<TopicPartition, Source<ConsumerRecord<K, V>, NotUsed>>, Control>
                    plainPartitionedManualOffsetSource(
                            ConsumerSettings<K, V> settings,
                            AutoSubscription subscription,
                            Function<Set<TopicPartition>, CompletionStage<Map<TopicPartition, Long>>>
                                    getOffsetsOnAssign,
                            java.util.function.Consumer<Set<TopicPartition>> onRevoke) {
        return Source.fromGraph(new PartitionedSourceStage<>(
                settings, subscription, Elements.plain(), new SourceSpec.ManualOffsets(getOffsetsOnAssign, onRevoke)));
    }

    /**
     * Like {@link #committablePartitionedSource}, for applications that store the offsets themselves. The offsets can
     * be committed as well.
     *
     * @param getOffsetsOnAssign returns the offsets where newly assigned partitions begin. Partitions that it leaves
     *     out begin at the group's committed offset
     */
    public static <K, V>
            Source<Pair<TopicPartition, Source<CommittableMessage<K, V>, NotUsed>>, Control>
                    committablePartitionedManualOffsetSource(
                            ConsumerSettings<K, V> settings,
                            AutoSubscription subscription,
                            Function<Set<TopicPartition>, CompletionStage<Map<TopicPartition, Long>>>
                                    getOffsetsOnAssign) {
        return committablePartitionedManualOffsetSource(settings, subscription, getOffsetsOnAssign, partitions -> {});
    }

    /**
     * Like {@link #committablePartitionedSource}, for applications that store the offsets themselves. The offsets can
     * be committed as well.
     *
     * @param getOffsetsOnAssign returns the offsets where newly assigned partitions begin. Partitions that it leaves
     *     out begin at the group's committed offset
     * @param onRevoke called with partitions that the consumer group has taken away
     */
    public static <K, V>
            Source<Pair<TopicPartition, Source<CommittableMessage<K, V>, NotUsed>>, Control>
                    committablePartitionedManualOffsetSource(
                            ConsumerSettings<K, V> settings,
                            AutoSubscription subscription,
                            Function<Set<TopicPartition>, CompletionStage<Map<TopicPartition, Long>>>
                                    getOffsetsOnAssign,
                            java.util.function.Consumer<Set<TopicPartition>> onRevoke) {
        return Source.fromGraph(new PartitionedSourceStage<>(
                settings,
                subscription,
                Elements.committable(record -> ""),
                new SourceSpec.ManualOffsets(getOffsetsOnAssign, onRevoke)));
    }
}
