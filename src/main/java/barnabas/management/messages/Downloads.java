package barnabas.management.messages;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import barnabas.format.RecordDecoder;
import barnabas.management.http.Json;
import barnabas.management.http.StreamSlots;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Sends all records that match a search as JSON Lines, whole, and partition by partition. Thread-safe. */
final class Downloads {
    /** Each download keeps a thread busy. */
    static final int DOWNLOADS_MAX = 2;

    private static final ContentType JSON_LINES = ContentTypes.parse("application/jsonl");
    private static final int CHUNK_BYTES = 64 * 1024;

    private final MessageReader reader;
    private final StreamSlots slots;

    Downloads(MessageReader reader, ActorSystem<?> system) {
        this.reader = reader;
        this.slots = new StreamSlots(DOWNLOADS_MAX, system);
    }

    /** A partition without a leader refuses the request, because the file could not say that it is incomplete. */
    CompletionStage<HttpResponse> download(TopicImage topic, MessagesQuery query, RecordDecoder decoder) {
        List<Integer> partitions = topic.partitions().stream()
                .map(PartitionImage::partition)
                .filter(partition -> query.partition() < 0 || partition == query.partition())
                .toList();
        return reader.logs(topic, partitions, query.timeMs())
                .thenApply(logs -> slots.tryReserve(() -> lines(topic, query, logs, decoder))
                        .map(lines -> HttpResponse.create()
                                .withEntity(HttpEntities.createChunked(JSON_LINES, lines))
                                // The name of a topic has no character that needs escaping.
                                .addHeader(RawHeader.create(
                                        "Content-Disposition", "attachment; filename=\"" + topic.name() + ".jsonl\"")))
                        .orElseGet(() -> Json.failure(
                                StatusCodes.TOO_MANY_REQUESTS,
                                "Too many downloads are under way. Limit: " + DOWNLOADS_MAX + ". Try again.")));
    }

    private Source<ByteString, NotUsed> lines(
            TopicImage topic, MessagesQuery query, Map<Integer, Gathering.Log> logs, RecordDecoder decoder) {
        String filter = query.filter().toLowerCase(Locale.ROOT);
        return Source.from(List.copyOf(logs.entrySet()))
                .flatMapConcat(log -> reader.range(
                        topic,
                        log.getKey(),
                        query.first(log.getKey(), log.getValue()),
                        query.end(log.getKey(), log.getValue())))
                .map(record -> new ReadRecord(record, null).decodedBy(decoder))
                .filter(read -> RecordViews.matches(read, filter))
                .map(read -> ByteString.fromArrayUnsafe(RecordJson.of(read.record(), read.decoded())))
                .batchWeighted(CHUNK_BYTES, line -> (long) line.size(), line -> line, ByteString::concat)
                .async(MessageReader.BLOCKING_DISPATCHER, 1);
    }
}
