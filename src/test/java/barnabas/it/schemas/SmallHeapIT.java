package barnabas.it.schemas;

import static barnabas.format.AvroTexts.field;
import static barnabas.format.AvroTexts.order;
import static barnabas.format.AvroTexts.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.format.AvroTexts;
import barnabas.format.ProtobufTexts;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.management.schemas.RegistryHttp;
import barnabas.testkit.process.LocalBroker;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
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
    void protobufIsRefusedBeyondItsLimitsAndComparedJustWithinThem() {
        Function<String, String> body = text -> RegistryHttp.body(text, Map.of("schemaType", "PROTOBUF"));
        Function<String, String> wide = type -> body.apply("syntax = \"proto3\"; message M {"
                + IntStream.range(1, 18_000)
                        .mapToObj(at -> type + " f" + at + "=" + at + ";")
                        .collect(Collectors.joining())
                + "}");

        ProtobufTexts.beyondLimits()
                .forEach((limit, text) -> assertThat(http.post("/subjects/proto/versions", body.apply(text))
                                .errorCode())
                        .as(limit)
                        .isEqualTo(42209));
        http.post("/subjects/proto/versions", wide.apply("int32")).ok();
        assertThat(http.post("/subjects/proto/versions", wide.apply("bytes")).errorCode())
                .isEqualTo(409);
    }

    /** Rule R21. Each Avro record has 14 bytes, and stands for endless JSON. Each Protobuf record has 39,000 messages. */
    @Test
    void readersOfHostileRecordsGetTheirAnswersAtTheSameTime() throws Exception {
        int nulls = http.register("nulls", "{\"type\":\"array\",\"items\":\"null\"}")
                .ok()
                .path("id")
                .asInt();
        int tree = http.post(
                        "/subjects/tree/versions",
                        RegistryHttp.body("message M { repeated M m = 1; }", Map.of("schemaType", "PROTOBUF")))
                .ok()
                .path("id")
                .asInt();
        byte[] key = ByteBuffer.allocate(14)
                .put((byte) 0)
                .putInt(nulls)
                .put(new byte[] {-2, -1, -1, -1, -1, -1, -1, -1, 1})
                .array();
        byte[] value = ByteBuffer.allocate(6 + 78_000)
                .putInt(1, tree)
                .put(6, "\n\0".repeat(39_000).getBytes(StandardCharsets.UTF_8))
                .array();
        Clients clients = Clients.of(BROKER);
        clients.createTopic("hostile", 1, 1, Map.of());
        try (Producer<byte[], byte[]> producer = clients.producer(Map.of())) {
            IntStream.range(0, 20).forEach(number -> producer.send(new ProducerRecord<>("hostile", key, value)));
        }
        RegistryHttp api = new RegistryHttp(BROKER.management());
        ExecutorService readers = Executors.newCachedThreadPool();
        try {
            List<Callable<RegistryHttp.Answer>> requests = Stream.of("", "", "", "", "/download", "/download")
                    .<Callable<RegistryHttp.Answer>>map(route -> () -> api.get("/api/topics/hostile/messages" + route))
                    .toList();
            for (Future<RegistryHttp.Answer> answer : readers.invokeAll(requests)) {
                assertThat(answer.get().text()).contains("its JSON has more than", "{},{},{}");
            }
        } finally {
            readers.shutdownNow();
        }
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
