package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import barnabas.management.http.Api;
import barnabas.management.http.Parameters;
import barnabas.management.http.Refusal;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Deletes the records of a topic or of a partition. A page first shows what would be deleted, and asks. */
record EmptyingPages(Api api, Pages pages, TopicForms topics) {
    private static final String PARTITION = "partition";
    private static final String BEFORE = "before";

    /** @param form {@code step} is {@code empty} once the user has seen the question */
    CompletionStage<HttpResponse> empty(String topic, Form form) {
        boolean dryRun = !form.value("step").equals("empty");
        Map<String, Object> request = new HashMap<>(Map.of("dryRun", dryRun));
        if (!dryRun) {
            request.put("topicId", form.value("topicId"));
        }
        try {
            for (String field : List.of(PARTITION, BEFORE)) {
                if (!form.text(field).isEmpty()) {
                    request.put(field, Parameters.number(form.values(), field, 0, Long.MAX_VALUE, 0));
                }
            }
        } catch (Refusal noNumber) {
            return topics.settings(topic, form.refused(noNumber.answer()), false);
        }
        return api.post(Api.uri(List.of("topics", topic, "empty"), Map.of()), request)
                .thenCompose(answer -> {
                    if (!answer.isOk()) {
                        return topics.settings(topic, form.refused(answer), false);
                    }
                    return dryRun
                            ? question(topic, form, answer)
                            : Pages.seeOther(TopicForms.place(topic) + "?done=emptied");
                });
    }

    private CompletionStage<HttpResponse> question(String topic, Form form, Api.Answer planned) {
        List<?> partitions = (List<?>) planned.body().getOrDefault("partitions", List.of());
        long records = 0;
        for (JsonNode partition : planned.tree().path("partitions")) {
            records += partition.path(BEFORE).asLong() - partition.path("from").asLong();
        }
        return pages.page(
                "empty-question",
                Map.of(
                        "topic",
                        topic,
                        "topicId",
                        planned.tree().path("topicId").asText(),
                        "partitions",
                        partitions.subList(0, Math.min(partitions.size(), SeekPages.ROWS_MAX)),
                        "more",
                        Math.max(0, partitions.size() - SeekPages.ROWS_MAX),
                        "records",
                        records),
                form);
    }
}
