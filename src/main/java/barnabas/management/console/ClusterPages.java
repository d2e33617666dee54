package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.Uri;
import barnabas.management.http.Api;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The pages that show the cluster, a broker, a topic, a group, and the events. */
record ClusterPages(Api api, Pages pages, InstantSource clock) {
    static final int PAGE_SIZE = 100;
    static final int EVENTS_PAGE = 200;
    private static final int EVENTS_BESIDE = 20;
    private static final int READERS_BESIDE = 20;
    private static final Duration BESIDE_WITHIN = Duration.ofSeconds(1);

    /** The most events on the timeline. When a broker fails, each of its partitions may report an event. */
    private static final int TIMELINE_EVENTS = 1000;

    private static final int OVERVIEW_ROWS = 12;
    private static final Duration TIMELINE_SPAN = Duration.ofHours(1);

    CompletionStage<HttpResponse> overview() {
        long now = clock.millis();
        long from = now - TIMELINE_SPAN.toMillis();
        // Moves have their own limit, and no rows, so that thousands of them do not hide a failover.
        CompletionStage<List<Map<String, Object>>> events = eventsSince(from, EventSummaries.FAILOVER_KINDS)
                .thenCombine(
                        eventsSince(from, EventSummaries.MOVE_KINDS),
                        (failovers, moves) -> Stream.concat(failovers.stream(), moves.stream())
                                .toList());
        CompletionStage<Api.Answer> disks = api.get(Api.uri(List.of("brokers"), Map.of()));
        return api.get(Api.uri(List.of("cluster"), Map.of()))
                .thenCombine(events, AnswerAndEvents::new)
                .thenCompose(both -> {
                    if (both.answer().status() == StatusCodes.FORBIDDEN.intValue()) {
                        // Not every user may see the cluster, but each has a list of topics.
                        return Pages.seeOther("/topics");
                    }
                    if (!both.answer().isOk()) {
                        return pages.failure(both.answer());
                    }
                    Map<String, Object> cluster = both.answer().body();
                    List<Map<String, @Nullable Object>> rows = EventSummaries.rows(both.events().stream()
                            .filter(event -> !EventSummaries.MOVE_KINDS.contains(event.get("kind")))
                            .toList());
                    Map<String, @Nullable Object> model = new HashMap<>();
                    model.put("cluster", cluster);
                    model.put("timeline", Timeline.of(both.events(), brokers(cluster), from, now));
                    model.put("rows", rows.subList(0, Math.min(OVERVIEW_ROWS, rows.size())));
                    model.put("kinds", String.join(",", EventSummaries.FAILOVER_KINDS));
                    return disks.thenCompose(brokers -> {
                        model.put("disks", disks(brokers.body()));
                        model.put("silent", brokers.body().get("silent"));
                        return pages.page("overview", model);
                    });
                });
    }

    /** The disks that the brokers have reported, by the brokers' ids. */
    private static Map<String, Object> disks(Map<String, Object> brokers) {
        Map<String, Object> disks = new HashMap<>();
        for (Object each : (List<?>) brokers.getOrDefault("brokers", List.of())) {
            if (each instanceof Map<?, ?> broker && broker.get("disk") != null) {
                disks.put(String.valueOf(broker.get("id")), broker.get("disk"));
            }
        }
        return disks;
    }

    private CompletionStage<List<Map<String, Object>>> eventsSince(long fromMs, List<String> kinds) {
        return events(Map.of(
                "kind",
                String.join(",", kinds),
                "since",
                Long.toString(fromMs),
                "limit",
                Integer.toString(TIMELINE_EVENTS)));
    }

    /** An answer, and the events that the page shows beside it. */
    private record AnswerAndEvents(Api.Answer answer, List<Map<String, Object>> events) {}

    private static List<Integer> brokers(Map<String, Object> cluster) {
        List<Integer> ids = new ArrayList<>();
        for (Object broker : (List<?>) cluster.getOrDefault("brokers", List.of())) {
            if (((Map<?, ?>) broker).get("id") instanceof Integer id) {
                ids.add(id);
            }
        }
        return ids;
    }

    @SuppressWarnings("unchecked")
    private CompletionStage<List<Map<String, Object>>> events(Map<String, String> parameters) {
        return api.get(Api.uri(List.of("events"), parameters))
                .thenApply(answer -> (List<Map<String, Object>>) answer.body().getOrDefault("events", List.of()));
    }

    CompletionStage<HttpResponse> topic(String name, Map<String, String> parameters) {
        String after = parameters.getOrDefault("after", "");
        Map<String, String> page = Map.of("limit", Integer.toString(PAGE_SIZE), "after", after);
        CompletionStage<Map<String, @Nullable Object>> more = api.get(Api.uri(List.of("topics", name, "tiering"), page))
                .thenCombine(
                        readers(name),
                        (tiering, readers) -> with(
                                Map.of("done", parameters.getOrDefault("done", ""), "readers", readers),
                                "tiering",
                                tiering.isOk() ? tiering.body() : null));
        return api.get(Api.uri(List.of("topics", name), page))
                .thenCombine(
                        events(Map.of("topic", name, "limit", Integer.toString(EVENTS_BESIDE))), AnswerAndEvents::new)
                .thenCompose(
                        both -> more.thenCompose(parts -> pageWithEvents("topic", both, after, Form.EMPTY, parts)));
    }

