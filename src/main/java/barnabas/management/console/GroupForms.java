package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Uri;
import barnabas.config.Settings;
import barnabas.management.http.Api;
import barnabas.management.http.PathNames;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The forms that change the settings of a share group, and delete a group of any kind. */
record GroupForms(Api api, Pages pages, ClusterPages cluster) {
    private static final String CONFIRM = "confirm";

    /** The group need not exist yet, because some settings decide where it begins. */
    CompletionStage<HttpResponse> settings(String group, Form form, boolean saved) {
        return api.get(configs(group)).thenCompose(configs -> {
            if (!configs.isOk()) {
                return pages.failure(configs, form);
            }
            Object rows = SettingsForm.rows(configs, Settings::isOfShareGroups, name -> true, form);
            return pages.page("group-settings", Map.of("group", group, "settings", rows, "saved", saved), form);
        });
    }

    CompletionStage<HttpResponse> configure(String group, Form form) {
        return api.post(configs(group), Map.of("configs", SettingsForm.changes(form)))
                .thenCompose(answer -> answer.isOk()
                        ? Pages.seeOther("/groups/" + PathNames.encode(group) + "/settings?saved")
                        : settings(group, form.refused(answer), false));
    }

    private static Uri configs(String group) {
        return Api.uri(List.of("groups", group, "configs"), Map.of());
    }

    CompletionStage<HttpResponse> delete(String group, Form form) {
        if (!form.text(CONFIRM).equals(group.strip())) {
            return cluster.group(
                    group, form.refused(CONFIRM, "The name is not that of this group. Nothing was deleted."));
        }
        return api.delete(Api.uri(List.of("groups", group), Map.of()))
                .thenCompose(answer ->
                        answer.isOk() ? Pages.seeOther("/groups?deleted") : cluster.group(group, form.refused(answer)));
    }
}
