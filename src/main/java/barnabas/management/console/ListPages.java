package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import barnabas.management.http.Api;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The lists of topics and of groups, each with a search, an order and pages. */
record ListPages(Api api, Pages pages) {
    private static final String CONTAINS = "contains";

    CompletionStage<HttpResponse> topics(Map<String, String> parameters) {
        Form given = Form.of(parameters);
        return list(
                "topics",
                given,
                Map.of(CONTAINS, given.value(CONTAINS), "internal", given.value("internal")),
                Map.of("hideInternal", given.value("internal").isEmpty()));
    }

    CompletionStage<HttpResponse> groups(Map<String, String> parameters) {
        Form given = Form.of(parameters);
        return list(
                "groups",
                given,
                Map.of(CONTAINS, given.value(CONTAINS), "topic", given.text("topic")),
                Map.of("lag", true, "topic", given.text("topic")));
    }

    /**
     * @param name that of the template, of the page's path, and of the route below {@code /api}
     * @param own the parameters of that route which the other list does not have
     */
    private CompletionStage<HttpResponse> list(
            String name, Form given, Map<String, String> search, Map<String, Object> own) {
        Map<String, Object> asked = new HashMap<>(own);
        asked.put("limit", ClusterPages.PAGE_SIZE);
        List.of(CONTAINS, "sort", "after").forEach(parameter -> asked.put(parameter, given.value(parameter)));
        return api.get(Api.uri(List.of(name), asked)).thenCompose(answer -> {
            if (!answer.isOk()) {
                return pages.failure(answer);
            }
            Map<String, @Nullable Object> model = new HashMap<>(answer.body());
            model.put("given", given);
            model.put("links", new ListLinks("/" + name, search, given.value("sort")));
            return pages.page(name, model);
        });
    }
}
