package barnabas.management.console;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaTypes;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import barnabas.management.http.Api;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Renders templates into responses. This happens on threads of its own, because it would hold up actors. Thread-safe.
 */
record Pages(Templates templates, WhyNot whyNot, Executor rendering) {
    /** The entry of the menu that is highlighted for a template that is not an entry itself. */
    private static final Map<String, String> MENU_ENTRY_BY_TEMPLATE = Map.ofEntries(
            Map.entry("broker", "overview"),
            Map.entry("doctor", "overview"),
            Map.entry("topic", "topics"),
            Map.entry("new-topic", "topics"),
            Map.entry("topic-settings", "topics"),
            Map.entry("settings-question", "topics"),
            Map.entry("empty-question", "topics"),
            Map.entry("group-unknown", "groups"),
            Map.entry("messages", "topics"),
            Map.entry("message", "topics"),
            Map.entry("group", "groups"),
            Map.entry("group-settings", "groups"),
            Map.entry("seek", "groups"),
            Map.entry("redeliver", "groups"),
            Map.entry("mirror", "mirrors"),
            Map.entry("subject", "schemas"),
            Map.entry("transaction", "transactions"),
            Map.entry("users", "access"),
            Map.entry("acls", "access"),
            Map.entry("quotas", "access"));

    /** Renders the template with this model. */
    CompletionStage<HttpResponse> page(String template, Map<String, ? extends @Nullable Object> model) {
        return page(200, template, model);
    }

    CompletionStage<HttpResponse> page(int status, String template, Map<String, ? extends @Nullable Object> model) {
        return CompletableFuture.supplyAsync(
                () -> HttpResponse.create()
                        .withStatus(StatusCodes.get(status))
                        .withEntity(HttpEntities.create(ContentTypes.TEXT_HTML_UTF8, html(template, model)))
                        .addHeader(RawHeader.create("Cache-Control", "no-store")),
                rendering);
    }

    /** A page with a form that may have been refused. */
    CompletionStage<HttpResponse> page(String template, Map<String, ? extends @Nullable Object> model, Form form) {
        Map<String, @Nullable Object> all = new HashMap<>(model);
        all.put("form", form);
        return page(form.status(), template, all);
    }

    /** A page that reports an error. */
    CompletionStage<HttpResponse> failure(int status, String sentence) {
        return page(status, "error", Map.of("status", status, "sentence", sentence));
    }

    CompletionStage<HttpResponse> failure(Api.Answer answer) {
        return failure(answer.status(), answer.error());
    }

    /** For a page that cannot be shown. If its form was refused, the user needs that reason more. */
    CompletionStage<HttpResponse> failure(Api.Answer answer, Form form) {
        return form.error() == null ? failure(answer) : failure(form.status(), form.error());
    }

    /** Redirects to the result after a change. If the user reloads that page, the change is not repeated. */
    static CompletionStage<HttpResponse> seeOther(String place) {
        return CompletableFuture.completedFuture(
                HttpResponse.create().withStatus(StatusCodes.SEE_OTHER).addHeader(RawHeader.create("Location", place)));
    }

    /** Turns the plain text errors of akka-http (wrong method, type or size) into pages. */
    CompletionStage<HttpResponse> errorAsPage(HttpResponse response) {
        if (!response.status().isFailure()
                || !(response.entity() instanceof HttpEntity.Strict text)
                || !text.getContentType().mediaType().equals(MediaTypes.TEXT_PLAIN)) {
            return CompletableFuture.completedFuture(response);
        }
        String message = text.getData().utf8String();
        return failure(response.status().intValue(), message.endsWith(".") ? message : message + ".")
                .thenApply(page -> page.addHeaders(response.getHeaders()));
    }

    /** Renders a part of a page. */
    String html(String template, Map<String, ? extends @Nullable Object> model) {
        Map<String, @Nullable Object> all = new HashMap<>(model);
        all.put("whyNot", whyNot);
        all.put("writable", whyNot.writable());
        all.putIfAbsent("form", Form.EMPTY);
        all.put("menu", ConsoleRoutes.MENU);
        all.put("here", MENU_ENTRY_BY_TEMPLATE.getOrDefault(template, template));
        return templates.render(template, all);
    }

    Optional<HttpResponse> asset(String version, String name) {
        return templates.asset(version, name);
    }
}
