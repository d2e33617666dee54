package barnabas.management.messages;

import akka.NotUsed;
import akka.http.javadsl.model.StatusCodes;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import barnabas.broker.ClusterView;
import barnabas.management.http.Refusal;
import barnabas.management.http.Retries;
import barnabas.management.messages.MessagesResponder.Part;
import barnabas.management.messages.MessagesResponder.Transactional;
import barnabas.metadata.TopicImage;
import barnabas.records.RecordBatches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.protocol.Errors;

/** Reads all records between two offsets, or fails with a {@link Refusal}. It never passes over any. Thread-safe. */
record RangeReader(ClusterView cluster, ClusterMessages messages, Retries retries) {
    private static final Duration STALLED_MAX = Duration.ofSeconds(10);

    /** The offsets of a partition from {@code from} on and below {@code end}. */
    record Range(TopicImage topic, int partition, long from, long end) {
        Range continuedAt(long offset) {
            return new Range(topic, partition, offset, end);
        }

        String name() {
            return topic.name() + "-" + partition;
        }
    }

    /** A record outside of transactions counts as committed. */
    record Found(ConsumerRecord<byte[], byte[]> record, TransactionOutcome outcome) {}

    /** @param outcomes of the batches of transactions, by their first offsets */
    private record Batches(PartRecords records, NavigableMap<Long, TransactionOutcome> outcomes) {
        Found withOutcome(ReadRecord read) {
            return new Found(
                    read.record(),
                    read.transactionalProducer() == null
                            ? TransactionOutcome.COMMITTED
                            : outcomes.floorEntry(read.record().offset()).getValue());
        }
    }

    /**
     * The stream fails if the leader delivers nothing for too long. It decompresses, so run it on threads that may block.
     *
     * @param awaitsOutcomes whether the records of an open transaction count as not delivered
     */
    Source<Found, NotUsed> read(Range range, boolean awaitsOutcomes) {
        return Source.unfoldAsync(
                        range,
                        rest -> rest.from() >= rest.end()
                                ? CompletableFuture.completedFuture(Optional.<Pair<Range, Batches>>empty())
                                : readOn(rest, awaitsOutcomes, Retries.deadlineAfter(STALLED_MAX))
                                        .thenApply(Optional::of))
                .flatMapConcat(batches -> Source.fromIterator(batches::records)
                        .takeWhile(read -> read.record().offset() < range.end())
                        .map(batches::withOutcome));
    }

    /** Waits until no open transaction hides a part of these ranges from a consumer of committed records. */
    CompletionStage<Void> awaitStable(List<Range> ranges) {
        return awaitStable(
                ranges.stream().filter(range -> range.from() < range.end()).toList(),
                Retries.deadlineAfter(STALLED_MAX));
    }

    private CompletionStage<Void> awaitStable(List<Range> ranges, long untilNanos) {
        if (ranges.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        List<Transactional> lastOffsets = ranges.stream()
                .map(range -> new Transactional(range.partition(), range.end() - 1, -1))
                .toList();
        return messages.outcomes(ranges.getFirst().topic(), lastOffsets).thenCompose(outcomes -> {
            List<Range> hidden = ranges.stream()
                    .filter(range -> outcomes.get(new Transactional(range.partition(), range.end() - 1, -1))
                            == TransactionOutcome.PENDING)
                    .toList();
            if (!hidden.isEmpty() && Retries.isOver(untilNanos)) {
                throw stillOpen(hidden.getFirst());
            }
            return hidden.isEmpty()
                    ? CompletableFuture.completedFuture(null)
                    : retries.again(() -> awaitStable(hidden, untilNanos));
        });
    }

    /** The rest of the range behind the next batches, and these batches. */
    private CompletionStage<Pair<Range, Batches>> readOn(Range range, boolean awaitsOutcomes, long untilNanos) {
        return messages.read(range.topic(), Map.of(range.partition(), range.from()))
                .thenCompose(parts -> {
                    // Leaders find the topic by its name, which a new topic may have by now.
                    if (cluster.image().topic(range.topic().id()) == null) {
                        throw Refusal.unknownTopic(range.topic().name());
                    }
                    Part part = parts.isEmpty() ? null : parts.getFirst();
                    if (part != null && part.error() == Errors.OFFSET_OUT_OF_RANGE && part.start() > range.from()) {
                        throw new Refusal(
                                StatusCodes.NOT_FOUND,
                                "The offsets " + range.from() + " to " + (Math.min(part.start(), range.end()) - 1)
                                        + " of '" + range.name() + "' were deleted before they were read.");
                    }
                    long next = part == null ? range.from() : PartRecords.next(part, range.from());
                    if (part == null || (next <= range.from() && part.error() != Errors.CORRUPT_MESSAGE)) {
                        return again(
                                range,
                                awaitsOutcomes,
                                untilNanos,
                                MessageReader.unreadable(range.topic(), range.partition()));
                    }
                    List<Transactional> asked = transactionalBatches(part, range);
                    return messages.outcomes(range.topic(), asked).thenCompose(answered -> {
                        if (answered.size() < asked.size() || answered.containsValue(TransactionOutcome.UNKNOWN)) {
                            return again(
                                    range,
                                    awaitsOutcomes,
                                    untilNanos,
                                    MessageReader.unreadable(range.topic(), range.partition()));
                        }
                        if (awaitsOutcomes && answered.containsValue(TransactionOutcome.PENDING)) {
                            return again(range, true, untilNanos, stillOpen(range));
                        }
                        NavigableMap<Long, TransactionOutcome> outcomes = new TreeMap<>();
                        answered.forEach((batch, outcome) -> outcomes.put(batch.offset(), outcome));
                        return CompletableFuture.completedFuture(Pair.create(
                                range.continuedAt(next),
                                new Batches(new PartRecords(range.topic().name(), part, range.from()), outcomes)));
                    });
                });
    }

    private CompletionStage<Pair<Range, Batches>> again(
            Range range, boolean awaitsOutcomes, long untilNanos, Refusal ifLate) {
        if (Retries.isOver(untilNanos)) {
            throw ifLate;
        }
        return retries.again(() -> readOn(range, awaitsOutcomes, untilNanos));
    }

    private static List<Transactional> transactionalBatches(Part part, Range range) {
        List<Transactional> batches = new ArrayList<>();
        RecordBatches.forEachHeader(part.bytes().duplicate(), (header, at) -> {
            if (header.isTransactional() && !header.isControl() && header.baseOffset() < range.end()) {
                batches.add(new Transactional(
                        range.partition(), Math.max(header.baseOffset(), range.from()), header.producerId()));
            }
        });
        return batches;
    }

    private static Refusal stillOpen(Range range) {
        return new Refusal(
                StatusCodes.CONFLICT,
                "An open transaction still hides records of '" + range.name() + "' after " + STALLED_MAX.toSeconds()
                        + " s. Try again when it has ended, or get all records with isolation=read_uncommitted.");
    }
}