    private CompletionStage<Api.Answer> readers(String topic) {
        return beside(Api.uri(List.of("groups"), Map.of("topic", topic, "limit", READERS_BESIDE)));
    }

    /** Asks for a part of a page that must not hold up the rest. */
    private CompletionStage<Api.Answer> beside(Uri uri) {
        Api.Answer late = new Api.Answer(
                StatusCodes.SERVICE_UNAVAILABLE.intValue(), Map.of("error", "A broker has not responded in time."));
        return api.get(uri)
                .toCompletableFuture()
                .completeOnTimeout(late, BESIDE_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
    }

    CompletionStage<HttpResponse> group(String name, Form form) {
        return api.get(Api.uri(List.of("groups", name), Map.of()))
                .thenCombine(
                        events(Map.of("group", name, "limit", Integer.toString(EVENTS_BESIDE))), AnswerAndEvents::new)
                .thenCompose(both -> both.answer().status() == StatusCodes.NOT_FOUND.intValue() && form.error() == null
                        ? unknownGroup(name, both.answer())
                        : existingGroup(name, both, form));
    }

    /** A queue often gets its settings before its first consumer, and its page must not be an error then. */
    private CompletionStage<HttpResponse> unknownGroup(String name, Api.Answer unknown) {
        return api.get(Api.uri(List.of("groups", name, "configs"), Map.of())).thenCompose(configs -> {
            boolean hasSettings = configs.tree().findValues("value").stream().anyMatch(JsonNode::isTextual);
            return pages.page(
                    hasSettings ? StatusCodes.OK.intValue() : unknown.status(),
                    "group-unknown",
                    Map.of("group", name, "hasSettings", hasSettings));
        });
    }

    private CompletionStage<HttpResponse> existingGroup(String name, AnswerAndEvents both, Form form) {
        Map<String, Object> group = both.answer().body();
        Map<String, @Nullable Object> parts = new HashMap<>(Map.of(
                "topics",
                committedTopics(group),
                "problems",
                QueuePages.problems(group),
                "waits",
                QueuePages.waits(group),
                "failed",
                QueuePages.failed(group)));
        if (!(group.get("share") instanceof Map<?, ?> share) || share.get("deadLetterTopic") == null) {
            return pageWithEvents("group", both, "", form, parts);
        }
        return beside(Api.uri(List.of("groups", name, "dead-letters"), Map.of()))
                .thenCompose(letters -> {
                    parts.put("letters", letters);
                    return pageWithEvents("group", both, "", form, parts);
                });
    }

    /** The topics in which a group has offsets. */
    private static Set<String> committedTopics(Map<String, Object> group) {
        Set<String> topics = new TreeSet<>();
        for (Object offset : (List<?>) group.getOrDefault("offsets", List.of())) {
            topics.add(String.valueOf(((Map<?, ?>) offset).get("topic")));
        }
        QueuePages.partitions(group).forEach(partition -> topics.add(String.valueOf(partition.get("topic"))));
        return topics;
    }

    CompletionStage<HttpResponse> broker(int id, Map<String, String> parameters) {
        String after = parameters.getOrDefault("after", "");
        return api.get(Api.uri(
                        List.of("brokers", Integer.toString(id)),
                        Map.of("limit", Integer.toString(PAGE_SIZE), "after", after)))
                .thenCombine(
                        events(Map.of("broker", Integer.toString(id), "limit", Integer.toString(EVENTS_BESIDE))),
                        AnswerAndEvents::new)
                .thenCompose(both -> pageWithEvents("broker", both, after, Form.EMPTY, Map.of()));
    }

    /**
     * A page on one thing, with the events that concern it. The template finds the answer under the template's own
     * name.
     */
    private CompletionStage<HttpResponse> pageWithEvents(
            String template,
            AnswerAndEvents both,
            String after,
            Form form,
            Map<String, ? extends @Nullable Object> more) {
        if (!both.answer().isOk()) {
            return pages.failure(both.answer(), form);
        }
        Map<String, @Nullable Object> model = new HashMap<>(more);
        model.put(template, both.answer().body());
        model.put("rows", EventSummaries.rows(both.events()));
        model.put("after", after);
        return pages.page(template, model, form);
    }

    CompletionStage<HttpResponse> allEvents(Map<String, String> given) {
        Map<String, String> parameters = new HashMap<>(given);
        parameters.replaceAll((name, value) -> value.strip());
        parameters.values().removeIf(String::isEmpty);
        parameters.putIfAbsent("limit", Integer.toString(EVENTS_PAGE));
        return api.get(Api.uri(List.of("events"), parameters)).thenCompose(answer -> {
            if (!answer.isOk()) {
                return pages.failure(answer);
            }
            @SuppressWarnings("unchecked")
            List<Map<String, Object>> events =
                    (List<Map<String, Object>>) answer.body().getOrDefault("events", List.of());
            return pages.page(
                    "events",
                    Map.of(
                            "rows", EventSummaries.rows(events),
                            "silent", answer.body().getOrDefault("silent", List.of()),
                            "given", Form.of(parameters)));
        });
    }

    /** Adds entries to the model. {@code more} contains names and values in turn. */
    static Map<String, @Nullable Object> with(Map<String, Object> model, @Nullable Object... more) {
        Map<String, @Nullable Object> all = new HashMap<>(model);
        for (int i = 0; i < more.length; i += 2) {
            all.put(String.valueOf(more[i]), more[i + 1]);
        }
        return all;
    }
}
