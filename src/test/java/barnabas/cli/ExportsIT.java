package barnabas.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.cli.common.Terminal;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.management.schemas.RegistryHttp;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code barnabas consume} and the download have exactly the committed records, or they fail. */
@Tag("cluster")
@Tag("side-by-side")
class ExportsIT {
    /** Together far more than any buffer between the log and the reader holds. */
    private static final int RECORDS = 1200;

    private static final int RECORD_BYTES = 50_000;

    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create().with("transactions.partitions = 1");

    private static final Clients clients = Clients.of(broker);

    private static CommandRun run(String line) {
        return CommandRun.of(line + " -b " + broker.bootstrap());
    }

    private static CommandRun run(String line, OutputStream out, String terminals) {
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(InputStream.nullInputStream(), out, new PrintStream(err, true, UTF_8), terminals);
        return new CommandRun(
                Main.run(terminal, (line + " -b " + broker.bootstrap()).split(" ")), "", err.toString(UTF_8));
    }

    private static String downloadPath(String topic) {
        return "/api/topics/" + topic + "/messages/download";
    }

    private static RegistryHttp.Answer download(String topic, String query) {
        return new RegistryHttp(broker.management()).get(downloadPath(topic) + query);
    }

    private static void createLarge(String topic) throws Exception {
        clients.createTopic(topic, 1, 1, Map.of());
        byte[] value = "v".repeat(RECORD_BYTES).getBytes(UTF_8);
        try (Producer<byte[], byte[]> producer = clients.producer(Map.of())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(topic, value));
            }
        }
    }

    private static void deleteMost(String topic) {
        run("topic empty " + topic + " --partition 0 --before 1100").succeeded();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --group export --from beginning"})
    void theCommandFailsIfRecordsAreDeletedBeforeItReadsThem(String options) throws Exception {
        String topic = "read" + options.length();
        createLarge(topic);
        var stalling = new OutputStream() {
            private long bytes;

            @Override
            public void write(int unused) {
                if (bytes++ == 0) {
                    deleteMost(topic);
                }
            }
        };

        CommandRun export = run("consume " + topic + " --exit-at-end" + options, stalling, "");

        long read = stalling.bytes / (RECORD_BYTES + 1);
        assertThat(export.exitCode()).isEqualTo(1);
        assertThat(export.err()).contains("The offsets " + (read - 100) + " to 1099 of " + topic + "-0", "incomplete");
    }

    @Test
    void whatWasDeletedBeforeTheCommandStartedIsNamedAndIsNoFailure() {
        run("topic create old").succeeded();
        CommandRun.withInput("a\nb\nc\nd\n", "produce old -b " + broker.bootstrap())
                .succeeded();
        run("consume old --group late --from beginning --max 1").succeeded();
        assertThat(run("group describe late").succeeded())
                .as("a member that stayed would hold up the next command")
                .contains("Empty");
        run("topic empty old --partition 0 --before 3").succeeded();

        CommandRun rest = run("consume old --group late --exit-at-end");

        assertThat(rest.succeeded()).isEqualTo("d\n");
        assertThat(rest.err()).contains("The offsets 1 to 2 of old-0");
    }

    @Test
    void theDownloadIsBrokenOffIfRecordsAreDeletedBeforeItReadsThem() throws Exception {
        createLarge("saved");
        var connection = (HttpURLConnection)
                broker.management().resolve(downloadPath("saved")).toURL().openConnection();
        var file = new ByteArrayOutputStream();
        try (InputStream body = connection.getInputStream()) {
            deleteMost("saved");

            assertThatThrownBy(() -> body.transferTo(file)).isInstanceOf(IOException.class);
        }

        List<String> lines = file.toString(UTF_8).lines().toList();
        assertThat(lines.getLast())
                .isEqualTo("{\"error\":\"This file is incomplete. The offsets " + (lines.size() - 1)
                        + " to 1099 of 'saved-0' were deleted before they were read.\"}");
    }

    private static void send(Producer<byte[], byte[]> producer, String topic, String value) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, value.getBytes(UTF_8))).get();
    }

    @Test
    void abortedRecordsAreLeftOutOrMarkedAndAnOpenTransactionIsAFailure() throws Exception {
        clients.createTopic("bills", 1, 1, Map.of());
        try (Producer<byte[], byte[]> producer = clients.producer(Map.of("transactional.id", "x; echo MARKER"))) {
            producer.initTransactions();
            send(producer, "bills", "void");
            producer.abortTransaction();
            send(producer, "bills", "paid");
            producer.commitTransaction();

            assertThat(run("consume bills --exit-at-end").succeeded()).isEqualTo("paid\n");
            assertThat(download("bills", "").text())
                    .hasLineCount(1)
                    .contains("paid")
                    .doesNotContain("transaction");

            send(producer, "bills", "open");
            var refused = CompletableFuture.supplyAsync(() -> download("bills", ""));
            CommandRun cut = run("consume bills --exit-at-end");
            String all = run("consume bills --exit-at-end --format json -X isolation.level=read_uncommitted")
                    .succeeded();

            assertThat(cut.exitCode()).isEqualTo(1);
            assertThat(cut.out()).isEqualTo("paid\n");
            assertThat(cut.err()).contains("An open transaction hides the offsets 4 to 4 of bills-0");
            assertThat(refused.get().status()).isEqualTo(409);
            assertThat(refused.get().text()).contains("An open transaction still hides records of 'bills-0'");
            assertThat(all.lines())
                    .satisfiesExactly(
                            line -> assertThat(line).contains("void", "\"transaction\":\"aborted\""),
                            line -> assertThat(line).contains("paid").doesNotContain("transaction"),
                            line -> assertThat(line).contains("open", "\"transaction\":\"pending\""));
            assertThat(download("bills", "?isolation=read_uncommitted").text()).isEqualTo(all);
            assertThat(CommandRun.of("why bills-0 -m " + broker.management().getAuthority())
                            .out())
                    .contains("`barnabas transaction abort 'x; echo MARKER'`");
        }
    }

    @Test
    void aTerminalGetsEscapesAndAPipeTheBytes() {
        String value = "\u001b]0;title\u0007\u009b2J\tü\n";
        run("topic create screen").succeeded();
        CommandRun.withInput(value, "produce screen -b " + broker.bootstrap()).succeeded();
        var screen = new ByteArrayOutputStream();

        run("consume screen --exit-at-end", screen, "1").succeeded();

        assertThat(screen.toString(UTF_8)).isEqualTo("\\u001b]0;title\\u0007\\u009b2J\tü\n");
        assertThat(run("consume screen --exit-at-end").succeeded()).isEqualTo(value);
    }
}
