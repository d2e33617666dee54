package barnabas.cli.monitor;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ManagementAddress;
import barnabas.events.EventJson;
import barnabas.events.StoredEvent;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A query for a broker's events ({@code /api/events}), with the filters that the user has chosen. */
final class EventQuery {
    /**
     * The result of a query.
     *
     * @param silent brokers that did not respond
     */
    record Answer(List<StoredEvent> events, List<Integer> silent) {}

    private final Map<String, String> parameters = new LinkedHashMap<>();

    /** Adds a filter. Null means no filter. */
    EventQuery with(String name, @Nullable Object value) {
        if (value != null) {
            parameters.put(name, value.toString());
        }
        return this;
    }

    String path(String route) {
        return route
                + parameters.entrySet().stream()
                        .map(parameter -> parameter.getKey() + "="
                                + URLEncoder.encode(parameter.getValue(), StandardCharsets.UTF_8))
                        .collect(Collectors.joining("&", "?", ""));
    }

    Answer ask(ManagementAddress management) throws InterruptedException {
        ManagementAddress.Answer answer = management.get(path("/api/events"));
        if (answer.error() != null) {
            throw CommandFailure.failed(answer.error());
        }
        List<StoredEvent> events = new ArrayList<>();
        for (JsonNode event : answer.body().path("events")) {
            EventJson.decode(event.toString()).ifPresent(events::add);
        }
        List<Integer> silent = new ArrayList<>();
        answer.body().path("silent").forEach(broker -> silent.add(broker.asInt()));
        return new Answer(events, silent);
    }

    /** A message about brokers that did not respond; empty if all did. */
    static String silentWarning(List<Integer> silent) {
        return silent.isEmpty()
                ? ""
                : "barnabas: no response from: "
                        + silent.stream().map(broker -> "broker " + broker).collect(Collectors.joining(", "))
                        + ". Their events are missing here.";
    }
}
