package barnabas.it.clients;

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
    @Test
    void clientsFindTheNewLeaders(@TempDir Path folder) throws Exception {
        try (Cluster cluster = Cluster.proxied().start();
                Trial trial = new Trial(cluster, Situation.KILLED_LEADER, false)) {
            for (Library library : Library.values()) {
                cluster.createTopic(library.label(), 3, Map.of());
            }
            cluster.electPreferredLeaders();
            for (Library library : Library.values()) {
                trial.start(library, library.label(), folder);
            }
            trial.sendFirstRecords();
            trial.beginFurtherRecords();

            for (int other : List.of(2, 3)) {
                cluster.network().holdBoth(1, other, Channel.CLUSTER, Channel.LINK);
            }

            long began = System.nanoTime();
            List<Trial.Result> results = trial.results();
            results.forEach(r -> System.out.println(
                    "RESULT CUT " + r.client().library().label() + " " + r.role() + " " + r.findings()));
            System.out.println("TOOK " + (System.nanoTime() - began) / 1_000_000);
        }
    }
}
