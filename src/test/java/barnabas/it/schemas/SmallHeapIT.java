package barnabas.it.schemas;

import static barnabas.format.AvroTexts.field;
import static barnabas.format.AvroTexts.record;
import static barnabas.format.LargeSchemas.repeated;
import static barnabas.schema.SchemaType.AVRO;
import static barnabas.schema.SchemaType.JSON;
import static barnabas.schema.SchemaType.PROTOBUF;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.format.AvroTexts;
import barnabas.format.LargeSchemas;
import barnabas.format.ProtobufTexts;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.management.schemas.RegistryHttp;
import barnabas.schema.SchemaType;
import barnabas.testkit.process.LocalBroker;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        Map<String, String> bodies = new TreeMap<>();
        AvroTexts.beyondLimits().forEach((name, text) -> bodies.put(name, body(AVRO, text)));
        ProtobufTexts.beyondLimits().forEach((name, text) -> bodies.put(name, body(PROTOBUF, text)));
        bodies.put("large patterns", body(JSON, patterns(300)));
        bodies.put("many subschemas", body(JSON, "{'allOf':[" + repeated(110_000, "{}", ",") + "]}"));
        bodies.put("a long enum", body(JSON, "{'enum':[" + repeated(300_000, "1", ",") + "]}"));

        bodies.forEach((name, body) -> assertThat(
                        withinASecond(name, () -> http.post("/subjects/beyond/versions", body))
                                .errorCode())
                .as(name)
                .isEqualTo(42209));
        assertThat(http.post("/subjects/beyond/versions", " ".repeat(5 << 20)).errorCode())
                .isEqualTo(42209);
        assertThat(http.get("/subjects/beyond/versions").errorCode()).isEqualTo(40401);
    }

    /** The faster of two refusals counts, because the first one also waits for Java's compiler. */
    private static RegistryHttp.Answer withinASecond(String name, Supplier<RegistryHttp.Answer> request) {
        long began = System.nanoTime();
        RegistryHttp.Answer first = request.get();
        long between = System.nanoTime();
        RegistryHttp.Answer answer = request.get();
        Duration took = Duration.ofNanos(Math.min(between - began, System.nanoTime() - between));
        assertThat(answer.status()).as(name).isEqualTo(first.status());
        assertThat(took).as(name).isLessThan(Duration.ofSeconds(1));
        return answer;
    }

    /** The texts of JSON Schemas have single quotes here. */
    private static String body(SchemaType type, String text) {
        return RegistryHttp.body(type == JSON ? text.replace('\'', '"') : text, Map.of("schemaType", type));
    }

    private RegistryHttp.Answer register(String subject, SchemaType type, String text) {
        return http.post("/subjects/" + subject + "/versions", body(type, text));
    }

    private void delete(String subject) {
        http.delete("/subjects/" + subject).ok();
        http.delete("/subjects/" + subject + "?permanent=true").ok();
    }

    /** Five of these are just within the limit. */
    private static String patterns(int count) {
        return "{'allOf':[" + repeated(count, "{'pattern':'" + ".{0,1000}".repeat(9) + "@'}", ",") + "]}";
    }

    /** A comparison of the largest JSON Schemas ends at its limit of steps, after both have been parsed. */
    @ParameterizedTest
    @CsvSource({
        "AVRO_SYMBOLS, 409",
        "AVRO_ENUMS, 409",
        "PROTOBUF_MESSAGES, 409",
        "JSON_PROPERTIES, 422",
        "JSON_VALUES, 409",
        "JSON_BRANCHES, 422"
    })
    void theLargestSchemasAreComparedBothWays(LargeSchemas shape, int status) {
        http.put("/config/largest", "{\"compatibility\":\"FULL\"}").ok();
        register("largest", shape.type(), shape.schema(shape.largest() - 1)).ok();

        RegistryHttp.Answer answer = register("largest", shape.type(), shape.schema(shape.largest()));

        delete("largest");
        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
    }

    /** Rule R21. With this heap, a schema of records can have about 128 KB, and the route takes 64 KB. */
    @Test
    void hostileRecordsAreWrittenOrRefusedAtTheSameTime() throws Exception {
        record Writing(SchemaType type, String schema, String value, String answer) {}
        String properties = "{'properties':{" + repeated(1500, "'p@':{'pattern':'^.{1,1000}$'}", ",") + "}}";
        String slots =
                "syntax='proto3'; message R { repeated R r = 9999;" + repeated(1200, "optional int32 f@=@;", "") + "}";
        String items = "[" + repeated(20_000, "{}", ",") + "]";
        List<Writing> writings = List.of(
                new Writing(JSON, patterns(5), "\"12345\"", "offset"),
                new Writing(JSON, patterns(5), "\"" + "a".repeat(20_000) + "\"", "takes too long"),
                new Writing(JSON, properties, "{" + repeated(1500, "\"p@\":\"a\"", ",") + "}", "offset"),
                new Writing(JSON, "{'allOf':[" + repeated(40_000, "{}", ",") + "]}", "1", "offset"),
                new Writing(
                        JSON,
                        "{'items':{'anyOf':[" + repeated(7000, "{'type':'null'}", ",") + "]}}",
                        items,
                        "too many steps"),
                new Writing(PROTOBUF, slots, "{\"r\":" + items + "}", "too many fields"),
                new Writing(
                        AVRO,
                        record(
                                "R",
                                field(
                                        "a",
                                        "{\"type\":\"array\",\"items\":"
                                                + record(
                                                        "Item", field("b", "string", "\"" + "b".repeat(100_000) + "\""))
                                                + "}")),
                        "{\"a\":" + items + "}",
                        "too large"));
        Clients.of(BROKER).createTopic("written", 1, 1, Map.of());
        RegistryHttp api = new RegistryHttp(BROKER.management()).with("Content-Type", "application/json");

        try (ExecutorService writers = Executors.newCachedThreadPool()) {
            for (Writing writing : writings) {
                register("written", writing.type(), writing.schema()).ok();
                String request = JsonNodeFactory.instance
                        .objectNode()
                        .put("valueSubject", "written")
                        .put("value", writing.value())
                        .toString();
                Callable<RegistryHttp.Answer> write = () -> api.post("/api/topics/written/messages", request);
                for (Future<RegistryHttp.Answer> answer : writers.invokeAll(Collections.nCopies(4, write))) {
                    assertThat(answer.get().text()).contains(writing.answer());
                }
                if (!writing.answer().equals("offset")) {
                    withinASecond(writing.answer(), () -> api.post("/api/topics/written/messages", request));
                }
                delete("written");
            }
        }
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
    void protobufWithEachFieldChangedIsCompared() {
        String wide = LargeSchemas.PROTOBUF_FIELDS.schema(LargeSchemas.PROTOBUF_FIELDS.largest());
        register("proto", PROTOBUF, wide).ok();

        assertThat(register("proto", PROTOBUF, wide.replace("int32", "bytes")).errorCode())
                .isEqualTo(409);
        delete("proto");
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
            delete(subject);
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
            delete("large");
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
            for (int count = 0; count < 70; count++) {
                Socket client = new Socket();
                clients.add(client);
                client.setReceiveBufferSize(4096);
                client.connect(LocalBroker.address(BROKER.schemaRegistry().getPort()));
                // Several requests, because the system's buffers can take one whole response.
                client.getOutputStream()
                        .write("GET /subjects/unread/versions/1 HTTP/1.1\r\nHost: localhost\r\n\r\n"
                                .repeat(3)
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
        delete("unread");
    }

    /** The euro sign makes Java keep each character of the text in two bytes. */
    private int registerLarge(int number) {
        String schema = "{\"type\":\"int\",\"note\":\"€" + number + "n".repeat(1_000_000) + "\"}";
        return await().pollInSameThread()
                .until(() -> http.register("large", schema).status(), status -> status != 429);
    }
}
