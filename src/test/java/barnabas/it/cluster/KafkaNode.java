package barnabas.it.cluster;

import barnabas.testkit.network.Channel;
import barnabas.testkit.network.Network;
import barnabas.testkit.network.Way;
import barnabas.testkit.process.Folders;
import barnabas.testkit.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;

/** An Apache Kafka node that is broker and controller. The Maven profile {@code full} copies its jars. */
final class KafkaNode implements Node {
    static final Path LIBRARY = Path.of(System.getProperty("barnabas.kafka-tools", "target/kafka-tools"));

    private static final String CLUSTER_ID = "b2d4d7b1R9-peer-of-all";
    private static final Duration START_MAX = Duration.ofSeconds(90);

    private final int id;
    private final int port;
    private final Path folder;
    private final Path jars;
    private final String heap;
    private Process process;

    private KafkaNode(int id, int port, Path folder, Path jars, String heap) {
        this.id = id;
        this.port = port;
        this.folder = folder;
        this.jars = jars;
        this.heap = heap;
    }

    /** Skips a test if Kafka's jars are missing. */
    static void assumeInstalled() {
        Assumptions.assumeTrue(Files.isDirectory(LIBRARY), "no Kafka in " + LIBRARY + ": run mvn verify");
    }

    /**
     * Nodes 1 to {@code count} with Kafka's defaults. All are controllers. {@code listeners} in the settings adds
     * listeners.
     */
    static List<KafkaNode> cluster(int count, Map<String, String> settings) throws IOException, InterruptedException {
        return cluster(count, "-Xmx384m -Xms384m", settings, null);
    }

    /**
     * The same with options for java, separated by spaces.
     *
     * @param tls null if nothing is encrypted
     */
    static List<KafkaNode> cluster(int count, String heap, Map<String, String> settings, ClusterTls tls)
            throws IOException, InterruptedException {
        return cluster(LIBRARY, count, heap, settings, tls);
    }

