package barnabas.management;

import static java.util.concurrent.TimeUnit.SECONDS;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.access.Authorizer;
import barnabas.access.CertificateNames;
import barnabas.access.KnownUsers;
import barnabas.access.Users;
import barnabas.balance.UsageReport;
import barnabas.broker.ClusterView;
import barnabas.broker.FakeLeaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ProduceGate;
import barnabas.broker.RecordDeletion;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.balance.RecentUsage;
import barnabas.broker.balance.Transfers;
import barnabas.broker.mirror.EarlierSchemaIds;
import barnabas.broker.mirror.MirrorParts;
import barnabas.broker.mirror.SourceFiles;
import barnabas.broker.schema.RegistryApi;
import barnabas.controller.ControllerApi;
import barnabas.coordinator.RunningCoordinators;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.events.Event;
import barnabas.events.EventLog;
import barnabas.events.Events;
import barnabas.log.flush.FlushCounters;
import barnabas.management.access.Access;
import barnabas.management.access.Tls;
import barnabas.management.access.Visitors;
import barnabas.management.balance.BalanceApi;
import barnabas.management.clients.ClientsApi;
import barnabas.management.cluster.ClusterApi;
import barnabas.management.configs.ConfigsApi;
import barnabas.management.deadletters.DeadLettersApi;
import barnabas.management.emptying.EmptyingApi;
import barnabas.management.events.EventsApi;
import barnabas.management.groups.GroupsApi;
import barnabas.management.http.Subject;
import barnabas.management.load.LoadApi;
import barnabas.management.messages.MessagesApi;
import barnabas.management.metrics.MetricsApi;
import barnabas.management.metrics.QueueUsage;
import barnabas.management.mirrors.MirrorsApi;
import barnabas.management.schemas.RecordConversions;
import barnabas.management.schemas.SchemasApi;
import barnabas.management.tiering.TieringApi;
import barnabas.management.topics.TopicsApi;
import barnabas.management.transactions.TransactionsApi;
import barnabas.metadata.Clusters;
import barnabas.metadata.TopicDefaults;
import barnabas.metrics.Meters;
import barnabas.model.BrokerId;
import barnabas.schema.Registry;
import barnabas.schema.SchemaIds;
import barnabas.schema.SchemaResponse;
import barnabas.tier.StoreHealth;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node with production settings on free ports, without a broker. The test sets the data that it serves. */
public final class TestNode implements AutoCloseable {
    private static final RegistryApi EMPTY_REGISTRY = (request, patience, onUnknownOutcome) -> {
        SchemaResponse response = new Registry(Long.MAX_VALUE, SchemaIds.COUNTED)
                .on(0, request)
                .answers()
                .get(0)
                .response();
        return response instanceof SchemaResponse.Refused refused
                ? CompletableFuture.failedFuture(refused.error().because(refused.message()))
                : CompletableFuture.completedFuture(response);
    };

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final BrokerId SELF = new BrokerId(1);

    public final ActorSystem<Void> system;
    public final MetadataCache metadata = Clusters.newCache();
    public final ReplicaDirectory replicas = new ReplicaDirectory();
    public final RunningCoordinators running = new RunningCoordinators();
    public final GroupCoordinators coordinators = new GroupCoordinators(running);
    public final TransactionCoordinators transactionCoordinators =
            new TransactionCoordinators(running, metadata::image);
    public final Meters meters = new Meters();
    public final FakeShareLeaders shareLeaders = new FakeShareLeaders();
    public final FakePlans plans = new FakePlans();
    /** What the brokers report of their usage. The others are silent. */
    final Map<BrokerId, UsageReport> usage = new ConcurrentHashMap<>();

    /** The events of the changes that have not passed the controller. */
    public final List<Event> changes = new CopyOnWriteArrayList<>();

    volatile boolean serving = true;
    volatile @Nullable String waitsFor;
    volatile Transfers transfers = (moves, timeout) -> {
        throw new AssertionError("unexpected transfer of a leadership");
    };
    /** The actors of the brokers, by broker and name. Broker 1 has those of all subjects, and a test adds others. */
    private final Map<Map.Entry<BrokerId, String>, ActorRef<?>> responders = new ConcurrentHashMap<>();

