package barnabas.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.actor.ActorSystem;
import barnabas.client.CommitterSettings;
import barnabas.client.Consumer.DrainingControl;
import barnabas.client.ConsumerSettings;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import com.typesafe.config.ConfigFactory;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the consumer of docs/guides/client.md that writes to a database, with SQLite. */
@Tag("cluster")
@Tag("side-by-side")
class DatabaseExampleIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int RECORDS = 300;
    private static final int KEYS = 100;

    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create();

    private final ActorSystem system = ActorSystem.create(
            "database",
            ConfigFactory.parseString("akka.loglevel = WARNING").withFallback(ConfigFactory.load("reference.conf")));
    private final Admin admin = Clients.of(broker).admin();

    @TempDir
    private Path folder;

    @BeforeAll
    static void writeSeveralStatesOfEachOrder() throws Exception {
        Clients.of(broker).createTopic("orders", 1, 1, Map.of());
        try (var producer = Clients.of(broker).producer(Map.of())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>("orders", key(i).getBytes(UTF_8), state(i).getBytes(UTF_8)));
            }
        }
    }

    @BeforeEach
    void createTable() throws SQLException {
        execute("CREATE TABLE orders (id TEXT PRIMARY KEY, state TEXT NOT NULL)");
    }

    @AfterEach
    void stop() throws Exception {
        admin.close();
        system.terminate();
        got(system.getWhenTerminated());
    }

    @Test
    void offsetsOfWrittenRowsAreCommittedWhileTheNextCallBlocks() throws Exception {
        Semaphore connections = new Semaphore(120);
        DrainingControl<Done> control = run("blocked", connections);
        try {
            await().until(() -> committed("blocked") == 120);
            assertThat(rows()).isEqualTo(rowsAfter(120));
        } finally {
            connections.release(RECORDS);
        }

        await().until(() -> committed("blocked") == RECORDS);
        got(control.drainAndShutdown(system.dispatcher()));
        assertThat(rows()).isEqualTo(rowsAfter(RECORDS));
    }

    @Test
    void theNextStreamBeginsWithTheRecordThatTheDatabaseHasRefused() throws Exception {
        execute("CREATE TRIGGER refusal BEFORE UPDATE ON orders WHEN new.state = 'state 150'"
                + " BEGIN SELECT RAISE(ABORT, 'refused'); END");
        DrainingControl<Done> first = run("refused", new Semaphore(RECORDS));
        assertThatThrownBy(() -> got(first.streamCompletion()))
                .cause()
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("refused");
        got(first.isShutdown());
        assertThat(rows()).isEqualTo(rowsAfter(150));
        assertThat(committed("refused")).isEqualTo(150);

        execute("DROP TRIGGER refusal");
        readToTheEnd("refused");
        assertThat(rows()).isEqualTo(rowsAfter(RECORDS));
    }

    @Test
    void recordsThatAreReadAgainLeaveTheSameRows() throws Exception {
        readToTheEnd("repeated");
        admin.alterConsumerGroupOffsets("repeated", Map.of(ORDERS, new OffsetAndMetadata(250)))
                .all()
                .get();
        readToTheEnd("repeated");
        assertThat(rows()).isEqualTo(rowsAfter(RECORDS));
    }

    private void readToTheEnd(String group) throws Exception {
        DrainingControl<Done> control = run(group, new Semaphore(RECORDS));
        await().until(() -> committed(group) == RECORDS);
        got(control.drainAndShutdown(system.dispatcher()));
    }

    private DrainingControl<Done> run(String group, Semaphore connections) {
        return ClientExamples.writeToDatabase(
                ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
                        .withBootstrapServers(broker.bootstrap())
                        .withGroupId(group)
                        .withProperty("auto.offset.reset", "earliest"),
                CommitterSettings.create(system).withMaxInterval(Duration.ofMillis(100)),
                database(connections),
                system);
    }

    private long committed(String group) throws Exception {
        OffsetAndMetadata offset = admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(ORDERS);
        return offset == null ? -1 : offset.offset();
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("shop.db") + "?synchronous=OFF");
    }

    /** Blocks like an exhausted pool while no permit for a connection is left. */
    private DataSource database(Semaphore connections) {
        InvocationHandler getConnection = (pool, method, arguments) -> {
            connections.acquire();
            return connect();
        };
        return (DataSource)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {DataSource.class}, getConnection);
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private Map<String, String> rows() throws SQLException {
        Map<String, String> rows = new HashMap<>();
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("SELECT id, state FROM orders")) {
            while (found.next()) {
                rows.put(found.getString("id"), found.getString("state"));
            }
        }
        return rows;
    }

    private static Map<String, String> rowsAfter(int records) {
        Map<String, String> rows = new HashMap<>();
        for (int i = 0; i < records; i++) {
            rows.put(key(i), state(i));
        }
        return rows;
    }

    private static String key(int offset) {
        return "order " + offset % KEYS;
    }

    private static String state(int offset) {
        return "state " + offset;
    }

    private static <T> T got(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
}
