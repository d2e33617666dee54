package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import barnabas.management.http.Api;
import barnabas.management.mirrors.MirrorViews;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/** The list of mirrors, and the page of each. */
record MirrorPages(Api api, Pages pages) {
    private static final int ROWS_MAX = 200;

    CompletionStage<HttpResponse> list() {
        return api.get(Api.uri(List.of("mirrors"), Map.of()))
                .thenCompose(answer -> answer.isOk() ? pages.page("mirrors", answer.body()) : pages.failure(answer));
    }

    CompletionStage<HttpResponse> one(String name) {
        return api.get(Api.uri(List.of("mirrors", name), Map.of()))
                .thenCompose(answer -> answer.isOk()
                        ? pages.page(
                                "mirror",
                                Map.of("found", answer.body(), "rows", firstRows(answer), "problems", problems(answer)))
                        : pages.failure(answer));
    }

    private static List<String> problems(Api.Answer mirror) {
        return MirrorViews.MirrorProblem.sentences(((List<?>)
                        Objects.requireNonNull(mirror.body().get("problems")))
                .stream()
                        .map(row -> (Map<?, ?>) row)
                        .map(row -> new MirrorViews.MirrorProblem(
                                String.valueOf(row.get("topic")),
                                String.valueOf(row.get("kind")),
                                String.valueOf(row.get("reason"))))
                        .toList());
    }

    /** Those that need attention come first, because a mirror can have thousands of partitions. */
    private static List<?> firstRows(Api.Answer mirror) {
        return ((List<?>) Objects.requireNonNull(mirror.body().get("partitions")))
                .stream()
                        .sorted(Comparator.comparing(row -> ((Map<?, ?>) row).get("reason") == null))
                        .limit(ROWS_MAX)
                        .toList();
    }
}