    private final List<Subject> subjects;

    public volatile @Nullable ControllerApi controller;
    public final FakeLeaders leaders = new FakeLeaders(SELF, replicas);

    private final HttpClient client = HttpClient.newHttpClient();

    public TestNode(String overrides) {
        Config node = ConfigFactory.parseResources("application.conf").resolve().getConfig("barnabas");
        Config own = ConfigFactory.parseString("""
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.actor.default-dispatcher.thread-pool-executor.fixed-pool-size = 2
                akka.management.http.hostname = "127.0.0.1"
                # The client reuses connections that have not logged in. Their deadline would hit a later request.
                barnabas.limits.authentication-timeout = 1h
                """);
        this.system = ActorSystem.create(
                Behaviors.empty(),
                "barnabas",
                ConfigFactory.parseString(overrides)
                        .withFallback(own)
                        .withFallback(node.withOnlyPath("akka"))
                        .withFallback(node.withOnlyPath("blocking-dispatcher").atPath("barnabas"))
                        .withFallback(ConfigFactory.defaultReference())
                        .resolve());
        ClusterView cluster = new ClusterView(
                SELF, metadata, leaders, broker -> OptionalInt.empty(), this::responder, system.scheduler());
        this.subjects = subjects(cluster);
        subjects.forEach(subject -> subject.responders()
                .forEach(
                        (name, behavior) -> responds(SELF, name, system.systemActorOf(behavior, name, Props.empty()))));
    }

    private CompletionStage<UsageReport> report(BrokerId broker) {
        UsageReport report = usage.get(broker);
        return report == null
                ? CompletableFuture.failedFuture(new IllegalStateException("silent"))
                : CompletableFuture.completedFuture(report);
    }

    /** All subjects that a broker has. {@code OpenApiTest} fails if one is missing. */
    private List<Subject> subjects(ClusterView cluster) {
        RecentUsage recent = new RecentUsage(metadata, this::report, late -> {}, Runnable::run);
        Map<String, String> brokerKeys = Map.of("log.retention.ms", "259200000");
        Supplier<StoreHealth> store = () -> new StoreHealth(null, null, List.of(), List.of(), Map.of());
        Executor blocking = system.executionContext();
        Events auditLog = changes::add;
        MirrorParts mirrors = new MirrorParts(
                system,
                cluster,
                () -> true,
                replicas,
                new SourceFiles(Path.of("no-mirrors"), 1 << 20),
                brokerKeys,
                0.85,
                auditLog,
                InstantSource.system(),
                blocking,
                new EarlierSchemaIds(cluster, (request, patience, onUnknownOutcome) -> new CompletableFuture<>()));
        return List.of(
                new ClusterApi(
                        cluster,
                        recent,
                        () -> controller,
                        List::of,
                        () -> waitsFor,
                        () -> List.of("the port is open"),
                        auditLog),
                new TopicsApi(
                        cluster,
                        replicas,
                        recent,
                        () -> controller,
                        (moves, timeout) -> transfers.transfer(moves, timeout),
                        auditLog),
                new ConfigsApi(cluster, brokerKeys, new TopicDefaults(1, 3, 1), recent, () -> controller),
                new ClientsApi(metadata, Authorizer.Mode.ON),
                new MessagesApi(
                        cluster,
                        replicas,
                        new ProduceGate(),
                        meters,
                        new RecordConversions(EMPTY_REGISTRY),
                        system,
                        blocking),
                new SchemasApi(EMPTY_REGISTRY, cluster, system),
                new MirrorsApi(mirrors, () -> controller),
                new EmptyingApi(cluster, new RecordDeletion(SELF, metadata, replicas, brokerKeys), auditLog),
                new GroupsApi(cluster, coordinators, replicas, shareLeaders, auditLog, blocking),
                new DeadLettersApi(cluster, shareLeaders, auditLog, blocking),
                new TransactionsApi(cluster, transactionCoordinators, replicas),
                new EventsApi(cluster, filter -> new EventLog.Found(List.of(), 0), system, blocking),
                new LoadApi(cluster, coordinators, replicas, meters, Optional::empty, blocking),
                new BalanceApi(
                        cluster,
                        plans,
                        () -> controller,
                        () -> CompletableFuture.completedFuture(List.of("log-3:8558")),
                        blocking),
                new TieringApi(cluster, replicas, store, blocking),
                new MetricsApi(
                        cluster,
                        plans,
                        replicas,
                        coordinators,
                        transactionCoordinators,
                        shareLeaders,
                        new QueueUsage(() -> 0, () -> 0),
                        meters,
                        new FlushCounters(() -> 0),
                        store,
                        () -> CompletableFuture.completedFuture(List.of()),
                        topic -> 1,
                        Duration.ofMinutes(15),
                        () -> serving,
                        system.dispatchers().lookup(DispatcherSelector.blocking())));
    }

