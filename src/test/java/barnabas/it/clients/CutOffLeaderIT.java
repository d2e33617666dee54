package barnabas.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.cluster.Cluster;
import barnabas.testkit.network.Channel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule C7 with the clients of the contract: a leader is cut off from the other brokers, but not from its clients. */
@Tag("system")
class CutOffLeaderIT {
    /** Only Java's connections are closed. The clients for Node.js fail in the same way with a close and without. */
    private static final List<Library> LIBRARIES = List.of(Library.JAVA, Library.LIBRDKAFKA, Library.KAFKA_PYTHON);

    @Test
    void clientsFindTheNewLeaders(@TempDir Path folder) throws Exception {
        try (Cluster cluster = Cluster.proxied().start();
                Trial trial = new Trial(cluster, Situation.KILLED_LEADER, false)) {
            for (Library library : LIBRARIES) {
                cluster.createTopic(library.label(), 3, Map.of());
            }
            cluster.electPreferredLeaders();
            for (Library library : LIBRARIES) {
                trial.start(library, library.label(), folder);
            }
            trial.sendFirstRecords();
            trial.beginFurtherRecords();

            for (int other : List.of(2, 3)) {
                cluster.network().holdBoth(1, other, Channel.CLUSTER, Channel.LINK);
            }

            assertThat(trial.results())
                    .filteredOn(result -> !result.findings().isEmpty())
                    .isEmpty();
        }
    }
}
