package barnabas.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.cluster.Cluster;
import barnabas.testkit.network.Channel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule C7 with the clients of the contract: a leader is cut off from the other brokers, but not from its clients. */
@Tag("system")
class CutOffLeaderIT {
    /** The clients for Node.js fail in the same way with a close and without. */
    @Test
    void clientsFindTheNewLeaders(@TempDir Path folder) throws Exception {
        cutOffALeader(List.of(Library.JAVA, Library.LIBRDKAFKA, Library.KAFKA_PYTHON), 3, folder);
    }

    /** Only the closed connection helps them. kafka-python does not get that signal, and can stall. */
    @Test
    void clientsOfASinglePartitionFindItsNewLeader(@TempDir Path folder) throws Exception {
        cutOffALeader(List.of(Library.JAVA, Library.LIBRDKAFKA), 1, folder);
    }

    private static void cutOffALeader(List<Library> libraries, int partitions, Path folder) throws Exception {
        try (Cluster cluster = Cluster.proxied().start();
                Trial trial = new Trial(cluster, Situation.KILLED_LEADER, false)) {
            for (Library library : libraries) {
                createTopicThatBrokerOneLeads(cluster, library.label(), partitions);
            }
            cluster.electPreferredLeaders();
            for (Library library : libraries) {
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

    /** Broker 1 is the preferred leader of the first partition. */
    private static void createTopicThatBrokerOneLeads(Cluster cluster, String name, int partitions) throws Exception {
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            replicas.put(partition, OtherClientsContract.replicasFrom(partition));
        }
        cluster.admin()
                .createTopics(List.of(new NewTopic(name, replicas)))
                .all()
                .get();
        cluster.awaitInSync(name, Duration.ofMinutes(1));
    }
}
