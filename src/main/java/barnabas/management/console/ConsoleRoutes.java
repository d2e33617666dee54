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
import barnabas.management.http.Api;
import barnabas.management.http.PathNames;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The routes of the console: its pages, forms, live updates and files. */
final class ConsoleRoutes extends AllDirectives {
    /** The entries of the menu after the overview. Each is also the path of its page. */
    static final List<String> MENU =
            List.of("topics", "groups", "schemas", "transactions", "mirrors", "balance", "access", "events");

    /** The first segments of the other paths. */
    static final Set<String> NOT_IN_MENU = Set.of("brokers", "new-topic", "doctor", "live", "assets");

    /** The largest form. */
    static final long FORM_BYTES_MAX = 256 * 1024;

    private static final String LAST_EVENT_ID = "Last-Event-ID";
    private static final String SAVED = "saved";

    private final Pages pages;
    private final ActorSystem<?> system;
    private final ClusterPages cluster;
    private final ListPages lists;
    private final MessageListPage messageList;
    private final MessagePage message;
    private final EmptyingPages emptying;
    private final TopicForms topics;
    private final GroupForms groups;
    private final AccessPages access;
    private final DoctorPages doctor;
    private final SeekPages seeks;
    private final QueuePages queues;
    private final TransactionPages transactions;
    private final BalancePages balance;
    private final SchemaPages schemas;
    private final MirrorPages mirrors;
    private final LiveRows live;

    ConsoleRoutes(Api api, Pages pages, ActorSystem<?> system) {
        this.pages = pages;
        this.system = system;
        this.cluster = new ClusterPages(api, pages, InstantSource.system());
        this.lists = new ListPages(api, pages);
        this.messageList = new MessageListPage(api, pages);
        this.message = new MessagePage(api, pages);
        this.seeks = new SeekPages(api, pages, cluster);
        this.topics = new TopicForms(api, pages);
        this.emptying = new EmptyingPages(api, pages, topics);
        this.groups = new GroupForms(api, pages, cluster);
        this.access = new AccessPages(api, pages);
        this.doctor = new DoctorPages(api, pages);
        this.queues = new QueuePages(api, pages, cluster);
        this.transactions = new TransactionPages(api, pages, InstantSource.system());
        this.balance = new BalancePages(api, pages);
        this.schemas = new SchemaPages(api, pages);
        this.mirrors = new MirrorPages(api, pages);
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
                path("topics", () -> page(lists::topics)),
                path(
                        "new-topic",
                        () -> concat(page(given -> topics.newTopic(Form.EMPTY)), post(() -> form(topics::create)))),
                pathPrefix(segment("topics").slash(segment()), this::topic),
                path("groups", () -> page(lists::groups)),
                pathPrefix(segment("groups").slash(PathNames.name()), this::group),
                path("schemas", () -> page(schemas::list)),
                path(segment("schemas").slash(PathNames.name()), name -> page(given -> schemas.subject(name, given))),
                path("access", () -> page(given -> access.list("users", given))),
                path(
                        segment("access").slash(segment()),
                        list -> AccessPages.LISTS.contains(list) ? page(given -> access.list(list, given)) : reject()),
                path("doctor", () -> page(given -> doctor.findings())),
                path("transactions", () -> page(transactions::list)),
                path(
                        segment("transactions").slash(PathNames.name()),
                        id -> get(() -> completeWithFuture(transactions.one(id)))),
                path(
                        segment("transactions").slash(PathNames.name()).slash("abort"),
                        id -> post(() -> form(form -> transactions.abort(id)))),
                path("mirrors", () -> page(given -> mirrors.list())),
                path(segment("mirrors").slash(segment()), name -> page(given -> mirrors.one(name))),
                path("balance", () -> page(given -> balance.plan())),
                path(segment("brokers").slash(integerSegment()), id -> page(given -> cluster.broker(id, given))),
                path("events", () -> page(cluster::allEvents)),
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

    private Route topic(String name) {
        return concat(
                pathEnd(() -> page(given -> cluster.topic(name, given))),
                pathPrefix("messages", () -> messages(name)),
                path(
                        "settings",
                        () -> concat(
                                page(given -> topics.settings(name, Form.EMPTY, given.containsKey(SAVED))),
                                post(() -> form(form -> topics.configure(name, form))))),
                path("partitions", () -> post(() -> form(form -> topics.addPartitions(name, form)))),
                path("empty", () -> post(() -> form(form -> emptying.empty(name, form)))),
                path("delete", () -> post(() -> form(form -> topics.delete(name, form)))));
    }

    private Route group(String name) {
        return concat(
                pathEnd(() -> page(given -> cluster.group(name, Form.EMPTY))),
                path(
                        "settings",
                        () -> concat(
                                page(given -> groups.settings(name, Form.EMPTY, given.containsKey(SAVED))),
                                post(() -> form(form -> groups.configure(name, form))))),
                path("offsets", () -> post(() -> form(form -> seeks.seek(name, form)))),
                path("redeliver", () -> post(() -> form(form -> queues.redeliver(name, form)))),
                path("delete", () -> post(() -> form(form -> groups.delete(name, form)))));
    }

    private Route messages(String topic) {
        return concat(
                pathEnd(() -> concat(
                        page(given -> messageList.list(topic, given)),
                        post(() -> form(form -> messageList.produce(topic, form))))),
                path(integerSegment().slash(longSegment()), (partition, offset) -> {
                    MessagePage.Place place = new MessagePage.Place(topic, partition, offset);
                    return concat(
                            page(given -> message.show(place, given.containsKey("written"))),
                            post(() -> form(form -> message.sendAgain(place, form))));
                }));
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
    private Route form(Function<Form, CompletionStage<HttpResponse>> answer) {
        return extractRequest(request -> {
            if (!SameOrigin.isConsoleForm(request)) {
                return completeWithFuture(
                        pages.failure(403, "This form was not sent by a page of this console. Nothing was changed."));
            }
            return request.entity().getContentLengthOption().orElse(0) > FORM_BYTES_MAX
                    ? completeWithFuture(tooLarge(request))
                    : withSizeLimit(
                            FORM_BYTES_MAX,
                            () -> formFieldMap(form -> completeWithFuture(answer.apply(Form.of(form)))));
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
