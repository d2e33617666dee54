package barnabas.management.events;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.EventLog;
import barnabas.management.ManagementTestBase;
import barnabas.management.TestNode;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.model.BrokerId;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.common.Uuid;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventsRouteTest extends ManagementTestBase {
    @TempDir
    private Path dir;

    private EventLog one;
    private EventLog two;

    @BeforeEach
    void open() {
        one = EventLog.open(dir.resolve("one"), 1, 1 << 20, InstantSource.system());
        two = EventLog.open(dir.resolve("two"), 2, 1 << 20, InstantSource.system());
        node.responds(new BrokerId(1), EventResponder.NAME, responder(one));
        node.responds(new BrokerId(2), EventResponder.NAME, responder(two));
        node.metadata.publish(Clusters.EMPTY.replay(
                new BrokerRegistered(new BrokerId(2), 1, new Uuid(0, 2), "127.0.0.1", 9093, null)));
        node.leaders.online(2);
    }

    private static ActorRef<EventResponder.Command> responder(EventLog log) {
        return node.system.systemActorOf(
                EventResponder.create(log::find, Runnable::run), "events-" + System.nanoTime(), Props.empty());
    }

    @Test
    void eventsOfAllBrokersAreSortedByTime() {
        one.emit(elected(2000, 2));
        two.emit(elected(1000, 1));
        one.emit(elected(3000, 1));
        awaitEvents("/api/events", 3);

        assertThat(node.json(server, "/api/events").at("/events").findValuesAsText("time"))
                .containsExactly("1970-01-01T00:00:01Z", "1970-01-01T00:00:02Z", "1970-01-01T00:00:03Z");
        assertThat(node.json(server, "/api/events?topic=orders&partition=1")
                        .at("/events")
                        .findValuesAsText("broker"))
                .containsExactly("2", "1");
        assertThat(node.json(server, "/api/events?broker=2").at("/events")).hasSize(1);
        assertThat(node.json(server, "/api/events?limit=1").at("/events/0/time").asText())
                .isEqualTo("1970-01-01T00:00:03Z");
        assertThat(node.json(server, "/api/events?since=1970-01-01T00:00:02Z").at("/events"))
                .hasSize(2);
        assertThat(node.json(server, "/api/events?kind=rebalance,leader-changed")
                        .at("/events"))
                .isEmpty();
    }

    @Test
    void anOfflineBrokerIsListedAsSilent() {
        node.leaders.offline(2);
        one.emit(elected(1000, 1));
        awaitEvents("/api/events", 1);

        assertThat(node.json(server, "/api/events").at("/silent").toString()).isEqualTo("[2]");
    }

    @Test
    void anInvalidParameterIsRefusedWithAMessage() {
        for (String query : List.of(
                "limit=0",
                "limit=1001",
                "limit=many",
                "partition=1",
                "topic=a&partition=-1",
                "kind=no-such",
                "kind=",
                "since=yesterday",
                "broker=x",
                "colour=red")) {
            HttpResponse<String> refused = node.get(server, "/api/events?" + query);
            assertThat(refused.statusCode()).as(query).isEqualTo(400);
            assertThat(TestNode.json(refused).at("/error").asText()).as(query).endsWith(".");
        }
        assertThat(node.get(server, "/api/events/other").statusCode()).isEqualTo(404);
    }

    @Test
    void aStreamDeliversNewEventsAndResumesWhereItEnded() throws Exception {
        one.emit(elected(1000, 1)); // before the stream begins
        awaitEvents("/api/events", 1);
        String id;
        try (Stream stream = new Stream("/api/events?follow", null)) {
            one.emit(elected(System.currentTimeMillis(), 5));
            JsonNode first = stream.next();
            assertThat(first.at("/partition").asInt()).isEqualTo(5);
            two.emit(elected(System.currentTimeMillis(), 6));
            assertThat(stream.next().at("/broker").asInt()).isEqualTo(2);
            id = stream.id;
        }
        two.emit(elected(System.currentTimeMillis(), 7));
        one.emit(elected(System.currentTimeMillis(), 8));
        try (Stream stream = new Stream("/api/events/stream?topic=orders", id)) {
            assertThat(List.of(
                            stream.next().at("/partition").asInt(),
                            stream.next().at("/partition").asInt()))
                    .containsExactlyInAnyOrder(7, 8);
        }
    }

    private static Event elected(long timeMs, int partition) {
        return Event.of(EventKind.LEADER_ELECTED, timeMs, "it is the only replica")
                .at("orders", partition);
    }

    private static void awaitEvents(String path, int count) {
        Awaitility.await("the events are written")
                .until(() -> node.json(server, path).at("/events").size() >= count);
    }

    /** A client of server-sent events. */
    private static final class Stream implements AutoCloseable {
        private final InputStream body;
        private final BlockingQueue<Received> events = new LinkedBlockingQueue<>();
        /** Of the event that {@link #next} returned last. */
        private String id = "";

        private record Received(String id, String data) {}

        Stream(String path, @Nullable String resumes) throws Exception {
            HttpRequest.Builder request = HttpRequest.newBuilder(
                    URI.create("http://127.0.0.1:" + server.address().getPort() + path));
            if (resumes != null) {
                request.header("Last-Event-ID", resumes);
            }
            HttpResponse<InputStream> answer =
                    HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            assertThat(answer.headers().firstValue("Content-Type").orElse("")).startsWith("text/event-stream");
            body = answer.body();
            Thread reader = new Thread(this::read, "stream-reader");
            reader.setDaemon(true);
            reader.start();
        }

        private void read() {
            String received = "";
            String data = "";
            try (Scanner lines = new Scanner(body, StandardCharsets.UTF_8)) { // ends when the body is closed
                while (lines.hasNextLine()) {
                    String line = lines.nextLine();
                    if (line.startsWith("id:")) {
                        received = line.substring(3).strip();
                    } else if (line.startsWith("data:")) {
                        data = line.substring(5);
                    } else if (line.isEmpty() && !data.isEmpty()) { // the event is complete, heartbeats have no data
                        events.add(new Received(received, data));
                        data = "";
                    }
                }
            }
        }

        JsonNode next() throws Exception {
            Received next = events.poll(10, SECONDS);
            assertThat(next).as("an event").isNotNull();
            id = next.id();
            return new com.fasterxml.jackson.databind.ObjectMapper().readTree(next.data());
        }

        @Override
        public void close() throws Exception {
            body.close();
        }
    }
}
