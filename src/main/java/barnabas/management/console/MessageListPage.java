package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import barnabas.management.http.Api;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The page that lists and searches the messages of a topic, with the form that produces one. */
record MessageListPage(Api api, Pages pages) {
    /** How many bytes of each key, value and header are requested for the list. */
    private static final int BYTES_LISTED = 512;

    private static final int LIMIT = 50;
    private static final String OFFSET = "offset";
    private static final String TIME = "time";
    private static final List<String> CURSORS = List.of("older", "newer");

    CompletionStage<HttpResponse> list(String topic, Map<String, String> parameters) {
        return list(topic, Form.of(parameters), Form.EMPTY);
    }

    /** @param written the form that produces a message */
    private CompletionStage<HttpResponse> list(String topic, Form search, Form written) {
        return api.get(Api.uri(List.of("topics", topic), Map.of("limit", 1)))
                .thenCompose(described -> list(topic, described.body().get("mirror"), search, written));
    }

    private CompletionStage<HttpResponse> list(String topic, @Nullable Object mirror, Form search, Form written) {
        return api.get(Api.uri(List.of("topics", topic, "messages"), query(search)))
                .thenCompose(answer -> {
                    Map<String, @Nullable Object> model =
                            new HashMap<>(Map.of("topic", topic, "live", search.has("live")));
                    model.put("mirror", mirror);
                    if (answer.status() == 503
                            || answer.status() == 429
                            || !answer.field().isEmpty()) {
                        // The page is still shown, with the reason, so that the user can look at other parts of the
                        // topic.
                        model.putAll(Map.of("search", search.refused(answer), "messages", List.of(), "form", written));
                        return pages.page(
                                written.error() == null ? answer.status() : written.status(), "messages", model);
                    }
                    if (!answer.isOk()) {
                        return pages.failure(answer, written);
                    }
                    boolean newestFirst =
                            search.text(TIME).isEmpty() && Set.of("", "latest").contains(search.text(OFFSET));
                    model.putAll(Map.of("search", search, "result", answer.body(), "newestFirst", newestFirst));
                    model.put("messages", rows(answer.body(), newestFirst));
                    model.putAll(links(topic, search, answer));
                    return pages.page("messages", model, written);
                });
    }

    /** The fields of the search. The links to further pages keep all of them, and so these keep their order. */
    private static Map<String, String> fields(Form search) {
        return Map.of(
                "partition",
                search.text("partition"),
                OFFSET,
                search.text(OFFSET),
                TIME,
                search.text(TIME),
                "filter",
                search.value("filter"));
    }

    private static Map<String, Object> query(Form search) {
        Map<String, Object> query = new HashMap<>(fields(search));
        query.putAll(Map.of("limit", LIMIT, "bytes", BYTES_LISTED));
        for (String cursor : CURSORS) {
            if (search.has(cursor)) {
                query.keySet().removeAll(List.of(OFFSET, TIME));
                query.put(cursor, search.value(cursor));
            }
        }
        return query;
    }

    private static Map<String, @Nullable Object> links(String topic, Form search, Api.Answer found) {
        String path = TopicForms.place(topic) + "/messages";
        Map<String, @Nullable Object> links = new HashMap<>();
        links.put("download", ListLinks.address("/api" + path + "/download", fields(search)));
        for (String cursor : CURSORS) {
            Map<String, String> parameters = new HashMap<>(fields(search));
            parameters.put(cursor, String.valueOf(found.body().get(cursor)));
            links.put(cursor, found.body().get(cursor) == null ? null : ListLinks.address(path, parameters));
        }
        return links;
    }

    @SuppressWarnings("unchecked")
    static List<Map<String, @Nullable Object>> rows(Map<String, Object> body, boolean newestFirst) {
        List<Map<String, @Nullable Object>> rows = new ArrayList<>();
        for (Map<String, @Nullable Object> message :
                (List<Map<String, @Nullable Object>>) body.getOrDefault("messages", List.of())) {
            Map<String, @Nullable Object> row = new HashMap<>(message);
            Map<String, @Nullable Object> key = RecordPreview.asKey(data(message, "key"));
            Map<String, @Nullable Object> value = data(message, "value");
            row.put("keyPreview", RecordPreview.preview(key));
            row.put("valuePreview", RecordPreview.preview(value));
            row.put("keySize", key.get("size"));
            row.put("valueSize", value.get("size"));
            row.put("keyIsText", key.get("text") != null || RecordPreview.isDecoded(key));
            row.put("valueIsText", value.get("text") != null || RecordPreview.isDecoded(value));
            row.put("keyFailure", RecordPreview.decoded(key).get("failure"));
            row.put("valueFailure", RecordPreview.decoded(value).get("failure"));
            rows.add(row);
        }
        if (newestFirst) {
            Collections.reverse(rows);
        }
        return rows;
    }

    @SuppressWarnings("unchecked")
    static Map<String, @Nullable Object> data(Map<String, @Nullable Object> of, String name) {
        Object data = of.get(name);
        return data == null ? Map.of() : (Map<String, @Nullable Object>) data;
    }

    /** Produces a message from a form, and redirects to its page. */
    CompletionStage<HttpResponse> produce(String topic, Form form) {
        return new MessageForm(form).send(api, topic, null, refused -> list(topic, Form.EMPTY, refused));
    }
}
