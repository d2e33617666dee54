package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import barnabas.management.http.Api;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The list of the registry's subjects, and the page of one subject. */
record SchemaPages(Api api, Pages pages) {
    private static final String AGAINST = "against";

    CompletionStage<HttpResponse> list(Map<String, String> given) {
        String part = given.getOrDefault("contains", "");
        String after = given.getOrDefault("after", "");
        ListLinks links = new ListLinks("/schemas", Map.of("contains", part), "");
        return whenOk(
                api.get(Api.uri(
                        List.of("schemas"), Map.of("limit", ClusterPages.PAGE_SIZE, "contains", part, "after", after))),
                found -> pages.page(
                        "schemas", ClusterPages.with(found.body(), "part", part, "after", after, "links", links)));
    }

    /** Shows the latest version beside the one before it, unless the parameters name others. */
    CompletionStage<HttpResponse> subject(String name, Map<String, String> given) {
        return whenOk(api.get(Api.uri(List.of("schemas", name), Map.of())), subject -> {
            NavigableSet<Integer> numbers = subject.tree()
                    .path("versions")
                    .valueStream()
                    .map(JsonNode::asInt)
                    .collect(Collectors.toCollection(TreeSet::new));
            String version = given.getOrDefault(
                    "version", numbers.isEmpty() ? "" : numbers.last().toString());
            return whenOk(version(name, version), shown -> {
                String against = given.getOrDefault(
                        AGAINST,
                        Objects.toString(
                                numbers.lower(shown.tree().path("version").asInt()), ""));
                return against.isEmpty()
                        ? page(subject, shown, null)
                        : whenOk(version(name, against), earlier -> page(subject, shown, earlier));
            });
        });
    }

    private CompletionStage<Api.Answer> version(String name, String number) {
        return api.get(Api.uri(List.of("schemas", name, "versions", number), Map.of()));
    }

    private CompletionStage<HttpResponse> page(Api.Answer subject, Api.Answer shown, Api.@Nullable Answer earlier) {
        Api.Answer other = Objects.requireNonNullElse(earlier, shown);
        Map<String, @Nullable Object> model = new HashMap<>(Map.of("subject", subject.body(), "shown", shown.body()));
        model.put(AGAINST, earlier == null ? null : earlier.body().get("version"));
        model.put(
                "otherReferences",
                !shown.tree().path("references").equals(other.tree().path("references")));
        return CompletableFuture.supplyAsync(() -> TextChanges.between(textOf(other), textOf(shown)), pages.rendering())
                .thenCompose(changes -> pages.page("subject", ClusterPages.with(model, "changes", changes)));
    }

    /** The registry stores JSON in one line. */
    private static String textOf(Api.Answer version) {
        String text = version.tree().path("schema").asText();
        return Objects.requireNonNullElse(IndentedJson.of(text), text);
    }

    private CompletionStage<HttpResponse> whenOk(
            CompletionStage<Api.Answer> answer, Function<Api.Answer, CompletionStage<HttpResponse>> then) {
        return answer.thenCompose(found -> found.isOk() ? then.apply(found) : pages.failure(found));
    }
}
