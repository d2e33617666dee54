package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import barnabas.management.http.Api;
import barnabas.management.http.PathNames;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The pages on transactions, and the form that aborts one. */
record TransactionPages(Api api, Pages pages, InstantSource clock) {
    private static final String ALL = "all";
    private static final String STARTED = "startedMs";

    /**
     * The open transactions.
     *
     * @param given with {@code all}, transactional ids without an open transaction are listed, too. {@code topic} and
     *     {@code partition} select transactions as in {@code /api/transactions}
     */
    CompletionStage<HttpResponse> list(Map<String, String> given) {
        Map<String, @Nullable Object> parameters = new HashMap<>();
        parameters.put("limit", ClusterPages.PAGE_SIZE);
        parameters.put("open", given.getOrDefault(ALL, "").isEmpty());
        for (String name : List.of("after", "contains", "topic", "partition")) {
            parameters.put(name, given.getOrDefault(name, ""));
        }
        return api.get(Api.uri(List.of("transactions"), parameters)).thenCompose(answer -> {
            if (!answer.isOk()) {
                return pages.failure(answer);
            }
            Map<String, @Nullable Object> model = new HashMap<>(answer.body());
            List<Map<String, @Nullable Object>> rows = new ArrayList<>();
            for (Object each : (List<?>) answer.body().getOrDefault("transactions", List.of())) {
                rows.add(withAge((Map<?, ?>) each));
            }
            model.put("transactions", rows);
            for (String name : List.of(ALL, "after", "topic", "partition")) {
                model.put(name, given.getOrDefault(name, ""));
            }
            model.put("part", given.getOrDefault("contains", ""));
            model.put("query", query(given));
            return pages.page("transactions", model);
        });
    }

    /** The parameters for other pages of the same list. */
    private static String query(Map<String, String> given) {
        return Stream.of(ALL, "contains", "topic", "partition")
                .map(name -> name + "=" + TextFilters.segment(given.getOrDefault(name, "")))
                .collect(Collectors.joining("&"));
    }

    CompletionStage<HttpResponse> one(String id) {
        return api.get(Api.uri(List.of("transactions", id), Map.of()))
                .thenCompose(answer -> answer.isOk()
                        ? pages.page("transaction", Map.of("transaction", withAge(answer.body())))
                        : pages.failure(answer));
    }

    CompletionStage<HttpResponse> abort(String id) {
        return api.post(Api.uri(List.of("transactions", id, "abort"), Map.of()), Map.of())
                .thenCompose(answer -> answer.isOk()
                        ? Pages.seeOther("/transactions/" + PathNames.encode(id))
                        : pages.failure(answer));
    }

    /** Adds {@code ageMs}, which is null if no transaction is open. */
    private Map<String, @Nullable Object> withAge(Map<?, ?> transaction) {
        Map<String, @Nullable Object> aged = new HashMap<>();
        transaction.forEach((name, value) -> aged.put(String.valueOf(name), value));
        aged.put(
                "ageMs",
                transaction.get(STARTED) instanceof Number started
                        ? Math.max(0, clock.millis() - started.longValue())
                        : null);
        return aged;
    }
}
