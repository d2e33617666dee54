package barnabas.it.cluster;

import static org.awaitility.Awaitility.await;

import barnabas.it.schemas.SchemaHistory;
import barnabas.management.schemas.RegistryHttp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;

/** Registers schemas through all brokers of an encrypted cluster. */
final class SchemaWorkload implements AutoCloseable {
    /** Brokers keep all schemas in memory, so more of them would look like a leak. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final SchemaHistory history = new SchemaHistory();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final List<RegistryHttp> brokers;
    private final Future<Void> registering;
    private volatile boolean isStopped;

    SchemaWorkload(Cluster cluster, long seed) throws GeneralSecurityException, IOException {
        SSLContext tls = cluster.tls().context();
        brokers = cluster.nodes().stream()
                .map(node -> new RegistryHttp(cluster.broker(node.id()).schemaRegistry()).encrypted(tls))
                .toList();
        registering = thread.submit(() -> keepRegistering(new Random(seed)));
    }

    private Void keepRegistering(Random random) throws InterruptedException {
        while (!isStopped) {
            history.registerAny(brokers, random);
            Thread.sleep(PAUSE.toMillis());
        }
        return null;
    }

    void awaitContinues(String after) {
        RegistryHttp broker = brokers.get(history.size() % brokers.size());
        await("a schema is registered after " + after)
                .ignoreException(UncheckedIOException.class)
                .until(() -> history.registerNew(broker));
    }

    void finishAndCheck() throws ExecutionException, InterruptedException {
        close();
        registering.get();
        System.out.println("confirmed schemas=" + history.size());
        history.assertKeptBy(brokers);
    }

    @Override
    public void close() {
        isStopped = true;
        thread.shutdown();
    }
}
