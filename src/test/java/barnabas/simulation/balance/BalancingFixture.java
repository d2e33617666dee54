package barnabas.simulation.balance;

import static barnabas.simulation.balance.ModelCluster.GIB;

import barnabas.balance.Move;
import barnabas.model.BrokerId;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;

/** A modelled cluster in the mode {@code on}, for tests that tell one story each. */
abstract class BalancingFixture {
    static final long DISK = 1000 * GIB;
    static final String TOPIC = "orders";

    final ModelCluster cluster = new ModelCluster();
    final ModelController controller = new ModelController(cluster);

    @BeforeEach
    void switchOn() {
        cluster.set("mode", "on");
    }

    static BrokerId broker(int number) {
        return new BrokerId(number);
    }

    void brokers(int count) {
        IntStream.range(0, count).forEach(i -> cluster.addBroker(null, DISK));
    }

    void brokersIn(String... racks) {
        Arrays.stream(racks).forEach(rack -> cluster.addBroker(rack, DISK));
    }

    /** A topic whose replicas and leaders go round the first brokers. */
    List<ModelPartition> topic(String name, int partitions, int factor, int brokers, long bytes) {
        List<List<BrokerId>> replicas = IntStream.range(0, partitions)
                .mapToObj(partition -> IntStream.range(partition, partition + factor)
                        .mapToObj(place -> broker(place % brokers + 1))
                        .toList())
                .toList();
        return cluster.addTopic(name, replicas, partition -> bytes);
    }

    List<Integer> replicas() {
        return cluster.brokers.keySet().stream().map(cluster::replicas).toList();
    }

    List<Integer> leaders() {
        return cluster.brokers.keySet().stream().map(cluster::leaders).toList();
    }

    List<Move> copies() {
        return controller.begun.stream().filter(move -> move.added() != null).toList();
    }
}
