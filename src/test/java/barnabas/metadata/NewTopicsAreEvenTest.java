package barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.BrokerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** If the replicas of a new topic were uneven, the balancer would move one of them at once (rules W5, W16). */
class NewTopicsAreEvenTest {
    @Test
    void nineBrokersInThreeRacksGetEqualNumbersOfReplicas() {
        MetadataImage image = Clusters.EMPTY;
        for (int id = 1; id <= 9; id++) {
            image = image.replay(new MetadataRecord.BrokerRegistered(
                    new BrokerId(id), 1, new Uuid(1, id), "host", 9092, "r" + id % 3));
        }
        List<Integer> uneven = new ArrayList<>();
        for (int seed = 0; seed < 100; seed++) {
            Map<BrokerId, Long> replicas = new ReplicaPlacer(
                            image, new Placement(broker -> true, broker -> Integer.MAX_VALUE, new Random(seed)))
                    .place(List.of(), 18, 3).stream()
                            .flatMap(partition -> partition.replicas().stream())
                            .collect(Collectors.groupingBy(broker -> broker, Collectors.counting()));
            if (!Set.copyOf(replicas.values()).equals(Set.of(6L))) {
                uneven.add(seed);
            }
        }
        assertThat(uneven).as("seeds").isEmpty();
    }
}
