package barnabas.management.events;

import static akka.http.javadsl.server.Directives.complete;
import static akka.http.javadsl.server.Directives.completeOK;
import static akka.http.javadsl.server.Directives.completeWithFuture;
import static akka.http.javadsl.server.Directives.optionalHeaderValueByName;
import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Guarded.requiresOnCluster;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.http.javadsl.marshalling.sse.EventStreamMarshalling;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.sse.ServerSentEvent;
import akka.http.javadsl.server.Route;
import akka.japi.Pair;
import akka.pattern.Patterns;
import akka.stream.javadsl.Source;
import barnabas.broker.ClusterView;
import barnabas.events.Event;
import barnabas.events.EventFilter;
import barnabas.events.EventJson;
import barnabas.events.EventLog;
import barnabas.events.StoredEvent;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Json;
import barnabas.management.http.Parameters;
import barnabas.management.http.StreamSlots;
import barnabas.management.http.Subject;
import barnabas.management.http.Visitor;
import barnabas.model.BrokerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.resource.ResourceType;

/**
 * {@code GET /api/events} returns past events of all brokers. {@code GET /api/events/stream}, or the parameter
 * {@code ?follow}, sends new ones as server-sent events. A client that reconnects with {@code Last-Event-ID} continues
 * where its former stream ended.
 */
public final class EventsApi implements Subject {
    /** The most streams at once. Each asks all brokers twice a second. */
    static final int STREAMS_MAX = 50;

    private static final Duration POLL_EVERY = Duration.ofMillis(500);

    /** A heartbeat is sent after this time, because proxies and browsers close idle streams. */
    private static final Duration HEARTBEAT_AFTER = Duration.ofSeconds(10);

    private static final String LAST_EVENT_ID = "Last-Event-ID";

    private final ClusterEvents events;
    private final ActorSystem<?> system;
    private final StreamSlots streams;
    private final Behavior<EventResponder.Command> responder;

    /**
     * @param log searches this broker's events
     * @param blocking threads that may read files
     */
    public EventsApi(
            ClusterView cluster, Function<EventFilter, EventLog.Found> log, ActorSystem<?> system, Executor blocking) {
        this.events = new ClusterEvents(cluster);
        this.system = system;
        this.streams = new StreamSlots(STREAMS_MAX, system);
        this.responder = EventResponder.create(log, blocking);
    }

    @Override
    public Map<String, Behavior<?>> responders() {
        return Map.of(EventResponder.NAME, responder);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(api("events"), requiresOnCluster(DESCRIBE, request -> query(request, false))),
                get(api("events").slash("stream"), requiresOnCluster(DESCRIBE, request -> query(request, true))));
    }

    private Route query(HttpRequest request, boolean follow) {
        EventsQuery query = EventsQuery.parse(Parameters.of(request));
        Visitor visitor = Visitor.of(request);
        return follow || query.follow() ? stream(visitor, query) : completeWithFuture(last(visitor, query));
    }

    private CompletionStage<HttpResponse> last(Visitor visitor, EventsQuery query) {
        return events.last(query.filter(), query.broker())
                .thenApply(found -> Json.raw("{\"events\":["
                        + found.events().stream()
                                .map(stored -> redactedJson(visitor, stored))
                                .collect(Collectors.joining(","))
                        + "],\"silent\":"
                        + found.silent() + "}"));
    }

    /** DESCRIBE on the cluster shows the names of topics and groups, but no transactional ids (decision 37). */
    private static String redactedJson(Visitor visitor, StoredEvent stored) {
        Event event = stored.event();
        Map<String, String> details = new TreeMap<>(event.details());
        String id = details.remove("transactionalId");
        if (id == null || visitor.mayDescribe(ResourceType.TRANSACTIONAL_ID, id)) {
            return EventJson.encode(stored);
        }
        Event redacted = new Event(
                event.timeMs(),
                event.kind(),
                event.topic(),
                event.partition(),
                event.group(),
                event.cause(),
                event.tookMs(),
                details);
        return EventJson.encode(new StoredEvent(stored.sequence(), stored.broker(), redacted));
    }

    // streams

    private Route stream(Visitor visitor, EventsQuery query) {
        return optionalHeaderValueByName(LAST_EVENT_ID, resumes -> {
            EventsQuery asked = resumes.isPresent() || query.filter().sinceMs() > 0
                    ? query
                    : query.since(System.currentTimeMillis());
            return streams.tryReserve(() -> follow(visitor, asked, EventsCursor.parse(resumes.orElse(""))))
                    .<Route>map(sent -> completeOK(sent, EventStreamMarshalling.toEventStream()))
                    .orElseGet(() -> complete(Json.failure(
                            StatusCodes.TOO_MANY_REQUESTS,
                            "Too many event streams are open. Limit: " + STREAMS_MAX + ".")));
        });
    }

    /**
     * The state of a stream.
     *
     * @param since for each broker, the sequence number up to which its events have been sent
     * @param caughtUp whether all events have been sent, so that the next query follows after a pause
     */
    private record Position(Map<BrokerId, Long> since, boolean caughtUp) {}

    private Source<ServerSentEvent, NotUsed> follow(Visitor visitor, EventsQuery query, Map<BrokerId, Long> since) {
        return Source.unfoldAsync(new Position(since, false), position -> poll(visitor, query, position))
                .mapConcat(some -> some)
                .keepAlive(HEARTBEAT_AFTER, ServerSentEvent::heartbeat);
    }

    /**
     * Queries the next events. The pause comes BEFORE the query, not after it, so that events are sent as soon as they
     * are found.
     */
    private CompletionStage<Optional<Pair<Position, List<ServerSentEvent>>>> poll(
            Visitor visitor, EventsQuery query, Position position) {
        return (position.caughtUp()
                        ? Patterns.after(POLL_EVERY, system.classicSystem(), () -> next(query, position))
                        : next(query, position))
                .thenApply(found -> {
                    boolean all = found.events().size() < query.filter().limit();
                    return Optional.of(Pair.create(
                            new Position(found.ends(), all),
                            serverSentEvents(visitor, found.events(), position.since())));
                });
    }

    private CompletionStage<ClusterEvents.Found> next(EventsQuery query, Position position) {
        return events.next(query.filter(), query.broker(), position.since());
    }

    /** The id of each event contains the position on all brokers, so that another stream can continue from there. */
    private static List<ServerSentEvent> serverSentEvents(
            Visitor visitor, List<StoredEvent> found, Map<BrokerId, Long> since) {
        Map<BrokerId, Long> sent = new TreeMap<>(since);
        List<ServerSentEvent> stream = new ArrayList<>();
        for (StoredEvent stored : found) {
            sent.put(new BrokerId(stored.broker()), stored.sequence());
            stream.add(ServerSentEvent.create(
                    redactedJson(visitor, stored),
                    Optional.of(stored.event().kind().label()),
                    Optional.of(EventsCursor.format(sent)),
                    java.util.OptionalInt.empty()));
        }
        return stream;
    }
}
