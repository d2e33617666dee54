package barnabas.management.messages;

import static barnabas.management.http.Retries.deadlineAfter;
import static barnabas.management.http.Retries.isOver;

import akka.Done;
import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.model.StatusCodes;
import akka.japi.Pair;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.broker.ClusterView;
import barnabas.format.DecodedRecord;
import barnabas.format.RecordDecoder;
import barnabas.management.groups.GroupResponders;
import barnabas.management.groups.GroupsResponder.Extent;
import barnabas.management.http.Refusal;
import barnabas.management.http.Retries;
import barnabas.management.messages.MessagesResponder.Part;
import barnabas.management.messages.MessagesResponder.Written;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.TopicPartition;
import barnabas.records.BatchBuilder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the records of topics for {@code /api}, whichever brokers lead the partitions. Errors are reported as
 * a {@link Refusal}. Thread-safe.
 */
final class MessageReader {
    static final String BLOCKING_DISPATCHER = "akka.actor.default-blocking-io-dispatcher";

    private static final Duration READ_WITHIN = Duration.ofSeconds(5);
    private static final Duration WRITTEN_WITHIN = Duration.ofSeconds(10);

    private static final Duration FOLLOWED_EVERY = Duration.ofMillis(500);

    private final ClusterView cluster;
    private final ActorSystem<?> system;
    private final Executor blocking;
    private final GroupResponders offsets;
    private final ClusterMessages messages;
    private final Retries retries;
    private final RangeReader ranges;

    MessageReader(ClusterView cluster, ActorSystem<?> system) {
        this.cluster = cluster;
        this.system = system;
        this.blocking = system.dispatchers().lookup(DispatcherSelector.fromConfig(BLOCKING_DISPATCHER));
        this.offsets = new GroupResponders(cluster);
        this.messages = new ClusterMessages(cluster);
        this.retries = new Retries(system.executionContext());
        this.ranges = new RangeReader(cluster, messages, retries);
    }

    RangeReader ranges() {
        return ranges;
    }

    /** Threads that may wait for a schema. They do none of the storage's work. */
    Executor blocking() {
        return blocking;
    }

    CompletionStage<MessageViews.Messages> read(TopicImage topic, MessagesQuery query, RecordDecoder decoder) {
        Chosen chosen = chosen(topic, query.partition());
        return logs(topic, chosen.led(), query.timeMs()).thenCompose(logs -> {
            Gathering gathering = Gathering.of(query, logs);
            return gather(topic, gathering.nextRound(), gathering, decoder, deadlineAfter(READ_WITHIN))
                    .thenApply(done -> gathering.result(chosen.leaderless()))
                    .thenCompose(found -> withOutcomes(topic, found.messages()).thenApply(found::with));
        });
    }

    /** Where the logs of these partitions begin and end, and their first offsets at or after a time. */
    CompletionStage<SortedMap<Integer, Gathering.Log>> logs(
            TopicImage topic, List<Integer> partitions, @Nullable Long timeMs) {
        return extents(topic, partitions, timeMs).thenApply(extents -> {
            SortedMap<Integer, Gathering.Log> logs = new TreeMap<>();
            extents.forEach((partition, extent) ->
                    logs.put(partition, new Gathering.Log(extent.start(), extent.end(), extent.atTimestamp())));
            return logs;
        });
    }

    /** The record at an offset. Fails with a {@link Refusal} if there is none. */
    CompletionStage<ConsumerRecord<byte[], byte[]>> one(TopicImage topic, int partition, long offset) {
        return logs(topic, List.of(partition), null)
                .thenApply(logs -> Objects.requireNonNull(logs.get(partition)))
                .thenCompose(log -> ranges.read(
                                new RangeReader.Range(topic, partition, log.clamp(offset), log.clamp(offset + 1)),
                                false)
                        .map(RangeReader.Found::record)
                        .async(BLOCKING_DISPATCHER, 1)
                        .runWith(Sink.headOption(), system))
                .thenApply(found -> found.orElseThrow(() -> new Refusal(
                        StatusCodes.NOT_FOUND,
                        "There is no message at offset " + offset + " of '" + topic.name() + "-" + partition + "'.")));
    }

