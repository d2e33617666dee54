package barnabas.testkit.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A broker in a process of its own, which ends with this JVM. It has a folder for its configuration, data and output,
 * and keeps its ports and its data when it restarts. A subclass says which program runs.
 */
public abstract class LocalBroker implements AutoCloseable {
    public static final String HOST = "127.0.0.1";

    /** The longest wait for a broker that hangs. If its process ends, the wait ends at once. */
    protected static final Duration WAIT_MAX = Duration.ofMinutes(3);

    private static final String STARTED = "Barnabas started";
    private static final int SHOWN_LINES_MAX = 20;

    private final Path folder;
    private final List<Integer> ports = FreePorts.take(5);
    private final BrokerConfigFile config = new BrokerConfigFile();

    /** A broker that is killed leaves unpacked native libraries in its temporary folder. */
    private String properties = " -Djava.io.tmpdir=.";

    private volatile @Nullable Process process;
    private boolean isClosed;

    /** @param folder exists, and belongs to this broker alone */
    protected LocalBroker(Path folder) {
        this.folder = folder.toAbsolutePath();
        set("data-dir = data");
        set("kafka.port = " + kafkaPort());
        set("management.port = " + managementPort());
        set("management.writable = true");
        set("cluster.port = " + clusterPort());
        set("replication.port = " + replicationPort());
        // Kafka's default is 50. They would take longer to start than most tests take.
        setDefault("groups.offsets-partitions = 4", "offsets.topic.num.partitions");
    }

    /** {@code bin/barnabas} without arguments, in an environment with {@code BARNABAS_HEAP_OPTS}. */
    protected abstract ProcessBuilder command();

