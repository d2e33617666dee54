package barnabas.management.console;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.japi.function.Function;
import barnabas.management.http.Api;
import barnabas.management.http.Visitor;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Answers the requests for the console's pages and their files. It checks no credentials itself, so it must be served
 * behind the access check of the management port.
 */
public final class Console implements Function<HttpRequest, CompletionStage<HttpResponse>> {
    private static final long serialVersionUID = 1L;

    /**
     * These headers make sure that text from records and names stays text, even if the escaping should fail. The
     * browser loads scripts and styles only from this server's files, and no other site may show a page of the console
     * in a frame.
     */
    private static final List<HttpHeader> SECURITY_HEADERS = List.of(
            RawHeader.create(
                    "Content-Security-Policy",
                    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                            + " form-action 'self'; base-uri 'none'; frame-ancestors 'none'"),
            RawHeader.create("X-Content-Type-Options", "nosniff"),
            RawHeader.create("X-Frame-Options", "DENY"),
            // Other sites get no referrer. The value is not no-referrer, because then a browser would not send the
            // origin of the console's own forms either.
            RawHeader.create("Referrer-Policy", "same-origin"),
            RawHeader.create("Cross-Origin-Opener-Policy", "same-origin"),
            RawHeader.create("Cross-Origin-Resource-Policy", "same-origin"));

    private final transient java.util.function.Function<HttpRequest, Api> apiOfVisitor;
    private final transient Templates templates = new Templates(Assets.load());
    private final transient boolean writable;
    private final transient ActorSystem<?> system;
    private final transient Executor rendering;

    /**
     * Loads the templates and files.
     *
     * @param apiOfVisitor the routes, with the permissions of the visitor who has sent a request
     * @param writable whether pages show forms that change something
     * @param rendering threads that may block
     */
    public Console(
            java.util.function.Function<HttpRequest, Api> apiOfVisitor,
            boolean writable,
            ActorSystem<?> system,
            Executor rendering) {
        this.apiOfVisitor = apiOfVisitor;
        this.writable = writable;
        this.system = system;
        this.rendering = rendering;
    }

    /** Whether the console serves this path. */
    public static boolean serves(String path) {
        int end = path.indexOf('/', 1);
        String first = path.startsWith("/") ? path.substring(1, end < 0 ? path.length() : end) : "";
        return path.equals("/") || ConsoleRoutes.MENU.contains(first) || ConsoleRoutes.NOT_IN_MENU.contains(first);
    }

    @Override
    public CompletionStage<HttpResponse> apply(HttpRequest request) throws Exception {
        Pages pages = new Pages(templates, new WhyNot(writable, Visitor.of(request)), rendering);
        return new ConsoleRoutes(apiOfVisitor.apply(request), pages, system)
                .all()
                .function(system)
                .apply(request)
                .thenCompose(pages::errorAsPage)
                .thenApply(response -> response.addHeaders(SECURITY_HEADERS));
    }
}
