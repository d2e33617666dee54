package barnabas.management;

import static barnabas.management.SecuredNode.ANNA;
import static barnabas.management.SecuredNode.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Acls;
import barnabas.access.Permissions;
import barnabas.events.Event;
import barnabas.events.EventKind;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Streams of messages and events, of the API and of the console, end when their user loses its access. */
@Timeout(60)
class RevokedStreamsTest {
    private static final List<String> STREAMS = List.of(
            "/api/topics/orders/messages/stream", "/live/messages/orders", "/api/events/stream", "/live/events");
    /** Far more than a stream needs, and less than the time until its next heartbeat. */
    private static final int ENDS_WITHIN_SECONDS = 6;

    private static SecuredNode broker;

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = new SecuredNode(folder);
        broker.topic("orders", Map.of());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @BeforeEach
    void allowAnna() {
        broker.reset();
        broker.allow(AclOperation.READ, ResourceType.TOPIC, "orders");
        broker.allow(AclOperation.DESCRIBE, ResourceType.CLUSTER, Permissions.CLUSTER);
    }

    @AfterEach
    void stopReading() {
        threads.shutdownNow();
    }

    /** What a stream has delivered. */
    private record Reader(String path, List<String> text, Future<?> ended) {}

    /** Opens all streams, and waits until each delivers. */
    private List<Reader> follow(String user) {
        List<Reader> readers = STREAMS.stream().map(path -> read(user, path)).toList();
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> {
            publish("permitted");
            return readers.stream().allMatch(reader -> reader.text().toString().contains("permitted"));
        });
        return readers;
    }

    private Reader read(String user, String path) {
        List<String> text = new CopyOnWriteArrayList<>();
        return new Reader(path, text, threads.submit(() -> {
            try (InputStream body = broker.stream(user, path).body()) {
                new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))
                        .lines()
                        .forEach(text::add);
            }
            return text;
        }));
    }

    private static void publish(String text) {
        String port = TestNode.basic("admin:no one knows");
        assertThat(broker.post(port, "/api/topics/orders/messages", "{\"value\":\"" + text + "\"}")
                        .statusCode())
                .isEqualTo(200);
        broker.events.emit(Event.of(EventKind.BROKER_JOINED, System.currentTimeMillis(), text));
    }

    private static void assertEnded(List<Reader> readers) {
        for (Reader reader : readers) {
            assertThat(reader.ended()).as(reader.path()).succeedsWithin(ENDS_WITHIN_SECONDS, TimeUnit.SECONDS);
            assertThat(reader.text()).as(reader.path()).noneMatch(line -> line.contains("forbidden"));
        }
    }

    @Test
    void nothingIsDeliveredAfterTheAclWasDeleted() {
        List<Reader> readers = follow(ANNA);
        broker.acls = Acls.NONE;
        publish("forbidden");
        assertEnded(readers);
    }

    @Test
    void silentStreamsEndWhenThePasswordHasChanged() {
        List<Reader> readers = follow(ANNA);
        broker.users = broker.users.with("anna", ScramMechanism.SCRAM_SHA_256, SecuredNode.credential("plums"));
        assertEnded(readers);
    }

    @Test
    void aStreamEndsWithItsToken() {
        Instant end = Instant.now().plusSeconds(2).truncatedTo(ChronoUnit.SECONDS);
        String token = "Bearer " + broker.provider.token("anna", end, Duration.ZERO);

        HttpResponse<String> stream = broker.get(token, "/api/events/stream");

        assertThat(stream.statusCode()).isEqualTo(200);
        assertThat(Instant.now()).isAfterOrEqualTo(end);
    }

    @Test
    void nothingIsDeliveredAfterASuperUserWasDeleted() {
        List<Reader> readers = follow(ROOT);
        broker.users = broker.users.without("root", ScramMechanism.SCRAM_SHA_256);
        publish("forbidden");
        assertEnded(readers);
    }
}
