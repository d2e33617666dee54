package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A broker in its own process, started by {@code bin/barnabas start --config}. It keeps its ports and its data when it
 * restarts. As a static extension it runs as long as its test class, and its log is printed when a test fails.
 */
public final class BrokerProcess
        implements BeforeAllCallback, AfterAllCallback, AfterTestExecutionCallback, AutoCloseable {
    /** The exit code and the output of a process that has ended. */
    public record Ended(int exitCode, String out, String err) {}

    /** The distribution that this build has made. */
    public static final Path DISTRIBUTION = Path.of(System.getProperty("barnabas.distribution", "target/barnabas"));

    /** The longest wait for a broker that hangs. If its process ends, the wait ends at once. */
    private static final Duration START_MAX = Duration.ofMinutes(3);

    private static final String STARTED = "Barnabas started";
    private static final int SHOWN_MAX = 40_000;

    private final Path folder;
    private final Path out;
    private final Path err;
    private final List<String> settings = new ArrayList<>();
    private final int kafkaPort;
    private final int managementPort;
    private final int clusterPort;
    private final int replicationPort;
    private Path distribution = DISTRIBUTION;
    private String heap = "-Xmx384m";
    private String properties = "";
    private List<String> through = List.of();
    private Process process;

    private BrokerProcess(Path folder) {
        this.folder = folder;
        this.out = folder.resolve("stdout");
        this.err = folder.resolve("stderr");
        List<Integer> ports = FreePorts.take(4);
        kafkaPort = ports.get(0);
        managementPort = ports.get(1);
        clusterPort = ports.get(2);
        replicationPort = ports.get(3);
        with("data-dir = \"" + folder.relativize(DataDirs.behindLink(dataDir())) + "\"");
        with("kafka.port = " + kafkaPort);
        with("management.port = " + managementPort);
        with("management.writable = true");
        with("cluster.port = " + clusterPort);
        with("replication.port = " + replicationPort);
        // Kafka's default is 50. They would take longer to start than most tests take.
        with("groups.offsets-partitions = 4");
        // A broker that is killed leaves the native libraries there that it has unpacked.
        property("java.io.tmpdir", folder.toString());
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

    /** Adds a setting below {@code barnabas}. It applies from the next start on, and overrides earlier ones. */
    public BrokerProcess with(String setting) {
        settings.add("barnabas." + setting);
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

    /** Adds a system property from the next start on. Its value has no spaces. */
    public BrokerProcess property(String name, String value) {
        properties += " -D" + name + "=" + value;
        return this;
    }

    public BrokerProcess start() {
        launch();
        return awaitStarted();
    }

    /** Waits until the broker reports that it has started, after {@link #launch}. */
    public BrokerProcess awaitStarted() {
        Awaitility.await("the broker reports that it has started")
                .atMost(START_MAX)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> !process.isAlive() || startedLine().contains(STARTED));
        assertThat(startedLine()).as("stdout, with stderr:%n%s", log()).contains(STARTED);
        return this;
    }

    /** Starts the process and returns at once, before the broker serves. */
    public void launch() {
        try {
            Path config = Files.write(folder.resolve("node.conf"), settings);
            run("start", "--config", config.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts {@code bin/barnabas} with these arguments, in the broker's folder. */
    void run(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(through);
        command.add(distribution.toAbsolutePath().resolve("bin/barnabas").toString());
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(err.toFile()));
        builder.environment().put("BARNABAS_HEAP_OPTS", heap + properties);
        // If a test needs an archive of classes, it creates one itself.
        builder.environment().put("BARNABAS_ARCHIVE_CLASSES", "no");
        process = builder.start();
    }

    /** Starts a broker that is expected to end by itself, and waits for its end. */
    public Ended startInVain() throws Exception {
        Files.deleteIfExists(err);
        launch();
        return awaitEnd();
    }

    public Ended awaitEnd() throws InterruptedException {
        if (!process.waitFor(START_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("the broker should have ended by itself:\n" + log());
        }
        return new Ended(process.exitValue(), read(out), read(err));
    }

    /** kill -9. */
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        assertThat(process.waitFor(10, TimeUnit.SECONDS)).isTrue();
    }

    /** Sends SIGTERM and returns at once. {@link #awaitEnd} returns the result. */
    public void terminate() {
        process.destroy();
    }

    public String bootstrap() {
        return "127.0.0.1:" + kafkaPort;
    }

    public int kafkaPort() {
        return kafkaPort;
    }

    public int clusterPort() {
        return clusterPort;
    }

    public int replicationPort() {
        return replicationPort;
    }

    public URI management() {
        return URI.create("http://127.0.0.1:" + managementPort);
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

    public int managementPort() {
        return managementPort;
    }

    public Path folder() {
        return folder;
    }

    /** The real path. The configuration names it in another way: see {@link DataDirs}. */
    public Path dataDir() {
        return folder.resolve("data");
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public long pid() {
        return process.pid();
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

    /** The first line that the broker has written to its standard output, or an empty string. */
    public String startedLine() {
        try {
            return Files.readString(out).lines().findFirst().orElse("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path logFile() {
        return err;
    }

    /** The broker's log since its first start. */
    public String log() {
        return read(err);
    }

    /** Waits for these texts in the log. A broker writes its log in a thread of its own, a moment after the event. */
    public void awaitLog(String... texts) {
        Awaitility.await().atMost(START_MAX).untilAsserted(() -> assertThat(log())
                .contains(texts));
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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

    /** kill -9, if the broker was ever started. */
    public void killIfAlive() {
        try {
            if (process != null) {
                kill();
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        killIfAlive();
        if (!Files.exists(folder)) {
            return;
        }
        BrokerLogs.closing(this);
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
