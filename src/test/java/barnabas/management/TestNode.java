package barnabas.management;

import static java.util.concurrent.TimeUnit.SECONDS;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.access.Authorizer;
import barnabas.access.CertificateNames;
import barnabas.access.KnownUsers;
import barnabas.access.Users;
import barnabas.broker.ClusterEvents;
import barnabas.broker.EventResponder;
import barnabas.broker.FakeLeaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.Transfers;
import barnabas.controller.ControllerApi;
import barnabas.coordinator.RunningCoordinators;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.events.Event;
import barnabas.log.FlushCounters;
import barnabas.metrics.Meters;
import barnabas.model.BrokerId;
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
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A node with production settings on free ports, without a broker. The test sets the data that it serves. */
final class TestNode implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    final ActorSystem<Void> system;
    final MetadataCache metadata = new MetadataCache();
    final ReplicaDirectory replicas = new ReplicaDirectory();
    final RunningCoordinators running = new RunningCoordinators();
    final GroupCoordinators coordinators = new GroupCoordinators(running);
    final TransactionCoordinators transactionCoordinators = new TransactionCoordinators(running, metadata::image);
    final Meters meters = new Meters();
    volatile boolean serving = true;
    volatile @Nullable String waitsFor;
    volatile Transfers transfers = (moves, timeout) -> {
        throw new AssertionError("unexpected transfer of a leadership");
    };
    final Map<BrokerId, ActorRef<GroupsResponder.Command>> groupDoors = new ConcurrentHashMap<>();
    final Map<BrokerId, ActorRef<LoadResponder.Command>> loadDoors = new ConcurrentHashMap<>();
    final Map<BrokerId, ActorRef<TrafficResponder.Ask>> trafficDoors = new ConcurrentHashMap<>();
    final Map<BrokerId, ActorRef<MessagesResponder.Command>> messageDoors = new ConcurrentHashMap<>();
    final Map<BrokerId, ActorRef<TransactionsResponder.Command>> transactionDoors = new ConcurrentHashMap<>();
    /** The actor that returns the events of a broker, null for an offline broker. */
    volatile Function<BrokerId, @Nullable ActorRef<EventResponder.Command>> door = broker -> null;

    volatile @Nullable ControllerApi controller;
    final FakeLeaders leaders = new FakeLeaders(new BrokerId(1), replicas);

    private final HttpClient client = HttpClient.newHttpClient();

    TestNode(String overrides) {
        Config node = ConfigFactory.parseResources("application.conf").resolve().getConfig("barnabas");
        Config own = ConfigFactory.parseString(
                """
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.actor.default-dispatcher.thread-pool-executor.fixed-pool-size = 2
                akka.management.http.hostname = "127.0.0.1"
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
        groupDoors.put(
                new BrokerId(1),
                system.systemActorOf(
                        GroupsResponder.create(coordinators, metadata, replicas, system.executionContext()),
                        GroupsResponder.NAME,
                        Props.empty()));
        transactionDoors.put(
                new BrokerId(1),
                system.systemActorOf(
                        TransactionsResponder.create(new BrokerId(1), transactionCoordinators, metadata, replicas),
                        TransactionsResponder.NAME,
                        Props.empty()));
        loadDoors.put(
                new BrokerId(1),
                system.systemActorOf(
                        LoadResponder.create(
                                new LoadResponder.Parts(
                                        new BrokerId(1),
                                        leaders,
                                        metadata,
                                        replicas,
                                        coordinators,
                                        meters,
                                        Optional::empty),
                                system.executionContext()),
                        LoadResponder.NAME,
                        Props.empty()));
    }

    ManagementServices services() {
        return new ManagementServices(
                new BrokerId(1),
                metadata,
                replicas,
                leaders,
                (moves, timeout) -> transfers.transfer(moves, timeout),
                coordinators,
                transactionCoordinators,
                groupDoors::get,
                loadDoors::get,
                trafficDoors::get,
                messageDoors::get,
                transactionDoors::get,
                List::of,
                () -> controller,
                meters,
                new FlushCounters(),
                new ClusterEvents(
                        () -> List.of(new BrokerId(1), new BrokerId(2)),
                        broker -> door.apply(broker),
                        system.scheduler()),
                topic -> 1,
                Duration.ofMinutes(15),
                () -> serving,
                () -> waitsFor,
                () -> List.of("the port is open"));
    }

    final List<Event> refusals = new CopyOnWriteArrayList<>();
    /** The users besides the one of the port. */
    Visitors visitors = new Visitors(
            new KnownUsers(Users.NONE, () -> Users.NONE),
            Authorizer.OFF,
            CertificateNames.DEFAULT,
            null,
            refusals::add);

    ManagementServer start(int port) throws Exception {
        return start(Access.OPEN, port);
    }

    ManagementServer start(Access access, int port) throws Exception {
        return start(access, null, port);
    }

    ManagementServer start(Access access, @Nullable Tls tls, int port) throws Exception {
        return ManagementServer.start(system, services(), access, visitors, tls, "127.0.0.1", port)
                .toCompletableFuture()
                .get(10, SECONDS);
    }

    HttpResponse<String> get(ManagementServer server, String path) {
        return send(server, "GET", path);
    }

    JsonNode json(ManagementServer server, String path) {
        return json(get(server, path));
    }

    static JsonNode json(HttpResponse<String> response) {
        try {
            return JSON.readTree(response.body());
        } catch (IOException e) {
            throw new UncheckedIOException("not JSON: " + response.body(), e);
        }
    }

    HttpResponse<String> send(ManagementServer server, String method, String path) {
        return send(request(server, path).method(method, BodyPublishers.noBody()));
    }

    HttpResponse<String> post(ManagementServer server, String path, String contentType, String body) {
        return send(request(server, path).header("Content-Type", contentType).POST(BodyPublishers.ofString(body)));
    }

    HttpResponse<String> post(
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
    static String basic(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().orTimeout(10, SECONDS).join();
    }
}
