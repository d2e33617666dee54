package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import barnabas.management.http.Api;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The findings of {@code /api/doctor}. The overview loads them by itself, because the checks can take seconds. */
record DoctorPages(Api api, Pages pages) {

    /** An error is shown in place of the findings, with the status 200. Otherwise htmx would keep the former ones. */
    CompletionStage<HttpResponse> findings() {
        return api.get(Api.uri(List.of("doctor"), Map.of()))
                .thenCompose(answer -> pages.page(
                        "doctor", ClusterPages.with(answer.body(), "failure", answer.isOk() ? null : answer.error())));
    }
}
