package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import barnabas.management.http.Api;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The pages that show the messages of a topic, and the form that produces one. */
record MessagePages(Api api, Pages pages) {
    /** How many bytes of a key or a value are shown on the page of one message. */
    static final int BYTES_SHOWN = 64 * 1024;

    /** How many bytes of each header are shown there. A message may have many headers. */
    static final int HEADER_BYTES_SHOWN = 4 * 1024;

    /** How many bytes of each key, value and header are requested for the list. */
    private static final int BYTES_LISTED = 512;

    private static final int LIMIT = 50;
    private static final int UNSEARCHED_MAX = 20;
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    CompletionStage<HttpResponse> list(String topic, Map<String, String> parameters) {
        return list(topic, parameters, Form.EMPTY);
    }

    /** @param written the form that produces a message */
    private CompletionStage<HttpResponse> list(String topic, Map<String, String> parameters, Form written) {
        Form search = Form.of(parameters);
        String time = search.text("time");
        boolean live = parameters.containsKey("live");
        String partition = parameters.getOrDefault("partition", "");
        String offset = parameters.getOrDefault("offset", "");
        String filter = parameters.getOrDefault("filter", "");
        Map<String, @Nullable Object> model = new HashMap<>();
        model.put("topic", topic);
        model.put("partition", partition);
        model.put("search", search);
        model.put("filter", filter);
        model.put("live", live);
        Map<String, String> asked = new HashMap<>(Map.of(
                "partition",
                partition,
                "offset",
                offset,
                "time",
                time,
                "before",
                parameters.getOrDefault("before", ""),
                "filter",
                filter,
                "limit",
                Integer.toString(LIMIT),
                "bytes",
                Integer.toString(BYTES_LISTED)));
        return api.get(Api.uri(List.of("topics", topic, "messages"), asked)).thenCompose(answer -> {
            if (answer.status() == 503
                    || answer.status() == 429
                    || !answer.field().isEmpty()) {
                // The page is still shown, with the reason, so that the user can look at other parts of the topic.
                model.put("search", search.refused(answer));
                model.put("messages", List.of());
                model.put("result", Map.of());
                model.put("form", written);
                return pages.page(written.error() == null ? answer.status() : written.status(), "messages", model);
            }
            if (!answer.isOk()) {
                return pages.failure(answer, written);
            }
            boolean backwards = time.isEmpty() && !NUMBER.matcher(offset).matches() && !offset.equals("earliest");
            model.put("messages", rows(answer.body(), backwards));
            boolean isCutShort = Set.of("bytes", "time")
                    .contains(String.valueOf(answer.body().get("ended")));
            boolean pagesByTime = !backwards && partition.isEmpty();
            String later = pagesByTime ? laterTime(answer.tree()) : null;
            model.put("later", later);
            boolean lacksNextPage = pagesByTime && later == null;
            List<Map<String, Object>> left = filter.isEmpty() && !isCutShort && !lacksNextPage
                    ? List.of()
                    : unsearched(answer.body(), backwards);
            model.put("unsearched", left.stream().limit(UNSEARCHED_MAX).toList());
            model.put("unsearchedPartitions", left.size());
            model.put("result", answer.body());
            return pages.page("messages", addPagingLinks(model, partition), written);
        });
    }

    /**
     * The time from which the next page of all partitions shows. Null if there is none, or if it might not get further,
     * because the timestamps are equal or out of order.
     */
    private static @Nullable String laterTime(JsonNode result) {
        Map<Integer, Long> lastOffsets = new HashMap<>();
        for (JsonNode message : result.path("messages")) { // in order of time
            long offset = message.path("offset").asLong();
            if (lastOffsets.merge(message.path("partition").asInt(), offset, Math::max) != offset) {
                return null;
            }
        }
        JsonNode messages = result.path("messages");
        long lastMs = messages.path(messages.size() - 1).path("timestampMs").asLong();
        boolean advances = lastMs > messages.path(0).path("timestampMs").asLong();
        return advances && result.path("ended").asText().equals("limit")
                ? Instant.ofEpochMilli(lastMs).toString()
                : null;
    }

    /** The offsets that a search has left out, each with the parameter that goes on there. The longest come first. */
    private static List<Map<String, Object>> unsearched(Map<String, Object> result, boolean backwards) {
        List<Map<String, Object>> left = new ArrayList<>();
        for (Object each : (List<?>) result.getOrDefault("reached", List.of())) {
            Map<?, ?> reach = (Map<?, ?>) each;
            long first = offset(reach, backwards ? "start" : "next");
            long end = offset(reach, backwards ? "from" : "end");
            if (first < end) {
                left.add(Map.of(
                        "partition",
                        offset(reach, "partition"),
                        "first",
                        first,
                        "last",
                        end - 1,
                        "onward",
                        backwards ? "before=" + end : "offset=" + first));
            }
        }
        left.sort(Comparator.comparingLong(part -> offset(part, "first") - offset(part, "last")));
        return left;
    }