    /** Adds to each message of a transaction how that has ended. */
    CompletionStage<List<MessageViews.Message>> withOutcomes(TopicImage topic, List<MessageViews.Message> found) {
        return messages.withOutcomes(topic, found);
    }

    /** The requested partitions. Only those with a leader can be read. */
    private record Chosen(List<Integer> led, List<Integer> leaderless) {}

    private Chosen chosen(TopicImage topic, int only) {
        Chosen chosen = new Chosen(new ArrayList<>(), new ArrayList<>());
        for (PartitionImage partition : topic.partitions()) {
            int number = partition.partition();
            if (only < 0 || only == number) {
                boolean isLed = cluster.leaders().leader(topic, number) != null;
                (isLed ? chosen.led() : chosen.leaderless()).add(number);
            }
        }
        return chosen;
    }

    /** The start and end offsets of all these partitions. */
    private CompletionStage<Map<Integer, Extent>> extents(
            TopicImage topic, List<Integer> partitions, @Nullable Long timeMs) {
        List<TopicPartition> asked = partitions.stream()
                .map(partition -> new TopicPartition(topic.name(), partition))
                .toList();
        return offsets.awaitExtents(asked, timeMs).thenApply(answered -> {
            Map<Integer, Extent> known = new HashMap<>();
            for (TopicPartition partition : asked) {
                Extent extent = answered.get(partition);
                if (extent == null) {
                    throw unreadable(topic, partition.partition());
                }
                known.put(partition.partition(), extent);
            }
            return known;
        });
    }

    static Refusal unreadable(TopicImage topic, int partition) {
        return new Refusal(
                StatusCodes.SERVICE_UNAVAILABLE,
                "The leader of '" + topic.name() + "-" + partition + "' does not respond. Try again.");
    }

    /** Reads until there is enough, the end is reached, or the time is over. */
    private CompletionStage<Done> gather(
            TopicImage topic, Map<Integer, Long> from, Gathering gathering, RecordDecoder decoder, long untilNanos) {
        if (from.isEmpty() || isOver(untilNanos)) {
            return CompletableFuture.completedFuture(Done.getInstance());
        }
        return messages.read(topic, from)
                .thenComposeAsync(
                        parts -> {
                            Map<Integer, Long> next = next(from, parts);
                            for (Part part : parts) {
                                PartRecords records =
                                        new PartRecords(topic.name(), part, from.getOrDefault(part.partition(), 0L));
                                if (!addAll(records, gathering, decoder, untilNanos)) {
                                    return CompletableFuture.completedFuture(Done.getInstance());
                                }
                            }
                            next.entrySet()
                                    .removeIf(position -> gathering.advanceTo(position.getKey(), position.getValue()));
                            if (next.isEmpty()) {
                                return gather(topic, gathering.nextRound(), gathering, decoder, untilNanos);
                            }
                            return next.equals(from)
                                    ? retries.again(() -> gather(topic, next, gathering, decoder, untilNanos))
                                    : gather(topic, next, gathering, decoder, untilNanos);
                        },
                        blocking);
    }

    /** Returns whether to continue. A few bytes can take long to decode, so the time is checked after each such record. */
    private static boolean addAll(PartRecords records, Gathering gathering, RecordDecoder decoder, long untilNanos) {
        boolean isRead = false;
        while (!isRead && records.hasNext()) {
            ReadRecord read = records.next().decodedBy(decoder);
            if (!gathering.add(read)) {
                return false;
            }
            isRead =
                    gathering.advanceTo(read.record().partition(), read.record().offset() + 1);
            if (!read.decoded().equals(DecodedRecord.NONE) && isOver(untilNanos)) {
                return false;
            }
        }
        return true;
    }

    /** Where to continue. What was read now comes last, so that each partition has its turn. */
    private static Map<Integer, Long> next(Map<Integer, Long> from, List<Part> parts) {
        Map<Integer, Long> next = new LinkedHashMap<>(from);
        for (Part part : parts) {
            long before = from.getOrDefault(part.partition(), 0L);
            next.remove(part.partition());
            next.put(part.partition(), PartRecords.next(part, before));
        }
        return next;
    }

