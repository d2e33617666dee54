package barnabas.it.ecosystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.streams.BenchmarkProgram;
import barnabas.it.streams.BenchmarkProgram.Load;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the client with Alpakka Kafka. docs/internals/benchmarks.md has the method and the properties. */
@Tag("bench")
class ClientBenchmarkIT {
    /**
     * @param warmUps turns of each contender that do not count
     * @param limit for the median ratio: a lower one for records per second, otherwise an upper one
     */
    record Row(String name, Load load, int records, int bytes, int warmUps, double limit) {}

    private static final List<Row> ROWS = List.of(
            new Row("produce-100", Load.PRODUCE, 500_000, 100, 2, 1.5),
            new Row("produce-1k", Load.PRODUCE, 150_000, 1024, 2, 1.5),
            new Row("consume-100", Load.CONSUME, 1_500_000, 100, 2, 1.2),
            new Row("consume-1k", Load.CONSUME, 400_000, 1024, 2, 1.2),
            new Row("latency", Load.LATENCY, 3_500, 1024, 2, 0.25),
            new Row("rebalance", Load.REBALANCE, 1_000, 100, 1, 0.1));

    private static final Pattern SELECTED = Pattern.compile(System.getProperty("streams.rows", ""));
    private static final int PAIRS = Integer.getInteger("streams.pairs", 5);
    private static final int PERCENT = Integer.getInteger("streams.percent", 100);
    private static final boolean OLD_KAFKA = Boolean.getBoolean("streams.old-kafka-clients");
    private static final List<String> JAVA_OPTIONS = List.of("-Xms1g", "-Xmx1g", "-XX:+UseParallelGC");

    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create()
            // The options for the brokers of tests turn off the optimizing compiler.
            .through(List.of("env", "-u", "JAVA_OPTS"))
            .heap("-Xmx1g")
            .with("log.flush = os")
            .with("groups.initial-delay = 0s");

    @TempDir
    private static Path folder;

    private static Program client;
    private static Program alpakka;

    @BeforeAll
    static void startTheContenders() throws Exception {
        String main = BenchmarkProgram.class.getName();
        AlpakkaBuild build = AlpakkaBuild.compile(folder);
        alpakka = start("alpakka", (OLD_KAFKA ? build : build.withOurKafkaClients()).command(JAVA_OPTIONS, main));
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JAVA_OPTIONS);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main));
        client = start("client", command);
    }

    private static Program start(String name, List<String> command) {
        return Program.start(
                folder.resolve(name + ".out"),
                Map.of(),
                Stream.concat(command.stream(), Stream.of(broker.bootstrap())).toList());
    }

    @AfterAll
    static void stopTheContenders() throws Exception {
        for (Program contender : new Program[] {client, alpakka}) {
            if (contender != null) {
                contender.close();
            }
        }
    }

    static List<Row> rows() {
        List<Row> rows =
                ROWS.stream().filter(row -> SELECTED.matcher(row.name()).find()).toList();
        assertThat(rows)
                .as(
                        "streams.rows=%s selects some of %s",
                        SELECTED, ROWS.stream().map(Row::name).toList())
                .isNotEmpty();
        return rows;
    }

    @ParameterizedTest
    @MethodSource("rows")
    void theClientIsAheadOfAlpakkaKafka(Row row) throws Exception {
        double median = medianRatio(row);
        System.out.printf(Locale.ROOT, "row=%s median-ratio=%.2f limit=%.2f%n", row.name(), median, row.limit());
        if (PERCENT < 100) {
            // Short turns measure how fast a stream starts.
            return;
        }
        if (row.load() == Load.PRODUCE || row.load() == Load.CONSUME) {
            assertThat(median).as(row.name()).isGreaterThanOrEqualTo(row.limit());
        } else {
            assertThat(median).as(row.name()).isLessThanOrEqualTo(row.limit());
        }
    }

    private static double medianRatio(Row row) throws Exception {
        if (row.load() == Load.CONSUME) {
            createTopic(row.name());
            ask(client, Load.PRODUCE, row.name(), row);
        }
        for (int i = 0; i < row.warmUps(); i++) {
            turn(client, row);
            turn(alpakka, row);
        }
        double[] ratios = new double[PAIRS];
        for (int pair = 0; pair < PAIRS; pair++) {
            // A B B A, so that a drift of the machine's speed favours neither.
            boolean clientFirst = pair % 2 == 0;
            double first = turn(clientFirst ? client : alpakka, row);
            double second = turn(clientFirst ? alpakka : client, row);
            double ours = clientFirst ? first : second;
            double theirs = clientFirst ? second : first;
            ratios[pair] = ours == 0 ? 0 : ours / theirs;
            System.out.printf(
                    Locale.ROOT,
                    "row=%s pair=%d client=%.2f alpakka=%.2f ratio=%.2f%n",
                    row.name(),
                    pair + 1,
                    ours,
                    theirs,
                    ratios[pair]);
        }
        if (row.load() == Load.CONSUME) {
            deleteTopic(row.name());
        }
        Arrays.sort(ratios);
        return (ratios[(PAIRS - 1) / 2] + ratios[PAIRS / 2]) / 2;
    }

    private static double turn(Program contender, Row row) throws Exception {
        if (row.load() == Load.CONSUME) {
            return ask(contender, row.load(), row.name(), row);
        }
        String topic = row.name() + "-" + UUID.randomUUID();
        createTopic(topic);
        double figure = ask(contender, row.load(), topic, row);
        // Otherwise the system would write these records to disk during a later turn.
        deleteTopic(topic);
        return figure;
    }

    private static double ask(Program contender, Load load, String topic, Row row) throws Exception {
        int before = results(contender).size();
        contender.write(List.of(load + " " + topic + " " + (long) row.records() * PERCENT / 100 + " " + row.bytes()));
        await().atMost(Duration.ofMinutes(4)).until(() -> results(contender).size() > before || !contender.isAlive());
        assertThat(results(contender)).as(contender::output).hasSize(before + 1);
        return Double.parseDouble(results(contender).get(before).substring(BenchmarkProgram.RESULT.length()));
    }

    private static List<String> results(Program contender) {
        return contender.lines().stream()
                .filter(line -> line.startsWith(BenchmarkProgram.RESULT))
                .toList();
    }

    private static void createTopic(String topic) throws Exception {
        Clients.of(broker).createTopic(topic, BenchmarkProgram.PARTITIONS, 1, Map.of());
    }

    private static void deleteTopic(String topic) throws Exception {
        try (Admin admin = Clients.of(broker).admin()) {
            admin.deleteTopics(List.of(topic)).all().get();
        }
    }
}
