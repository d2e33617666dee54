package barnabas.it.cluster;

import barnabas.it.Jobs;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicListing;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Three brokers for the test classes with the tag {@code shared-cluster}, which run in one process. A test may leave
 * some of them dead. It finds them in sync and without topics of users, but with the groups of earlier tests.
 */
public final class SharedCluster implements BeforeEachCallback, AfterEachCallback {
    private static final Duration IN_SYNC_MAX = Duration.ofSeconds(60);

    /** With seven partitions, the groups of a test can have their coordinators on one broker or on two. */
    private static final List<String> SETTINGS = List.of(Jobs.BARNABAS, "groups.offsets-partitions = 7");

    private ExtensionContext context;
    private Cluster cluster;

    /** The cluster with these settings. The first call starts it, and it stops after the last class of this process. */
    public static Cluster of(ExtensionContext context, List<String> settings) throws IOException {
        ExtensionContext.Store store =
                context.getRoot().getStore(ExtensionContext.Namespace.create(SharedCluster.class));
        Cluster known = store.get(settings, Cluster.class);
        if (known != null && known.nodes().stream().anyMatch(Node::isAlive)) {
            return known;
        }
        // Its brokers were ended after a failed test, or after a class that does not share them.
        if (known != null) {
            known.close();
        }
        Cluster started = Cluster.barnabas(settings.toArray(String[]::new));
        store.put(settings, started);
        return started.start();
    }

    @Override
    public void beforeEach(ExtensionContext ofTest) {
        context = ofTest;
        cluster = null;
    }

    /** Prepares the cluster for a test. A test that does not call this costs nothing. */
    Cluster take() throws Exception {
        cluster = of(context, SETTINGS);
        cluster.startStopped();
        cluster.admin().deleteTopics(topics(false)).all().get(30, TimeUnit.SECONDS);
        for (String internal : topics(true)) {
            cluster.awaitInSync(internal, IN_SYNC_MAX);
        }
        cluster.electPreferredLeaders();
        return cluster;
    }

    private Set<String> topics(boolean areInternal) throws Exception {
        return cluster
                .admin()
                .listTopics(new ListTopicsOptions().listInternal(true))
                .listings()
                .get(30, TimeUnit.SECONDS)
                .stream()
                .filter(topic -> topic.isInternal() == areInternal)
                .map(TopicListing::name)
                .collect(Collectors.toSet());
    }

    /** A failed test may have left the brokers in any state. */
    @Override
    public void afterEach(ExtensionContext ofTest) throws InterruptedException {
        if (cluster != null && ofTest.getExecutionException().isPresent()) {
            for (Node node : cluster.nodes()) {
                node.kill();
            }
        }
    }
}