    /** Sets the actor that a broker has under a name. */
    public void responds(BrokerId broker, String name, ActorRef<?> responder) {
        responders.put(Map.entry(broker, name), responder);
    }

    public <C> @Nullable ActorRef<C> responder(BrokerId broker, String name) {
        ActorRef<?> responder = responders.get(Map.entry(broker, name));
        return responder == null ? null : responder.unsafeUpcast();
    }

    public final List<Event> refusals = new CopyOnWriteArrayList<>();
    /** The users besides the one of the port. */
    public Visitors visitors = new Visitors(
            new KnownUsers(Users.NONE, () -> Users.NONE),
            Authorizer.OFF,
            CertificateNames.DEFAULT,
            null,
            refusals::add,
            null,
            () -> false);

    public ManagementServer start(int port) throws Exception {
        return start(Access.OPEN, port);
    }

    public ManagementServer start(Access access, int port) throws Exception {
        return start(access, null, port);
    }

    public ManagementServer start(Access access, @Nullable Tls tls, int port) throws Exception {
        return ManagementServer.start(system, subjects, () -> serving, access, visitors, tls, "127.0.0.1", port)
                .toCompletableFuture()
                .get(10, SECONDS);
    }

    public HttpResponse<String> get(ManagementServer server, String path) {
        return send(server, "GET", path);
    }

    public JsonNode json(ManagementServer server, String path) {
        return json(get(server, path));
    }

    public static JsonNode json(HttpResponse<String> response) {
        try {
            return JSON.readTree(response.body());
        } catch (IOException e) {
            throw new UncheckedIOException("not JSON: " + response.body(), e);
        }
    }

    public HttpResponse<String> send(ManagementServer server, String method, String path) {
        return send(request(server, path).method(method, BodyPublishers.noBody()));
    }

    public HttpResponse<String> post(ManagementServer server, String path, String contentType, String body) {
        return send(request(server, path).header("Content-Type", contentType).POST(BodyPublishers.ofString(body)));
    }

    public HttpResponse<String> post(
            ManagementServer server, String path, String contentType, String body, Map<String, String> headers) {
        HttpRequest.Builder request =
                request(server, path).header("Content-Type", contentType).POST(BodyPublishers.ofString(body));
        headers.forEach(request::header);
        return send(request);
    }

    static HttpRequest.Builder request(ManagementServer server, String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + server.address().getPort() + path));
    }

    HttpResponse<String> send(HttpRequest.Builder builder) {
        return send(builder, BodyHandlers.ofString());
    }

    <T> HttpResponse<T> send(HttpRequest.Builder builder, HttpResponse.BodyHandler<T> body) {
        HttpRequest request = builder.timeout(Duration.ofSeconds(30)).build();
        try {
            return client.send(request, body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The value of the header {@code Authorization} for {@code USER:PASSWORD}. */
    public static String basic(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().orTimeout(10, SECONDS).join();
    }
}
