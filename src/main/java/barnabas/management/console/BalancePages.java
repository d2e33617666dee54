package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import barnabas.management.http.Api;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The page with the brokers' loads and the balancer's plan. */
record BalancePages(Api api, Pages pages) {
    private static final int ROWS_MAX = 100;

    /** The page refreshes itself, so it takes the last plan instead of causing a new one each time. */
    CompletionStage<HttpResponse> plan() {
        return api.get(Api.uri(List.of("balance"), Map.of("limit", ROWS_MAX, "cached", true)))
                .thenCompose(answer -> switch (answer.status()) {
                    case 200 -> pages.page("balance", Map.of("plan", answer.body(), "unavailable", ""));
                    // An ordinary page continues to refresh itself, and shows the plan when there is one again.
                    case 409, 503 -> pages.page("balance", Map.of("unavailable", answer.error()));
                    default -> pages.failure(answer);
                });
    }
}
