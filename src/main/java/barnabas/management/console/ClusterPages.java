package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import barnabas.management.http.Api;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The pages that show the cluster, its brokers, topics and consumer groups, and the events. */
record ClusterPages(Api api, Pages pages, InstantSource clock) {
    static final int PAGE_SIZE = 100;
    static final int EVENTS_PAGE = 200;
    private static final int EVENTS_BESIDE = 20;

    /** The most events on the timeline. When a broker fails, each of its partitions may report an event. */
    private static final int TIMELINE_EVENTS = 1000;

    private static final int OVERVIEW_ROWS = 12;
    private static final Duration TIMELINE_SPAN = Duration.ofHours(1);

    CompletionStage<HttpResponse> overview() {
        long now = clock.millis();
        long from = now - TIMELINE_SPAN.toMillis();
        // Moves have their own limit, and no rows, so that thousands of them do not hide a failover.
        CompletionStage<List<Map<String, Object>>> events = eventsSince(from, EventSummaries.FAILOVER_KINDS)
                .thenCombine(eventsSince(from, EventSummaries.MOVE_KINDS), (failovers, moves) -> Stream.concat(
                                failovers.stream(), moves.stream())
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

    CompletionStage<HttpResponse> topics(Map<String, String> parameters) {
        String part = parameters.getOrDefault("contains", "");
        String after = parameters.getOrDefault("after", "");
        boolean internal = !parameters.getOrDefault("internal", "").isEmpty();
        boolean deleted = parameters.containsKey("deleted");
        return api.get(Api.uri(
                        List.of("topics"),
                        Map.of("limit", PAGE_SIZE, "contains", part, "after", after, "hideInternal", !internal)))
                .thenCompose(answer -> answer.isOk()
                        ? pages.page(
                                "topics",
                                with(
                                        answer.body(),
                                        "part",
                                        part,
                                        "after",
                                        after,
                                        "internal",
                                        internal,
                                        "deleted",
                                        deleted))
                        : pages.failure(answer));
    }

    CompletionStage<HttpResponse> topic(String name, Map<String, String> parameters) {
        String after = parameters.getOrDefault("after", "");
        String done = parameters.getOrDefault("done", "");
        Map<String, String> page = Map.of("limit", Integer.toString(PAGE_SIZE), "after", after);
        CompletionStage<Api.Answer> tiering = api.get(Api.uri(List.of("topics", name, "tiering"), page));
        return api.get(Api.uri(List.of("topics", name), page))
                .thenCombine(
                        events(Map.of("topic", name, "limit", Integer.toString(EVENTS_BESIDE))), AnswerAndEvents::new)
                .thenCompose(both -> tiering.thenCompose(inStore -> pageWithEvents(
                        "topic",
                        both,
                        after,
                        Form.EMPTY,
                        "done",
                        done,
                        "tiering",
                        inStore.isOk() ? inStore.body() : null)));
    }

    CompletionStage<HttpResponse> groups(Map<String, String> parameters) {
        String after = parameters.getOrDefault("after", "");
        return api.get(Api.uri(List.of("groups"), Map.of("limit", Integer.toString(PAGE_SIZE), "after", after)))
                .thenCompose(answer -> answer.isOk()
                        ? pages.page(
                                "groups",
                                with(answer.body(), "after", after, "deleted", parameters.containsKey("deleted")))
                        : pages.failure(answer));
    }

    CompletionStage<HttpResponse> group(String name, Form form) {
        return api.get(Api.uri(List.of("groups", name), Map.of()))
                .thenCombine(
                        events(Map.of("group", name, "limit", Integer.toString(EVENTS_BESIDE))), AnswerAndEvents::new)
                .thenCompose(both -> pageWithEvents(
                        "group",
                        both,
                        "",
                        form,
                        "topics",
                        committedTopics(both.answer().body()),
                        "problems",
                        QueuePages.problems(both.answer().body()),
                        "waits",
                        QueuePages.waits(both.answer().body())));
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
                .thenCompose(both -> pageWithEvents("broker", both, after, Form.EMPTY));
    }

    /**
     * A page on one thing, with the events that concern it. The template finds the answer under the template's own
     * name.
     */
    private CompletionStage<HttpResponse> pageWithEvents(
            String template, AnswerAndEvents both, String after, Form form, @Nullable Object... more) {
        if (!both.answer().isOk()) {
            return pages.failure(both.answer(), form);
        }
        Map<String, @Nullable Object> model = with(Map.of(), more);
        model.put(template, both.answer().body());
        model.put("rows", EventSummaries.rows(both.events()));
        model.put("after", after);
        return pages.page(template, model, form);
    }

    CompletionStage<HttpResponse> events(String query, Map<String, String> given) {
        Map<String, String> parameters = new HashMap<>(given);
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
                    with(
                            Map.of(),
                            "rows",
                            EventSummaries.rows(events),
                            "silent",
                            answer.body().getOrDefault("silent", List.of()),
                            "kind",
                            given.getOrDefault("kind", ""),
                            "topic",
                            given.getOrDefault("topic", ""),
                            "group",
                            given.getOrDefault("group", ""),
                            "broker",
                            given.getOrDefault("broker", ""),
                            "query",
                            query));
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
