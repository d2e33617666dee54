package barnabas.events;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An event as one line of JSON, on disk and over HTTP. Fields without a value are left out:
 *
 * <pre>
 * {"sequence":17,"time":"2026-11-23T20:08:04.123Z","broker":1,"kind":"leader-elected","topic":"orders","partition":3,
 *  "cause":"broker 2 does not answer","tookMs":12,"details":{"epoch":"5"}}
 * </pre>
 */
public final class EventJson {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private EventJson() {}

    /** The line without its line break. */
    public static String encode(StoredEvent stored) {
        Event event = stored.event();
        ObjectNode json = MAPPER.createObjectNode();
        json.put("sequence", stored.sequence());
        json.put("time", Instant.ofEpochMilli(event.timeMs()).toString());
        json.put("broker", stored.broker());
        json.put("kind", event.kind().label());
        if (event.topic() != null) {
            json.put("topic", event.topic());
        }
        if (event.partition() >= 0) {
            json.put("partition", event.partition());
        }
        if (event.group() != null) {
            json.put("group", event.group());
        }
        json.put("cause", event.cause());
        if (event.tookMs() >= 0) {
            json.put("tookMs", event.tookMs());
        }
        if (!event.details().isEmpty()) {
            ObjectNode details = json.putObject("details");
            event.details().forEach(details::put);
        }
        return json.toString();
    }

    /** Empty if the line is not an event, or is of a kind that only a newer version knows. */
    public static Optional<StoredEvent> decode(String line) {
        try {
            JsonNode json = MAPPER.readTree(line);
            long timeMs = Instant.parse(json.path("time").asText()).toEpochMilli();
            return EventKind.of(json.path("kind").asText())
                    .map(kind -> new StoredEvent(
                            json.path("sequence").asLong(), json.path("broker").asInt(), event(json, kind, timeMs)));
        } catch (JsonProcessingException | DateTimeException damaged) {
            return Optional.empty();
        }
    }

    private static Event event(JsonNode json, EventKind kind, long timeMs) {
        Map<String, String> details = new TreeMap<>();
        json.path("details")
                .properties()
                .forEach(field -> details.put(field.getKey(), field.getValue().asText()));
        return new Event(
                timeMs,
                kind,
                json.path("topic").isTextual() ? json.path("topic").asText() : null,
                json.path("partition").asInt(-1),
                json.path("group").isTextual() ? json.path("group").asText() : null,
                json.path("cause").asText(),
                json.path("tookMs").asLong(-1),
                details);
    }
}
