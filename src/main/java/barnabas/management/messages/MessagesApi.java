package barnabas.management.messages;

import static akka.http.javadsl.server.Directives.complete;
import static akka.http.javadsl.server.Directives.completeOK;
import static akka.http.javadsl.server.Directives.completeWithFuture;
import static barnabas.management.http.Endpoint.TOPIC_PATH;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Endpoint.post;
import static barnabas.management.http.Guarded.requires;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.http.javadsl.marshalling.sse.EventStreamMarshalling;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.sse.ServerSentEvent;
import akka.http.javadsl.server.PathMatcher1;
import akka.http.javadsl.server.Route;
import akka.stream.javadsl.Source;
import barnabas.broker.ClusterView;
import barnabas.broker.ProduceGate;
import barnabas.broker.ReplicaDirectory;
import barnabas.format.RecordDecoder;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Json;
import barnabas.management.http.JsonPost;
import barnabas.management.http.Parameters;
import barnabas.management.http.Refusal;
import barnabas.management.http.StreamSlots;
import barnabas.management.http.Subject;
import barnabas.management.http.Visitor;
import barnabas.management.schemas.RecordConversions;
import barnabas.metadata.TopicImage;
import barnabas.metrics.Meters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * {@code GET /api/topics/TOPIC/messages} returns records of a topic. {@code GET .../messages/stream} sends new records
 * as server-sent events, and {@code GET .../messages/download} all records of a search as a file.
 * {@code POST} writes one: {@code {"key":"k","value":"v","headers":{"a":"b"},"partition":0}}.
 */
public final class MessagesApi implements Subject {
    /** The most requests that read at once. Each has its own connections and buffers. */
    static final int READERS_MAX = 4;

    static final int TAILS_MAX = 8;

    /**
     * The most messages in one event of a stream. If more arrive between two events, the last ones are sent and the
     * others only counted.
     */
    static final int TAILED_AT_ONCE = 20;

    private static final Duration TAIL_EVERY = Duration.ofMillis(500);
    private static final Duration HEARTBEAT_AFTER = Duration.ofSeconds(10);

    private final ClusterView cluster;
    private final MessageReader reader;
    private final RecordConversions schemas;
    private final Semaphore readers = new Semaphore(READERS_MAX);
    private final StreamSlots tails;
    private final Downloads downloads;
    private final MessagesResponder.Parts local;

    /** @param blocking threads that may read from the disk */
    public MessagesApi(
            ClusterView cluster,
            ReplicaDirectory replicas,
            ProduceGate gate,
            Meters meters,
            RecordConversions schemas,
            ActorSystem<?> system,
            Executor blocking) {
        this.cluster = cluster;
        this.schemas = schemas;
        this.reader = new MessageReader(cluster, system);
        this.tails = new StreamSlots(TAILS_MAX, system);
        this.downloads = new Downloads(reader, system);
        this.local = new MessagesResponder.Parts(cluster.metadata(), replicas, gate, meters, blocking);
    }

    @Override
    public Map<String, Behavior<?>> responders() {
        return Map.of(MessagesResponder.NAME, MessagesResponder.create(local));
    }

    @Override
    public List<Endpoint> endpoints() {
        PathMatcher1<String> messages = TOPIC_PATH.slash("messages");
        return List.of(
                get(messages, topic -> requires(READ, TOPIC, topic, request -> query(request, topic, this::read))),
                post(messages, topic -> requires(WRITE, TOPIC, topic, request -> write(request, topic))),
                get(
                        messages.slash("download"),
                        topic -> requires(READ, TOPIC, topic, request -> download(request, topic))),
                get(
                        messages.slash("stream"),
                        topic -> requires(READ, TOPIC, topic, request -> query(request, topic, this::tail))));
    }

    private interface Reading {
        Route answer(TopicImage topic, MessagesQuery query, RecordDecoder decoder);
    }

    private Route query(HttpRequest request, String name, Reading reading) {
        MessagesQuery query = MessagesQuery.parse(Parameters.of(request));
        return reading.answer(existing(name, query.partition()), query, schemas.decoderFor(request));
    }

    /** Throws a {@link Refusal} unless the topic has this partition. -1 stands for any. */
    private TopicImage existing(String name, int partition) {
        TopicImage topic = cluster.image().topic(name);
        if (topic == null) {
            throw Refusal.unknownTopic(name);
        }
        if (partition >= 0 && topic.partition(partition) == null) {
            throw new Refusal(
                    StatusCodes.NOT_FOUND, "There is no partition '" + name + "-" + partition + "'.", "partition");
        }
        return topic;
    }

    // reading