    /** New records, from now on. The stream ends when it is cancelled or the topic is deleted. */
    Source<ReadRecord, NotUsed> follow(TopicImage topic, int partition) {
        return Source.completionStageSource(extents(
                                topic, chosen(topic, partition).led(), null)
                        .thenApply(extents -> {
                            Map<Integer, Long> ends = new LinkedHashMap<>();
                            extents.forEach((number, extent) -> ends.put(number, extent.end()));
                            return Source.unfoldAsync(ends, from -> follow(topic, from))
                                    .flatMapConcat(found -> found);
                        }))
                .mapMaterializedValue(later -> NotUsed.getInstance());
    }

    /** The records at these offsets, and where to continue. Empty if the topic does not exist any more. */
    private CompletionStage<Optional<Pair<Map<Integer, Long>, Source<ReadRecord, NotUsed>>>> follow(
            TopicImage topic, Map<Integer, Long> from) {
        if (cluster.image().topic(topic.id()) == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return messages.read(topic, from).thenCompose(parts -> {
            Map<Integer, Long> next = next(from, parts);
            Source<ReadRecord, NotUsed> records = Source.from(parts)
                    .flatMapConcat(part -> Source.fromIterator(
                            () -> new PartRecords(topic.name(), part, from.getOrDefault(part.partition(), 0L))));
            var found = CompletableFuture.completedFuture(Optional.of(Pair.create(next, records)));
            return next.equals(from) ? retries.after(FOLLOWED_EVERY, () -> found) : found;
        });
    }

    /** Writes a record, and returns its position when it is acknowledged. */
    CompletionStage<MessageViews.Produced> write(TopicImage topic, ProducerRecord<byte[], byte[]> record) {
        return write(topic, partition(topic, record), record, deadlineAfter(WRITTEN_WITHIN));
    }

    /** Chooses the same partition for a key as Kafka's clients do. */
    private int partition(TopicImage topic, ProducerRecord<byte[], byte[]> record) {
        if (record.partition() != null) {
            return record.partition();
        }
        if (record.key() != null) {
            return Utils.toPositive(Utils.murmur2(record.key()))
                    % topic.partitions().size();
        }
        List<Integer> led = chosen(topic, -1).led();
        return led.isEmpty() ? 0 : led.get(ThreadLocalRandom.current().nextInt(led.size()));
    }

    private CompletionStage<MessageViews.Produced> write(
            TopicImage topic, int partition, ProducerRecord<byte[], byte[]> record, long untilNanos) {
        return messages.write(topic, partition, batch(record))
                .exceptionally(late -> new Written(Errors.REQUEST_TIMED_OUT, -1, "the record may have been written"))
                .thenCompose(written -> {
                    if (written.error() == Errors.NONE) {
                        return CompletableFuture.completedFuture(
                                new MessageViews.Produced(partition, written.offset()));
                    }
                    if (isSafeToRetry(written.error()) && !isOver(untilNanos)) {
                        return retries.again(() -> write(topic, partition, record, untilNanos));
                    }
                    throw refused(topic, partition, written);
                });
    }

    /** Whether another attempt cannot write the record twice, and may succeed. */
    static boolean isSafeToRetry(Errors error) {
        return error == Errors.LEADER_NOT_AVAILABLE
                || error == Errors.NOT_LEADER_OR_FOLLOWER
                || error == Errors.NOT_ENOUGH_REPLICAS;
    }

    private static Refusal refused(TopicImage topic, int partition, Written written) {
        String why = written.message() == null ? written.error().message() : written.message();
        return new Refusal(
                StatusCodes.SERVICE_UNAVAILABLE,
                "Cannot write to '" + topic.name() + "-" + partition + "': " + written.error() + ", " + why);
    }

    private static ByteBuffer batch(ProducerRecord<byte[], byte[]> record) {
        int size = BatchBuilder.sizeAtMost(
                record.key(), record.value(), record.headers().toArray());
        BatchBuilder builder = BatchBuilder.create("none", size, size);
        builder.append(
                System.currentTimeMillis(),
                record.key(),
                record.value(),
                record.headers().toArray());
        return builder.build().slice();
    }
}
