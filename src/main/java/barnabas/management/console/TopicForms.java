package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import barnabas.management.http.Api;
import barnabas.management.http.Confirmation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/** The pages and forms that create, change and delete topics. */
record TopicForms(Api api, Pages pages) {
    private static final String NAME = "name";
    private static final String PARTITIONS = "partitions";
    private static final String REPLICATION_FACTOR = "replicationFactor";
    private static final String CONFIRM = "confirm";

    /** The settings that are shown without a further click. */
    private static final Set<String> COMMON = Set.of(
            TopicConfig.CLEANUP_POLICY_CONFIG,
            TopicConfig.RETENTION_MS_CONFIG,
            TopicConfig.RETENTION_BYTES_CONFIG,
            TopicConfig.MAX_MESSAGE_BYTES_CONFIG);

    CompletionStage<HttpResponse> newTopic(Form form) {
        return api.get(Api.uri(List.of("topic-defaults"), Map.of()))
                .thenCompose(defaults -> defaults.isOk()
                        ? pages.page(
                                "new-topic",
                                Map.of("defaults", defaults.body(), "settings", rows(defaults, form)),
                                form)
                        : pages.failure(defaults, form));
    }

    private static Object rows(Api.Answer configs, Form form) {
        return SettingsForm.rows(configs, name -> true, COMMON::contains, form);
    }

    CompletionStage<HttpResponse> create(Form form) {
        Map<String, Object> request =
                new HashMap<>(Map.of(NAME, form.text(NAME), "configs", SettingsForm.changes(form)));
        for (String field : List.of(PARTITIONS, REPLICATION_FACTOR)) {
            Integer count = form.number(field, 1);
            if (count != null) {
                request.put(field, count);
            } else if (!form.text(field).isEmpty()) {
                String what = field.equals(PARTITIONS) ? "number of partitions" : "replication factor";
                return newTopic(form.refused(field, "The " + what + " must be a whole number from 1 on, or empty."));
            }
        }
        return api.post(Api.uri(List.of("topics"), Map.of()), request)
                .thenCompose(answer -> answer.isOk()
                        ? Pages.seeOther(place(form.text(NAME)) + "?done=created")
                        : newTopic(form.refused(
                                answer.status(),
                                answer.status() == StatusCodes.FORBIDDEN.intValue() ? NAME : answer.field(),
                                answer.error())));
    }

    /** A visitor who may not see the settings may still add partitions, or delete the topic. */
    CompletionStage<HttpResponse> settings(String name, Form form, boolean saved) {
        CompletionStage<Api.Answer> asked = api.get(Api.uri(List.of("topics", name, "configs"), Map.of()));
        return api.get(Api.uri(List.of("topics", name), Map.of("limit", 1)))
                .thenCompose(topic -> asked.thenCompose(configs -> {
                    if (!topic.isOk()) {
                        return pages.failure(topic, form);
                    }
                    Map<String, @Nullable Object> model = new HashMap<>();
                    model.put("topic", topic.body());
                    model.put("hidden", configs.isOk() ? null : configs.error());
                    model.put("settings", rows(configs, form));
                    model.put("saved", saved);
                    return pages.page("topic-settings", model, form);
                }));
    }

    /**
     * Saves the settings, but asks first if that would delete records.
     *
     * @param form {@code step} is {@code save} once the user has seen the question
     */
    CompletionStage<HttpResponse> configure(String name, Form form) {
        if (form.value("step").equals("save")) {
            return save(name, form);
        }
        return change(name, form, true).thenCompose(checked -> {
            if (!checked.isOk()) {
                return settings(name, form.refused(checked), false);
            }
            return checked.body().get("deletes") instanceof List<?> deletes && !deletes.isEmpty()
                    ? pages.page(
                            "settings-question",
                            Map.of("topic", name, "deletes", deletes, "changes", SettingsForm.describeChanges(form)),
                            form)
                    : save(name, form);
        });
    }

    private CompletionStage<HttpResponse> save(String name, Form form) {
        return change(name, form, false)
                .thenCompose(answer -> then(answer, place(name) + "/settings?saved", name, form));
    }

    private CompletionStage<Api.Answer> change(String name, Form form, boolean dryRun) {
        return api.post(
                Api.uri(List.of("topics", name, "configs"), Map.of()),
                Map.of("configs", SettingsForm.changes(form), "dryRun", dryRun, Confirmation.FIELD, !dryRun));
    }

    CompletionStage<HttpResponse> addPartitions(String name, Form form) {
        Integer total = form.number(PARTITIONS, 1);
        if (total == null) {
            return settings(
                    name,
                    form.refused(PARTITIONS, "The new number of partitions must be a whole number from 1 on."),
                    false);
        }
        return api.post(Api.uri(List.of("topics", name, PARTITIONS), Map.of()), Map.of(PARTITIONS, total))
                .thenCompose(answer -> then(answer, place(name) + "?done=added", name, form));
    }

    CompletionStage<HttpResponse> delete(String name, Form form) {
        if (!form.text(CONFIRM).equals(name)) {
            return settings(
                    name, form.refused(CONFIRM, "The name is not that of this topic. Nothing was deleted."), false);
        }
        return api.delete(Api.uri(List.of("topics", name), Map.of()))
                .thenCompose(answer -> then(answer, "/topics?deleted", name, form));
    }

    private CompletionStage<HttpResponse> then(Api.Answer answer, String result, String name, Form form) {
        return answer.isOk() ? Pages.seeOther(result) : settings(name, form.refused(answer), false);
    }

    static String place(String topic) {
        return "/topics/" + TextFilters.segment(topic);
    }
}