    /** Adds links to older and newer messages if the page shows a single partition. */
    private static Map<String, @Nullable Object> addPagingLinks(Map<String, @Nullable Object> model, String partition) {
        model.put("older", null);
        model.put("newer", null);
        if (!NUMBER.matcher(partition).matches()
                || !(model.get("result") instanceof Map<?, ?> result)
                || !(result.get("reached") instanceof List<?> reached)
                || reached.isEmpty()) {
            return model;
        }
        Map<?, ?> reach = (Map<?, ?>) reached.get(0);
        long from = offset(reach, "from");
        long next = offset(reach, "next");
        if (from > offset(reach, "start")) {
            model.put("older", Math.max(offset(reach, "start"), from - LIMIT));
        }
        if (next < offset(reach, "end")) {
            model.put("newer", next);
        }
        return model;
    }

    private static long offset(Map<?, ?> reach, String name) {
        return reach.get(name) instanceof Number offset ? offset.longValue() : 0;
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
            row.put("keyIsText", key.get("text") != null);
            row.put("valueIsText", value.get("text") != null);
            rows.add(row);
        }
        if (newestFirst) {
            Collections.reverse(rows);
        }
        return rows;
    }

    @SuppressWarnings("unchecked")
    private static Map<String, @Nullable Object> data(Map<String, @Nullable Object> of, String name) {
        Object data = of.get(name);
        return data == null ? Map.of() : (Map<String, @Nullable Object>) data;
    }

    @SuppressWarnings("unchecked")
    CompletionStage<HttpResponse> one(String topic, int partition, long offset) {
        Map<String, Object> asked = Map.of("partition", partition, "offset", offset, "limit", 1, "bytes", BYTES_SHOWN);
        return api.get(Api.uri(List.of("topics", topic, "messages"), asked)).thenCompose(answer -> {
            if (!answer.isOk()) {
                return pages.failure(answer);
            }
            List<Map<String, @Nullable Object>> found =
                    (List<Map<String, @Nullable Object>>) answer.body().getOrDefault("messages", List.of());
            if (found.isEmpty() || ((Number) found.get(0).getOrDefault("offset", -1)).longValue() != offset) {
                return pages.failure(
                        404, "There is no message at offset " + offset + " of '" + topic + "-" + partition + "'.");
            }
            Map<String, @Nullable Object> message = new HashMap<>(found.get(0));
            message.put("key", RecordPreview.detailView(RecordPreview.asKey(data(message, "key")), BYTES_SHOWN));
            message.put("value", RecordPreview.detailView(data(message, "value"), BYTES_SHOWN));
            List<Map<String, @Nullable Object>> headers = new ArrayList<>();
            for (Map<String, @Nullable Object> header :
                    (List<Map<String, @Nullable Object>>) found.get(0).getOrDefault("headers", List.of())) {
                Map<String, @Nullable Object> shown =
                        RecordPreview.detailView(data(header, "value"), HEADER_BYTES_SHOWN);
                shown.put("name", header.get("name"));
                headers.add(shown);
            }
            message.put("headers", headers);
            return pages.page("message", Map.of("topic", topic, "message", message));
        });
    }

    /**
     * Produces a message from a form, and redirects to its page.
     *
     * @param form {@code headers} contains one header in each line, as {@code name: value}
     */
    CompletionStage<HttpResponse> produce(String topic, Form form) {
        Map<String, @Nullable Object> record = new HashMap<>();
        String partition = form.text("partition");
        if (!partition.isEmpty() && form.number("partition", 0) == null) {
            return list(
                    topic,
                    Map.of(),
                    form.refused("partition", "partition=" + partition + ": it must be a whole number, or empty."));
        }
        record.put("partition", form.number("partition", 0));
        Map<String, String> headers = new LinkedHashMap<>();
        for (String line : form.value("headers").split("\\R", -1)) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                headers.put(
                        line.substring(0, colon).strip(),
                        line.substring(colon + 1).strip());
            } else if (!line.isBlank()) {
                return list(
                        topic,
                        Map.of(),
                        form.refused(
                                "headers", "Write each header as 'name: value'. This line is wrong: '" + line + "'."));
            }
        }
        record.put("headers", headers);
        record.put("key", form.value("key").isEmpty() ? null : form.value("key"));
        record.put("value", form.has("tombstone") ? null : form.value("value"));
        return api.post(Api.uri(List.of("topics", topic, "messages"), Map.of()), record)
                .thenCompose(answer -> answer.isOk()
                        ? Pages.seeOther("/topics/" + TextFilters.segment(topic)
                                + "/messages/" + answer.body().get("partition") + "/"
                                + answer.body().get("offset"))
                        : list(topic, Map.of(), form.refused(answer)));
    }
}
