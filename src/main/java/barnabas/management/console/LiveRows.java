package barnabas.management.console;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.sse.ServerSentEvent;
import akka.http.javadsl.unmarshalling.sse.EventStreamUnmarshalling;
import akka.http.scaladsl.settings.ServerSentEventSettings;
import akka.stream.javadsl.Source;
import barnabas.management.http.Api;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Turns the event streams of {@code /api} into event streams of HTML, with rows for the tables on the pages. */
final class LiveRows {
    /**
     * Events that arrive within this time are sent together, because one query of all brokers returns several at once.
     */
    private static final Duration BATCH_WINDOW = Duration.ofMillis(80);

    private static final int BATCH_SIZE_MAX = 500;

    /**
     * The largest event of {@code /api}. It can hold 20 messages with 50 headers each, cut to 512 bytes. JSON may need
     * six bytes for a character.
     */
    private static final int LINE_BYTES_MAX = 8 << 20;

    private static final Duration HEARTBEAT_AFTER = Duration.ofSeconds(10);

    private final Api api;
    private final Pages pages;
    private final ActorSystem<?> system;
    private final ServerSentEventSettings settings;

    LiveRows(Api api, Pages pages, ActorSystem<?> system) {
        this.api = api;
        this.pages = pages;
        this.system = system;
        this.settings = ServerSentEventSettings.apply(system.settings().config())
                .withMaxEventSize(2 * LINE_BYTES_MAX)
                .withLineLength(LINE_BYTES_MAX);
    }

    /** A stream, or the response that says why there is none. */
    record Rows(HttpResponse refused, @Nullable Source<ServerSentEvent, NotUsed> events) {}

    CompletionStage<Rows> events(Map<String, String> parameters, Optional<HttpHeader> resumes) {
        HttpRequest request = HttpRequest.create().withUri(Api.uri(List.of("events", "stream"), parameters));
        return open(resumes.map(request::addHeader).orElse(request))
                .thenApply(answer -> rows(
                        answer,
                        received -> received.groupedWithin(BATCH_SIZE_MAX, BATCH_WINDOW)
                                .map(this::eventRows)));
    }

    private ServerSentEvent eventRows(List<ServerSentEvent> received) {
        List<Map<String, Object>> events =
                received.stream().map(LiveRows::object).toList();
        String html = pages.html("event-rows", Map.of("rows", EventSummaries.rows(events)));
        Optional<String> last = received.getLast().getId();
        return ServerSentEvent.create(html, Optional.of("rows"), last, OptionalInt.empty());
    }

    CompletionStage<Rows> messages(String topic, Map<String, String> parameters) {
        Map<String, String> asked = new HashMap<>(parameters);
        asked.put("bytes", "512");
        asked.keySet().retainAll(List.of("partition", "filter", "bytes"));
        return open(HttpRequest.create().withUri(Api.uri(List.of("topics", topic, "messages", "stream"), asked)))
                .thenApply(answer -> rows(answer, received -> received.map(tailed -> messageRows(topic, tailed))));
    }

    private ServerSentEvent messageRows(String topic, ServerSentEvent tailed) {
        Map<String, Object> body = object(tailed);
        Map<String, @Nullable Object> model = new HashMap<>();
        model.put("topic", topic);
        model.put("messages", MessageListPage.rows(body, true));
        model.put("passedOver", body.get("passedOver"));
        return ServerSentEvent.create(pages.html("message-rows", model), "rows");
    }

    private static Map<String, Object> object(ServerSentEvent received) {
        return Api.object(received.getData().getBytes(StandardCharsets.UTF_8));
    }

    private CompletionStage<HttpResponse> open(HttpRequest request) {
        return api.raw(request);
    }

    /** Converts the events of one stream into those of another. */
    private interface Rendering {
        Source<ServerSentEvent, ?> of(Source<ServerSentEvent, ?> received);
    }

    private Rows rows(HttpResponse answer, Rendering rendering) {
        if (answer.status().isFailure()) {
            return new Rows(answer, null);
        }
        Source<ServerSentEvent, NotUsed> received = Source.completionStageSource(
                        EventStreamUnmarshalling.fromEventsStream(settings)
                                .unmarshal(answer.entity(), system)
                                .thenApply(source ->
                                        source.filter(event -> !event.getData().isEmpty())))
                .mapMaterializedValue(later -> NotUsed.getInstance());
        return new Rows(
                answer,
                rendering
                        .of(received)
                        .keepAlive(HEARTBEAT_AFTER, ServerSentEvent::heartbeat)
                        .mapMaterializedValue(any -> NotUsed.getInstance()));
    }
}