    public static InetSocketAddress address(int port) {
        try {
            // Not getLoopbackAddress(), which is ::1 in a JVM that prefers IPv6.
            return new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port);
        } catch (UnknownHostException wrongLength) {
            throw new AssertionError(wrongLength);
        }
    }

    /**
     * Configures these brokers as one cluster in which all vote, with ids from 1 on.
     *
     * @return the settings with which a further broker can join
     */
    public static List<String> formCluster(List<? extends LocalBroker> brokers) {
        List<String> shared = List.of(
                brokers.stream()
                        .map(broker -> "\"" + HOST + ":" + broker.managementPort() + "\"")
                        .collect(Collectors.joining(", ", "cluster.seeds = [", "]")),
                "cluster.voters = "
                        + IntStream.rangeClosed(1, brokers.size()).boxed().toList());
        for (int i = 0; i < brokers.size(); i++) {
            brokers.get(i).set("broker-id = " + (i + 1));
            shared.forEach(brokers.get(i)::set);
        }
        return shared;
    }

    /** Adds settings below {@code barnabas}. They apply from the next start on, and override earlier ones. */
    public final void set(String settings) {
        config.add(settings);
    }

    /** Adds a setting that gives way to one from {@link #set}, also if that one has Kafka's name. */
    public final void setDefault(String setting, String kafkaName) {
        config.addDefault(setting, kafkaName);
    }

    /** Adds a system property from the next start on. Its value has no spaces; a path may be relative to the folder. */
    public final void setProperty(String name, String value) {
        properties += " -D" + name + "=" + value;
    }

    /** Starts the process and returns at once, before the broker serves. */
    public final void launch() {
        try {
            Path file = Files.write(folder.resolve("node.conf"), config.lines());
            run("start", "--config", file.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts {@code bin/barnabas} with these arguments, in the broker's folder. */
    public final synchronized void run(String... arguments) throws IOException {
        if (isClosed) {
            throw new IllegalStateException("The broker in " + folder + " is closed.");
        }
        ProcessBuilder builder = command()
                .directory(folder.toFile())
                .redirectOutput(outputFile().toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(logFile().toFile()));
        builder.command().addAll(List.of(arguments));
        builder.environment().merge("BARNABAS_HEAP_OPTS", properties, String::concat);
        // Otherwise each broker would create an archive of classes in its data directory.
        builder.environment().put("BARNABAS_ARCHIVE_CLASSES", "no");
        process = Watchdog.startGuarded(builder);
    }

    /** Waits after {@link #launch} until the broker reports that it has started. */
    public final void awaitStarted() {
        awaitStarted(List.of(this));
    }

    /**
     * Waits for all at once, because the others of a new cluster never start if one has failed.
     *
     * @throws IllegalStateException with the end of the log of a broker that has ended or hangs
     */
    public static void awaitStarted(List<? extends LocalBroker> brokers) {
        Waiting.until(
                WAIT_MAX,
                () -> brokers.stream().allMatch(LocalBroker::hasStarted)
                        || brokers.stream().anyMatch(LocalBroker::hasFailed));
        for (LocalBroker broker : brokers) {
            if (!broker.hasStarted()) {
                broker.requireAlive();
            }
        }
        for (LocalBroker broker : brokers) {
            if (!broker.hasStarted()) {
                throw broker.failure("did not start within " + WAIT_MAX.toSeconds() + " s");
            }
        }
    }

    /** Throws an exception with the end of the log if the process has ended. */
    public final void requireAlive() {
        if (!isAlive()) {
            throw failure("ended with exit code " + process().exitValue());
        }
    }

    private boolean hasStarted() {
        return startedLine().startsWith(STARTED);
    }

    private boolean hasFailed() {
        return !isAlive() && !hasStarted();
    }

    private IllegalStateException failure(String what) {
        // The frames of a stack trace would push out the line that names the cause.
        List<String> lines =
                log().lines().filter(line -> !line.startsWith("\t")).toList();
        return new IllegalStateException("A broker " + what + ". Its log " + logFile() + " ends with:\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES_MAX), lines.size())));
    }

    /** Sends SIGTERM and returns at once. */
    public final void terminate() {
        process().toHandle().destroy();
    }

    /** Returns the exit code. */
    public final int awaitExit() throws InterruptedException {
        if (!process().waitFor(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
            kill();
            throw failure("did not end within " + WAIT_MAX.toSeconds() + " s");
        }
        return process().exitValue();
    }

    /** Sends SIGKILL if the broker runs, and waits for its end. An interrupt does not end the wait. */
    public final void kill() {
        Process running = process;
        if (running != null && !Waiting.forExit(running.destroyForcibly(), WAIT_MAX)) {
            throw failure("did not end after SIGKILL");
        }
    }

    public final boolean isAlive() {
        Process running = process;
        return running != null && running.isAlive();
    }

    public final long pid() {
        return process().pid();
    }

    private Process process() {
        Process launched = process;
        if (launched == null) {
            throw new IllegalStateException("The broker in " + folder + " was never launched.");
        }
        return launched;
    }

    public final String bootstrap() {
        return HOST + ":" + kafkaPort();
    }

    public final URI management() {
        return URI.create("http://" + HOST + ":" + managementPort());
    }

    /** Lets the broker serve the schema registry from its next start on. Releases before 0.3.0 refuse these settings. */
    public final void enableSchemaRegistry() {
        set("schemas { enabled = true, port = " + schemaRegistry().getPort() + " }");
    }

    public final URI schemaRegistry() {
        return URI.create("http://" + HOST + ":" + ports.get(4));
    }

    public final int kafkaPort() {
        return ports.get(0);
    }

    public final int managementPort() {
        return ports.get(1);
    }

    public final int clusterPort() {
        return ports.get(2);
    }

    public final int replicationPort() {
        return ports.get(3);
    }

    public final Path folder() {
        return folder;
    }

    public final Path dataDir() {
        return folder.resolve("data");
    }

    /** What the broker has written to its standard output since its last start. */
    public final String output() {
        return read(outputFile());
    }

    /** The first line of the {@link #output}, or an empty string. */
    public final String startedLine() {
        return output().lines().findFirst().orElse("");
    }

    private Path outputFile() {
        return folder.resolve("stdout");
    }

    public final Path logFile() {
        return folder.resolve("broker.log");
    }

    /** The broker's log since its first start. */
    public final String log() {
        return read(logFile());
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the broker, and releases its ports. The folder stays. */
    @Override
    public synchronized void close() {
        kill();
        if (!isClosed) {
            isClosed = true;
            FreePorts.release(ports);
        }
    }
}