    /** The same with the jars of any version. */
    static List<KafkaNode> cluster(Path jars, int count, String heap, Map<String, String> settings, ClusterTls tls)
            throws IOException, InterruptedException {
        List<Integer> ports = FreePorts.take(2 * count);
        List<String> voters = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            voters.add((i + 1) + "@127.0.0.1:" + ports.get(2 * i + 1));
        }
        List<KafkaNode> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            KafkaNode node = new KafkaNode(i + 1, ports.get(2 * i), Files.createTempDirectory("kafka-it-"), jars, heap);
            Map<String, String> own = new TreeMap<>(settings);
            if (tls != null) {
                own.putAll(tls.kafka(node.id));
            }
            node.configure(ports.get(2 * i + 1), String.join(",", voters), count, own);
            nodes.add(node);
        }
        return nodes;
    }

    /**
     * Three nodes that reach each other through proxies: {@link Channel#CLUSTER} to the controller, and
     * {@link Channel#LINK} to the broker. Clients connect directly.
     */
    static List<KafkaNode> proxied(Network network) throws IOException, InterruptedException {
        int count = 3;
        List<Integer> controllerProxies = FreePorts.take(count);
        String voters = IntStream.rangeClosed(1, count)
                .mapToObj(id -> id + "@" + Network.HOST + ":" + controllerProxies.get(id - 1))
                .collect(Collectors.joining(","));
        List<KafkaNode> nodes = new ArrayList<>();
        for (int id = 1; id <= count; id++) {
            List<Integer> ports = FreePorts.take(4);
            int forClients = ports.get(0);
            int controller = ports.get(1);
            int forBrokers = ports.get(2);
            int brokerProxy = ports.get(3);
            for (int dialer = 1; dialer <= count; dialer++) {
                network.proxy(new Way(dialer, id, Channel.CLUSTER), controllerProxies.get(id - 1), controller);
                network.proxy(new Way(dialer, id, Channel.LINK), brokerProxy, forBrokers);
            }
            Path folder = Files.createTempDirectory("kafka-it-");
            String options = "-Xmx384m -D" + Network.HOSTS_PROPERTY + "=" + Network.writeHosts(folder, id);
            KafkaNode node = new KafkaNode(id, forClients, folder, LIBRARY, options);
            node.configure(
                    controller,
                    voters,
                    count,
                    Map.of(
                            "listeners",
                            "BROKERS://127.0.0.1:" + forBrokers,
                            "advertised.listeners",
                            "PLAINTEXT://127.0.0.1:" + forClients + ",BROKERS://" + Network.HOST + ":" + brokerProxy,
                            "listener.security.protocol.map",
                            "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,BROKERS:PLAINTEXT",
                            "inter.broker.listener.name",
                            "BROKERS"));
            nodes.add(node);
        }
        return nodes;
    }

    private void configure(int controllerPort, String voters, int count, Map<String, String> settings)
            throws IOException, InterruptedException {
        Map<String, String> all = new TreeMap<>();
        all.put("process.roles", "broker,controller");
        all.put("node.id", Integer.toString(id));
        all.put("controller.quorum.voters", voters);
        all.put("controller.listener.names", "CONTROLLER");
        String protocol = settings.getOrDefault("security.inter.broker.protocol", "PLAINTEXT");
        all.put("listeners", protocol + "://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + controllerPort);
        all.put("log.dirs", dataDir().toString());
        all.put("offsets.topic.replication.factor", Integer.toString(count));
        settings.forEach((name, value) ->
                all.merge(name, value, (ours, theirs) -> name.equals("listeners") ? ours + "," + theirs : theirs));
        // A test that advertises a listener of its own does not know this port.
        all.computeIfPresent(
                "advertised.listeners",
                (name, theirs) ->
                        theirs.contains(protocol + "://") ? theirs : protocol + "://127.0.0.1:" + port + "," + theirs);
        Files.write(
                config(),
                all.entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .toList());
        run("-Xmx128m", "kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c", config().toString());
        if (!process.waitFor(60, TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new IOException("broker=" + id + " was not formatted: " + log());
        }
    }

    private Path config() {
        return folder.resolve("server.properties");
    }

    private void run(String options, String... main) throws IOException {
        List<String> command = new ArrayList<>(List.of("java"));
        command.addAll(List.of(options.split(" ")));
        // As for Barnabas: short tests do without the optimizing compiler.
        command.addAll(Stream.of(System.getenv().getOrDefault("JAVA_OPTS", "").split(" "))
                .filter(option -> option.startsWith("-XX:TieredStopAtLevel"))
                .toList());
        command.addAll(List.of("-XX:+UseG1GC", "-cp"));
        command.add(jars.toAbsolutePath() + "/*");
        command.addAll(List.of(main));
        process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("out").toFile()))
                .start();
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public void launch() throws IOException {
        run(heap, "kafka.Kafka", config().toString());
    }

    @Override
    public void awaitStarted() {
        Awaitility.await("the broker listens")
                .atMost(START_MAX)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> !isAlive() || listens());
        if (!isAlive()) {
            throw new AssertionError("broker=" + id + " ended: " + log());
        }
    }

    private boolean listens() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    @Override
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        if (!process.waitFor(10, TimeUnit.SECONDS)) {
            throw new AssertionError("broker=" + id + " lives on after kill -9");
        }
    }

    @Override
    public int terminate() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(60, TimeUnit.SECONDS)) {
            throw new AssertionError("broker=" + id + " lives on after SIGTERM: " + log());
        }
        return process.exitValue();
    }

    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public long pid() {
        return process.pid();
    }

    @Override
    public String bootstrap() {
        return "127.0.0.1:" + port;
    }

    @Override
    public Path dataDir() {
        return folder.resolve("data");
    }

    @Override
    public Path partitionFolder(String topic, int partition) {
        return dataDir().resolve(topic + "-" + partition);
    }

    @Override
    public String log() {
        try {
            return new String(Files.readAllBytes(folder.resolve("out")), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
        try {
            process.waitFor(10, TimeUnit.SECONDS);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
        Folders.delete(folder);
    }
}
