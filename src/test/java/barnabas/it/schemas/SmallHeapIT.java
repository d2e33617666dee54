package barnabas.it.schemas;

import static barnabas.format.AvroTexts.field;
import static barnabas.format.AvroTexts.order;
import static barnabas.format.AvroTexts.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.format.AvroTexts;
import barnabas.it.BrokerProcess;
import barnabas.management.schemas.RegistryHttp;
import barnabas.testkit.process.LocalBroker;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Rule R17: no schema ends a broker that has a heap of 128 MiB. */
@Tag("cluster")
class SmallHeapIT {
    @RegisterExtension
    static final BrokerProcess BROKER = BrokerProcess.create().heap("-Xmx128m");

    static {
        BROKER.enableSchemaRegistry();
    }

    private final RegistryHttp http = new RegistryHttp(BROKER.schemaRegistry());

    @AfterEach
    void theBrokerStillWorks() {
        assertThat(BROKER.log()).doesNotContain("OutOfMemoryError", " ERROR ");
        http.get("/config").ok();
    }

    @Test
    void aSchemaBeyondALimitIsRefusedWithinASecond() {
        http.register("first", order(1)).ok();

        AvroTexts.beyondLimits().forEach((name, schema) -> {
            long began = System.nanoTime();
            assertThat(http.register("beyond", schema).errorCode()).as(name).isEqualTo(42209);
            assertThat(Duration.ofNanos(System.nanoTime() - began)).as(name).isLessThan(Duration.ofSeconds(1));
        });
        assertThat(http.post("/subjects/beyond/versions", " ".repeat(5 << 20)).errorCode())
                .isEqualTo(42209);
        assertThat(http.get("/subjects/beyond/versions").errorCode()).isEqualTo(40401);
    }

    @Test
    void schemasJustWithinTheLimitsAreCompared() {
        Function<String, String> wide = type -> record("Wide", AvroTexts.fields(25_000, at -> field("f" + at, type)));
        Function<String, String> deep = type -> AvroTexts.doubling(15, type);
        Function<String, String> deepAndWide = type -> record(
                "Top",
                AvroTexts.fields(
                        45,
                        at -> field(
                                "f" + at,
                                record(
                                        "R" + at,
                                        at == 0
                                                ? AvroTexts.fields(2000, inner -> field("f" + inner, type))
                                                : field("v", "R" + (at - 1))))));

        Map.of("wide", wide, "deep", deep, "both", deepAndWide).forEach((subject, schema) -> {
            http.put("/config/" + subject, "{\"compatibility\":\"FULL\"}").ok();
            http.register(subject, schema.apply("int")).ok();
            assertThat(http.register(subject, schema.apply("bytes")).errorCode())
                    .as(subject)
                    .isEqualTo(409);
            http.delete("/subjects/" + subject).ok();
            http.delete("/subjects/" + subject + "?permanent=true").ok();
        });
    }

    @Test
    void manyClientsWithLargeSchemasFillTheRegistryAndNotTheHeap() throws Exception {
        ExecutorService clients = Executors.newFixedThreadPool(20);
        try {
            List<Callable<Integer>> registrations = IntStream.range(0, 20)
                    .<Callable<Integer>>mapToObj(number -> () -> registerLarge(number))
                    .toList();
            List<Integer> statuses = new ArrayList<>();
            for (Future<Integer> status : clients.invokeAll(registrations)) {
                statuses.add(status.get());
            }

            assertThat(statuses).containsOnly(200, 422);
            assertThat(http.get("/schemas?subjectPrefix=large").ok()).hasSize(Collections.frequency(statuses, 200));
            http.delete("/subjects/large").ok();
            http.delete("/subjects/large?permanent=true").ok();
        } finally {
            clients.shutdownNow();
        }
    }

    @Test
    void clientsThatDoNotReadLargeResponsesFillABudgetAndNotTheHeap() throws IOException {
        String quotes = "{\"type\":\"int\",\"note\":\"" + "\\\"".repeat(500_000) + "\"}";
        http.register("unread", quotes).ok();
        List<Socket> clients = new ArrayList<>();
        try {
            for (int count = 0; count < 100; count++) {
                Socket client = new Socket();
                clients.add(client);
                client.setReceiveBufferSize(4096);
                client.connect(LocalBroker.address(BROKER.schemaRegistry().getPort()));
                // Several requests, because the system's buffers can take one whole response.
                client.getOutputStream()
                        .write("GET /subjects/unread/versions/1 HTTP/1.1\r\nHost: localhost\r\n\r\n"
                                .repeat(4)
                                .getBytes(StandardCharsets.US_ASCII));
            }
            await().until(() -> http.get("/subjects/unread/versions/1").status() == 429);
            http.get("/config").ok();
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
        await().until(() -> http.get("/schemas").status() == 200);
        http.delete("/subjects/unread").ok();
        http.delete("/subjects/unread?permanent=true").ok();
    }

    /** The euro sign makes Java keep each character of the text in two bytes. */
    private int registerLarge(int number) {
        String schema = "{\"type\":\"int\",\"note\":\"€" + number + "n".repeat(1_000_000) + "\"}";
        return await().pollInSameThread()
                .until(() -> http.register("large", schema).status(), status -> status != 429);
    }
}
