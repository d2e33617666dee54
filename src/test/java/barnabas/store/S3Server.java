package barnabas.store;

import static org.awaitility.Awaitility.await;

import barnabas.it.Installed;
import barnabas.model.Secret;
import barnabas.testkit.process.Folders;
import barnabas.testkit.process.FreePorts;
import barnabas.testkit.process.Signals;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Assumptions;
import software.amazon.awssdk.core.sync.RequestBody;

/** SeaweedFS on the loopback address, as a real S3 server with one bucket. */
public final class S3Server implements AutoCloseable {
    public static final String BUCKET = "records";

    /** The access keys. Each has the secret {@link #SECRET}. */
    public static final String BROKER = "broker";

    public static final String ONLY_READS = "reader";
    public static final String SECRET = "secret-of-this-test";

    private static final String ADMIN = "admin";
    private static final List<String> PARTS = List.of("s3", "master", "volume", "filer");

    /** Gives a thread about a tenth of the usual share of a processor. */
    private static final int LOW_PRIORITY_NICENESS = 10;

    private final Path folder = Files.createTempDirectory("s3-");
    private final List<Integer> ports = FreePorts.take(2 * PARTS.size());
    private final Process process;

    private S3Server(int niceness) throws IOException {
        Files.writeString(
                folder.resolve("identities.json"),
                new ObjectMapper()
                        .writeValueAsString(Map.of(
                                "identities",
                                List.of(
                                        identity(ADMIN, "Admin"),
                                        identity(BROKER, "Read", "Write", "List"),
                                        identity(ONLY_READS, "Read", "List")))));
        List<String> command = new ArrayList<>(List.of(
                "nice",
                "--adjustment=" + niceness,
                "weed",
                "server",
                "-dir=.",
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=1024",
                "-volume.max=50",
                "-filer.localSocket=filer.sock",
                "-s3",
                "-s3.config=identities.json",
                "-s3.localSocket=s3.sock",
                "-s3.port.iceberg=0"));
        Iterator<Integer> free = ports.iterator();
        for (String part : PARTS) {
            command.add("-" + part + ".port=" + free.next());
            command.add("-" + part + ".port.grpc=" + free.next());
        }
        ProcessBuilder weed = new ProcessBuilder(command);
        // Fewer collections leave more of the processors to the brokers.
        weed.environment().putAll(Map.of("GOGC", "off", "GOMEMLIMIT", "1GiB"));
        process = weed.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    private static Map<String, Object> identity(String name, String... actions) {
        return Map.of(
                "name",
                name,
                "credentials",
                List.of(Map.of("accessKey", name, "secretKey", SECRET)),
                "actions",
                actions);
    }

    /** Skips the test if SeaweedFS is not installed. {@code .ci/run} installs it. */
    public static S3Server start() throws IOException {
        return start(0);
    }

    /**
     * The server answers slowly while the processors are busy. A real one has processors of its own, and takes none
     * from brokers that elect leaders.
     */
    public static S3Server startWithLowPriority() throws IOException {
        return start(LOW_PRIORITY_NICENESS);
    }

    private static S3Server start(int niceness) throws IOException {
        Assumptions.assumeTrue(
                Installed.has("weed"), "SeaweedFS is not installed: its program weed is not in the PATH");
        S3Server server = new S3Server(niceness);
        try (var admin = S3Clients.create(server.bucket(BUCKET, "", ADMIN, SECRET))) {
            await("SeaweedFS has a bucket")
                    .ignoreExceptions()
                    .until(() -> admin.createBucket(create -> create.bucket(BUCKET)) != null);
            // From its first object until 15 s after its start, it holds up writes and waits for more volume servers.
            for (String key : List.of("first", "second")) {
                await("SeaweedFS takes objects")
                        .ignoreExceptions()
                        .until(() -> admin.putObject(put -> put.bucket(BUCKET).key(key), RequestBody.fromString(key))
                                != null);
            }
            return server;
        } catch (ConditionTimeoutException failed) {
            System.err.println(Files.readString(server.folder.resolve("log")));
            server.close();
            throw failed;
        }
    }

    public int port() {
        return ports.get(0);
    }

    StoreLocation.Bucket bucket(String name, String prefix, String accessKey, String secretKey) {
        return new StoreLocation.Bucket(
                name,
                prefix,
                URI.create("http://127.0.0.1:" + port()),
                "us-east-1",
                true,
                null,
                new StoreLocation.AccessKeys(new Secret(accessKey), new Secret(secretKey), null),
                null,
                null);
    }

    /** The settings of a broker whose store is this folder of the bucket. */
    public String settings(String prefix) {
        return settings(port(), prefix);
    }

    /** The same with another port of this machine. */
    public static String settings(int port, String prefix) {
        return "tiering { store = \"s3://%s/%s\", s3 { endpoint = \"http://127.0.0.1:%d\", access-key = %s, secret-key = %s } }"
                .formatted(BUCKET, prefix, port, BROKER, SECRET);
    }

    /** The same as a file, for {@code barnabas remote}. */
    public Path configFile(String prefix) throws IOException {
        return Files.writeString(folder.resolve(prefix + ".conf"), "barnabas." + settings(prefix));
    }

    /** The server accepts connections, and answers nothing until {@link #resume}. */
    public void pause() throws IOException, InterruptedException {
        Signals.pause(process.pid());
    }

    public void resume() throws IOException, InterruptedException {
        Signals.resume(process.pid());
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        for (int part = 0; part < PARTS.size(); part++) { // no option moves these into the folder
            Files.deleteIfExists(
                    Path.of("/tmp/seaweedfs-" + PARTS.get(part) + "-grpc-" + ports.get(2 * part + 1) + ".sock"));
        }
        FreePorts.release(ports);
        Folders.delete(folder);
    }
}
