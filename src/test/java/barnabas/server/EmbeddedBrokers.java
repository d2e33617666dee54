package barnabas.server;

import barnabas.it.DataDirs;
import barnabas.server.config.NodeConfig;
import barnabas.testkit.process.FreePorts;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Whole brokers in the process of the test. {@link Node#start} starts one. */
public final class EmbeddedBrokers {
    private static final int STOP_SECONDS_MAX = 60;

    private EmbeddedBrokers() {}

    /**
     * The configuration of a small broker on free ports.
     *
     * @param dataDir its parent must exist
     * @param settings as in a file; they override those of this method
     */
    public static NodeConfig config(Path dataDir, String settings) {
        Path relative = Path.of("").toAbsolutePath().relativize(DataDirs.behindLink(dataDir));
        // For port 0, a broker chooses these before it binds them, and another test could take one in between.
        List<Integer> ports = FreePorts.take(3);
        return NodeConfig.of(ConfigFactory.parseString(settings)
                .withFallback(ConfigFactory.parseMap(Map.of(
                                "data-dir", relative.toString(),
                                "threads", 2,
                                "kafka.port", ports.get(0),
                                "cluster.port", ports.get(1),
                                "replication.port", ports.get(2),
                                "management.port", 0))
                        .atPath("barnabas")));
    }

    /** Returns when its ports and its data are free. */
    public static void stop(Node broker) {
        broker.stop();
        broker.terminated()
                .toCompletableFuture()
                .copy()
                .orTimeout(STOP_SECONDS_MAX, TimeUnit.SECONDS)
                .join();
    }
}
