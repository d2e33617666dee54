package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import barnabas.config.Units;
import barnabas.management.http.Api;
import barnabas.management.http.PathNames;
import barnabas.management.http.Refusal;
import barnabas.management.http.Times;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Changes the offsets of a consumer group. The first form says where the group is to continue. The next page shows the
 * consequences, and its button applies them.
 */
record SeekPages(Api api, Pages pages, ClusterPages cluster) {
    /** How many partitions the page with the consequences shows. */
    static final int ROWS_MAX = 200;

    /**
     * Shows the consequences of a form, or applies it.
     *
     * @param form {@code to} is one of start, end, offset, time and group. The last three need {@code at}.
     *     {@code topic} and {@code partition} restrict the change. {@code step} is {@code seek} once the user has seen
     *     the consequences.
     */
    CompletionStage<HttpResponse> seek(String group, Form form) {
        Map<String, Object> request = new HashMap<>();
        Form refused = fillRequest(form, request);
        if (refused != null) {
            return cluster.group(group, refused);
        }
        boolean dryRun = !form.value("step").equals("seek");
        request.put("dryRun", dryRun);
        return api.post(Api.uri(List.of("groups", group, "offsets"), Map.of()), request)
                .thenCompose(answer -> {
                    if (!answer.isOk()) {
                        return cluster.group(group, form.refused(answer.status(), field(answer), answer.error()));
                    }
                    return dryRun
                            ? plan(group, form, answer)
                            : Pages.seeOther("/groups/" + PathNames.encode(group) + "#lag");
                });
    }

    /** The field of the form from which the wrong field of the request was made. */
    private static String field(Api.Answer answer) {
        return switch (answer.field()) {
            case "to" -> "at";
            case "topics" -> "topic";
            case "partitions" -> "partition";
            default -> "";
        };
    }

    /**
     * Translates the form into a request for {@code /api}. Returns the refused form if it is incomplete or wrong.
     */
    private static @Nullable Form fillRequest(Form form, Map<String, Object> request) {
        String at = form.text("at");
        String topic = form.text("topic");
        String partition = form.text("partition");
        switch (form.value("to")) {
            case "start" -> request.put("to", "start");
            case "end" -> request.put("to", "end");
            case "offset" -> request.put("to", Units.withoutSeparators(at));
            case "time" -> {
                try {
                    request.put("to", "@" + Instant.ofEpochMilli(Times.parseMs("time", at)));
                } catch (Refusal noTime) {
                    return form.refused("at", noTime.answer().error());
                }
            }
            case "group" -> request.put("toGroup", at);
            default -> {
                return form.refused(
                        "to",
                        "Select the new position: the start, the end, an offset, a time, or another group's offsets.");
            }
        }
        if (partition.isEmpty()) {
            if (!topic.isEmpty()) {
                request.put("topics", List.of(topic));
            }
            return null;
        }
        if (topic.isEmpty()) {
            return form.refused("topic", "Enter the partition's topic as well.");
        }
        Integer number = form.number("partition", 0);
        if (number == null) {
            return form.refused("partition", "partition=" + partition + ": it must be a whole number, or empty.");
        }
        request.put("partitions", List.of(Map.of("topic", topic, "partition", number)));
        return null;
    }

    private CompletionStage<HttpResponse> plan(String group, Form form, Api.Answer planned) {
        return api.get(Api.uri(List.of("groups", group), Map.of())).thenCompose(described -> {
            List<?> moves = (List<?>) planned.body().getOrDefault("partitions", List.of());
            Map<String, @Nullable Object> model = new HashMap<>();
            model.put("group", group);
            model.put("moves", rows(moves));
            model.put("more", Math.max(0, moves.size() - ROWS_MAX));
            model.put("members", ((List<?>) described.body().getOrDefault("members", List.of())).size());
            for (String field : List.of("to", "at", "topic", "partition")) {
                model.put(field, form.text(field));
            }
            return pages.page("seek", model);
        });
    }

    /**
     * One row for each partition, with the number of records that the group reads {@code again} or that it skips
     * ({@code passed}). Both are null if they are not known.
     */
    private static List<Map<String, @Nullable Object>> rows(List<?> moves) {
        List<Map<String, @Nullable Object>> rows = new ArrayList<>();
        for (Object each : moves.subList(0, Math.min(moves.size(), ROWS_MAX))) {
            Map<?, ?> move = (Map<?, ?>) each;
            Map<String, @Nullable Object> row = new HashMap<>();
            row.put("partition", move.get("topic") + "-" + move.get("partition"));
            row.put("from", move.get("from"));
            row.put("to", move.get("to"));
            row.put("again", null);
            row.put("passed", null);
            if (move.get("from") instanceof Number from && move.get("to") instanceof Number to) {
                row.put("again", Math.max(0, from.longValue() - to.longValue()));
                row.put("passed", Math.max(0, to.longValue() - from.longValue()));
            }
            rows.add(row);
        }
        return rows;
    }
}
