package barnabas.management.console;

import static akka.http.javadsl.server.PathMatchers.integerSegment;
import static akka.http.javadsl.server.PathMatchers.longSegment;
import static akka.http.javadsl.server.PathMatchers.segment;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.marshalling.sse.EventStreamMarshalling;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.RejectionHandler;
import akka.http.javadsl.server.Route;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The routes of the console: its pages, forms, live updates and files. */
final class ConsoleRoutes extends AllDirectives {
    /** The entries of the menu after the overview. Each is also the path of its page, and the name of its template. */
    static final List<String> MENU = List.of("topics", "groups", "transactions", "balance", "events");

    /** The first segments of the other paths. */
    static final Set<String> NOT_IN_MENU = Set.of("brokers", "live", "assets");

    /** The largest form. */
    static final long FORM_BYTES_MAX = 256 * 1024;

    private static final String LAST_EVENT_ID = "Last-Event-ID";

    private final Pages pages;
    private final ActorSystem<?> system;
    private final ClusterPages cluster;
    private final MessagePages messages;
    private final SeekPages seeks;
    private final QueuePages queues;
    private final TransactionPages transactions;
    private final BalancePages balance;
    private final LiveRows live;

    ConsoleRoutes(Api api, Pages pages, ActorSystem<?> system) {
        this.pages = pages;
        this.system = system;
        this.cluster = new ClusterPages(api, pages, InstantSource.system());
        this.messages = new MessagePages(api, pages);
        this.seeks = new SeekPages(api, pages);
        this.queues = new QueuePages(api, pages);
        this.transactions = new TransactionPages(api, pages, InstantSource.system());
        this.balance = new BalancePages(api, pages);
        this.live = new LiveRows(api, pages, system);
    }

    Route all() {
        return handleRejections(
                RejectionHandler.newBuilder()
                        .handleNotFound(extractRequest(
                                request -> completeWithFuture(pages.failure(404, "There is no such page."))))
                        .build(),
                this::paths);
    }

    private Route paths() {
        return concat(
                pathEndOrSingleSlash(() -> get(() -> completeWithFuture(cluster.overview()))),
                path("topics", () -> page(cluster::topics)),
                path(segment("topics").slash(segment()), topic -> page(given -> cluster.topic(topic, given))),
                pathPrefix(segment("topics").slash(segment()).slash("messages"), this::messages),
                path("groups", () -> page(cluster::groups)),
                path(segment("groups").slash(segment()), group -> get(() -> completeWithFuture(cluster.group(group)))),
                path(
                        segment("groups").slash(segment()).slash("offsets"),
                        group -> post(() -> form(form -> seeks.seek(group, form)))),
                path(
                        segment("groups").slash(segment()).slash("redeliver"),
                        group -> post(() -> form(form -> queues.redeliver(group, form)))),
                path("transactions", () -> page(transactions::list)),
                path(
                        segment("transactions").slash(segment()),
                        id -> get(() -> completeWithFuture(transactions.one(id)))),
                path(
                        segment("transactions").slash(segment()).slash("abort"),
                        id -> post(() -> form(form -> transactions.abort(id)))),
                path("balance", () -> page(given -> balance.plan())),
                path(segment("brokers").slash(integerSegment()), id -> page(given -> cluster.broker(id, given))),
                path(
                        "events",
                        () -> extractUri(uri -> page(
                                given -> cluster.events(uri.rawQueryString().orElse(""), given)))),
                path(segment("live").slash("events"), () -> get(() -> extractRequest(this::liveEvents))),
                path(
                        segment("live").slash("messages").slash(segment()),
                        topic -> get(() -> parameterMap(given -> stream(live.messages(topic, given))))),
                path(
                        segment("assets").slash(segment()).slash(segment()),
                        (version, name) -> get(() -> pages.asset(version, name)
                                .map(this::complete)
                                .orElseGet(() -> completeWithFuture(pages.failure(
                                        404, "There is no such file, or it has changed. Reload the page."))))));
    }

    private Route messages(String topic) {
        return concat(
                pathEnd(() -> concat(
                        page(given -> messages.list(topic, given)),
                        post(() -> form(form -> messages.produce(topic, form))))),
                path(
                        integerSegment().slash(longSegment()),
                        (partition, offset) -> get(() -> completeWithFuture(messages.one(topic, partition, offset)))));
    }

    private Route page(Function<Map<String, String>, CompletionStage<HttpResponse>> page) {
        return get(() -> parameterMap(given -> completeWithFuture(page.apply(given))));
    }

    private Route liveEvents(HttpRequest request) {
        return parameterMap(given -> stream(live.events(given, request.getHeader(LAST_EVENT_ID))));
    }

    private Route stream(CompletionStage<LiveRows.Rows> rows) {
        return onSuccess(
                rows,
                found -> found.events() == null
                        ? complete(found.refused())
                        : completeOK(found.events(), EventStreamMarshalling.toEventStream()));
    }

    /** Handles a form, but only if a page of the console has sent it. */
    private Route form(Function<Map<String, String>, CompletionStage<HttpResponse>> answer) {
        return extractRequest(request -> {
            if (!SameOrigin.isConsoleForm(request)) {
                return completeWithFuture(
                        pages.failure(403, "This form was not sent by a page of this console. Nothing was changed."));
            }
            return request.entity().getContentLengthOption().orElse(0) > FORM_BYTES_MAX
                    ? completeWithFuture(tooLarge(request))
                    : withSizeLimit(FORM_BYTES_MAX, () -> formFieldMap(form -> completeWithFuture(answer.apply(form))));
        });
    }

    /**
     * Refuses a form that is too large, after reading all of it. If a browser cannot send the whole form, it does not
     * show the answer.
     */
    private CompletionStage<HttpResponse> tooLarge(HttpRequest request) {
        return request.discardEntityBytes(system)
                .completionStage()
                .handle((read, failure) -> read)
                .thenCompose(read ->
                        pages.failure(413, "The form is too large. The limit is " + FORM_BYTES_MAX / 1024 + " KiB."));
    }
}
