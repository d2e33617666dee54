package barnabas.management.messages;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import akka.japi.function.Creator;
import akka.japi.pf.PFBuilder;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import barnabas.format.RecordDecoder;
import barnabas.management.http.Json;
import barnabas.management.http.Refusal;
import barnabas.management.http.StreamSlots;
import barnabas.management.messages.RangeReader.Range;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends all records that match a search as JSON Lines, whole, and partition by partition. Thread-safe. */
final class Downloads {
    /** Each download keeps a thread busy. */
    static final int DOWNLOADS_MAX = 2;

    private static final ContentType JSON_LINES = ContentTypes.parse("application/jsonl");
    private static final int CHUNK_BYTES = 64 * 1024;
    /** A line waits this long for others. Each chunk costs two changes of the thread, and a system call. */
    private static final Duration CHUNK_WITHIN = Duration.ofMillis(200);
    /** Breaking off a connection discards what its socket has not sent yet. */
    private static final Duration LAST_LINE_WITHIN = Duration.ofSeconds(1);

    private final MessageReader reader;
    private final StreamSlots slots;

    Downloads(MessageReader reader, ActorSystem<?> system) {
        this.reader = reader;
        this.slots = new StreamSlots(DOWNLOADS_MAX, system);
    }

    /**
     * What is known to be missing refuses the request: a partition without a leader, or records behind an open transaction.
     *
     * @param committedOnly otherwise the file has all records, and marks the others
     */
    CompletionStage<HttpResponse> download(
            TopicImage topic, MessagesQuery query, boolean committedOnly, RecordDecoder decoder) {
        List<Integer> partitions = topic.partitions().stream()
                .map(PartitionImage::partition)
                .filter(partition -> query.partition() < 0 || partition == query.partition())
                .toList();
        return reader.logs(topic, partitions, query.timeMs())
                .thenApply(logs -> logs.entrySet().stream()
                        .map(log -> new Range(
                                topic,
                                log.getKey(),
                                query.first(log.getKey(), log.getValue()),
                                query.end(log.getKey(), log.getValue())))
                        .toList())
                .thenCompose(ranges -> reader.ranges()
                        .awaitStable(committedOnly ? ranges : List.of())
                        .thenApply(stable -> respond(topic, () -> file(lines(ranges, query, committedOnly, decoder)))));
    }

    private HttpResponse respond(TopicImage topic, Creator<Source<ByteString, NotUsed>> file) {
        return slots.tryReserve(file)
                .map(lines -> HttpResponse.create()
                        .withEntity(HttpEntities.createChunked(JSON_LINES, lines))
                        // The name of a topic has no character that needs escaping.
                        .addHeader(RawHeader.create(
                                "Content-Disposition", "attachment; filename=\"" + topic.name() + ".jsonl\"")))
                .orElseGet(() -> Json.failure(
                        StatusCodes.TOO_MANY_REQUESTS,
                        "Too many downloads are under way. Limit: " + DOWNLOADS_MAX + ". Try again."));
    }

    private Source<ByteString, NotUsed> lines(
            List<Range> ranges, MessagesQuery query, boolean committedOnly, RecordDecoder decoder) {
        String filter = query.filter().toLowerCase(Locale.ROOT);
        return Source.from(ranges)
                .flatMapConcat(range -> reader.ranges().read(range, committedOnly))
                .filter(found -> !committedOnly || found.outcome() == TransactionOutcome.COMMITTED)
                .mapConcat(found -> {
                    ReadRecord read = new ReadRecord(found.record(), null).decodedBy(decoder);
                    return RecordViews.matches(read, filter)
                            ? List.of(ByteString.fromArrayUnsafe(
                                    RecordJson.of(read.record(), read.decoded(), found.outcome())))
                            : List.of();
                });
    }

    /**
     * The status is sent before a failure can be known. So the last line names the failure, and then the transfer is broken
     * off, which every client of HTTP reports. A failure would overtake the lines in buffers, so it waits for them.
     */
    private static Source<ByteString, NotUsed> file(Source<ByteString, NotUsed> lines) {
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        return lines.recover(new PFBuilder<Throwable, ByteString>()
                        .matchAny(failed -> {
                            failure.set(failed);
                            return lastLine(failed);
                        })
                        .build())
                .groupedWeightedWithin(CHUNK_BYTES, line -> (long) line.size(), CHUNK_WITHIN)
                .map(Downloads::joined)
                .async(MessageReader.BLOCKING_DISPATCHER, 1)
                .concatLazy(Source.lazySource(
                        () -> Source.from(Stream.ofNullable(failure.get()).toList())
                                .initialDelay(failure.get() == null ? Duration.ZERO : LAST_LINE_WITHIN)
                                .flatMapConcat(failed -> Source.<ByteString>failed(failed))));
    }

    private static ByteString joined(List<ByteString> lines) {
        ByteBuffer chunk =
                ByteBuffer.allocate(lines.stream().mapToInt(ByteString::size).sum());
        lines.forEach(line -> line.copyToBuffer(chunk));
        return ByteString.fromArrayUnsafe(chunk.array());
    }

    private static ByteString lastLine(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        String reason = cause instanceof Refusal ? cause.getMessage() : "The broker's log has the reason.";
        return ByteString.fromString(Json.text(Map.of("error", "This file is incomplete. " + reason)) + "\n");
    }
}
