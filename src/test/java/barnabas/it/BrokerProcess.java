package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.testkit.process.Folders;
import barnabas.testkit.process.LocalBroker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.SortedMap;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A broker of the test kit, with what only our own tests need: other releases, programs around the broker, and a look at
 * its files. As a static extension it runs as long as its test class, and its log is printed when a test fails.
 */
public final class BrokerProcess extends LocalBroker
        implements BeforeAllCallback, AfterAllCallback, AfterTestExecutionCallback {
    /** The exit code and the output of a process that has ended. */
    public record Ended(int exitCode, String out, String err) {}

    /** The distribution that this build has made. */
    public static final Path DISTRIBUTION = Path.of(System.getProperty("barnabas.distribution", "target/barnabas"));

    private static final int SHOWN_MAX = 40_000;

    private Path distribution = DISTRIBUTION;
    private String heap = "-Xmx384m";
    private List<String> through = List.of();

    private BrokerProcess(Path folder) {
        super(folder);
        set("data-dir = \"" + folder().relativize(DataDirs.behindLink(dataDir())) + "\"");
    }

    /**
     * Creates a broker with a temporary folder for its configuration, data and output. {@link #close} deletes the
     * folder.
     */
    public static BrokerProcess create() {
        try {
            BrokerProcess broker = new BrokerProcess(Files.createTempDirectory("barnabas-it-"));
            BrokerLogs.opened(broker);
            return broker;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As {@link #set}. */
    public BrokerProcess with(String setting) {
        set(setting);
        return this;
    }

    /**
     * Starts the broker through this command, which must replace itself with the command that follows its arguments.
     */
    public BrokerProcess through(List<String> command) {
        through = List.copyOf(command);
        return this;
    }

    /** Uses another distribution than {@link #DISTRIBUTION} from the next start on. */
    public BrokerProcess from(Path distribution) {
        this.distribution = distribution;
        return this;
    }

    /** Sets java's heap options, in place of those that suit most tests. */
    public BrokerProcess heap(String options) {
        heap = options;
        return this;
    }

    /** As {@link #setProperty}. */
    public BrokerProcess property(String name, String value) {
        setProperty(name, value);
        return this;
    }

    @Override
    protected ProcessBuilder command() {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(through));
        builder.command()
                .add(distribution.toAbsolutePath().resolve("bin/barnabas").toString());
        builder.environment().put("BARNABAS_HEAP_OPTS", heap);
        return builder;
    }

    public BrokerProcess start() {
        launch();
        awaitStarted();
        return this;
    }

    /** Starts a broker that is expected to end by itself, and waits for its end. */
    public Ended startInVain() throws Exception {
        Files.deleteIfExists(logFile());
        launch();
        return awaitEnd();
    }

    public Ended awaitEnd() throws InterruptedException {
        return new Ended(awaitExit(), output(), log());
    }

    /** Returns the response of the management port to a GET request. */
    public String get(String path) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(management().resolve(path))
                                .timeout(Duration.ofSeconds(10))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /** The values of the metrics whose line in {@code /metrics} begins with {@code start}, and contains all labels. */
    public DoubleStream metrics(String start, String... labels) throws IOException, InterruptedException {
        return get("/metrics")
                .lines()
                .filter(line -> line.startsWith(start) && Stream.of(labels).allMatch(line::contains))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))));
    }

    /** Creates a topic with one partition through the management port, so this broker has to reach the controller. */
    public void createTopicOverHttp(String name) throws IOException, InterruptedException {
        HttpResponse<String> answer = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(management().resolve("/api/topics"))
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(
                                        "{\"name\":\"" + name + "\",\"partitions\":1}"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(HttpURLConnection.HTTP_CREATED);
    }

    /** The folder with the files of a topic's partition. */
    public Path partitionFolder(String topic, int partition) {
        try (var folders = Files.list(dataDir().resolve("partitions"))) {
            return folders.filter(folder -> folder.getFileName().toString().startsWith(topic + "-" + partition + "."))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Sizes of a partition's segments by file name, in the order of their offsets. Empty if the broker has no replica.
     */
    public SortedMap<String, Long> segments(String topic, int partition) {
        try {
            return LiveFiles.segments(partitionFolder(topic, partition));
        } catch (NoSuchElementException notYet) {
            return Collections.emptySortedMap();
        }
    }

    /** Waits for these texts in the log. A broker writes its log in a thread of its own, a moment after the event. */
    public void awaitLog(String... texts) {
        Awaitility.await()
                .atMost(WAIT_MAX)
                .untilAsserted(() -> assertThat(log()).contains(texts));
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        start();
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        close();
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        context.getExecutionException().ifPresent(failed -> showLog(context.getDisplayName()));
    }

    private void showLog(String test) {
        String log = log();
        System.err.printf(
                "The broker's log at the failure of %s:%n%s%n",
                test, log.substring(Math.max(0, log.length() - SHOWN_MAX)));
    }

    @Override
    public synchronized void close() {
        super.close();
        BrokerLogs.closing(this);
        Folders.delete(folder());
    }
}
