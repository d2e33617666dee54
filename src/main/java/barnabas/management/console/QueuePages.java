package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import barnabas.management.http.Api;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** What the console has for share groups only: notices on their problems, and the form that sends dead letters back. */
record QueuePages(Api api, Pages pages, ClusterPages cluster) {
    /**
     * Shows how many dead letters would be sent back, or sends them (rule Q31).
     *
     * @param form {@code max} may limit their number. {@code step} is {@code redeliver} once the user has seen it
     */
    CompletionStage<HttpResponse> redeliver(String group, Form form) {
        boolean dryRun = !form.value("step").equals("redeliver");
        String max = form.text("max");
        Integer count = form.number("max", 1);
        if (!max.isEmpty() && count == null) {
            return cluster.group(
                    group, form.refused("max", "max=" + max + ": it must be a whole number from 1 on, or empty."));
        }
        Map<String, Object> request = count == null ? Map.of("dryRun", dryRun) : Map.of("dryRun", dryRun, "max", count);
        return api.post(Api.uri(List.of("groups", group, "redeliver"), Map.of()), request)
                .thenCompose(answer -> answer.isOk()
                        ? pages.page(
                                "redeliver",
                                Map.of("group", group, "dryRun", dryRun, "max", max, "result", answer.body()))
                        : cluster.group(group, form.refused(answer)));
    }

    /** The partitions in a response of {@code /api/groups/GROUP}. Empty for other kinds of groups. */
    static List<? extends Map<?, ?>> partitions(Map<String, Object> group) {
        return group.get("share") instanceof Map<?, ?> share && share.get("partitions") instanceof List<?> all
                ? all.stream().map(each -> (Map<?, ?>) each).toList()
                : List.of();
    }

    static long failed(Map<String, Object> group) {
        return partitions(group).stream()
                .mapToLong(each -> each.get("failed") instanceof Number failed ? failed.longValue() : 0)
                .sum();
    }

    /** For each cause, the wait that ends first, so that the page shows when the next record is due. */
    static List<Map<String, Object>> waits(Map<String, Object> group) {
        record Wait(String partition, Map<?, ?> fields) {
            long timeMs() {
                return fields.get("timeMs") instanceof Number time ? time.longValue() : 0;
            }
        }
        Map<String, List<Wait>> byCause = new TreeMap<>();
        for (Map<?, ?> partition : partitions(group)) {
            for (Object each : partition.get("waits") instanceof List<?> all ? all : List.of()) {
                Wait wait = new Wait(partition.get("topic") + "-" + partition.get("partition"), (Map<?, ?>) each);
                byCause.computeIfAbsent(String.valueOf(wait.fields().get("cause")), first -> new ArrayList<>())
                        .add(wait);
            }
        }
        return byCause.values().stream()
                .map(alike -> {
                    Wait first = Collections.min(alike, Comparator.comparingLong(Wait::timeMs));
                    return Map.<String, Object>of(
                            "partition",
                            first.partition(),
                            "description",
                            String.valueOf(first.fields().get("description")),
                            "more",
                            alike.size() - 1);
                })
                .toList();
    }

    /** One notice for each kind of problem, because a missing topic blocks all partitions alike. */
    static List<Map<String, Object>> problems(Map<String, Object> group) {
        return Stream.concat(
                        notice(group, "deadLettersBlocked", "bad", "dead letters cannot be written"),
                        notice(group, "full", "warn", "no further records are taken in"))
                .toList();
    }

    private static Stream<Map<String, Object>> notice(
            Map<String, Object> group, String field, String tone, String what) {
        List<? extends Map<?, ?>> affected = partitions(group).stream()
                .filter(each -> each.get(field) != null)
                .toList();
        return affected.stream()
                .limit(1)
                .map(first -> Map.of(
                        "tone",
                        tone,
                        "what",
                        what,
                        "partition",
                        first.get("topic") + "-" + first.get("partition"),
                        "more",
                        affected.size() - 1,
                        "cause",
                        String.valueOf(first.get(field))));
    }
}