    private Route read(TopicImage topic, MessagesQuery query, RecordDecoder decoder) {
        return Json.respondLater(asReader(() -> reader.read(topic, query, decoder)));
    }

    private Route download(HttpRequest request, String name) {
        Map<String, String> parameters = new HashMap<>(Parameters.of(request));
        boolean committedOnly = switch (parameters.remove("isolation")) {
            case null -> true;
            case "read_committed" -> true;
            case "read_uncommitted" -> false;
            default -> throw Refusal.badField("isolation", "The isolation is read_committed or read_uncommitted.");
        };
        MessagesQuery query = MessagesQuery.parse(parameters);
        return completeWithFuture(downloads.download(
                existing(name, query.partition()), query, committedOnly, schemas.decoderFor(request)));
    }

    private <T> CompletionStage<T> asReader(Supplier<CompletionStage<T>> reading) {
        if (!readers.tryAcquire()) {
            throw new Refusal(
                    StatusCodes.TOO_MANY_REQUESTS,
                    "Too many requests are reading messages. Limit: " + READERS_MAX + ". Try again.");
        }
        return CompletableFuture.completedFuture(reading)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> readers.release());
    }

    // following

    private Route tail(TopicImage topic, MessagesQuery query, RecordDecoder decoder) {
        return tails.tryReserve(() -> events(topic, query, decoder))
                .<Route>map(events -> completeOK(events, EventStreamMarshalling.toEventStream()))
                .orElseGet(() -> complete(Json.failure(
                        StatusCodes.TOO_MANY_REQUESTS,
                        "Too many message streams are open. Limit: " + TAILS_MAX + ".")));
    }

    private Source<ServerSentEvent, NotUsed> events(TopicImage topic, MessagesQuery query, RecordDecoder decoder) {
        String filter = query.filter().toLowerCase(Locale.ROOT);
        return reader.follow(topic, query.partition())
                .map(read -> read.decodedBy(decoder))
                .filter(read -> RecordViews.matches(read, filter))
                .map(read -> RecordViews.of(read, query.bytes()))
                .async(MessageReader.BLOCKING_DISPATCHER, 1)
                .conflateWithSeed(Pending::new, Pending::add)
                .throttle(1, TAIL_EVERY)
                .mapAsync(
                        1,
                        pending -> reader.withOutcomes(topic, List.copyOf(pending.messages))
                                .thenApply(all -> new MessageViews.Tailed(all, pending.passedOver)))
                .map(tailed -> ServerSentEvent.create(Json.text(tailed), "messages"))
                .keepAlive(HEARTBEAT_AFTER, ServerSentEvent::heartbeat);
    }

    /** The messages for the next event of a stream. If there are too many, the oldest are only counted. */
    private static final class Pending {
        private final ArrayList<MessageViews.Message> messages = new ArrayList<>();
        private long passedOver;

        Pending(MessageViews.Message first) {
            messages.add(first);
        }

        Pending add(MessageViews.Message message) {
            messages.add(message);
            if (messages.size() > TAILED_AT_ONCE) {
                messages.remove(0);
                passedOver++;
            }
            return this;
        }
    }

    // writing

    private Route write(HttpRequest request, String topic) {
        return new JsonPost(GivenRecord.FIELDS)
                .route(
                        request,
                        body -> record(request, topic, new GivenRecord(body))
                                .thenCompose(record -> encoded(request, new GivenRecord(body), record))
                                .thenCompose(record -> reader.write(
                                        existing(topic, Objects.requireNonNullElse(record.partition(), -1)), record))
                                .thenApply(Json::ok));
    }

    /** An encoding keeps a thread and a parsed schema, as a reader does. */
    private CompletionStage<ProducerRecord<byte[], byte[]>> encoded(
            HttpRequest request, GivenRecord given, ProducerRecord<byte[], byte[]> record) {
        if (!given.namesSubject()) {
            return CompletableFuture.completedFuture(record);
        }
        GivenRecord.Encoder encoder =
                (part, json, subject, message) -> schemas.encode(request, part, json, subject, message);
        return asReader(() -> CompletableFuture.supplyAsync(() -> given.encode(record, encoder), reader.blocking()));
    }

    private CompletionStage<ProducerRecord<byte[], byte[]>> record(
            HttpRequest request, String topic, GivenRecord given) {
        GivenRecord.Original original = given.original();
        if (original == null) {
            return CompletableFuture.completedFuture(given.to(topic, null));
        }
        Visitor.require(request, READ, TOPIC, original.topic());
        TopicImage source = existing(original.topic(), original.partition());
        return asReader(() -> reader.one(source, original.partition(), original.offset()))
                .thenApply(stored -> given.to(topic, stored));
    }
}
