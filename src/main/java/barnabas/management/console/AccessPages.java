package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import barnabas.management.http.Api;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The lists of users, ACLs and quotas. */
record AccessPages(Api api, Pages pages) {
    /** Each is a path below {@code /access} and below {@code /api}, and the name of a template. */
    static final Set<String> LISTS = Set.of("users", "acls", "quotas");

    CompletionStage<HttpResponse> list(String list, Map<String, String> given) {
        String part = given.getOrDefault("contains", "");
        String after = given.getOrDefault("after", "");
        return api.get(Api.uri(
                        List.of(list), Map.of("limit", ClusterPages.PAGE_SIZE, "contains", part, "after", after)))
                .thenCompose(answer -> pages.page(
                        answer.status(),
                        list,
                        ClusterPages.with(
                                answer.body(),
                                "list",
                                list,
                                "part",
                                part,
                                "after",
                                after,
                                "hidden",
                                answer.isOk() ? null : answer.error())));
    }
}
